/// A log entry: a command and the term in which a leader received it (§5.3).
package struct Entry: Hashable, Sendable {
  /// The term of the leader that created the entry.
  package var term: Int
  package var command: Command
  /// The request number if another node forwarded the request; 0 for the leader's own clients.
  var request = 0
}

/// The replicated log. A snapshot may have replaced a prefix of it (§7).
///
///        snapshot │ entries                  index@term
///     …  4@2      │ 5@2  6@3  7@3
///        ▲          ▲         ▲
///        │          │         lastIndex
///        │          firstIndex
///        snapshotIndex
///
/// Invariants:
/// 1. Indexes start at 1 and have no gaps. Asserted in ``replace(from:with:)``.
/// 2. The log starts where the snapshot ends, and the snapshot covers only applied entries.
///    Asserted in ``RaftNode/assertInvariants(since:)``.
/// 3. Only uncommitted entries are replaced. Asserted where a follower handles AppendEntries.
/// 4. Terms never decrease along the log. This depends on correct peers, so it is not asserted.
package struct RaftLog: Equatable, Sendable {
  package private(set) var snapshotIndex = 0
  private(set) var snapshotTerm = 0
  private(set) var entries: [Entry] = []

  var firstIndex: Int { snapshotIndex + 1 }
  package var lastIndex: Int { snapshotIndex + entries.count }
  var lastTerm: Int { entries.last?.term ?? snapshotTerm }

  /// The term of the entry at `index`; 0 for index 0, and nil if the entry does not exist or was
  /// compacted.
  package func term(at index: Int) -> Int? {
    if index == snapshotIndex { return snapshotTerm }
    guard index > snapshotIndex, index <= lastIndex else { return nil }
    return entries[index - snapshotIndex - 1].term
  }

  package subscript(index: Int) -> Entry? {
    index > snapshotIndex && index <= lastIndex ? entries[index - snapshotIndex - 1] : nil
  }

  /// Up to `countMax` entries, starting at `index`.
  func entries(from index: Int, countMax: Int) -> [Entry] {
    guard index <= lastIndex, index > snapshotIndex else { return [] }
    let start = index - snapshotIndex - 1
    return Array(entries[start..<min(entries.count, start + countMax)])
  }

  mutating func append(_ entry: Entry) { entries.append(entry) }

  /// Truncates the log at `index` and appends the new entries.
  mutating func replace(from index: Int, with new: ArraySlice<Entry>) {
    assert(index >= firstIndex && index <= lastIndex + 1, "the log has no gaps")
    let start = index - snapshotIndex - 1
    if start < entries.count { entries.removeSubrange(start...) }
    entries.append(contentsOf: new)
  }

  /// Discards the entries up to and including `index`, which must have been applied.
  mutating func compact(to index: Int) {
    guard let term = term(at: index), index > snapshotIndex else { return }
    entries.removeSubrange(..<(index - snapshotIndex))
    (snapshotIndex, snapshotTerm) = (index, term)
  }

  /// Discards the whole log, and restarts it after a snapshot.
  mutating func reset(toSnapshotAt index: Int, term: Int) {
    (snapshotIndex, snapshotTerm, entries) = (index, term, [])
  }

  /// The last index up to `index` whose term is at most `term`, which is where two logs may match.
  package func lastIndex(upTo index: Int, withTermAtMost term: Int) -> Int {
    var candidate = min(index, lastIndex)
    while candidate > snapshotIndex, let found = self.term(at: candidate), found > term {
      candidate -= 1
    }
    return candidate
  }

  /// The commit index implied by the membership changes in the log: a change starts only after the
  /// previous one is committed, and ends only after its own start is committed.
  ///
  /// A restarting node needs this index. Otherwise it could request votes from nodes that have been
  /// removed.
  var indexOfCommittedChange: Int {
    var committed = snapshotIndex
    var (last, lastStart): (Int?, Int?)
    for (offset, entry) in entries.enumerated() {
      switch entry.command {
      case .change:
        committed = last ?? committed
        (last, lastStart) = (firstIndex + offset, firstIndex + offset)
      case .endChange:
        committed = max(committed, lastStart ?? committed)
        last = firstIndex + offset
      default: break
      }
    }
    return committed
  }

  /// The election restriction: the later last term wins, and then the longer log (§5.4.1).
  func isAtMostAsUpToDate(asLogEndingAt index: Int, term: Int) -> Bool {
    term > lastTerm || (term == lastTerm && index >= lastIndex)
  }
}
