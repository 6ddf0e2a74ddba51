import EngineAPI
import SQLSyntax
import Topologies

extension SQLRequest {
  func run(_ update: UpdateStatement) throws(EngineError) -> Outcome {
    guard let table = tables.table(update.table.name) else { return try runAtHome() }
    try requireUnchangedKey(of: table, in: update.assignments)
    return try change(
      table, update.table, .update(update), joining: update.from, where: update.filter,
      hasWith: update.with != nil)
  }

  /// Rejects an update of the shard key, because rows cannot move between shards.
  func requireUnchangedKey(of table: SQLTables.Table, in assignments: [Assignment])
    throws(EngineError)
  {
    let changed = assignments.flatMap { assignment in
      switch assignment {
      case .single(let target, _): [target.column.text]
      case .multiple(let targets, _): targets.map(\.column.text)
      }
    }
    guard let key = table.keyName, changed.contains(key) else { return }
    throw refused(
      "modifying the sharding key of rows is not allowed",
      hint: "The row would move to another shard. DELETE it and INSERT it again.")
  }

  func run(_ delete: DeleteStatement) throws(EngineError) -> Outcome {
    guard let table = tables.table(delete.table.name) else { return try runAtHome() }
    return try change(
      table, delete.table, .delete(delete), joining: delete.using, where: delete.filter,
      hasWith: delete.with != nil)
  }

  /// Runs an UPDATE or DELETE on each shard's own rows.
  private func change(
    _ table: SQLTables.Table, _ target: TableReference, _ parsed: Statement,
    joining others: [TableExpression], where filter: Expression?, hasWith: Bool
  ) throws(EngineError) -> Outcome {
    try requireTable(table)
    let references = SQLReferences(parsed, in: tables)
    if !table.isSharded, !references.needsShards {
      return try runEverywhere()
    }
    let scope = SQLScope([.table(target)] + others, where: filter, in: tables)
    let isSeen = scope.isSimple && scope.items.count == references.shardedTables.count + 1
    guard table.isSharded, isSeen, !references.isOpaque, !hasWith else {
      return try runWithConstants(parsed, or: crossShardReadError(table))
    }
    let nodes = try nodes(of: scope) ?? cluster.serving
    guard nodes.count == 1 || scope.isOneGroup else { throw crossShardReadError(table) }
    if client.route.reason.isEmpty {
      client.route.reason = "no condition on the shard key selects a shard"
    }
    let outcome = try run(at: nodes, isWrite: true)
    return nodes.count > 1
      ? outcome.addingNotices(client.route.notice.map { [Notice($0)] } ?? []) : outcome
  }

  /// Rejects a write through a view, because the router cannot tell which shards hold its rows.
  func requireTable(_ table: SQLTables.Table) throws(EngineError) {
    guard table.isView else { return }
    throw refused(
      "writing through the view \"\(table.name)\" is not supported on shards",
      hint: "Write to the underlying table.")
  }

  func crossShardReadError(_ table: SQLTables.Table) -> EngineError {
    refused(
      "a write to \"\(table.name)\" cannot read rows from other shards",
      hint: "Join the tables on their shard keys, or read the rows first and then write by key.")
  }
}
