import Demos
import EngineAPI
import Workbench

extension MetaCommand {
  var grammar: CommandGrammar { CommandGrammar(syntax) }

  /// The syntax as a user reads it.
  var shownSyntax: String { syntax.replacing("'|'", with: "|") }
}

/// Checking a call against its command's declaration.
extension MetaCall {
  /// Words that end something in other programs, where Loupe has `off`.
  private static let endings = ["end", "stop", "close", "quit", "exit", "cancel"]

  /// Commands for which `off` has always been a name.
  private static let notEndedByOff = [
    "fork": "`\\fork main` returns to the original", "o": "`\\o` returns to the terminal",
    "session": "`\\session main` returns to the first session",
  ]

  /// The call with its arguments in the spelling that the command expects.
  /// - Throws: `usage`, which names the argument that is missing, surplus or of the wrong type.
  func checked() throws(EngineError) -> MetaCall {
    guard !command.readsItsText else { return self }
    let words: [String]
    do throws(CommandGrammar.Mismatch) { words = try command.grammar.read(arguments) } catch {
      if let other = command.programSyntax, (try? CommandGrammar(other).read(arguments)) != nil {
        return self
      }
      let spelledOut = arguments.flatMap(command.grammar.spellingOut)
      if spelledOut != arguments, let words = try? command.grammar.read(spelledOut) {
        return replacingArguments(with: words)
      }
      throw self.error(for: error)
    }
    if words == ["off"], let advice = Self.notEndedByOff[command.name] {
      workbench.notices.append(Notice("`off` is a name here; \(advice)"))
    }
    return words == arguments ? self : replacingArguments(with: words)
  }

  private func replacingArguments(with words: [String]) -> MetaCall {
    var call = self
    call.arguments = words
    call.rest = words.map { word in
      word.isEmpty || word.contains { $0.isWhitespace || "'\"".contains($0) }
        ? VariableSite.Quoting.doubled.literal(word) : word
    }.joined(separator: " ")
    return call
  }

  private func error(for mismatch: CommandGrammar.Mismatch) -> EngineError {
    let name = "\\" + command.name
    let texts = mismatch.expected.map { $0.type?.noun ?? $0.text }
    let choices =
      texts.count > 2
      ? texts.dropLast().joined(separator: ", ") + " or \(texts[texts.count - 1])"
      : texts.joined(separator: " or ")
    guard let word = mismatch.word else { return usageError("\(name) needs \(choices)") }
    let shown = quoting(word)
    var error = usageError(
      texts.isEmpty ? "\(name) does not take \(shown)" : "\(name) expects \(choices), not \(shown)")
    let keywords = mismatch.expected.filter { $0.type == nil }.map(\.text) + command.grammar.options
    if keywords.contains("off"), Self.endings.contains(word.lowercased()) {
      error.hint = "Did you mean `\(name) off`?"
    } else if let near = NearestName.hint(word, among: keywords), let usage = error.hint {
      error.hint = "\(near) \(usage)"
    }
    return error
  }

  private func quoting(_ text: String) -> String {
    workbench.passwords.isIn("\\\(command.name) \(rest)")
      ? "these words" : "'\(Excerpt.line(of: ArraySlice(text.utf8), lengthMax: 40))'"
  }

  /// An error whose hint shows the syntax.
  func usageError(_ message: String? = nil) -> EngineError {
    let fault = rest.isEmpty ? "needs an argument" : "cannot use \(quoting(rest))"
    return EngineError(
      "usage", .syntax, message ?? "\\\(command.name) \(fault)",
      hint: "The syntax is `\(command.usage)`. See \\help \(command.name).")
  }

  /// The command that was probably meant, as a hint for a call that has failed.
  var nearMiss: String? {
    let first = arguments.first ?? ""
    let isNode = first.drop { $0 == "@" }.wholeMatch(of: /n\d+|primary|leader|replica/) != nil
    let isDataFile = ["csv", "tsv", "json", "jsonl", "xlsx", "gz"].contains(
      Family.fileExtension(of: first))
    switch command.name {
    case "crash" where isNode: return "`\\stop \(first)` crashes one node."
    case "restart" where isNode:
      return "`\\stop \(first)` and then `\\start \(first)` restart one node."
    case "pause" where first.isEmpty:
      return "`\\play off` pauses time, and `\\pause NODE` freezes a node."
    case "load" where isDataFile, "open" where isDataFile: return "`\\import \(rest)` loads a file."
    case "demo" where Tour.all.contains { $0.name == first }:
      return "`\\play \(first)` starts that tour."
    case "replay" where first.isEmpty:
      return "`\\play last` replays the last step, and `\\replay FILE` a schedule of \\shake."
    case "panes" where first == "ring" && (try? workbench.views.findTopic(first)) == nil:
      return "The ring is a view of a cluster. `\\topology cql cluster` starts one."
    case "pane" where first == "off": return "`\\panes off` closes all panes."
    case "partition", "slow", "lose", "duplicate":
      return arguments.last == "off" ? "`\\heal` ends the faults of the network." : nil
    case "pause" where arguments.last == "off": return "`\\start NODE` resumes a node."
    case "skew" where arguments.last == "off":
      return "The same shift in the other direction reverts a skew."
    case "drift" where arguments.last == "off": return "`\\drift NODE 0ppm` ends a clock's drift."
    case "undo" where Int(first) != nil: return "`\\rewind \(first)` reverts that many statements."
    case "compare" where arguments.count == 1:
      return Self.endings.contains(first)
        ? "Did you mean `\\compare off`?"
        : "Name a second setting, as in `\\compare \(first) vs SETTING`."
    case "load" where Self.endings.contains(first): return "Did you mean `\\load off`?"
    default: return nil
    }
  }
}
