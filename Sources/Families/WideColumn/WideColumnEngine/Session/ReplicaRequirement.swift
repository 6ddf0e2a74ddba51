import EngineAPI

/// The consistency levels of a statement on a single node, where at most one replica is alive.
///
/// **Source:** Cassandra 4.0, `ConsistencyLevel.blockFor`.
struct ReplicaRequirement {
  let level: Consistency
  let serialLevel: Consistency
  let schema: SchemaManager
  let strictness: Strictness

  /// Refuses a statement that needs more than one replica.
  func check(_ table: TableSchema, isConditional: Bool = false) throws(EngineError) {
    if isConditional { try check(serialLevel, in: table.keyspace) }
    try check(level, in: table.keyspace)
  }

  private func check(_ level: Consistency, in keyspace: String) throws(EngineError) {
    guard level != .one, level != .localOne, level != .any,
      let replication = schema.catalog.keyspaces[keyspace]?.replication
    else { return }
    let factor = replication.options.reduce(0) { $0 + Int(Int32($1.value) ?? 0) }
    let required =
      switch level {
      case .two: 2
      case .three: 3
      case .all: factor
      default: factor / 2 + 1
      }
    guard required > 1 else { return }
    try strictness.refuse(
      EngineError(
        "Unavailable", .conflict, "Cannot achieve consistency level \(level.rawValue)",
        hint: "1 of \(required) required replicas is up. There is one node, and the replication "
          + "factor of \(keyspace) is \(factor). Lower the level or the factor, or add nodes with "
          + "\\topology cql cluster."))
  }
}

extension WideColumnSession {
  /// Nil in a cluster, which checks its replicas itself.
  var replicaRequirement: ReplicaRequirement? {
    guard engine.node.coordinator == nil, !engine.environment.isClusterNode else { return nil }
    return ReplicaRequirement(
      level: statementConsistency ?? consistency, serialLevel: serialConsistency,
      schema: engine.schema, strictness: engine.environment.strictness)
  }
}
