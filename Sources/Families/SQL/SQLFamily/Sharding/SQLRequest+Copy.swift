import EngineAPI
import SQLSyntax
import Topologies

/// Distributes the rows of COPY … FROM STDIN across shards.
extension SQLRequest {
  /// Loads the rows into an empty staging copy of the table, which applies defaults and validates
  /// them, and then sends each row to its shard.
  func copyFrom(_ copy: CopyStatement) throws(EngineError) -> Outcome {
    guard case .table(let name, _) = copy.source, let table = tables.table(name) else {
      return try runAtHome()
    }
    guard let column = table.keyColumn else { return try runEverywhere() }
    let gathering = try gathered([(table, [])])
    let session = try cluster.session(of: client, in: gathering)
    // Skip foreign key checks here. Each shard checks the rows that it receives.
    _ = try session.execute("SET session_replication_role = replica;")
    let outcome = try statement.run(in: session)
    let text = column.keyText(Deparser.quoted(column.name))
    var (parts, nullNode) = ([Int: [String]](), -1)
    for row in try session.rows("SELECT DISTINCT \(text) FROM \(table.text);") {
      let node = cluster.map.shard(of: column.shardKey(row[0]))
      parts[node, default: []].append(row[0].map { Deparser.literal($0) } ?? "NULL")
      if row[0] == nil { nullNode = node }
    }
    client.route.reason = "its rows belong to \(counted(parts.count, "shard"))"
    var statements: [(node: Int, statement: ClientStatement)] = []
    for node in parts.keys.sorted() {
      let own = (parts[node] ?? []).joined(separator: ", ")
      let condition = "\(text) IN (\(own))" + (node == nullNode ? " OR \(text) IS NULL" : "")
      let question =
        "COPY "
        + "(SELECT \(table.insertableColumnList) FROM \(table.text) WHERE \(condition)) TO STDOUT;"
      let lines = try session.execute(question).lines().text
      statements.append((node, ClientStatement(table.copyStatement(with: lines))))
    }
    guard !statements.isEmpty else { return outcome }
    // Advance the home shard's sequences past the values used for these rows.
    let home = try cluster.homeShard()
    try router.maintenance(at: home, cluster)
      .align(with: try SQLShardMaintenance(session).sequences())
    try cluster.flush(home)
    try gathering.engine.close()
    do throws(EngineError) { _ = try run(statements, isWrite: true) } catch {
      // A shard counts only the lines that it received, so its line number would be wrong.
      var error = error
      let lines = error.context?.split(separator: "\n").filter { !$0.hasPrefix("COPY ") } ?? []
      error.context = lines.isEmpty ? nil : lines.joined(separator: "\n")
      throw error
    }
    return outcome
  }
}
