import EngineAPI

/// A session on one shard of a sharded cluster.
package protocol ShardSession: AnyObject {
  /// The column by which the router has placed the rows of each table, by schema and table name.
  var shardKeys: [[String]: String] { get set }
}

extension SQLSession: ShardSession {}

extension RowWriter {
  /// The router sees only statements. It cannot know that a trigger, a rule or a referential action
  /// gives a row another key, which would leave the row on the wrong shard.
  func requireSameShardKey(_ before: [SQLValue], _ after: [SQLValue]) throws(EngineError) {
    let session = context.session
    guard !session.shardKeys.isEmpty,
      let name = session.shardKeys[[session.catalog.schemaName(relation.schema), relation.name]],
      let key = relation.attribute(named: name),
      KeyOrder.compare(before[key], after[key], .init(type: relation.columns[key].type.id)) != 0
    else { return }
    throw .sql(
      "0A000", "modifying the sharding key of rows is not allowed",
      hint:
        "Set the key in the INSERT statement. To change it, DELETE the row and INSERT it again.",
      detail: "A trigger, rule or foreign key action changed \(relation.name).\(name).")
  }
}
