/// Raft's five safety properties (Figure 3), checked after every step of every node.
///
/// | property | how it is checked |
/// | --- | --- |
/// | election safety | the leader of each term is recorded |
/// | leader append-only | a leader's writes start after the end of its log |
/// | log matching | each entry has one predecessor, so logs that share an entry share all earlier ones |
/// | leader completeness | a new leader has every entry committed in earlier terms |
/// | state machine safety | every node applies the entry that was first applied at that index |
///
/// - Complexity: O(entries written or applied) per step, so checking is cheaper than running.
struct RaftInvariants: Sendable {
  /// An entry and its predecessor's term, as first written by any node.
  private struct WrittenEntry: Equatable, Sendable {
    var entry: Entry
    var previousTerm: Int
  }

  /// The index and term that identify a log entry.
  private struct EntryID: Hashable, Sendable {
    var index: Int
    var term: Int
  }

  private struct ObservedState: Sendable {
    var leaderTerm = 0
    var lastIndex = 0
    var lastApplied = 0
    var life = 0
  }

  private var leaders: [Int: Int] = [:]
  private var written: [EntryID: WrittenEntry] = [:]
  /// The committed entries. Element 0 has log index 1.
  private var committed: [Entry] = []
  /// The term in which each committed entry was first applied.
  private var committedTerms: [Int] = []
  private var observed: [ObservedState]

  init(nodeCount: Int) { observed = [ObservedState](repeating: ObservedState(), count: nodeCount) }

  /// The commands of all committed entries, in log order.
  var committedCommands: [Command] { committed.map(\.command) }

  /// Checks the safety properties after a node's step.
  /// - Parameters:
  ///   - records: the records that the node persisted in this step.
  ///   - isSynced: whether all of the node's records are durable. A sole voter applies an entry
  ///     immediately, but the entry is not checked until it is synced, because it is not yet
  ///     visible to others.
  /// - Returns: a description of the violation; nil if there is none.
  mutating func check(
    _ node: RaftNode, life: Int, _ records: [RaftRecord], isSynced: Bool = true
  ) -> String? {
    let id = node.id
    if observed[id].life != life {
      observed[id] = ObservedState(lastApplied: node.log.snapshotIndex, life: life)
    }
    if let violation = checkWritten(records, by: node) ?? checkLeader(node) { return violation }
    defer { observed[id].lastIndex = node.log.lastIndex }
    let isSoleVoter = node.isLeader && node.membership.isMajority(node.id)
    return isSoleVoter && !isSynced ? nil : checkApplied(by: node)
  }

  private mutating func checkLeader(_ node: RaftNode) -> String? {
    guard node.isLeader, observed[node.id].leaderTerm != node.currentTerm else { return nil }
    observed[node.id].leaderTerm = node.currentTerm
    let name = "n\(node.id + 1)"
    if let other = leaders[node.currentTerm], other != node.id {
      return
        "election safety: n\(other + 1) and \(name) are both leader of term \(node.currentTerm)"
    }
    leaders[node.currentTerm] = node.id
    // Delayed votes can elect a leader for an old term, which need not have entries committed in
    // later terms.
    let last = (committedTerms.lastIndex { $0 < node.currentTerm } ?? -1) + 1
    if last > node.log.snapshotIndex, last > 0, node.log.term(at: last) != committed[last - 1].term
    {
      return "leader completeness: \(name) leads term \(node.currentTerm) "
        + "without the committed entry \(last)@\(committed[last - 1].term)"
    }
    return nil
  }

  private mutating func checkWritten(_ records: [RaftRecord], by node: RaftNode) -> String? {
    for record in records {
      guard case .entries(let first, let entries) = record else { continue }
      if node.isLeader, first <= observed[node.id].lastIndex, first > node.log.snapshotIndex + 1 {
        return "leader append-only: n\(node.id + 1) replaces its entry \(first)"
      }
      guard var previousTerm = node.log.term(at: first - 1) else { continue }
      for (offset, entry) in entries.enumerated() {
        let new = WrittenEntry(entry: entry, previousTerm: previousTerm)
        let entryID = EntryID(index: first + offset, term: entry.term)
        if let known = written[entryID] {
          guard known == new else {
            return "log matching: there are two entries \(entryID.index)@\(entryID.term)"
          }
        } else {
          written[entryID] = new
        }
        previousTerm = entry.term
      }
    }
    return nil
  }

  private mutating func checkApplied(by node: RaftNode) -> String? {
    var index = max(observed[node.id].lastApplied, node.log.snapshotIndex)
    while index < node.lastApplied {
      index += 1
      guard let entry = node.log[index] else { continue }
      if index <= committed.count {
        guard committed[index - 1] == entry else {
          return "state machine safety: n\(node.id + 1) applies another entry at \(index) "
            + "(of term \(entry.term), not \(committed[index - 1].term))"
        }
      } else if index == committed.count + 1 {
        committed.append(entry)
        committedTerms.append(node.currentTerm)
      }
    }
    observed[node.id].lastApplied = index
    return nil
  }
}
