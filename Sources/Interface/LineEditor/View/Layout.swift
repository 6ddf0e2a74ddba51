import EngineAPI

/// The editor's content, before it is wrapped into rows.
struct EditorView {
  var prompt = ""
  /// The prompt before every line of the statement except the first.
  var continuationPrompt = ""
  var text = ""
  /// The cursor's UTF-8 offset in `text`.
  var cursor = 0
  /// The tokens to highlight, in order and without overlap.
  var tokens: [Token] = []
  /// Gray text after the statement.
  var hint = ""
  /// A range of the text that is displayed as a label, such as a folded paste.
  var chip: (range: Range<Int>, label: String)?
  /// The range of the text that a history search matched.
  var match: Range<Int>?
  /// Rows below the statement, truncated at the screen's edge.
  var panel: [[Layout.Span]] = []
  /// If set, the cursor is in the panel's last row, at this column.
  var panelCursorColumn: Int?
}

/// A statement laid out as rows of cells, independent of the escape sequences that draw it.
///
///     sql> SELECT name        row 0   ends with a line feed
///      ... FROM a_very_long   row 1   wrapped: continues in row 2
///     _table▏                 row 2   the cursor
///     a_table  a_tree         row 3   the panel
///
/// Invariants:
/// 1. No row exceeds the layout's width, unless a single character does.
/// 2. The cursor is in one of the rows, at a column less than the width.
struct Layout: Equatable {
  var rows: [Row] = []
  var cursorRow = 0
  /// The cursor's column, in cells.
  var cursorColumn = 0

  struct Row: Equatable {
    var spans: [Span] = []
    var cells = 0
    /// Whether the line continues in the next row.
    var isWrapped = false

    /// The row's text, without styles.
    var text: String { spans.map(\.text).joined() }
  }

  struct Span: Equatable {
    var text: String
    var style: Style
    /// The columns of a character whose width varies between terminals; nil for other text.
    var ambiguousColumns: Range<Int>?

    init(_ text: String, _ style: Style, ambiguousColumns: Range<Int>? = nil) {
      self.text = text
      self.style = style
      self.ambiguousColumns = ambiguousColumns
    }
  }

  /// Lays out a view for a screen.
  /// - Parameter width: the screen width in cells, `>= 1`.
  /// - Complexity: O(n) in the text.
  init(_ view: EditorView, width: Int) {
    var builder = LayoutBuilder(width: width)
    builder.put(view.prompt, .prompt)
    builder.put(view)
    for line in view.panel { builder.putPanelRow(line) }
    self = builder.finished(panelCursorColumn: view.panelCursorColumn)
  }

  fileprivate init() {}
}

/// Wraps text into rows.
private struct LayoutBuilder {
  private let width: Int
  private var layout = Layout()
  private var row = Layout.Row()
  private var panelRows: [Layout.Row] = []

  init(width: Int) {
    precondition(width >= 1, "a screen has a column")
    self.width = width
  }

  mutating func put(_ text: String, _ style: Style) {
    for character in text { put(character, style) }
  }

  /// Lays out the statement's text, folded paste, cursor and hint.
  mutating func put(_ view: EditorView) {
    let text = view.text
    var tokens = view.tokens[...]
    var index = text.startIndex
    var offset = 0
    while index < text.endIndex {
      if offset == view.cursor { markCursor(before: text[index]) }
      if let chip = view.chip, offset == chip.range.lowerBound, !chip.range.isEmpty {
        put(chip.label, .chip)
        index = text.utf8.index(index, offsetBy: chip.range.count)
        offset = chip.range.upperBound
        continue
      }
      let character = text[index]
      let size = character.utf8.count
      // A cursor inside a grapheme cluster is shown before the cluster.
      if offset < view.cursor, view.cursor < offset + size { markCursor(before: character) }
      while let token = tokens.first, token.range.upperBound <= offset { tokens.removeFirst() }
      put(character, style(at: offset, tokens.first, view), view.continuationPrompt)
      text.formIndex(after: &index)
      offset += size
    }
    if view.cursor >= offset { markCursorAtEnd() }
    put(CompletionPanel.truncated(view.hint, to: width - row.cells), .hint)
    flushRow(isWrapped: false)
  }

  private func style(at offset: Int, _ token: Token?, _ view: EditorView) -> Style {
    if let match = view.match, match.contains(offset) { return .match }
    if let token, token.range.contains(offset) { return .token(token.kind) }
    return .plain
  }

  mutating func putPanelRow(_ spans: [Layout.Span]) {
    row = Layout.Row()
    for span in spans {
      for character in span.text {
        guard row.cells + CharacterWidth.cells(of: character, atColumn: row.cells) <= width else {
          break
        }
        append(character, span.style)
      }
    }
    panelRows.append(row)
  }

  func finished(panelCursorColumn: Int?) -> Layout {
    var finished = layout
    finished.rows += panelRows
    if let column = panelCursorColumn {
      finished.cursorRow = finished.rows.count - 1
      finished.cursorColumn = min(column, width - 1)
    }
    return finished
  }

  private mutating func put(
    _ character: Character, _ style: Style, _ continuationPrompt: String
  ) {
    guard character == "\n" else { return put(character, style) }
    flushRow(isWrapped: false)
    put(continuationPrompt, .continuationPrompt)
  }

  private mutating func put(_ character: Character, _ style: Style) {
    wrap(before: character)
    append(character, style)
  }

  private mutating func append(_ character: Character, _ style: Style) {
    let cells = CharacterWidth.cells(of: character, atColumn: row.cells)
    if character == "\t" || character == "\n" {
      let blanks = character == "\t" ? min(cells, width - row.cells) : 0
      add(String(repeating: " ", count: blanks), style, cells: blanks)
    } else if let substitute = CharacterWidth.substitute(for: character) {
      add(substitute, .substitute, cells: cells)
    } else {
      add(
        String(character), style, cells: cells, isAmbiguous: CharacterWidth.isAmbiguous(character))
    }
  }

  private mutating func add(
    _ text: String, _ style: Style, cells: Int, isAmbiguous: Bool = false
  ) {
    row.cells += cells
    if isAmbiguous {
      let columns = (row.cells - cells)..<row.cells
      row.spans.append(Layout.Span(text, style, ambiguousColumns: columns))
    } else if let last = row.spans.indices.last, row.spans[last].style == style,
      row.spans[last].ambiguousColumns == nil
    {
      row.spans[last].text += text
    } else {
      row.spans.append(Layout.Span(text, style))
    }
  }

  /// Starts a new row if a character does not fit in the current one.
  private mutating func wrap(before character: Character) {
    guard row.cells > 0, character != "\n" else { return }
    let cells = character == "\t" ? 1 : CharacterWidth.cells(of: character, atColumn: row.cells)
    if row.cells + cells > width { flushRow(isWrapped: true) }
  }

  private mutating func markCursor(before character: Character) {
    if character == "\n" { return markCursorAtEnd() }
    wrap(before: character)
    markCursorHere()
  }

  /// Places the cursor at the end, or at the start of the next row if the current one is full.
  private mutating func markCursorAtEnd() {
    if row.cells >= width { flushRow(isWrapped: true) }
    markCursorHere()
  }

  private mutating func markCursorHere() {
    layout.cursorRow = layout.rows.count
    layout.cursorColumn = row.cells
  }

  private mutating func flushRow(isWrapped: Bool) {
    row.isWrapped = isWrapped
    layout.rows.append(row)
    row = Layout.Row()
  }
}
