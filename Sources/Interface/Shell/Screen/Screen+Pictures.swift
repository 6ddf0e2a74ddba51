import EngineAPI
import Rendering
import Workbench

/// `\screenshot` and `--svg`.
extension Screen {
  /// A transcript without panes is as tall as its text, up to this many rows.
  private static let transcriptRowsMax = 500
  static let privateLinesNote = "(an error of a statement with a password)"

  /// A screen that draws a script's statements and results for a picture. The console's output
  /// must lead to ``scrollback``.
  public static func forPicture(of console: Console, rows: Int, columns: Int) -> Screen {
    let screen = Screen(console, rows: rows, columns: columns)
    screen.isPicture = true
    console.printer.presentation = picturePresentation(format: console.printer.presentation.format)
    console.printer.presentation.fit(width: columns, height: transcriptRowsMax)
    console.printer.errorRenderer = Renderer(console.printer.presentation)
    console.hooks.echo = { [unowned screen] in screen.echo($0, at: $1) }
    return screen
  }

  fileprivate static func picturePresentation(format: OutputFormat) -> Presentation {
    Presentation(format: format == .tsv ? .box : format, isTerminal: true, palette: .dark)
  }

  /// Shows a statement of a script as if it had been typed.
  /// - Parameter label: the session that the line's prefix names, if it has one.
  private func echo(_ text: String, at label: String?) {
    refresh()
    let prefix = label.map { $0 + " " } ?? ""
    let typed = prefix + text.trimmed
    guard use(of: typed) != .unseen else { return }
    let assistant = PromptAssistant(console)
    let palette = console.printer.presentation.palette
    let prompt = label.map { $0 + "> " } ?? console.prompt
    // A picture is made to be shared.
    let shown =
      assistant.isSensitive(typed) || console.workbench.passwords.isIn(typed)
      ? palette.painted(PasswordText.placeholder, as: .dim)
      : assistant.colored(typed, from: prefix.utf8.count, palette)
    let lines = shown.split(separator: "\n", omittingEmptySubsequences: false)
    let continuation = "...> "
    begin(
      typed,
      shownAs: lines.enumerated().map {
        ($0 == 0 ? prompt : palette.painted(continuation, as: .dim)) + $1
      })
  }

  /// The error to show for a line with a password; nil if there is nothing to hide. A user at the
  /// prompt still needs the message.
  func hidingPassword(in error: EngineError, of statement: String) -> EngineError? {
    guard isPicture || isOpen && narration == nil,
      transcript.hidesTypedLine || console.workbench.passwords.isIn(statement)
    else { return nil }
    var shown = isPicture ? error.hidingStatement : error
    shown.span = nil
    return shown
  }

  /// Writes the screen to an SVG file. If no panes are open, it shows only the transcript.
  public func savePicture(to path: String) throws(EngineError) {
    try console.files.save(picture().svg, to: path)
  }

  /// - Parameter rows: the height of a transcript without panes; nil to fit its text.
  func picture(rows: Int? = nil) -> Canvas {
    console.printer.output.flush()
    console.printer.errors.flush()
    refresh()
    scrollback.privateLinesNote = Self.privateLinesNote
    defer { scrollback.privateLinesNote = nil }
    var canvas: Canvas
    if isOpen {
      canvas = draw(PromptRows([console.prompt], cursorRow: 0, cursorColumn: 0))
    } else {
      let rows =
        rows ?? scrollback.rowCount(columns: size.columns, countMax: Self.transcriptRowsMax)
      canvas = Canvas(rows: max(1, rows), columns: size.columns, like: console.printer.presentation)
      _ = scrollback.draw(in: [canvas.area], on: &canvas)
    }
    return canvas
  }
}

extension Watch {
  /// A picture of only the views, for a console without an open screen and so without a transcript.
  func picture(in workbench: Workbench) -> Canvas {
    var views = views
    if views.isEmpty {
      views = Watch.defaultViews(of: workbench.current.familyIndex, .family, in: workbench)
    }
    let panes = views.map { Pane($0.figure(in: workbench), title: $0.topic) }
    let room = Area(rows: 24, columns: 100)
    let heights = panes.map { $0.wholeRowCount(columns: room.columns) }
    var canvas = Canvas(
      rows: heights.reduce(0, +), columns: room.columns,
      like: Screen.picturePresentation(format: .box))
    var rest = canvas.area
    for (pane, rows) in zip(panes, heights) {
      let (box, below) = rest.split(rows: rows)
      pane.draw(in: box, on: &canvas, isFocused: false)
      rest = below
    }
    return canvas
  }
}

extension PromptAssistant {
  /// A statement with the colors of its tokens, from a byte offset.
  fileprivate func colored(
    _ text: String, from start: Int, _ palette: ResultPalette
  ) -> String {
    let bytes = Array(text.utf8)
    var (result, offset) = ("", start)
    func add(upTo end: Int, _ role: Figure.Role) {
      let end = max(offset, min(end, bytes.count))
      let part = TerminalText.escaped(
        String(decoding: bytes[offset..<end].filter { $0 != 0x0D }, as: UTF8.self),
        keepsColors: false)
      result += part.split(separator: "\n", omittingEmptySubsequences: false)
        .map { palette.painted(String($0), as: role) }.joined(separator: "\n")
      offset = end
    }
    let roles: [Token.Kind: Figure.Role] = [
      .keyword: .participant1, .function: .participant5, .string: .good, .number: .participant3,
      .comment: .dim,
    ]
    for token in tokens(in: text) {
      add(upTo: token.range.lowerBound, .plain)
      add(upTo: token.range.upperBound, roles[token.kind] ?? .plain)
    }
    add(upTo: bytes.count, .plain)
    return result
  }
}
