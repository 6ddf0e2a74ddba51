/// A log entry: a command and the term in which a leader received it (§5.3).
package struct Entry: Hashable, Sendable {
  /// Of the leader that took it.
  package var term: Int
  package var command: Command
  /// The request, if another node handed it on; 0 for those of the leader's own clients.
  var request = 0
}

/// The replicated log. A snapshot may have replaced a prefix of it (§7).
///
///     snapshot │ entries
///     …  4@2   │ 5@2  6@3  7@3
package struct RaftLog: Equatable, Sendable {
  package private(set) var snapshotIndex = 0
  private(set) var snapshotTerm = 0
  private(set) var entries: [Entry] = []

  var firstIndex: Int { snapshotIndex + 1 }
  package var lastIndex: Int { snapshotIndex + entries.count }
  var lastTerm: Int { entries.last?.term ?? snapshotTerm }

  /// The term of an entry; 0 before the first, nil where there is none or no longer one.
  package func term(at index: Int) -> Int? {
    if index == snapshotIndex { return snapshotTerm }
    guard index > snapshotIndex, index <= lastIndex else { return nil }
    return entries[index - snapshotIndex - 1].term
  }

  package subscript(index: Int) -> Entry? {
    index > snapshotIndex && index <= lastIndex ? entries[index - snapshotIndex - 1] : nil
  }

  /// Up to so many entries from an index on.
  func entries(from index: Int, countMax: Int) -> [Entry] {
    guard index <= lastIndex, index > snapshotIndex else { return [] }
    let start = index - snapshotIndex - 1
    return Array(entries[start..<min(entries.count, start + countMax)])
  }

  mutating func append(_ entry: Entry) { entries.append(entry) }

  /// Replaces everything from an index on.
  mutating func replace(from index: Int, with new: ArraySlice<Entry>) {
    assert(index >= firstIndex && index <= lastIndex + 1, "the log has no gaps")
    let start = index - snapshotIndex - 1
    if start < entries.count { entries.removeSubrange(start...) }
    entries.append(contentsOf: new)
  }

  /// Forgets the entries up to one that has been applied.
  mutating func compact(to index: Int) {
    guard let term = term(at: index), index > snapshotIndex else { return }
    entries.removeSubrange(..<(index - snapshotIndex))
    (snapshotIndex, snapshotTerm) = (index, term)
  }

  /// Begins anew behind a snapshot.
  mutating func reset(toSnapshotAt index: Int, term: Int) {
    (snapshotIndex, snapshotTerm, entries) = (index, term, [])
  }

  /// The last index up to `index` whose term is not above one: where two logs may agree.
  package func lastIndex(upTo index: Int, withTermAtMost term: Int) -> Int {
    var place = min(index, lastIndex)
    while place > snapshotIndex, let found = self.term(at: place), found > term { place -= 1 }
    return place
  }

  /// Up to where changes of membership show that the log is committed: nobody begins one before the
  /// one before is over, or ends one that is not committed.
  ///
  /// Whoever starts again must know that. Else it would ask nodes for their votes that take part no
  /// longer.
  var indexOfCommittedChange: Int {
    var committed = snapshotIndex
    var (last, lastBeginning): (Int?, Int?)
    for (offset, entry) in entries.enumerated() {
      switch entry.command {
      case .change:
        committed = last ?? committed
        (last, lastBeginning) = (firstIndex + offset, firstIndex + offset)
      case .endChange:
        committed = max(committed, lastBeginning ?? committed)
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
