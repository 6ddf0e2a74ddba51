import EngineAPI
import TestKit

@testable import DocumentEngine

extension DocumentEngine {
  /// An empty engine with a disk in memory and a virtual clock.
  static func inMemory() throws(EngineError) -> DocumentEngine {
    try DocumentEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
  }
}
