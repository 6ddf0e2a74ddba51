/// Structures that are derived from all documents of a segment to speed up one kind of request.
///
/// A structure is built once the requests that could use it have matched 1/64 of the documents in
/// total, because running without it has then cost about as much as building it. The cache holds
/// eight entries and evicts the least recently used.
final class SegmentCache<Key: Equatable, Value> {
  private typealias Entry = (key: Key, matchCount: Int, value: Value?)

  private let documentCount: Int
  /// Entries in LRU order, most recently used last.
  private var entries: [Entry] = []

  init(documentCount: Int) { self.documentCount = documentCount }

  /// - Returns: nil if the structure is not worth building yet, or `build` returns nil.
  func value(for key: Key, matchCount: Int, build: () throws(SearchError) -> Value?)
    throws(SearchError) -> Value?
  {
    var entry: Entry = (key, 0, nil)
    if let index = entries.lastIndex(where: { $0.key == key }) { entry = entries.remove(at: index) }
    if entry.value == nil {
      entry.matchCount += matchCount
      if entry.matchCount >= documentCount / 64 { entry.value = try build() }
    }
    if entries.count == 8 { entries.removeFirst() }
    entries.append(entry)
    return entry.value
  }
}
