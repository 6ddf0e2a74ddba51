import EngineAPI
import Shell
import Workbench

/// The startup banner: the available databases, the main commands, and where data is stored.
struct Greeting {
  let families: [Family]
  /// The data folder; nil if data is kept in memory.
  let folder: String?
  /// Whether the prompt shares the window with the panes, which leaves it few rows and columns.
  var isBesidePanes = false

  var lines: [String] { isBesidePanes ? shortLines : fullLines }

  private var shortLines: [String] {
    [
      "Type a statement, or try \\sample shop.", "Ctrl-O browses the panes; Esc returns.",
      (folder == nil ? "Data is lost on exit." : "Data is saved.") + " See \\help.",
    ]
  }

  private var fullLines: [String] {
    let statements = families.map { "\($0.name) \($0.shellSupport.example)" }
    let width = statements.map(\.count).max() ?? 0
    let examples = zip(families, statements).map { family, statement in
      "  \(statement)" + String(repeating: " ", count: width - statement.count + 3) + family.system
    }
    let advice = [
      "\\panes shows the internals live, \\sample shop loads sample data, and",
      "\\topology cluster runs a database on several simulated nodes.",
      "Type \\help for help, \\learn for lessons, or \\q to quit.",
      folder.map { "Your data is stored in \($0)." }
        ?? "Data is in memory and is lost on exit, unless you run \\save DIR.",
    ]
    return ["loupe \(Usage.version): several kinds of database in one program. Try one:"]
      + examples + advice + Self.buildNotice
  }

  #if DEBUG
    private static let buildNotice = [
      "This build is unoptimized and slow on large data; `make build` optimizes it."
    ]
  #else
    private static let buildNotice: [String] = []
  #endif
}
