import ConsistencyCheckers
import EngineAPI
import JavaScript
import Simulation

/// The log entries that nodes have reported with `node.applied`. No two nodes may apply different
/// entries at one index: State Machine Safety, in Figure 3 of the Raft paper.
struct AppliedEntries {
  /// The first report for each index, and its position in the run's log.
  fileprivate var reports: [Int: (node: Int, entry: FrozenValue, event: Int?)] = [:]
  /// The last index of each node since it started.
  var lastIndexes: [Int?]

  init(nodeCount: Int) { lastIndexes = Array(repeating: nil, count: nodeCount) }

  var highestIndex: Int? { reports.keys.max() }
}

extension LabRun {
  /// Records a call of `node.applied`. A violation ends the run after the handler.
  func noteApplied(_ entry: FrozenValue, at index: Int, by node: Int) {
    guard handler.violation == nil else { return }
    let (last, first) = (applied.lastIndexes[node], applied.reports[index])
    if let first, !first.entry.isIdentical(to: entry),
      first.entry.json.canonical != entry.json.canonical
    {
      if let event = first.event { log?.events[event].kind = .essential }
      handler.violation = LabViolation(
        "logs diverge",
        "\(names[first.node]) applied \(first.entry.json.source) at index \(index), and later "
          + "\(names[node]) applied \(entry.json.source) there. Applied entries must agree."
      )
    } else if let last, index <= last {
      handler.violation = LabViolation(
        "applied out of order",
        "\(names[node]) applied index \(index) after index \(last), with no restart in between.")
    }
    note(
      handler.violation == nil ? .detail : .essential,
      "\(names[node]) applies entry \(index): \(entry.json.source)")
    applied.lastIndexes[node] = index
    guard first == nil else { return }
    applied.reports[index] = (node, entry, log?.isFull == false ? log?.events.indices.last : nil)
    handler.activity.insert(.apply)
  }
}
