/// The first and last rows of a table that fit in the window.
///
///     head │ 1 2 3 4 … │ tail      a row counts as the number of lines it occupies
///
/// If the table fits, all rows are in `head`. Otherwise two lines are reserved for the omitted-rows
/// marker and the note below the table.
struct RowEnds {
  private static let gapLineCount = 2

  private let linesMax: Int
  private let headMax: Int
  private let tailMax: Int
  private(set) var head: [[TableCell]] = []
  private(set) var tail: [[TableCell]] = []
  private(set) var rowCount = 0
  private var headLineCount = 0

  /// - Parameter linesMax: the number of lines available for all rows.
  init(linesMax: Int) {
    self.linesMax = max(2, linesMax)
    let shownMax = max(2, linesMax - Self.gapLineCount)
    tailMax = shownMax / 2
    headMax = shownMax - tailMax
  }

  var hiddenCount: Int { rowCount - head.count - tail.count }

  /// Adds the rows of a batch. Calls `cells` only for rows that might be shown.
  mutating func add(_ count: Int, cells: (_ row: Int) -> [TableCell]) {
    var row = 0
    while row < count, tail.isEmpty {
      let next = cells(row)
      let lineCount = Self.lineCount(of: next)
      if head.isEmpty || headLineCount + lineCount <= linesMax {
        head.append(next)
        headLineCount += lineCount
      } else {
        tail.append(next)
      }
      row += 1
    }
    for row in max(row, count - tailMax)..<max(row, count) { tail.append(cells(row)) }
    if tail.count > tailMax { tail.removeFirst(tail.count - tailMax) }
    rowCount += count
  }

  /// Trims the head and tail to their final sizes. Call once, after the last row.
  mutating func finish() {
    guard !tail.isEmpty else { return }
    while head.count > 1, headLineCount > headMax {
      let last = head.removeLast()
      headLineCount -= Self.lineCount(of: last)
      tail.insert(last, at: 0)
    }
    var tailLineCount = tail.reduce(0) { $0 + Self.lineCount(of: $1) }
    while tail.count > 1, tailLineCount > tailMax {
      tailLineCount -= Self.lineCount(of: tail.removeFirst())
    }
  }

  private static func lineCount(of row: [TableCell]) -> Int {
    row.reduce(1) { max($0, $1.lines.count) }
  }
}
