import Rendering

/// Draws the editor.
extension LineEditor {
  /// The size above which a statement is shown without syntax highlighting.
  static let highlightedSizeBytesMax = 64 << 10
  /// The maximum height of the completion panel.
  static let panelRowCountMax = 10

  /// Redraws the statement and its panel.
  func paint() {
    let size = openSurface?.promptSize ?? size
    var view = view(of: editing.search?.shown ?? buffer)
    if let search = editing.search {
      view.match = search.match?.range
      (view.panel, view.panelCursorColumn) = Self.panel(for: search, width: size.columns)
    } else if let list = editing.completions {
      let rowCountMax = max(1, min(Self.panelRowCountMax, size.rows / 2))
      view.panel = CompletionPanel.rows(for: list, width: size.columns, rowCountMax: rowCountMax)
    } else if editing.isLiteralNext {
      view.panel = [[Layout.Span("the next key is inserted literally", .remark)]]
    } else if case let choices = suggestions, !choices.isEmpty {
      view.panel = CompletionPanel.rows(
        suggesting: choices, selected: editing.suggestionIndex, width: size.columns)
    } else {
      view.hint = ghost(after: buffer)?.shown ?? ""
    }
    let layout = Layout(view, width: size.columns)
    guard let surface = openSurface else { return write(painter.paint(layout, size: size)) }
    let top = max(0, min(layout.rows.count - size.rows, layout.cursorRow))
    surface.show(
      PromptRows(
        layout.rows.dropFirst(top).prefix(size.rows).map(painter.text(of:)),
        cursorRow: layout.cursorRow - top, cursorColumn: layout.cursorColumn,
        isEmpty: view.text.isEmpty && view.panel.isEmpty))
  }

  /// Draws the statement for the last time, and moves the cursor to the row below it.
  /// - Parameter mark: text to show after the statement, such as `^C`.
  func paintFinal(mark: String = "") {
    var view = view(of: buffer)
    view.cursor = view.text.utf8.count
    view.hint = mark
    if let surface = openSurface { return surface.finish(lines(of: view)) }
    let size = size
    write(painter.finish(Layout(view, width: size.columns), size: size))
  }

  private func view(of buffer: EditBuffer) -> EditorView {
    var view = EditorView()
    view.prompt = editing.prompt
    view.continuationPrompt = editing.continuationPrompt
    view.text = buffer.text
    view.cursor = buffer.cursorUTF8
    if let fold = editing.fold, editing.search == nil {
      let start = EditBuffer.utf8Count(buffer.scalars[..<fold.range.lowerBound])
      let size = EditBuffer.utf8Count(buffer.scalars[fold.range])
      view.chip = (start..<(start + size), fold.label)
    }
    if view.text.utf8.count <= Self.highlightedSizeBytesMax {
      view.tokens = editing.assistant.tokens(in: view.text)
    }
    return view
  }

  /// Ghost text: a gray suggestion after the statement.
  struct Ghost {
    var shown: String
    /// The text that the Right key inserts; nil for a syntax hint, which cannot be accepted.
    var accepted: String?
  }

  /// The ghost text for a buffer: a syntax hint, or else the rest of a matching history entry.
  func ghost(after buffer: EditBuffer) -> Ghost? {
    if buffer.scalars.isEmpty, let offer = editing.assistant.offer {
      return Ghost(shown: offer + "  (Enter runs it)", accepted: offer)
    }
    guard buffer.isAtEnd, !buffer.isBlank, editing.fold == nil else { return nil }
    let text = buffer.text
    guard text.utf8.count <= Self.highlightedSizeBytesMax else { return nil }
    if let hint = editing.assistant.hint(after: text), !hint.isEmpty {
      return Ghost(shown: hint, accepted: nil)
    }
    let wanted = text.utf8
    let matching = history.entries.reversed().lazy.filter {
      $0.utf8.count > wanted.count && $0.utf8.starts(with: wanted)
    }
    let entry = matching.prefix(20).first(where: editing.assistant.fits)
    guard let entry else { return nil }
    let rest = String(decoding: entry.utf8.dropFirst(wanted.count), as: UTF8.self)
    let firstLine = rest.prefix { $0 != "\n" }
    let shown = firstLine.utf8.count == rest.utf8.count ? rest : firstLine + " ⏎ …"
    return Ghost(shown: shown, accepted: rest)
  }

  private static func panel(
    for search: HistorySearch, width: Int
  ) -> (rows: [[Layout.Span]], cursorColumn: Int) {
    let title = search.isFailing ? "not found: " : "search: "
    let spans = [
      Layout.Span(title, search.isFailing ? .failure : .remark), Layout.Span(search.query, .panel),
    ]
    let keys = "Ctrl-R older   Ctrl-S newer   Enter run   Right edit   Ctrl-G cancel"
    let column = CharacterWidth.cells(of: title + search.query)
    let help = Layout.Span(CompletionPanel.truncated(keys, to: width), .remark)
    return ([[help], spans], column)
  }
}
