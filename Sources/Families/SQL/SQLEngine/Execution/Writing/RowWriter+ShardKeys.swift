import EngineAPI
import SQLSyntax

/// A session on one shard of a sharded cluster.
package protocol ShardSession: AnyObject {
  /// The name of the session that this one is waiting for.
  var lockHolder: String? { get }
  /// The shard key column of each table, by schema and table name.
  var shardKeys: [[String]: String] { get set }
  /// Collects the values of the rows that SKIP LOCKED passes over, unless it is nil.
  var skippedRows: Set<[UInt8]>? { get set }
  /// Makes all random values, including UUIDs, follow from a seed until the transaction ends.
  func shareRandom(seed: UInt64)
}

extension SQLSession: ShardSession {
  func shareRandom(seed: UInt64) {
    evaluation.random = SessionRandom(primary: SeededRandom(seed: seed), isShared: true)
  }
}

extension RowWriter {
  /// Rejects a shard key change made by a trigger, rule, or referential action. The router sees
  /// only statements, so the row would stay on the wrong shard.
  func requireSameShardKey(_ before: [SQLValue], _ after: [SQLValue]) throws(EngineError) {
    let session = context.session
    guard !session.shardKeys.isEmpty,
      let name = session.shardKeys[[session.catalog.schemaName(relation.schema), relation.name]],
      let key = relation.attribute(named: name),
      KeyOrder.compare(before[key], after[key], .init(type: relation.columns[key].type.id)) != 0
    else { return }
    throw .sql(
      .featureNotSupported, "modifying the sharding key of rows is not allowed",
      hint:
        "Set the key in the INSERT statement. To change it, DELETE the row and INSERT it again.",
      detail: "A trigger, rule or foreign key action changed \(relation.name).\(name).")
  }
}
