import Rendering
import EngineAPI
import EngineHost
import Workbench

/// A race with its settings, before it has run.
struct RaceDraft {
  var settings: [String]
  /// The command that begins it.
  var line: String
  var isFromFile: Bool
  var isAtServer: Bool
  var script = RaceScript()
}

/// Collects the statements of a race, from `\race` to `\race end`.
final class RaceMode: RoutingMode {
  let name = "race"
  let endingCommand = "\\race end"
  let collectsStatements = true
  let shownWorkbench: Workbench
  private(set) var draft: RaceDraft
  var route: SessionAddress?
  /// The session that a line with only a prefix has selected.
  private var selected: SessionAddress?
  /// The comparison in which it was begun.
  private let outer: (any RoutingMode)?

  init(_ draft: RaceDraft, at console: Console) {
    self.draft = draft
    shownWorkbench = console.workbench
    outer = console.modes.runner
  }

  var address: SessionAddress {
    let own = outer?.address ?? shownWorkbench.currentAddress
    return route ?? selected ?? (draft.isFromFile ? (own.family, Workbench.mainSession) : own)
  }

  func select(_ address: SessionAddress) { selected = address }

  func endLine() {
    route = nil
    outer?.endLine()
  }

  func prompt(at console: Console) -> String? { "race> " }

  /// - Returns: advice for a user who types the race line by line.
  func begin(at console: Console) -> Outcome? {
    console.modes.push(self)
    let isBlock = console.isOwnPrompt && console.script.typedEntry?.contains("\n") != false
    guard console.printer.presentation.hasPrompt, console.script.runDepth == 0, !isBlock else {
      return nil
    }
    let family = console.workbench.familyNames[address.family]
    return .message(
      "Type statements for \(family)/A and \(family)/B, and then \\race end. `quit` discards them.")
  }

  func run(file path: String, at console: Console) throws(EngineError) -> Outcome? {
    let file = ScriptFile(path, at: console)
    let source = try file.open()
    console.modes.push(self)
    let status = file.play(source)
    console.modes.remove(self)
    guard status == .ok else {
      console.script.fileFailure.status = status
      return nil
    }
    return try RaceExperiment(draft: draft, console: console).run()
  }

  /// Adds a statement to the race, or with an empty one a `\gset` to the last.
  func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console) -> Receipt
  {
    let (address, prefix) = (address, origin.variablePrefix)
    let text = statement.statementText.trimmed
    do throws(EngineError) {
      if !draft.isAtServer {
        do throws(EngineError) {
          try console.workbench.servers.expectLocalEngine(address.family)
        } catch {
          throw error.suggestingThere("\\race there")
        }
      }
      guard !text.isEmpty else {
        try draft.script.setVariables(prefix: prefix ?? "")
        return .taken(.ok)
      }
      if console.script.runDepth <= 1, !draft.isFromFile {
        let label = console.workbench.label(of: address)
        console.hooks.echo?("\(label) \(text)" + (prefix.map { " \\gset \($0)" } ?? ""), nil)
      }
      try draft.script.append(
        .init(family: address.family, session: address.session, text: text, variablePrefix: prefix))
      return .taken(.ok)
    } catch { return .taken(console.report(error, in: "", at: origin.location)) }
  }

  func receive(_ parsed: ParsedCommand, at console: Console) throws(EngineError) -> Receipt {
    let isOwn = parsed.command.name == name
    guard !draft.isFromFile, isOwn || parsed.action.effect.runsInsideBlocks else {
      throw refusal(ofSending: "\\" + parsed.command.name)
    }
    return .passed
  }

  func refusal(ofSending name: String) -> EngineError {
    .usage(
      "\(name) is not available in a race",
      hint:
        "A race takes statements, which may end with \\gset. "
        + "At the prompt, \\race end runs them, and \\race off discards them."
    )
  }

  func leave(_ console: Console) {
    console.modes.remove(self)
    console.printer.output.write("The race is discarded.\n")
  }
}
