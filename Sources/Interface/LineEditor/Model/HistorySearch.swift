import Core

/// An incremental search through earlier statements: Ctrl-R.
///
/// The newest entry that contains the query is shown as the user types. An all-lowercase query
/// ignores case.
struct HistorySearch {
  /// The buffer from before the search, which is restored if the search is canceled.
  let original: EditBuffer
  private(set) var query = ""
  /// The current match; nil until an entry has matched.
  private(set) var match: Match?
  /// Whether the current query has no match.
  private(set) var isFailing = false

  private let entries: [String]

  /// A history entry that contains the query.
  struct Match: Equatable {
    var entryIndex: Int
    var text: String
    /// The range of the query in `text`, in UTF-8 bytes.
    var range: Range<Int>
  }

  init(entries: [String], original: EditBuffer) {
    self.entries = entries
    self.original = original
  }

  /// The buffer to display: the matching entry, or else the original.
  var shown: EditBuffer {
    guard let match else { return original }
    let buffer = EditBuffer(match.text)
    return EditBuffer(
      scalars: buffer.scalars, cursor: buffer.scalarIndex(ofUTF8: match.range.lowerBound))
  }

  /// Appends to the query. The current entry stays selected if it still matches.
  mutating func append(_ text: String) {
    query += text
    find(from: match?.entryIndex ?? entries.count - 1, step: -1)
  }

  /// Deletes the last character of the query, and searches again from the newest entry.
  mutating func removeLast() {
    guard !query.isEmpty else { return }
    query.removeLast()
    match = nil
    find(from: entries.count - 1, step: -1)
  }

  /// Moves to the next older (-1) or newer (+1) entry that contains the query.
  mutating func findNext(step: Int) {
    guard let match else { return }
    find(from: match.entryIndex + step, step: step)
  }

  private mutating func find(from start: Int, step: Int) {
    isFailing = false
    guard !query.isEmpty else {
      match = nil
      return
    }
    let ignoresCase = !query.utf8.contains { (0x41...0x5A).contains($0) }
    var index = start
    while entries.indices.contains(index) {
      let isShown = index != start && entries[index] == match?.text
      if !isShown, let range = Self.find(query, in: entries[index], ignoringCase: ignoresCase) {
        match = Match(entryIndex: index, text: entries[index], range: range)
        return
      }
      index += step
    }
    isFailing = true
  }

  /// Finds the last occurrence of `query` in `text`, optionally ignoring ASCII case.
  /// - Returns: its range in UTF-8 bytes.
  static func find(_ query: String, in text: String, ignoringCase: Bool) -> Range<Int>? {
    let wanted = ignoringCase ? query.utf8.map(ASCII.lowercased) : Array(query.utf8)
    let bytes = ignoringCase ? text.utf8.map(ASCII.lowercased) : Array(text.utf8)
    guard !wanted.isEmpty, wanted.count <= bytes.count else { return nil }
    for start in stride(from: bytes.count - wanted.count, through: 0, by: -1)
    where bytes[start] == wanted[0] && bytes[start..<(start + wanted.count)].elementsEqual(wanted) {
      return start..<(start + wanted.count)
    }
    return nil
  }
}
