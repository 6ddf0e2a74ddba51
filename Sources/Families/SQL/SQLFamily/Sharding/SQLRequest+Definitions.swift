import EngineAPI
import SQLSyntax
import Topologies

/// DDL statements, which run on every shard.
extension SQLRequest {
  /// Runs a DDL statement, and the resulting changes to rows and sequences, in one transaction.
  func define(_ parsed: Statement) throws(EngineError) -> Outcome {
    client.route.reason = "every shard has the same tables"
    let isAlone = client.transaction == nil
    if isAlone { try cluster.begin(client) }
    do throws(EngineError) {
      let session = try cluster.session(of: client, at: try cluster.homeShard())
      let before = try router.loadTables(session)
      let outcome = try run(at: cluster.serving, isWrite: true, isSame: true)
      client.transaction?.hasDDL = true
      let after = try router.loadTables(session)
      try after.checkKeys(since: before)
      let fresh = after.shardedTables.filter { before.table(like: $0)?.isSharded != true }
      var remarks: [Notice] = fresh.map { "\"\($0.name)\" is sharded by \($0.keyName ?? "")" }
      if case .createTable(let create) = parsed {
        if let table = after.table(create.name), !table.isSharded {
          remarks.append("every shard has a full copy of \"\(table.name)\"")
        }
        // A new table has no rows to redistribute.
        try redistribute(after, since: before, [])
      } else {
        try redistribute(after, since: before, fresh)
      }
      if isAlone { remarks += try cluster.commit(client) }
      return outcome.addingNotices(remarks)
    } catch {
      if isAlone { cluster.rollBack(client) }
      throw error
    }
  }

  /// After DDL, keeps each row on exactly one shard, and makes new sequences generate distinct
  /// values on each shard.
  /// - Parameter whole: newly sharded tables, of which each shard still has a full copy.
  private func redistribute(_ after: SQLTables, since before: SQLTables, _ whole: [SQLTables.Table])
    throws(EngineError)
  {
    let turned = after.shardedTables.filter { table in
      before.table(like: table).map { $0.isSharded && $0.keyColumn != table.keyColumn } ?? false
    }
    let known = Set(before.interleavedSequences)
    let sequences = after.interleavedSequences.filter { !known.contains($0) }
    guard !whole.isEmpty || !turned.isEmpty || !sequences.isEmpty else { return }
    let replies = cluster.dispatch(
      cluster.serving, "redistribute rows by the new shard key", for: client
    ) {
      (node) throws(EngineError) in
      let keeper = maintenance(at: node)
      for table in turned {
        guard try keeper.keysOfOtherShards(of: table, at: node, cluster.map).isEmpty else {
          throw SQLTables.changedKey(of: table)
        }
      }
      _ = try keeper.removeForeignRows(of: whole, at: node, cluster.map)
      guard !sequences.isEmpty else { return }
      try keeper.interleave(sequences, at: node)
      for table in after.shardedTables {
        guard let old = before.table(like: table), old.isSharded else { continue }
        // All shards have filled a new column with the same numbers.
        let added = table.columns.filter { new in !old.columns.contains { $0.number == new.number }
        }
        for column in added where column.sequence.map(sequences.contains) ?? false {
          _ = try keeper.execute(
            "UPDATE \(table.text) SET \(Deparser.quoted(column.name)) = DEFAULT;")
        }
      }
    }
    _ = try cluster.results(replies)
  }

  /// Shard maintenance that runs inside the client's transaction.
  private func maintenance(at node: Int) -> SQLShardMaintenance {
    SQLShardMaintenance { (query) throws(EngineError) in
      let outcome = try cluster.run(ClientStatement(Array(query.utf8)), at: node, for: client)
      guard case .rows(let source) = try cluster.awaitResult(of: outcome, for: client) else {
        return []
      }
      return try source.cellTexts()
    }
  }

  func run(_ create: CreateTableAsStatement) throws(EngineError) -> Outcome {
    if case .execute = create.source {
      throw refused(
        "CREATE TABLE AS EXECUTE is not supported on shards",
        hint: "Use CREATE TABLE and then INSERT … SELECT.")
    }
    try requireUnshardedSource(create.source)
    return try define(.createTableAs(create))
  }

  /// Rejects a source query on sharded tables, because every shard builds the new table from its
  /// own rows.
  func requireUnshardedSource(_ source: Statement) throws(EngineError) {
    guard SQLReferences(source, in: tables).needsShards else { return }
    throw refused(
      "creating a table from a query on sharded rows is not supported",
      hint: "Use CREATE TABLE and then INSERT … SELECT.")
  }
}

extension Statement {
  /// Whether the statement creates a temporary object.
  var isTemporary: Bool {
    switch self {
    case .createTable(let create): create.persistence == .temporary
    case .createTableAs(let create): create.persistence == .temporary
    case .createView(let create): create.persistence == .temporary
    case .createSequence(let create): create.persistence == .temporary
    case .query(let query): query.into?.persistence == .temporary
    default: false
    }
  }
}

extension Query {
  /// The INTO clause of a SELECT … INTO, which creates a table.
  var into: IntoClause? { if case .select(let core) = body { core.into } else { nil } }
}
