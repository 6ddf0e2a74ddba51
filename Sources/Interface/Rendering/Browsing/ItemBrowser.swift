import EngineAPI

/// A reader's position in the items of a view: the items that are open, and the filter and the
/// top row of each list. It reads one ``ItemWindow`` at a time, so its cost does not depend on the
/// size of a list. A filter searches in slices (``search(in:)``).
public struct ItemBrowser {
  /// The rows to read.
  public enum Request: Equatable {
    /// The same rows as before, as they are now.
    case same
    /// The rows that the last statement touched; the same rows if there are none.
    case touched
    /// Enough rows around the top one to scroll a page either way.
    case surrounding
    case start, end
  }

  private struct Level {
    /// The key that was opened to reach this list; empty for the view's own list.
    var key = ""
    var collection: String?
    var topKey: String?
    var filter = ""
    var search: ItemSearch?
  }

  /// The number of written rows up to which they are shown unabridged.
  private static let expandedCountMax = 2
  /// A log with no more rows than this has none to spare for the end of a new record.
  private static let shortLogRows = 6

  private var levels = [Level()]
  /// The last key of a log at the latest read, and before the last statement.
  private var logEnd: UInt64?
  private var oldLogEnd: UInt64?
  private var isAtLogEnd = true

  public init() {}

  public var isNested: Bool { levels.count > 1 }

  private var level: Level {
    get { levels[levels.count - 1] }
    set { levels[levels.count - 1] = newValue }
  }

  /// Only rows that contain this text are listed.
  public var filter: String {
    get { level.filter }
    set {
      (level.filter, level.topKey, isAtLogEnd) = (newValue, nil, true)
      level.search = newValue.isEmpty ? nil : ItemSearch(newValue)
    }
  }

  /// Whether the filter has rows left to examine.
  public var isSearching: Bool { level.search?.isRunning == true }

  /// Applies the filter to the next slice of rows.
  public mutating func search(in root: ItemList) throws(EngineError) {
    guard isSearching else { return }
    let list: ItemList = try list(in: root)
    try level.search?.advance(in: list)
  }

  /// Makes the filters search again, because the items may have changed.
  public func noteChange() {
    for level in levels { level.search?.noteChange() }
  }

  /// Notes that the user has scrolled to a row.
  public mutating func scroll(to key: String?) {
    level.topKey = key
    if !isNested { isAtLogEnd = false }
  }

  /// Makes the log's present end the baseline for marks, before a statement's changes are read.
  public mutating func beginStep() {
    oldLogEnd = logEnd
    noteChange()
  }

  /// Stops marking a log's records, because its engine has been replaced.
  public mutating func forgetLogEnd() { (logEnd, oldLogEnd, isAtLogEnd) = (nil, nil, true) }

  /// Notes that the view has no items, so that a log's first records are marked as new.
  public mutating func noteEmptiness() { logEnd = 0 }

  /// Opens an item of the current list.
  /// - Returns: false if it has nothing more to show.
  public mutating func open(_ key: String, in root: ItemList) throws(EngineError) -> Bool {
    guard try list(in: root).open(key) != nil else { return false }
    levels.append(Level(key: key))
    return true
  }

  /// Returns to the list that holds the open item.
  /// - Returns: the item's key; nil if none is open.
  public mutating func close() -> String? { isNested ? levels.removeLast().key : nil }

  /// The current list. Items that no longer exist are closed.
  private mutating func list(in root: ItemList) throws(EngineError) -> ItemList {
    if levels[0].collection != root.collection {
      let isFirst = levels[0].collection == nil
      if !isFirst {
        let text: String = levels[0].filter
        levels = [Level()]
        filter = text
      }
      levels[0].collection = root.collection
    }
    var list = root
    for index in levels.indices.dropFirst() {
      guard let opened = try list.open(levels[index].key) else {
        levels.removeSubrange(index...)
        break
      }
      list = opened
    }
    return list
  }

  /// Reads a window.
  /// - Parameters:
  ///   - pageCount: the most rows that can be visible at once.
  ///   - visibleCount: the rows that are visible now.
  public mutating func window(
    of root: ItemList, _ request: Request, marks recorder: ItemRecorder?, pageCount: Int,
    visibleCount: Int
  ) throws(EngineError) -> ItemWindow {
    let list = try list(in: root)
    try level.search?.advance(in: list)
    let reader = Reader(list: level.search?.narrowing(list) ?? list)
    if root.isLog { try noteEnd(of: root) }
    let isLog = list.isLog && !isNested
    if isLog, request == .end || request == .touched && logEnd != oldLogEnd { isAtLogEnd = true }
    if request == .start { scroll(to: nil) }
    var window = ItemWindow(panel: list.panel, headings: list.headings)
    if request == .end || isLog && isAtLogEnd {
      try reader.readEnd(count: 2 * pageCount, into: &window)
    } else {
      let (before, after) =
        request == .surrounding ? (2 * pageCount, 3 * pageCount) : (0, pageCount)
      try reader.read(around: level.topKey, before: before, after: after, into: &window)
      if request == .touched, let recorder {
        try follow(recorder, reader, pageCount: pageCount, visibleCount: visibleCount, &window)
      }
    }
    mark(&window, list, recorder, isLog: isLog, visibleCount: visibleCount)
    let count = isNested || list.headings.isEmpty ? nil : list.count
    window.note = [
      filter.isEmpty ? count.map { counted($0, "item") } : "filter: \(filter)",
      level.search?.note,
      recorder?.isIncomplete == true ? "too many changes to mark all" : nil,
    ].compactMap { $0 }.joined(separator: " · ")
    return window
  }

  private mutating func noteEnd(of log: ItemList) throws(EngineError) {
    // An empty log has no last key, and every record that follows is new.
    var end: UInt64 = 0
    try log.scan(nil, true) { row in
      end = (UInt64(row.key) ?? 0) &+ 1
      return false
    }
    logEnd = end
  }

  /// Moves the window to the touched rows. Scattered and removed ones are gathered at its top.
  private mutating func follow(
    _ recorder: ItemRecorder, _ reader: Reader, pageCount: Int, visibleCount: Int,
    _ window: inout ItemWindow
  ) throws(EngineError) {
    let collection = reader.list.collection
    var keys = recorder.keys(in: collection, marked: [.added, .changed], countMax: pageCount)
    let removed = recorder.keys(in: collection, marked: [.removed], countMax: pageCount).map {
      let cells = recorder.removedCells(of: ItemID(collection, $0))
      return ItemList.Row($0, .init(cells.isEmpty ? [$0] : cells, role: .dim))
    }.filter { $0.content.matches(filter) }
    if keys.isEmpty, removed.isEmpty {
      keys = recorder.keys(in: collection, marked: [.read], countMax: pageCount)
    }
    var touched: [ItemList.Row] = []
    for key in keys { touched += try reader.list.row(key).map { [$0] } ?? [] }
    guard !touched.isEmpty || !removed.isEmpty else { return }
    let wanted = Set((touched + removed).map(\.key))
    if removed.isEmpty, let first = touched.first {
      let indexes = window.rows.indices.filter { wanted.contains(window.rows[$0].key) }
      // A written row may take three lines.
      if indexes.count == wanted.count, case .row(let top) = window.anchor,
        indexes.allSatisfy({ $0 >= top && $0 + 2 * indexes.count < top + visibleCount })
      {
        return
      }
      var near = window
      try reader.read(around: first.key, before: pageCount, after: 2 * pageCount, into: &near)
      let found = near.rows.indices.filter { wanted.contains(near.rows[$0].key) }
      if found.count == wanted.count, let start = found.first, let last = found.last,
        last - start < max(visibleCount - 2, found.count)
      {
        // One row above shows where the touched ones are, if there is room for it.
        let top = max(0, start - (last - start + 4 < visibleCount ? 1 : 0))
        (near.anchor, level.topKey) = (.row(top), near.rows[top].key)
        window = near
        return
      }
    }
    let others = window.rows.filter { !wanted.contains($0.key) }
    let divider = others.isEmpty ? [] : [ItemList.Row("", .divider("others"))]
    window.rows = removed + touched + divider + others
    window.anchor = .row(0)
  }

  private func mark(
    _ window: inout ItemWindow, _ list: ItemList, _ recorder: ItemRecorder?, isLog: Bool,
    visibleCount: Int
  ) {
    let marks = window.rows.map { row -> ItemMark? in
      guard isLog else { return recorder?.mark(of: ItemID(list.collection, row.key)) }
      return UInt64(row.key) ?? 0 >= oldLogEnd ?? .max ? .added : nil
    }
    let isWritten = marks.map { $0 == .added || $0 == .changed }
    let expands =
      isWritten.count { $0 } <= Self.expandedCountMax
      && (!isLog || visibleCount > Self.shortLogRows)
    for index in window.rows.indices {
      window.rows[index].content.mark = marks[index]
      window.rows[index].content.lineCountMax = expands && isWritten[index] ? (isLog ? 2 : 3) : 1
      if isWritten[index], !isLog {
        let id = ItemID(list.collection, window.rows[index].key)
        window.rows[index].showChanges(
          from: marks[index] == .changed ? recorder?.oldFields(of: id) : nil)
      }
      // A window outlives its list.
      window.rows[index].whole = nil
    }
  }
}

/// Reads the rows of a window.
private struct Reader {
  let list: ItemList

  /// - Returns: the rows in the order of the scan, and whether more may follow.
  private func rows(from key: String?, isBackward: Bool, count: Int) throws(EngineError)
    -> (rows: [ItemList.Row], hasMore: Bool)
  {
    var (rows, hasMore) = ([ItemList.Row](), false)
    try list.scan(key, isBackward) { row in
      hasMore = rows.count == count
      if !hasMore { rows.append(row) }
      return !hasMore
    }
    return (rows, hasMore)
  }

  func read(around key: String?, before: Int, after: Int, into window: inout ItemWindow)
    throws(EngineError)
  {
    let later = try rows(from: key, isBackward: false, count: after)
    // Near the end, earlier rows fill the page.
    let count = max(before, min(after, 60) - later.rows.count)
    var earlier: (rows: [ItemList.Row], hasMore: Bool) = ([], false)
    if key != nil {
      earlier = try rows(from: later.rows.first?.key, isBackward: true, count: count + 1)
      if earlier.rows.first?.key == later.rows.first?.key {
        earlier.rows.removeFirst(min(1, earlier.rows.count))
      }
    }
    window.rows = earlier.rows.reversed() + later.rows
    (window.hasEarlier, window.hasLater) = (earlier.hasMore, later.hasMore)
    window.anchor = .row(earlier.rows.count)
  }

  func readEnd(count: Int, into window: inout ItemWindow) throws(EngineError) {
    let last = try rows(from: nil, isBackward: true, count: count)
    (window.rows, window.hasEarlier, window.anchor) = (last.rows.reversed(), last.hasMore, .end)
  }
}
