import Demos
import EngineAPI

/// A help page about something other than a command, a statement or a term.
public struct HelpArticle: Sendable {
  public let name: String
  let aliases: [String]
  let summary: String
  public let blocks: [HelpBlock]

  public init(_ name: String, aliases: [String] = [], summary: String, _ blocks: [HelpBlock]) {
    (self.name, self.aliases, self.summary, self.blocks) = (name, aliases, summary, blocks)
  }

  static func builtIn(_ families: [Family], keys: [(keys: String, effect: String)]) -> [HelpArticle]
  {
    let shortcuts: [HelpBlock] =
      keys.isEmpty
      ? [.paragraph("Keyboard shortcuts work only at the interactive prompt.")]
      : [.heading("keyboard shortcuts"), .blank, .rows(keys.map { ($0.keys, $0.effect) })]
    let menu = StartMenu(families: families.map(\.name)).entries.map { ($0.command, $0.title) }
    return [
      HelpArticle("commands", summary: "a list of all commands", HelpOverview.commands),
      HelpArticle(
        "keys", summary: "keyboard shortcuts: editing, completion and history", shortcuts),
      HelpArticle("labs", summary: "writing your own node in JavaScript", LabHelp.page),
      HelpArticle("menu", summary: "getting started: the start menu and its tours", [.rows(menu)]),
      prompt(families.prefix(2).last?.name ?? ""),
    ]
  }

  private static func prompt(_ family: String) -> HelpArticle {
    let input: [(String, String)] = [
      (family, "switches to another database; \\families lists them"),
      ("\(family) STATEMENT", "runs one statement there, without switching"),
      ("\(family)/B", "switches to a second session"),
      ("\(family)@n2 STATEMENT", "reads or writes on a specific node, such as a replica"),
      ("Ctrl-C", "cancels a running query, or discards an unfinished statement"),
    ]
    let marks: [(String, String)] = [
      ("*12", "a star and a number count the unsynced writes that a power failure would lose"),
      ("/B", "the current session"), ("~try", "the current fork"),
      ("@cluster", "the family runs as a simulated cluster"),
      ("=host:5432", "statements go to a real server"),
      ("…", "the session's last statement is blocked"),
      ("...>", "the statement continues on this line; it may need a semicolon"),
    ]
    return HelpArticle(
      "prompt", summary: "switching databases, and what the symbols in the prompt mean",
      [.heading("At the prompt"), .rows(input), .blank, .heading("In the prompt"), .rows(marks)])
  }
}
