import EngineAPI
import Shell
import Workbench

/// The startup banner: the available databases, example statements, and where data is stored.
struct Greeting {
  let families: [Family]
  /// The data folder; nil if data is kept in memory.
  let folder: String?
  /// Whether to omit the real systems' names, which do not fit in the transcript beside the panes.
  var isNarrow = false

  var lines: [String] {
    let statements = families.map { "\($0.name) \($0.shellSupport.example)" }
    let width = statements.map(\.count).max() ?? 0
    let examples = zip(families, statements).map { family, statement in
      let gap = String(repeating: " ", count: width - statement.count + 3)
      return "  \(statement)" + (isNarrow ? "" : gap + family.system)
    }
    let storageNote =
      folder.map { "Your data is stored in \($0)." }
      ?? "Data is in memory and is lost on exit, unless you run \\save DIR."
    return ["loupe \(Usage.version): several kinds of database in one program. Try one:"]
      + examples + ["Type \\help for help, \\learn for lessons, or \\q to quit.", storageNote]
      + Self.buildNotice
  }

  #if DEBUG
    private static let buildNotice = [
      "This build is unoptimized and slow on large data; `make build` optimizes it."
    ]
  #else
    private static let buildNotice: [String] = []
  #endif
}
