import Experiments
import EngineAPI
import EngineHost
import Rendering
import Workbench

extension ComparedSide {
  /// Wide enough that the renderer shortens nothing.
  private static let unlimitedWidth = 1 << 20

  /// Renders a result for display. The side's column wraps lines that are too long.
  func lines(of result: RecordedResult, as format: OutputFormat, usesASCII: Bool) -> [String] {
    let buffer = TextBuffer()
    let presentation = Presentation(
      format: format, isTerminal: true, width: Self.unlimitedWidth, usesASCII: usesASCII)
    let renderer = Renderer(presentation, interrupt: workbench.interrupt)
    if let failure = result.thrownError { renderer.render(failure, in: "", to: buffer) }
    if let outcome = result.makeOutcome?() { try? renderer.render(outcome, to: buffer) }
    return buffer.text.split(separator: "\n").map { line in
      // The rule above a record is as long as its longest value, and would wrap.
      format == .vertical && line.hasPrefix("-[ RECORD ")
        ? line.prefix { $0 != "]" } + "]-" : String(line)
    }
  }

  /// Renders a result in the piped output format, with its lines joined by `; `.
  func plainText(of result: RecordedResult) -> String {
    let (buffer, renderer) = (TextBuffer(), Renderer(Presentation()))
    if let failure = result.thrownError { renderer.render(failure, in: "", to: buffer) }
    if let outcome = result.makeOutcome?() { try? renderer.render(outcome, to: buffer) }
    return buffer.text.split(separator: "\n").filter { !$0.hasPrefix("HINT") }.joined(
      separator: "; ")
  }

  /// Records the blocked statements that have finished.
  /// - Returns: their results and the messages that have arrived, each after its session's name.
  func takeEvents(step: Int, usesASCII: Bool) -> [String] {
    workbench.takeEvents().flatMap { event -> [String] in
      let (session, result): (HostedSession, RecordedResult)
      switch event {
      case .finished(let finished, let outcome):
        (session, result) = (finished, receive(outcome, in: finished, step: step))
      case .pushed(let receiver, .reply(let reply)):
        (session, result) = (receiver, RecordedResult { .reply(reply) })
      case .pushed(let receiver, .record(let record)):
        (session, result) = (receiver, RecordedResult { .records([record]) })
      }
      return lines(of: result, as: .aligned, usesASCII: usesASCII).map { "\(session.label)> \($0)" }
    }
  }

  /// The family's first default pane, for a frame of a playback.
  var state: Figure {
    guard let engine = workbench.engines.currentEngine,
      let topic = engine.topics.first(where: { $0.pane == 1 }),
      let viewModel = try? engine.viewModel(of: topic.name, arguments: [])
    else { return .text("") }
    return viewModel.figure()
  }
}

extension ComparedSide {
  /// A statement with this side's values for the variables on which the sides differ.
  func substituting(_ statement: String) -> String {
    guard !variables.isEmpty, let session = try? workbench.currentSession() else {
      return statement
    }
    let text = Array(statement.utf8)
    let replaced = variables.substituting(text.span) {
      session.variableSites(in: $0)
    }
    return replaced.map { String(decoding: $0, as: UTF8.self) } ?? statement
  }
}
