import EngineAPI
import SQLSyntax
import Topologies

/// The router's maintenance of each shard's rows and sequences.
extension SQLRouter {
  func maintenance(at node: Int, _ cluster: ShardedCluster) throws(EngineError)
    -> SQLShardMaintenance
  {
    SQLShardMaintenance(try cluster.maintenanceSession(at: node))
  }

  func prepare(_ cluster: ShardedCluster) throws(EngineError) {
    try interleaveSequences(of: cluster)
  }

  /// Interleaves the shards' sequences, starting above the highest value that any shard has used.
  func interleaveSequences(of cluster: ShardedCluster) throws(EngineError) {
    for node in cluster.serving where cluster.shards[node].running != nil {
      try interleaveSequences(at: node, cluster)
      try cluster.flush(node)
    }
  }

  func didReceiveRows(_ node: Int, of cluster: ShardedCluster) throws(EngineError) {
    try interleaveSequences(at: node, cluster)
  }

  /// Makes one shard's sequences generate values that no shard has used.
  private func interleaveSequences(at node: Int, _ cluster: ShardedCluster) throws(EngineError) {
    let names = try tables(of: cluster).interleavedSequences
    guard !names.isEmpty else { return }
    var others: [SQLShardMaintenance.Sequence] = []
    for other in cluster.serving where other != node && cluster.shards[other].running != nil {
      others += try maintenance(at: other, cluster).sequences()
    }
    try maintenance(at: node, cluster).interleave(names, at: node, after: others)
  }

  /// Copies the state of the non-interleaved sequences from the home shard. Only that shard
  /// advances them for queries, but a statement that runs on all shards must get the same values on
  /// each.
  func alignSequences(of cluster: ShardedCluster) throws(EngineError) {
    let (home, spaced) = (try cluster.homeShard(), try tables(of: cluster).interleavedSequences)
    let due = try maintenance(at: home, cluster).sequences().filter { !spaced.contains($0.name) }
    guard !due.isEmpty else { return }
    for node in cluster.serving where node != home && cluster.shards[node].running != nil {
      try maintenance(at: node, cluster).align(with: due)
      try cluster.flush(node)
    }
  }

  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey] {
    let keeper = try cluster.maintenanceSession(at: node)
    var keys: [ShardKey] = []
    for table in try tables(of: cluster).shardedTables {
      guard let column = table.keyColumn else { continue }
      let text = column.keyText(Deparser.quoted(column.name))
      keys += try keeper.rows("SELECT \(text) FROM \(table.text);").map { column.shardKey($0[0]) }
    }
    return keys
  }

  func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int {
    let keeper = try cluster.maintenanceSession(at: node)
    var count = 0
    for table in try tables(of: cluster).shardedTables {
      let found = try keeper.rows("SELECT count(*) FROM \(table.text);").first?.first ?? nil
      count += found.flatMap { Int($0) } ?? 0
    }
    return count
  }

  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool {
    try maintenance(at: node, cluster)
      .removeForeignRows(of: try tables(of: cluster).shardedTables, at: node, cluster.map)
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError) {
    let (old, new) = (
      try cluster.maintenanceSession(at: source), try cluster.maintenanceSession(at: target)
    )
    _ = try new.execute("BEGIN;")
    do throws(EngineError) {
      _ = try new.execute("SET LOCAL session_replication_role = replica;")
      for table in try tables(of: cluster).shardedTables {
        let (lines, count) = try old.execute(
          "COPY \(table.text) (\(table.insertableColumnList)) TO STDOUT;"
        )
        .lines()
        if count > 0 {
          _ = try new.execute(table.copyStatement(with: lines).span, parameters: .none)
        }
      }
      _ = try new.execute("COMMIT;")
    } catch {
      _ = try new.execute("ROLLBACK;")
      throw error
    }
    try interleaveSequences(at: target, cluster)
  }
}

extension SQLTables {
  /// The sequences whose values are interleaved across the shards.
  var interleavedSequences: [String] { shardedTables.flatMap(\.columns).compactMap(\.sequence) }
}

extension SQLTables.Column {
  /// The SQL expression for a value's shard key text, which is independent of the session's date
  /// settings.
  func keyText(_ value: String) -> String {
    let pattern = "'YYYY-MM-DD HH24:MI:SS.US'"
    if type.hasPrefix("timestamp"), type.hasSuffix("with time zone") {
      return "to_char(\(value) AT TIME ZONE 'UTC', \(pattern))"
    }
    if type.hasPrefix("timestamp") { return "to_char(\(value), \(pattern))" }
    return type == "date" ? "to_char(\(value), 'YYYY-MM-DD')" : "(\(value))::text"
  }

  /// The shard key for a value's text. Equal numbers get the same key.
  func shardKey(_ text: String?) -> ShardKey {
    let isInexact = ["numeric", "real", "double"].contains { type.hasPrefix($0) }
    guard isInexact, let number = text.flatMap({ Double($0) }) else { return ShardKey(text) }
    return ShardKey("\(number)")
  }

  /// Whether equal values have the same shard key, unlike `a` and `A` in citext. Saved clusters
  /// have placed the values of a domain by their text, in which 2 and 2.0 differ.
  var hasCanonicalKeys: Bool {
    guard let baseType else { return type != "citext" && !type.hasPrefix("interval") }
    return ["integer", "bigint", "smallint", "text", "character varying", "uuid"].contains(baseType)
  }

  var isInteger: Bool { ["integer", "bigint", "smallint"].contains(type) }

  /// Whether the column's values sort like their shard keys, so that a range of values maps to a
  /// range of keys.
  var isOrderedLikeKeys: Bool {
    isInteger || type == "date"
      || ["numeric", "real", "double", "timestamp"].contains { type.hasPrefix($0) }
  }
}
