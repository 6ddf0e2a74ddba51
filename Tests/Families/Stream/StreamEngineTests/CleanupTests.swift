import EngineAPI
import StreamEngine
import TestKit
import Testing

/// The compaction and retention that follow a write which rolls a segment.
@Suite struct CleanupTests {
  @Test(arguments: [
    ("topic alter t cleanup.policy=compact", "log compact t/0"),
    ("log delete-records t/0 before=2", "log clean-by-retention t/0"),
  ])
  func `an interrupted cleanup keeps the write and can be repeated`(cause: String, cleanup: String)
    throws
  {
    let write = "produce t key=a enable.idempotence=false 1"
    func open(_ disk: any Disk) throws -> FamilyHarness {
      let harness = try FamilyHarness(streamEngineFamily, disk: disk)
      for line in ["topic create t segment.bytes=150", write, write, cause] {
        #expect(!harness.run(line).contains("ERROR"))
      }
      return harness
    }
    func state(_ harness: FamilyHarness) -> String {
      harness.run("log offsets t/0") + harness.run("consume t")
    }
    let counting = FaultyDisk(MemoryDisk())
    let reference = try open(counting)
    let before = state(reference)
    let start = counting.operationCount
    _ = reference.run(write)
    let operationCount = counting.operationCount - start
    let after = state(reference)

    var interruptedCount = 0
    for delay in 0...operationCount {
      let memory = MemoryDisk()
      let disk = FaultyDisk(memory)
      let victim = try open(disk)
      disk.fault = .failingFrom(disk.operationCount + delay)
      let isAcknowledged = !victim.run(write).contains("ERROR")
      // A kill keeps unsynced data, and a power failure loses it.
      for image in [try memory.image(), try memory.imageAfterCrash()] {
        let reopened = try FamilyHarness(streamEngineFamily, disk: MemoryDisk(image))
        let found = state(reopened)
        if found == after || found == before && !isAcknowledged { continue }
        interruptedCount += 1
        _ = reopened.run(cleanup)
        #expect(state(reopened) == after, "operation \(delay)")
      }
    }
    #expect(interruptedCount > 0)
  }
}
