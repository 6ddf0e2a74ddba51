import EngineAPI
import EngineHost
import Rendering
import Workbench

extension MetaCommand {
  /// `\d` and related commands, which list the current family's catalog.
  static let catalogCommands: [MetaCommand] = [
    catalog(
      "d", "[PATTERN]", "relations, or describe those matching PATTERN; + adds detail",
      useCase: "see a table's schema: its columns, types, indexes and constraints"),
    catalog(
      "dt", "[PATTERN]", "tables; + adds detail", useCase: "see which tables exist, and their sizes"
    ),
    catalog("dv", "[PATTERN]", "views; + adds detail"),
    catalog("dm", "[PATTERN]", "materialized views; + adds detail"),
    catalog("di", "[PATTERN]", "indexes; + adds detail"),
    catalog("ds", "[PATTERN]", "sequences; + adds detail"),
    catalog("df", "[PATTERN]", "functions and procedures", after: "DROP FUNCTION "),
    catalog("dn", "[PATTERN]", "schemas; + adds detail", after: nil),
    catalog("dT", "[PATTERN]", "types", after: "DROP TYPE "),
    catalog("dD", "[PATTERN]", "domains", after: "DROP DOMAIN "),
    catalog("dO", "[PATTERN]", "collations", after: "DROP COLLATION "),
    catalog("du", "[PATTERN]", "roles", useCase: "see the users"),
    catalog("dx", "[PATTERN]", "extensions"),
    catalog("dp", "[PATTERN]", "privileges"),
    catalog("l", "", "databases", after: nil), dumpCommand,
  ]

  /// `\dump`: writes the current database as a script.
  private static let dumpCommand = MetaCommand(
    name: "dump", group: .data, syntax: "[FILE]",
    summary: "back up the current database as a script that recreates it",
    useCase: "make a backup that \\run can restore",
    details: [
      "A sql dump contains the same objects as pg_dump's output: types, functions, tables, rows, "
        + "keys, indexes, triggers and privileges. Load it into PostgreSQL with psql, or into "
        + "Loupe with \\run.",
      "A kv dump contains the commands that recreate every key in every database. You can "
        + "also load a kv dump with redis-cli. Other families do not support \\dump.",
      "The file is replaced atomically: an error or Ctrl-C leaves it unchanged.",
    ],
    examples: [.init("\\dump shop.sql", "dumps the current database to shop.sql")]
  ) { arguments in
    let path = arguments["FILE"]
    return Action(effect: .files, needs: .allEngines) { context throws(EngineError) in
      let hostedSession = try context.workbench.currentSession()
      let listing = try hostedSession.session.promptSupport?.listing(
        "dump", pattern: nil, isLong: false)
      guard case .rows(let rows)? = listing else {
        throw .usage("\(hostedSession.host.family.name) cannot write its data as a script")
      }
      guard let path else {
        guard let console = context.console else { return listing }
        try write(rows, to: console.printer.renderer.dataOutput(console.printer.target))
        return nil
      }
      let file = try context.files.replaceCompressing(path)
      let count = try write(rows, to: file)
      try file.finish()
      return .message("\(counted(count, "line")) to \(path)")
    }
  }

  /// Writes each row as a line.
  @discardableResult
  private static func write(_ rows: any RowSource, to output: any TextOutput)
    throws(EngineError) -> Int
  {
    var count = 0
    while let batch = try rows.nextBatch() {
      for row in 0..<batch.rowCount {
        guard let line = batch.cell(row: row, column: 0) else { continue }
        output.write(Array(line) + [10])
      }
      count += batch.rowCount
    }
    return count
  }

  /// - Parameter beginning: a statement prefix used to complete names of the listed kind; nil
  ///   disables completion.
  private static func catalog(
    _ name: String, _ syntax: String, _ what: String,
    after beginning: String? = CommandCompletion.beforeRelation, useCase: String = ""
  ) -> MetaCommand {
    MetaCommand(
      name: name, aliases: [name + "+"], group: .catalog, inLesson: .inspection, syntax: syntax,
      psql: .own, summary: "list \(what)", useCase: useCase,
      argument: beginning.map { .name(after: $0) } ?? .none
    ) { arguments in
      // In psql's patterns, double quotes keep the case.
      let text = arguments.text.hasPrefix("'") ? "" : arguments.text
      let quoted = text.prefixMatch(of: /(?:"[^"]*"|[^\s"])+/).map { String($0.output) }
      let (plain, isLong) = (arguments.words.first, arguments.isLong)
      return Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
        let hostedSession = try context.workbench.currentSession()
        let keepsQuotes = hostedSession.host.family.shellSupport.psqlDialect != nil
        let listing = try hostedSession.session.promptSupport?.listing(
          name, pattern: keepsQuotes ? quoted ?? plain : plain, isLong: isLong)
        guard let listing else {
          throw .usage("'\\\(name)' needs a family with a catalog, such as sql")
        }
        guard case .view(_, let description) = listing,
          var wide = context.console?.printer.presentation,
          !wide.isTerminal, ![.json, .jsonl].contains(wide.format)
        else { return listing }
        // In a pipe, each column or constraint stays on one line.
        wide.fit(width: 10_000, height: wide.height)
        let text = TextBuffer()
        Renderer(wide).render(description.figure(), to: text)
        return .printed(text.text, then: nil)
      }
    }
  }
}
