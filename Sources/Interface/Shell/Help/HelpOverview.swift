import EngineAPI
import Workbench

/// The pages that guide a user to the right command. They teach one for each ``CommandPurpose``.
enum HelpOverview {
  private static let commandsByTask: [(label: String, name: String, text: String)] = [
    ("Start", "\\learn", "take the course; \\help menu has four short tours"),
    ("", "\\sample shop", "load sample data into the current family"),
    ("", "\\import FILE", "load a CSV, JSON or Excel file"),
    ("", "\\save DIR", "keep your data in a folder"),
    ("Inspect", "\\panes", "show the internals live; \\view lists the views"),
    ("", "\\why", "explain the last statement; \\prove tests that"),
    ("Try out", "\\undo", "revert the last change"),
    ("", "\\advance 10s", "move time forward, so that keys and timers expire"),
    ("", "\\session B", "switch to another client session"),
    ("", "\\compare A vs B", "run statements under two settings, side by side"),
    ("Cluster", "\\topology cluster", "run on simulated nodes; \\play animates them"),
    ("", "\\demo", "list the distributed-systems demos"),
    ("Break", "\\crash", "simulate a power failure, and recover"),
    ("", "\\stop n1", "crash a node; \\start n1 restarts it"),
    ("", "\\partition n1", "cut a node off; \\heal restores the network"),
    ("Connect", "\\flow", "stream a table's changes to other families"),
    ("", "loupe serve", "accept your application's drivers (\\help serve)"),
  ]

  private static let commandsAtServer: [(label: String, name: String, text: String)] = [
    ("Inspect", "\\view", "list the views that the server offers"),
    ("", "\\panes", "show them live"),
    ("", "\\why", "explain the last query, without running it again"),
    ("", "\\conninfo", "show where statements go"),
    ("Try out", "\\session B", "open another connection"),
    ("", "\\load there 50/s", "send requests in the background (sql, doc, kv)"),
    ("Files", "\\export", "write a query's result to a file"),
    ("", "\\dump FILE", "copy the database to a script (sql, kv)"),
    ("Leave", "\\connect here", "switch to the built-in engine, where all commands work"),
    ("", "\\disconnect", "close the connections"),
  ]

  /// The page of `\help`, which fits an 80×24 screen and leads to all other pages.
  static func tasks(in workbench: Workbench) -> [HelpBlock] {
    let other: String = workbench.families.prefix(2).last?.name ?? ""
    let own: String = workbench.current.family?.name ?? other
    let server = workbench.servers.chosen(of: workbench.current.familyIndex)?.engine.connection
    return [
      .paragraph(
        server.map { "Statements run on \($0.summary), and are final." }
          ?? "Type a statement. `\(other)` switches to \(other); \\families lists the databases."),
      .blank, .labeledRows(server == nil ? commandsByTask : commandsAtServer), .blank,
      .paragraph("\\help WORDS searches all help, and so does `? WORDS`. \\q quits."),
      .paragraph(
        "Try \\help \(own), \\help commands, \\help faults, \\help prompt or \\help keys."),
    ]
  }

  /// The page of `\help commands`.
  static var commands: [HelpBlock] {
    let purposes = CommandPurpose.all.map { purpose -> (String, String) in
      let others: String = purpose.listedOthers.map(\.0).joined(separator: " ")
      return ("\\" + purpose.command, "\(purpose.goal); for special cases: \(others)")
    }
    return [
      .rows(MetaCommand.Group.allCases.map { ($0.rawValue, $0.commandNames) }), .blank,
      .rows(purposes), .blank,
      .paragraph("\\help NAME explains a command. For a group's summary, try \\help basics."),
    ]
  }
}
