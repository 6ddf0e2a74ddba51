import Demos
import EngineAPI
import Shell
import Workbench

/// The startup banner: the start menu or a first statement for each database, the main commands,
/// and where data is stored.
struct Greeting {
  let families: [Family]
  /// The data folder; nil if data is kept in memory.
  let folder: String?
  /// Whether the prompt shares the window with the panes, which leaves it few rows and columns.
  var isBesidePanes = false
  var menu: StartMenu?
  /// The real server that receives the statements, and the database and user there.
  var server: (summary: String, login: String?)?

  var blocks: [HelpBlock] {
    if let server {
      let login = server.login.map { ", \($0)" } ?? ""
      return (isBesidePanes ? [] : [title("a client of a real server.")]) + [
        .paragraph("Connected to \(server.summary)\(login)."),
        .paragraph("Statements run on that server, and their changes are final."),
        .paragraph("Type \\view to list its views, \\help for help, or \\q to quit."),
      ]
    }
    guard !isBesidePanes else {
      return [
        .paragraph("Type a statement, or try \\sample shop."),
        .paragraph("Ctrl-O browses the panes; Esc returns."),
        .paragraph((folder == nil ? "Data is lost on exit." : "Data is saved.") + " See \\help."),
      ]
    }
    let storage: HelpBlock =
      folder.map { .verbatim("Your data is stored in \($0).") }
      ?? .paragraph("Data is in memory and is lost on exit, unless you run \\save DIR.")
    return (menu.map(choices) ?? examples) + [storage] + Self.buildNotice
  }

  private func title(_ text: String) -> HelpBlock {
    .verbatim("\("loupe " + Usage.version, .good): \(text)")
  }

  private func choices(of menu: StartMenu) -> [HelpBlock] {
    let names = FigureText(joining: families.map { FigureText($0.name, .accent) }, separator: "  ")
    let shortcuts = FigureText(
      joining: menu.shortcuts.map { FigureText($0, .accent) }, separator: "  ")
    return [
      title("several kinds of database in one program, with live internals."), .blank,
      .rows(menu.entries.enumerated().map { (String($0 + 1), $1.title) }), .blank,
      .verbatim(
        "Enter a number, a statement, or \("?", .accent) and a few words to search the help."),
      .verbatim("A name switches databases:  \(names)"),
    ] + (menu.shortcuts.isEmpty ? [] : [.verbatim("Or try:  \(shortcuts)")]) + [
      .paragraph("Type \\panes to see the internals, \\help for help, or \\q to quit.")
    ]
  }

  private var examples: [HelpBlock] {
    let statements: [String] = families.map { "\($0.name) \($0.shellSupport.example)" }
    let width: Int = statements.map(\.count).max() ?? 0
    let rows = zip(families, statements).map { family, statement -> HelpBlock in
      let gap = String(repeating: " ", count: width - statement.count + 3)
      return .verbatim("  \(statement, .accent)\(gap)\(family.system)")
    }
    return [title("several kinds of database in one program. Try one:")] + rows + [
      .paragraph("\\panes shows the internals live, and \\sample shop loads sample data."),
      .paragraph(
        "Type \\help for help, `? WORDS` to search it, \\learn for lessons, or \\q to quit."),
    ]
  }

  #if DEBUG
    private static let buildNotice: [HelpBlock] = [
      .paragraph("This build is unoptimized and slow on large data; `make build` optimizes it.")
    ]
  #else
    private static let buildNotice: [HelpBlock] = []
  #endif
}
