import EngineAPI
import SQLSyntax

/// The writes of a router's statement.
extension RowWriter {
  /// Creates a writer that stores the statement's rows on a shard.
  convenience init(
    _ table: Relation, on branch: any ShardConnection, changed: Set<Int> = [],
    _ statement: ExecutionContext
  ) throws(EngineError) {
    let plan = try WritePlan.locking(table.id, branch.runContext)
    guard plan.heap.id == table.heap, plan.columnCount == table.columns.count else {
      throw .sql(.objectInUse, "table \"\(table.name)\" is being altered by the same statement")
    }
    branch.noteWrittenRows()
    try self.init(plan, changed: changed, branch.context(for: statement), for: statement)
  }

  /// The shard that stores the rows; nil for the statement's own engine.
  var shard: Int? { statement === context ? nil : context.session.shardConnection?.shard }

  /// Repeats a write to a reference table on every shard.
  func updateCopies(_ old: [SQLValue]?, _ new: [SQLValue]?) throws(EngineError) {
    if copies.isEmpty { copies = try TableCopy.all(of: relation, context) }
    for copy in copies { try copy.replace(old, by: new) }
  }

  /// As in Citus, a row keeps its shard key.
  func requireSameShardKey(_ before: [SQLValue], _ after: [SQLValue]) throws(EngineError) {
    guard statement !== context, let key = statement.session.shardKey(of: relation)?.attribute,
      case let column = relation.columns[key],
      KeyOrder.compare(before[key], after[key], .init(type: column.type.comparedAs)) != 0
    else { return }
    throw .sql(
      .featureNotSupported, "modifying the sharding key of rows is not allowed",
      hint: "The row could move to another shard. DELETE it and INSERT it again.",
      detail: "The statement, a trigger or a foreign key changed \(relation.name).\(column.name).")
  }
}

extension ShardConnections {
  /// The shard that stores a new row.
  func shard(
    of row: [SQLValue], in table: Relation, _ key: Placement.Key, _ session: any RunContext
  ) throws(EngineError)
    -> Int
  {
    let text = try key.type.key(of: row[key.attribute], session)
    let shard = host.shard(ofKey: text, isRequest: true)
    if traffic.reason.isEmpty {
      let name = table.columns[key.attribute].name
      traffic.reason = "\(name) = \(text ?? "NULL") belongs to n\(shard + 1)"
    } else if !traffic.hasSearched, traffic.rounds.first?.shards != [shard] {
      traffic.reason = "its rows belong to several shards"
    }
    return shard
  }
}
