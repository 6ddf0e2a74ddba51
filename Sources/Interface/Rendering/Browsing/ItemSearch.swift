import EngineAPI

/// A filter's pass over a list, in slices that are short enough to run between key presses.
///
/// After the data has changed, the old matches stay listed until a new pass is complete.
final class ItemSearch {
  private struct Matches {
    var keys: [String] = []
    var positions: [String: Int] = [:]
    /// The matching text of the rows whose cells do not show it.
    var excerpts: [String: FigureText] = [:]
  }

  /// The rows of a slice. A row with a large value counts as several.
  private static let sliceRowCount: Int = 128
  private static let rowSizeBytes: Int = 1024

  private let filter: TextFilter
  private var complete: Matches?
  private var partial = Matches()
  /// The first key of the next slice; nil for the start of the list.
  private var nextKey: String?
  private var listCount: Int?
  private var isStale: Bool = false
  private(set) var isRunning: Bool = true

  init(_ text: String) { filter = TextFilter(text) }

  private var matches: Matches { complete ?? partial }

  var note: String {
    counted(matches.keys.count, "match", "matches") + (isRunning ? ", searching…" : "")
  }

  func noteChange() { isStale = true }

  /// Examines one slice, unless the matches are up to date.
  func advance(in list: ItemList) throws(EngineError) {
    guard isRunning || isStale || list.count != listCount else { return }
    let start: String? = nextKey
    if start == nil { (isStale, listCount) = (false, list.count) }
    (nextKey, isRunning) = (nil, false)
    var remaining: Int = Self.sliceRowCount
    try list.scan(start, false) { row in
      guard remaining > 0 else {
        (nextKey, isRunning) = (row.key, true)
        return false
      }
      remaining -= 1 + examine(row) / Self.rowSizeBytes
      return true
    }
    guard !isRunning else { return }
    (complete, partial) = (partial, Matches())
    // A list of one slice is cheap enough to search whenever it is read.
    if start == nil { isStale = true }
  }

  /// - Returns: the size of the whole value, if that had to be read.
  private func examine(_ row: ItemList.Row) -> Int {
    var (row, sizeBytes): (ItemList.Row, Int) = (row, 0)
    if !row.content.cells.contains(where: filter.matches) {
      let fields: [ItemField] = row.whole?.fields() ?? []
      row.whole?.fields = { fields }
      sizeBytes = fields.reduce(0) { $0 + $1.value.utf8.count + 32 }
      guard let excerpt = filter.excerpt(ofWhole: row) else { return sizeBytes }
      partial.excerpts[row.key] = excerpt
    }
    // A scan starts over if its first row is gone.
    if partial.positions[row.key] == nil {
      partial.positions[row.key] = partial.keys.count
      partial.keys.append(row.key)
    }
    return sizeBytes
  }

  /// The list with only the matches found so far.
  func narrowing(_ list: ItemList) -> ItemList {
    var narrowed: ItemList = list
    narrowed.scan = { [self] (start, isBackward, visit) throws(EngineError) in
      let matches: Matches = self.matches
      var index: Int =
        start.flatMap { matches.positions[$0] } ?? (isBackward ? matches.keys.count - 1 : 0)
      while matches.keys.indices.contains(index) {
        if var row = try list.row(matches.keys[index]) {
          if let excerpt = matches.excerpts[row.key] {
            row.lead(with: excerpt)
          } else {
            row.showMatch(of: filter)
          }
          guard visit(row) else { return }
        }
        index += isBackward ? -1 : 1
      }
    }
    return narrowed
  }
}

extension ItemList {
  /// Nil if the item is gone.
  func row(_ key: String) throws(EngineError) -> Row? {
    var found: Row?
    try scan(key, false) { row in
      if row.key == key { found = row }
      return false
    }
    return found
  }
}
