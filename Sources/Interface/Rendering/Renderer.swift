import EngineAPI

/// Renders outcomes, pushes, errors and figures as text. The output depends only on the
/// presentation and the value.
///
/// It dispatches once per outcome, on the kind and then the format, and then runs a plain loop. A
/// status reply, the most common outcome in scripts, costs two writes of existing bytes.
public final class Renderer {
  let presentation: Presentation
  let palette: ResultPalette
  /// Stops the rendering of a long result. The code that sets the flag reports the interruption.
  let interrupt: InterruptFlag
  /// A reusable buffer for formatting short replies.
  var spareBytes: [UInt8]?
  static let spareSizeBytesMax = 4096

  public init(_ presentation: Presentation, interrupt: InterruptFlag = InterruptFlag()) {
    self.presentation = presentation.effective
    self.interrupt = interrupt
    palette = self.presentation.activePalette
  }

  /// Writes the result of a statement.
  /// - Throws: any error from a streamed result. The rows before the error have been written.
  public func render(_ outcome: Outcome, to output: any TextOutput) throws(EngineError) {
    switch outcome {
    case .reply(let reply): render(reply, to: output)
    case .rows(let source) where source.columns.count == 1 && source.columns[0].kind == .line:
      try render(lines: source, to: output)
    case .rows(let source):
      if presentation.isTerminal { write(notices: source.notices, to: output) }
      try render(source, to: output)
    case .documents(let source): try render(source, to: output)
    case .value(let value): render(value: value, to: output)
    case .printed(let text, let next):
      let lines = ArraySlice(text.utf8).dropLast(text.hasSuffix("\n") ? 1 : 0)
      for line in VisibleText.lines(lines) { output.write(line + "\n") }
      if let next { try render(next, to: output) }
    case .json(let json): render(value: json, to: output)
    case .response(let response): render(response, to: output)
    case .records(let records): render(records: records.map(\.json), to: output)
    case .tag(let tag, let notices): render(tag: tag, notices: notices, to: output)
    case .plan(let figure): render(plan: figure, to: output)
    case .blocked(let session): renderBlocked(waitingFor: session, to: output)
    case .view(let name, let viewModel): render(view: name, viewModel, to: output)
    }
  }

  /// Writes a push message, which a session received without a request.
  public func render(_ push: Push, to output: any TextOutput) {
    switch push {
    case .reply(let reply): render(reply, to: output)
    case .record(let record): render(records: [record.json], to: output)
    }
  }

  /// Writes an error, with its position in the statement if it has one.
  public func render(_ error: EngineError, in statement: String, to output: any TextOutput) {
    output.write(text(of: error, in: statement))
  }

  /// Renders a figure as lines that fit the presentation's width and have no trailing spaces.
  public func lines(of figure: Figure) -> [String] {
    figureLines(figure).map { $0.text(palette: palette) }
  }

  /// Writes a figure.
  public func render(_ figure: Figure, to output: any TextOutput) {
    for line in lines(of: figure) {
      output.write(line)
      output.write(Self.newline)
    }
  }

  static let newline: [UInt8] = [0x0A]
}
