import EngineAPI

extension Renderer {
  /// Formats an error with its position, detail and hint.
  ///
  ///     ERROR 42P01: relation "ordres" does not exist
  ///     LINE 2: select * from ordres
  ///                           ^^^^^^
  ///     DETAIL: …
  ///     HINT: Did you mean "orders"?
  ///
  /// A message that starts with the code is a server's complete error reply, and is shown as that
  /// server's client would show it: `(error) ERR syntax error`. The `(error)` appears only on a
  /// terminal.
  func text(of error: EngineError, in statement: String) -> String {
    var lines: [String] = []
    if error.isWholeReply {
      let head = (presentation.isTerminal ? "(error) " : "") + visible(error.message)
      lines.append(palette.painted(head, as: .bad))
    } else {
      let head = "ERROR \(VisibleText.line(error.code)):"
      lines.append(palette.painted(head, as: .bad) + " " + visible(error.message))
      if let span = error.span { lines += excerpt(of: statement, at: span) }
    }
    if let detail = error.detail { lines.append("DETAIL: " + visible(detail)) }
    if let hint = error.hint { lines.append("HINT: " + visible(hint)) }
    if let context = error.context {
      lines.append(
        "CONTEXT: "
          + context.split(separator: "\n").map { visible(String($0)) }
          .joined(separator: "\n"))
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// The excerpt's width limit outside a terminal, where a generated statement can be megabytes
  /// long.
  private static let excerptColumnsMax = 1000

  /// The line of the statement in which the span starts, with a line of carets below it.
  private func excerpt(of statement: String, at span: SourceSpan) -> [String] {
    guard let location = SourceExcerpt(of: span, in: statement) else { return [] }
    let label = location.lineCount > 1 ? "LINE \(location.lineNumber): " : "  "
    let room =
      presentation.isTerminal
      ? max(20, presentation.width - label.utf8.count) : Self.excerptColumnsMax
    let clip = location.clipped(toColumns: room, ellipsis: presentation.ellipsis)
    let carets = String(repeating: "^", count: clip.spanColumns)
    let indentation = String(repeating: " ", count: label.utf8.count + clip.spanStart)
    return [label + clip.line, indentation + palette.painted(carets, as: .accent)]
  }

  private func visible(_ text: String) -> String {
    VisibleText.lines(ArraySlice(text.utf8)).joined(separator: "\n")
  }
}

extension EngineError {
  /// Whether the message is a server's complete reply, which starts with the code.
  var isWholeReply: Bool {
    message == code || (!code.isEmpty && message.hasPrefix(code + " "))
  }
}
