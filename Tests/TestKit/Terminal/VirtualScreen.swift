/// An in-memory terminal emulator that turns a program's output into screen contents.
///
/// It supports the escape sequences that the line editor and the renderers send. Others are
/// collected in ``unknownSequences``, which tests expect to stay empty.
public struct VirtualScreen: Sendable {
  public private(set) var columns: Int
  public private(set) var rows: Int
  /// The cursor's zero-based row, from the top.
  public internal(set) var cursorRow = 0
  /// The cursor's zero-based column.
  public internal(set) var cursorColumn = 0
  /// Lines that have scrolled off the top, oldest first.
  public private(set) var scrollback: [String] = []
  /// Enabled modes: `?25` (visible cursor), `?7` (autowrap), `?2004` (bracketed paste).
  public internal(set) var modes: Set<String> = ["?7", "?25"]
  public internal(set) var unknownSequences: [String] = []
  /// Pending responses to terminal queries, which the caller sends to the program.
  public var responses: [UInt8] = []
  /// The response to a background color query, such as `rgb:ffff/ffff/ffff`, or nil for no
  /// response.
  public var backgroundResponse: String?
  /// Whether emoji joined by U+200D are drawn as one two-cell character instead of separately.
  public var joinsEmoji = true

  var lines: [Line]
  /// The normal screen and its cursor, while the alternate one is shown.
  var hidden: (lines: [Line], row: Int, column: Int)?
  var style = ""
  /// Whether the last column has been written, so that the next character wraps to a new row.
  var wrapsNext = false
  /// The bytes of an incomplete escape sequence or character.
  var partial: [UInt8] = []

  struct Cell: Sendable, Equatable {
    /// The cell's character. Empty in the second cell of a wide character.
    var text = " "
    var style = ""
  }

  struct Line: Sendable {
    var cells: [Cell]
    /// Whether this row continues on the next one because of autowrap.
    var isWrapped = false
  }

  public init(columns: Int = 80, rows: Int = 24) {
    self.columns = columns
    self.rows = rows
    lines = Array(repeating: Self.blankLine(columns), count: rows)
  }

  static func blankLine(_ columns: Int) -> Line {
    Line(cells: Array(repeating: Cell(), count: columns))
  }

  /// Returns a row's text without trailing spaces.
  public func row(_ index: Int) -> String { Self.text(lines[index]) }

  /// All rows, without trailing empty ones.
  public var text: [String] {
    var all = (0..<rows).map(row)
    while all.last == "" { all.removeLast() }
    return all
  }

  /// The scrollback followed by the visible rows.
  public var textWithScrollback: [String] { scrollback + text }

  /// Whether any row contains `wanted`.
  public func contains(_ wanted: String) -> Bool {
    lines.contains { Self.text($0).contains(wanted) }
  }

  /// The last non-empty row.
  public var lastLine: String { text.last ?? "" }

  /// The cursor's row, with `▏` at the cursor.
  public var cursorLine: String {
    let cells = lines[cursorRow].cells
    let before = cells[..<cursorColumn].map(\.text).joined()
    let behind = Self.text(Line(cells: Array(cells[cursorColumn...])))
    return before + "▏" + behind
  }

  /// Returns the SGR parameters (`ESC[…m`) with which `wanted` is shown, or nil if it is not on the
  /// screen.
  public func style(of wanted: String) -> String? {
    for line in lines {
      let texts = line.cells.map(\.text)
      for column in texts.indices where texts[column...].joined().hasPrefix(wanted) {
        if !texts[column].isEmpty { return line.cells[column].style }
      }
    }
    return nil
  }

  static func text(_ line: Line) -> String {
    var text = line.cells.map(\.text).joined()
    while text.last == " " { text.removeLast() }
    return text
  }

  mutating func setAlternate(_ isOn: Bool) {
    if isOn, hidden == nil {
      hidden = (lines, cursorRow, cursorColumn)
      lines = Array(repeating: Self.blankLine(columns), count: rows)
    } else if !isOn, let normal = hidden {
      (lines, cursorRow, cursorColumn) = normal
      hidden = nil
    }
  }

  mutating func scrollUp() {
    scrollback.append(Self.text(lines.removeFirst()))
    lines.append(Self.blankLine(columns))
  }

  /// Resizes the screen and reflows its lines, as most terminals do.
  public mutating func resize(columns newColumns: Int, rows newRows: Int) {
    guard hidden == nil else {
      // Terminals do not reflow the alternate screen: the program must paint it again.
      setAlternate(false)
      resize(columns: newColumns, rows: newRows)
      return setAlternate(true)
    }
    var logical: [[Cell]] = [[]]
    var cursor = (line: 0, offset: 0)
    let used = max(cursorRow + 1, (lines.lastIndex { !Self.text($0).isEmpty } ?? 0) + 1)
    for (index, line) in lines.prefix(used).enumerated() {
      if index == cursorRow {
        cursor = (logical.count - 1, logical[logical.count - 1].count + cursorColumn)
      }
      var cells = line.cells
      if !line.isWrapped { while cells.last == Cell() { cells.removeLast() } }
      logical[logical.count - 1] += cells
      if !line.isWrapped { logical.append([]) }
    }
    logical.removeLast()
    columns = newColumns
    rows = newRows
    lines = []
    for (index, cells) in logical.enumerated() {
      if index == cursor.line {
        cursorRow = lines.count + cursor.offset / newColumns
        cursorColumn = cursor.offset % newColumns
      }
      appendWrapped(cells)
    }
    while lines.count <= cursorRow { lines.append(Self.blankLine(newColumns)) }
    while lines.count > newRows {
      scrollback.append(Self.text(lines.removeFirst()))
      cursorRow = max(0, cursorRow - 1)
    }
    while lines.count < newRows { lines.append(Self.blankLine(newColumns)) }
    wrapsNext = false
  }

  private mutating func appendWrapped(_ cells: [Cell]) {
    var rest = cells[...]
    repeat {
      var part = Array(rest.prefix(columns))
      rest = rest.dropFirst(columns)
      part += Array(repeating: Cell(), count: columns - part.count)
      lines.append(Line(cells: part, isWrapped: !rest.isEmpty))
    } while !rest.isEmpty
  }
}
