import EngineAPI
import SQLSyntax
import Topologies

/// Maintains the rows and sequences of one shard, in a router session or inside a client's
/// transaction.
struct SQLShardMaintenance {
  struct Sequence: Equatable {
    var name: String
    var increment: Int
    var start: Int
    /// The sequence's `last_value`: the last value returned if ``isCalled``, and otherwise the next
    /// one.
    var value = 0
    var isCalled = false

    /// The last value returned or, if there is none yet, the value before the next one.
    var last: Int { isCalled ? value : value - increment }
  }

  private static let countPerDeletion = 100_000
  private static let sequenceQuery = """
    SELECT quote_ident(schemaname) || '.' || quote_ident(sequencename), increment_by, start_value
    FROM pg_sequences ORDER BY 1;
    """

  /// Runs a statement and returns its rows.
  let execute: (String) throws(EngineError) -> [[String?]]

  init(_ session: any Session) {
    execute = { (question) throws(EngineError) in try session.rows(question) }
  }

  init(_ execute: @escaping (String) throws(EngineError) -> [[String?]]) { self.execute = execute }

  // MARK: - Rows

  /// The shard keys in a table that the shard map assigns to other shards.
  func keysOfOtherShards(of table: SQLTables.Table, at node: Int, _ map: ShardMap)
    throws(EngineError)
    -> [String?]
  {
    guard let column = table.keyColumn else { return [] }
    let text = column.keyText(Deparser.quoted(column.name))
    return try execute("SELECT DISTINCT \(text) FROM \(table.text);").compactMap(\.first)
      .filter { map.shard(of: column.shardKey($0)) != node }
  }

  /// Deletes the rows that the shard map assigns to other shards.
  /// - Returns: whether any rows were deleted.
  func removeForeignRows(of tables: [SQLTables.Table], at node: Int, _ map: ShardMap)
    throws(EngineError) -> Bool
  {
    let role = try execute("SHOW session_replication_role;").first?.first ?? nil
    // Disable foreign key checks and triggers, because referencing rows move along with these.
    _ = try execute("SET session_replication_role = replica;")
    let result: Result<Bool, EngineError>
    do throws(EngineError) {
      var hasFound = false
      for table in tables {
        if try removeForeignRows(of: table, at: node, map) { hasFound = true }
      }
      result = .success(hasFound)
    } catch { result = .failure(error) }
    _ = try execute("SET session_replication_role = \(role ?? "origin");")
    return try result.get()
  }

  private func removeForeignRows(of table: SQLTables.Table, at node: Int, _ map: ShardMap)
    throws(EngineError) -> Bool
  {
    guard let column = table.keyColumn else { return false }
    let foreign = try keysOfOtherShards(of: table, at: node, map)
    let name = Deparser.quoted(column.name)
    if foreign.contains(nil) { _ = try execute("DELETE FROM \(table.text) WHERE \(name) IS NULL;") }
    let texts = foreign.compactMap { $0 }.map { Deparser.literal($0) }
    for start in stride(from: 0, to: texts.count, by: Self.countPerDeletion) {
      let some = texts[start..<min(texts.count, start + Self.countPerDeletion)]
        .joined(separator: ", ")
      _ = try execute("DELETE FROM \(table.text) WHERE \(column.keyText(name)) IN (\(some));")
    }
    return !foreign.isEmpty
  }

  // MARK: - Sequences

  func sequences() throws(EngineError) -> [Sequence] {
    var found = try execute(Self.sequenceQuery).map { row in
      Sequence(
        name: row[0] ?? "", increment: row[1].flatMap { Int($0) } ?? 1,
        start: row[2].flatMap { Int($0) } ?? 1)
    }
    guard !found.isEmpty else { return [] }
    let parts = found.enumerated().map { index, sequence in
      "SELECT \(index) AS place, last_value, is_called FROM \(sequence.name)"
    }
    for row in try execute(parts.joined(separator: " UNION ALL ") + " ORDER BY place;") {
      guard let index = row[0].flatMap({ Int($0) }) else { continue }
      (found[index].value, found[index].isCalled) = (row[1].flatMap { Int($0) } ?? 0, row[2] == "t")
    }
    return found
  }

  /// Interleaves sequences, so that no two shards generate the same value.
  ///
  ///     n1: 1 17 33 …    n2: 2 18 34 …
  ///
  /// - Parameter others: the state of these sequences on the other shards.
  func interleave(_ names: [String], at node: Int, after others: [Sequence] = [])
    throws(EngineError)
  {
    let step = ShardedCluster.shardSlotCount
    for sequence in try sequences() where names.contains(sequence.name) {
      let isSpaced = sequence.increment == step
      let before = (isSpaced ? sequence.start - 1 : sequence.start + step - 2) / step * step
      let same = [sequence] + others.filter { $0.name == sequence.name }
      let last = same.map(\.last).max() ?? 0
      let next = max(0, last + step - 1) / step * step + node + 1
      _ = try execute(
        "ALTER SEQUENCE \(sequence.name) INCREMENT BY \(step) START WITH \(before + node + 1) "
          + "RESTART WITH \(next);")
    }
  }

  /// Sets the sequences to the state that they have in another database.
  func align(with targets: [Sequence]) throws(EngineError) {
    guard !targets.isEmpty else { return }
    let own = try sequences()
    for sequence in targets {
      guard let present = own.first(where: { $0.name == sequence.name }),
        (present.value, present.isCalled) != (sequence.value, sequence.isCalled)
      else { continue }
      _ = try execute(
        "SELECT setval(\(Deparser.literal(sequence.name)), \(sequence.value), "
          + "\(sequence.isCalled));")
    }
  }
}
