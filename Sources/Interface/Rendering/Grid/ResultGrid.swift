import EngineAPI

/// A cursor in a ``ResultTable``, with a sort order and a filter.
///
///     ╭ result ─────────── row 2 of 5,000 · columns 3-5 of 9 ─╮
///     │◂email                subject ▲              status   ▸│
///     │ user441@example.com  invoice printer login  solved    │
///     │▸user737@example.com  password invoice       pending   │
///
/// Invariants:
/// 1. Moving and drawing cost only the visible cells.
/// 2. A filter examines one bounded slice per call, so typing it never waits.
public final class ResultGrid {
  /// What to copy.
  public enum Extent {
    case cell, row, all
  }

  /// Terminals drop longer clipboard sequences.
  public static let copySizeBytesMax: Int = 512 << 10
  private static let sliceSizeBytes: Int = 512 << 10

  public private(set) var table: ResultTable
  let subject: String
  /// All rows in the sort order, and the first of them that the filter has not examined.
  private var order: [Int]
  private var examinedCount: Int
  /// The rows that are listed.
  private(set) var rows: [Int]
  private(set) var sort: (column: Int, isDescending: Bool)?
  private(set) var cursor: (row: Int, column: Int) = (0, 0)
  /// The first visible row and column.
  var origin: (row: Int, column: Int) = (0, 0)
  /// The widest cell seen in each column. Widths never shrink, so scrolling is steady.
  var widths: [Int: Int] = [:]
  /// The rows and the columns of the last frame.
  var drawn: (area: Area, spans: [Range<Int>]) = (Area(rows: 1, columns: 1), [])
  var opened: OpenedRow?
  private var isOutdated: Bool = false

  /// Only rows with a value that contains this text are listed.
  public var filter: String = "" { didSet { if filter != oldValue { restart() } } }

  public init(_ table: ResultTable, subject: String) {
    self.table = table
    self.subject = subject
    order = Array(0..<table.rowCount)
    rows = order
    examinedCount = table.rowCount
  }

  public var isSearching: Bool { examinedCount < order.count }

  public var isRowOpen: Bool { opened != nil }

  /// Notes in the border that the data may have changed since the rows were read.
  public func markOutdated() {
    guard !isOutdated else { return }
    isOutdated = true
    table.note = "earlier result" + (table.note.isEmpty ? "" : " · " + table.note)
  }

  private func restart() {
    (cursor.row, origin.row, opened) = (0, 0, nil)
    (rows, examinedCount) = filter.isEmpty ? (order, order.count) : ([], 0)
    search()
  }

  /// Applies the filter to the next slice of rows.
  public func search() {
    let wanted = TextFilter(filter)
    var remaining: Int = Self.sliceSizeBytes
    while remaining > 0, isSearching {
      let row: Int = order[examinedCount]
      examinedCount += 1
      for column in table.columns.indices {
        let cell: ArraySlice<UInt8> = table.cell(row, column) ?? []
        remaining -= cell.count + 32
        guard wanted.range(in: cell) != nil else { continue }
        if rows.isEmpty { cursor.column = column }
        rows.append(row)
        break
      }
    }
  }

  /// Moves, sorts, or opens a row.
  /// - Returns: false if the key means nothing here.
  public func respond(to key: ScreenKey) -> Bool {
    switch key {
    case .up, .down: move(by: key == .up ? -1 : 1)
    case .pageUp, .pageDown: scroll(by: key == .pageUp ? -drawn.area.rows : drawn.area.rows)
    case .wheel(_, _, let count): scroll(by: count)
    case .home, .end: move(by: key == .home ? -(1 << 40) : 1 << 40)
    case .left where isRowOpen, .right where isRowOpen:
      opened = nil
      move(by: key == .left ? -1 : 1)
      opened = OpenedRow()
    case .left: cursor.column = max(0, cursor.column - 1)
    case .right: cursor.column = min(table.columns.count - 1, cursor.column + 1)
    case .character("<"): cursor.column = 0
    case .character(">"): cursor.column = table.columns.count - 1
    case .character("s"): cycleSort()
    case .enter: opened = isRowOpen || rows.isEmpty ? nil : OpenedRow()
    case .escape, .backspace:
      guard isRowOpen || !filter.isEmpty else { return false }
      if isRowOpen { opened = nil } else { filter = "" }
    case .click(let row, let column):
      guard !isRowOpen, let index = drawn.spans.firstIndex(where: { $0.contains(column) }) else {
        break
      }
      cursor.column = origin.column + index
      if row == drawn.area.top - 1 { cycleSort() }
      if drawn.area.contains(row: row, column: column) {
        move(by: origin.row + row - drawn.area.top - cursor.row)
      }
    default: return false
    }
    return true
  }

  private func move(by count: Int) {
    if isRowOpen {
      opened?.top += count
    } else {
      cursor.row = max(0, min(rows.count - 1, cursor.row + count))
    }
  }

  private func scroll(by count: Int) {
    if !isRowOpen { origin.row += count }
    move(by: count)
  }

  /// Ascending, then descending, then the statement's own order.
  private func cycleSort() {
    if sort?.column != cursor.column {
      sort = (cursor.column, false)
    } else {
      sort = sort?.isDescending == true ? nil : (cursor.column, true)
    }
    order =
      sort.map { table.rows(sortedBy: $0.column, isDescending: $0.isDescending) }
      ?? Array(0..<table.rowCount)
    let column: Int = cursor.column
    restart()
    while isSearching { search() }
    cursor.column = column
  }

  /// The text for the clipboard. It ends early once it exceeds ``copySizeBytesMax``.
  /// - Returns: nil if no row is listed.
  public func copy(_ extent: Extent) -> [UInt8]? {
    while extent == .all, isSearching { search() }
    guard cursor.row < rows.count else { return nil }
    switch extent {
    case .cell: return Array(table.cell(rows[cursor.row], cursor.column) ?? [])
    case .row: return table.line(rows[cursor.row])
    case .all:
      var text: [UInt8] = table.line(nil) + [0x0A]
      for row in rows where text.count <= Self.copySizeBytesMax { text += table.line(row) + [0x0A] }
      return text
    }
  }
}
