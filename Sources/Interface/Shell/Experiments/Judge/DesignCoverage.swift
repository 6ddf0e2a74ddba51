import EngineAPI
import Simulation
import Topologies

/// What a run of `\judge` has tested, from which the report derives what it has not.
struct DesignCoverage {
  /// The names of the operations that have raced, and that have been retried.
  var raced: Set<String> = [], retried: Set<String> = []
  var faults: Set<DesignWorkload.Fault> = []
  /// Every race has tried all orders with this many forced switches; -1 if one has not even tried
  /// all serial orders.
  var forcedSwitchCount = Int.max
  var writeCount = 0
  var seconds = 0
  var hasCheckedRowSize = false
  /// The families whose racing statements can overlap in the real system, but not here.
  var unstepped: Set<String> = []
  var overlapGaps: Set<String> = []

  mutating func noteRace(
    of requests: [DesignRequest], _ search: RaceSearch, _ overlap: StatementOverlap
  ) {
    unstepped.formUnion(overlap.unsteppedFamilies)
    overlapGaps.formUnion(overlap.gaps + overlap.lockGaps)
    raced.formUnion(requests.map(\.operation.name))
    guard !search.isExhaustive else { return }
    forcedSwitchCount = min(forcedSwitchCount, search.completedBound ?? -1)
  }

  func gaps(in workload: DesignWorkload, families: [Family]) -> [String] {
    let writes = workload.operations.filter(\.kind.isWrite).map(\.name)
    func listing(_ text: String, _ names: [String]) -> String? {
      names.isEmpty ? nil : "\(text) \(names.joined(separator: ", "))"
    }
    let orders =
      forcedSwitchCount < 1
      ? "most orders of a race"
      : "some orders with \(forcedSwitchCount &+ 1) or more forced switches"
    let time = seconds < 172_800 ? counted(seconds, "second") : "\(seconds / 86_400) days"
    let gaps: [String?] = [
      listing("races of", workload.operations.map(\.name).filter { !raced.contains($0) }),
      forcedSwitchCount == .max ? nil : orders,
      listing("overlap inside the statements of", unstepped.sorted()),
      overlapGaps.isEmpty ? nil : overlapGaps.sorted().joined(separator: "; "),
      listing("client crashes in", writes.filter { !retried.contains($0) }),
      faults.contains(.crash) ? nil : "power failures",
      faults.contains(.evict) || families.allSatisfy { $0.raceSupport.eviction == nil }
        ? nil : "eviction",
      faults.contains(.stop) ? "the loss of other nodes" : "the loss of a node",
      "network partitions", hasCheckedRowSize ? nil : "the size of rows",
      "more than \(counted(writeCount, "write"))",
      seconds == 0 ? "the passage of time" : "more than \(time)",
    ]
    return gaps.compactMap(\.self)
  }
}
