import EngineAPI
import EngineHost
import Topologies
import Workbench

/// How the statements of a race can overlap in the real system, and how much of that Loupe tries.
struct StatementOverlap {
  static let oneWriterReason =
    "the real system can overlap these writes, but Loupe runs one writer at a time"

  /// Whether Loupe can switch inside some of them.
  private(set) var canStep = false
  /// Whether the real system can switch only where Loupe can pause.
  private(set) var isAtomic = true
  /// Whether Loupe's one writer serializes statements that the real system can overlap.
  private(set) var isSerializedByOneWriter = false
  /// Whether a statement is known to read and then write without a lock, and cannot pause.
  private(set) var hasHiddenRace = false
  /// Whether the nodes run steps of a statement that only some timings of the messages separate.
  private(set) var dependsOnTiming = false
  /// The overlap that is left out even if Loupe switches inside statements.
  private(set) var gaps: [String] = []
  /// The waits between writers that are left out.
  private(set) var lockGaps: [String] = []
  /// The families whose statements can overlap in the real system, but never do here.
  private(set) var unsteppedFamilies: [String] = []

  init(_ statements: [(family: Int, client: String, text: String)], on workbench: Workbench)
    throws(EngineError)
  {
    for family in Set(statements.map(\.family)).sorted() {
      let host = try workbench.engines.host(family)
      let (support, cluster) = (host.family.raceSupport, host.engine as? ClusterEngine)
      let own = statements.filter { $0.family == family }
      let steps = support.canStep(on: host.engine)
      canStep = canStep || steps
      let serialized = own.filter { support.hiddenRace($0.text) == .oneWriter }.map(\.client)
      if Set(serialized).count > 1 { isSerializedByOneWriter = true }
      let writers = own.filter { support.hiddenRace($0.text) != nil }.map(\.client)
      if !steps, !writers.isEmpty { hasHiddenRace = true }
      if support.hasOneWriter, Set(writers).count > 1 {
        lockGaps.append("deadlocks, because Loupe runs one \(host.family.name) writer at a time")
      }
      guard !support.runsAtomically(own.map(\.text), on: host.engine) else { continue }
      isAtomic = false
      if let cluster, cluster.mergesWrites {
        dependsOnTiming = dependsOnTiming || cluster.hasAtomicStatements
        gaps.append("other timings of the messages between nodes")
      } else if steps {
        gaps.append(support.unpausedOverlap)
      } else {
        unsteppedFamilies.append(host.family.name)
      }
    }
  }
}
