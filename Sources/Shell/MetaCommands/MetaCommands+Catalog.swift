import Core
import Hosting
import Rendering

extension MetaCommand {
  /// `\d` and its kin: what the catalog of the current session's family holds.
  static let catalogCommands: [MetaCommand] = [
    catalog("d", "[PATTERN]", "relations, or one of them in full"),
    catalog("dt", "[PATTERN]", "tables"),
    catalog("dv", "[PATTERN]", "views"),
    catalog("dm", "[PATTERN]", "materialized views"),
    catalog("di", "[PATTERN]", "indexes"),
    catalog("ds", "[PATTERN]", "sequences"),
    catalog("df", "[PATTERN]", "functions and procedures", after: "DROP FUNCTION "),
    catalog("dn", "[PATTERN]", "schemas", after: nil),
    catalog("dT", "[PATTERN]", "types", after: "DROP TYPE "),
    catalog("dD", "[PATTERN]", "domains", after: "DROP DOMAIN "),
    catalog("du", "[PATTERN]", "roles"),
    catalog("dx", "[PATTERN]", "extensions"),
    catalog("dp", "[PATTERN]", "privileges"),
    catalog("l", "", "databases", after: nil), dumpCommand,
  ]

  /// A database as a script.
  private static let dumpCommand = MetaCommand(
    name: "dump", group: .data, syntax: "[FILE]",
    summary: "write the current database as statements that make it again",
    details: [
      "That of sql has what pg_dump writes: types, functions, tables, their rows, keys, indexes, "
        + "triggers and privileges. psql loads it into PostgreSQL, and \\run loads it here.",
      "That of kv has the commands that make all keys, in every database; redis-cli takes it, too.",
      "The file is there when all of it is written: after an error or Ctrl-C it is as it was.",
    ],
    examples: [.init("\\dump shop.sql", "all of the current database")], argument: .file
  ) { (call) throws(EngineError) in
    try call.expect(0...1)
    let conversation = try call.workbench.currentConversation()
    let answer = try conversation.session.prompting?.listing("dump", pattern: nil, isLong: false)
    guard case .rows(let rows)? = answer else {
      throw .usage("\(conversation.host.family.name) cannot write its data as a script")
    }
    guard let path = call.arguments.first else {
      guard let console = call.console else { return answer }
      try write(rows, to: console.renderer.dataOutput(console.target))
      return nil
    }
    let file = try call.files.replace(path)
    let count = try write(rows, to: file)
    try file.finish()
    return .said("\(counted(count, "line")) to \(path)")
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

  /// - Parameter beginning: of a statement that goes on with a name of the kind that is listed; nil
  ///   where no name is completed.
  private static func catalog(
    _ name: String, _ syntax: String, _ what: String,
    after beginning: String? = CommandCompletion.beforeRelation
  ) -> MetaCommand {
    MetaCommand(
      name: name, aliases: [name + "+"], group: .catalog, syntax: syntax,
      summary: "list \(what) of the current session; with + more about each",
      argument: beginning.map { .name(after: $0) } ?? .none
    ) { (call) throws(EngineError) in
      try call.expect(0...1)
      let conversation = try call.workbench.currentConversation()
      let answer = try conversation.session.prompting?.listing(
        name, pattern: call.arguments.first, isLong: call.isLong)
      guard let answer else {
        throw .usage("'\\\(name)' needs a family with a catalog, as sql has")
      }
      return answer
    }
  }
}
