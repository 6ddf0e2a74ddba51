import EngineHost
import EngineAPI
import Workbench

/// A console producer, which sends each typed line as a record until Ctrl-C or an empty line.
final class ProducerMode: Mode {
  let name = "producer"
  private let label: String
  /// The tool's command, which begins the statement of each entry.
  private let commandLine: String

  init(label: String, commandLine: String) {
    self.label = label
    self.commandLine = commandLine
  }

  var heading: ModeHeading? { ModeHeading(name, exitKey: "Ctrl-C") }

  func prompt(at console: Console) -> String? { "> " }

  /// Commands and other sessions' lines are no records, nor are the statements of an experiment.
  func takes(entry text: String, at console: Console) -> Bool {
    guard console.modes.router == nil else { return false }
    let (word, workbench) = (String(text.prefix { !$0.isWhitespace }), console.workbench)
    if word.hasPrefix("\\") { return MetaCommand.named(by: word) == nil }
    // A record can begin with a path, such as `doc/readme.md`.
    guard word.contains("/"), word.count < text.trimmed.count,
      let (family, name) = workbench.address(labelled: word)
    else { return true }
    let host = workbench.engines.isOpen(family) ? try? workbench.engines.localHost(family) : nil
    return name.count != 1 && host?.existingSession(named: name) == nil
  }

  func receive(entry text: String, at console: Console) -> Receipt {
    guard takes(entry: text, at: console) else { return .passed }
    guard !text.isEmpty, let session = console.tools.hostedSession(labelled: label) else {
      return interrupt(at: console)
    }
    console.sittingLog.appendPlayedTime()
    let lines = text.split(separator: "\n").joined(separator: "\n")
    let statement = Array("\(commandLine)\n\(lines)\n\n".utf8)
    return .taken(
      console.run(statement.span, StatementOrigin(session: session, isVerbatim: true)) ?? .ok)
  }

  func interrupt(at console: Console) -> Receipt {
    leave(console)
    return .taken(.ok)
  }
}

extension Console {
  /// Whether typed text is for a running producer, and so is neither completed nor checked.
  package func isRecord(_ text: String) -> Bool {
    modes.first(ProducerMode.self)?.takes(entry: text, at: self) == true
  }
}
