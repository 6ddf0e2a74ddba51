import ChangeCapture
import EngineAPI

/// Log-based change capture: a replication slot reads a table's changes from the WAL, in commit
/// order. Transactions that write to the table do no extra work.
///
///     UPDATE customers …; COMMIT ─► log ─► slot `flow_1` ─► stream
///
/// A row of `flow_positions` records the capture's phase:
///
///     emptying:   last = []              truncate targets that have an earlier snapshot
///     reading:    last = ["70"]          copy all rows, in primary key order
///     following:  last is null           stream the changes committed since reading began
///
/// A row that changes during the initial snapshot is delivered twice, with the newer version last.
/// The slot retains the WAL from its position onward, across checkpoints and crashes.
struct LogSource: ChangeSource {
  static let positions = "flow_positions"

  let family = "sql"
  let method: ChangeFlow.Capture? = .log
  let methodDescription = "its log"
  let table: String

  private var entity: String { SQLTable.literal(table) }

  /// The capture's progress, as stored in `flow_positions`.
  private struct Position {
    var slot: String
    /// The table's OID.
    var relation: String
    /// The sequence number of the last delivered change.
    var number: Int
    /// The key of the last row that was read, as an array of its columns' texts; nil when all have
    /// been. Reading starts at the first row if this is an object: `{}`, or the key that an earlier
    /// release stored, which may have read the rows in another order.
    var last: String?
  }

  private func position(_ databases: any Databases) throws(EngineError) -> Position? {
    let rows = try databases.rows(
      "SELECT 'flow_' || id, relation, number, last FROM \(Self.positions)"
        + " WHERE entity = \(entity)", in: family)
    guard let row = rows.first else { return nil }
    return Position(
      slot: row[0] ?? "", relation: row[1] ?? "", number: Int(row[2] ?? "") ?? 0, last: row[3])
  }

  func isCapturing(_ databases: any Databases) throws(EngineError) -> Bool {
    guard try SQLTable(name: Self.positions).exists(databases),
      let position = try position(databases)
    else { return false }
    return try hasSlot(position, databases)
  }

  private func hasSlot(_ position: Position, _ databases: any Databases) throws(EngineError)
    -> Bool
  {
    try !databases.rows(
      "SELECT 1 FROM pg_replication_slots WHERE slot_name = '\(position.slot)'", in: family
    ).isEmpty
  }

  func shape(_ databases: any Databases) throws(EngineError) -> FlowShape {
    try SQLTable(name: table).shape(databases, readsLog: true)
  }

  func begin(_ shape: FlowShape, isResnapshot: Bool, _ databases: any Databases) throws(EngineError)
  {
    let relation = "\(entity)::regclass::oid"
    for statement in [
      // A topology without replication slots refuses this, before anything is created.
      "SELECT pg_drop_replication_slot('') WHERE false",
      """
      CREATE TABLE IF NOT EXISTS \(Self.positions) (
        id int GENERATED ALWAYS AS IDENTITY, entity text PRIMARY KEY, relation oid NOT NULL,
        number bigint NOT NULL, last jsonb)
      """,
      "INSERT INTO \(Self.positions) (entity, relation, number) VALUES (\(entity), \(relation), 0)"
        + " ON CONFLICT DO NOTHING",
    ] { _ = try databases.run(statement, in: family) }
    guard let position = try position(databases) else { return }
    let isSame = try !databases.rows(
      "SELECT 1 WHERE \(relation) = \(position.relation)", in: family
    ).isEmpty
    if try hasSlot(position, databases) {
      if isSame { return }
      // The table was dropped and recreated with the same name.
      try drop(position, databases)
    }
    // Record this first, so that a crash before the slot exists repeats the whole setup.
    let number = max(position.number, try SQLTable.lastNumber(databases))
    _ = try databases.run(
      "UPDATE \(Self.positions) SET relation = \(relation), number = \(number),"
        + " last = '\(isResnapshot ? "[]" : "{}")' WHERE entity = \(entity)", in: family)
    _ = try databases.run(
      "SELECT pg_create_logical_replication_slot('\(position.slot)', 'json_decoding')", in: family)
  }

  func pendingChanges(_ countMax: Int, _ databases: any Databases) throws(EngineError) -> [Change] {
    guard let position = try position(databases) else { return [] }
    if position.last == "[]" {
      let number = position.number + 1
      return [Change(number: number, .truncate, key: [], row: nil, position: "{}")]
    }
    if let last = position.last {
      let changes = try rows(after: last, countMax, position, databases)
      if !changes.isEmpty { return changes }
      _ = try databases.run(
        "UPDATE \(Self.positions) SET last = NULL WHERE entity = \(entity)", in: family)
    }
    return try committedChanges(countMax, position, databases)
  }

  /// The next rows of the initial snapshot, in primary key order.
  private func rows(
    after last: String, _ countMax: Int, _ position: Position, _ databases: any Databases
  ) throws(EngineError) -> [Change] {
    let columns = try SQLTable(name: table).keyColumns(databases)
    let names = columns.map(\.name)
    let keys = names.map { "t." + SQLTable.quoted($0) }.joined(separator: ", ")
    var condition = ""
    if case .array(let texts) = try Self.parsed(last) {
      let values = zip(texts, columns).map {
        "\(SQLTable.literal($0.stringValue ?? ""))::\($1.type)"
      }
      condition = " WHERE (\(keys)) > (\(values.joined(separator: ", ")))"
    }
    let found = try databases.rows(
      "SELECT \(SQLTable.key(names, of: "t")), to_json(t.*), \(keys) FROM \(table) t\(condition)"
        + " ORDER BY \(keys) LIMIT \(countMax)", in: family)
    var changes: [Change] = []
    for row in found {
      changes.append(
        Change(
          number: position.number + changes.count + 1, .read, key: try Self.members(row[0]),
          row: try Self.members(row[1])))
    }
    guard let row = found.last else { return [] }
    let next = JSON.array(row.dropFirst(2).map { .string($0 ?? "") })
    // Text can be inexact, as that of a float is with a low extra_float_digits.
    guard try next != Self.parsed(last) else {
      throw EngineError(
        "flow", .usage, "the snapshot of \(table) cannot continue after the key \(last)",
        hint: "The key's text is not exact. Check the setting extra_float_digits.")
    }
    changes[changes.count - 1].position = next.serialized()
    return changes
  }

  /// The changes committed since the slot's position.
  private func committedChanges(
    _ countMax: Int, _ position: Position, _ databases: any Databases
  ) throws(EngineError) -> [Change] {
    // Read a larger batch, because each call decodes all pending WAL.
    let lines = try databases.rows(
      "SELECT pg_current_wal_lsn(), NULL UNION ALL SELECT lsn, data FROM "
        + changes("peek", 10 * countMax, position), in: family)
    var changes: [Change] = []
    func add(_ operation: Change.Operation, _ key: [JSON.Member], _ row: [JSON.Member]?) {
      changes.append(
        Change(number: position.number + changes.count + 1, operation, key: key, row: row))
    }
    for line in lines.dropFirst() {
      let change = try Self.parsed(line[1])
      guard let operation = change["operation"]?.stringValue.flatMap(Change.Operation.init) else {
        throw Self.unreadable(line[1])
      }
      let key = try Self.members(change["key"])
      if case .object(let old)? = change["old"] { add(.delete, old, nil) }
      add(operation, key, change["row"] == nil ? nil : try Self.members(change["row"]))
    }
    if let end = lines.first?.first ?? nil, changes.isEmpty {
      // Only other tables have changed, so advance the slot to release their WAL.
      _ = try databases.run(
        "SELECT pg_replication_slot_advance('\(position.slot)', '\(end)')", in: family)
    }
    if !changes.isEmpty { changes[changes.count - 1].position = "\(lines.count - 1)" }
    return changes
  }

  private func changes(_ verb: String, _ countMax: Int?, _ position: Position) -> String {
    let limit = countMax.map { "\($0)" } ?? "NULL"
    return "pg_logical_slot_\(verb)_changes('\(position.slot)', NULL, \(limit), 'table', "
      + "'\(position.relation)')"
  }

  func acknowledge(_ changes: [Change], _ databases: any Databases) throws(EngineError) {
    guard let last = changes.last, let position = try position(databases) else { return }
    let lineCount = Int(last.position)
    let assignment = lineCount == nil ? ", last = " + SQLTable.literal(last.position) : ""
    // Save the number first. Changes redelivered after a crash then get higher numbers, matching
    // their later delivery.
    _ = try databases.run(
      "UPDATE \(Self.positions) SET number = \(last.number)\(assignment) WHERE entity = \(entity)",
      in: family)
    guard let lineCount else { return }
    // Consume by count, because LSNs may differ when `\undo` replays these statements.
    _ = try databases.run(
      "SELECT count(*) FROM " + self.changes("get", lineCount, position), in: family)
  }

  func acknowledgedNumber(_ databases: any Databases) throws(EngineError) -> Int {
    try position(databases)?.number ?? 0
  }

  func pendingCount(_ databases: any Databases) throws(EngineError) -> Int {
    guard let position = try position(databases) else { return 0 }
    var count = 0
    if let last = position.last {
      count = try last == "[]" ? 1 : rows(after: last, 1000, position, databases).count
    }
    let rows = try databases.rows(
      "SELECT count(*) FROM " + changes("peek", nil, position), in: family)
    return count + (Int((rows.first?.first ?? nil) ?? "") ?? 0)
  }

  func end(_ databases: any Databases) throws(EngineError) {
    guard let position = try position(databases) else { return }
    try drop(position, databases)
  }

  private func drop(_ position: Position, _ databases: any Databases) throws(EngineError) {
    _ = try databases.run(
      "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
        + " WHERE slot_name = '\(position.slot)'", in: family)
  }

  // MARK: - JSON

  private static func parsed(_ text: String?) throws(EngineError) -> JSON {
    guard let found = try? JSON(parsing: text ?? "") else { throw unreadable(text) }
    return found
  }

  private static func members(_ text: String?) throws(EngineError) -> [JSON.Member] {
    try members(try parsed(text))
  }

  private static func members(_ value: JSON?) throws(EngineError) -> [JSON.Member] {
    switch value {
    case .object(let members)?: return members
    case nil: return []
    default: throw unreadable(value?.serialized())
    }
  }

  private static func unreadable(_ text: String?) -> EngineError {
    EngineError("flow", .corruption, "cannot decode a change: \(text?.prefix(60) ?? "nothing")")
  }
}

/// Each shard has a slot of its own, which stores the LSN. A cursor is the table's OID there.
extension LogSource: ShardSource {
  private static let shardBatchCount = 100

  private func shardPosition(_ relation: String = "0") -> Position {
    let slot = "flow_shard_" + String(StableHash.hash(table, seed: 0), radix: 16)
    return Position(slot: slot, relation: relation, number: 0)
  }

  private func value(_ query: String, on shard: any Databases) throws(EngineError) -> String {
    try shard.rows("SELECT " + query, in: family).first?.first.flatMap { $0 } ?? ""
  }

  func skipToEnd(on shard: any Databases) throws(EngineError) -> String {
    let position = shardPosition()
    if try hasSlot(position, shard) {
      _ = try value("count(*) FROM " + changes("get", nil, position), on: shard)
    } else {
      try end(on: shard)
      _ = try value(
        "pg_create_logical_replication_slot('\(position.slot)', 'json_decoding')", on: shard)
    }
    return try value("\(entity)::regclass::oid", on: shard)
  }

  func rows(after last: Change?, on shard: any Databases) throws(EngineError) -> [Change] {
    try rows(after: last?.position ?? "{}", Self.shardBatchCount, shardPosition(), shard)
  }

  func changes(after cursor: String, on shard: any Databases, router: any Databases)
    throws(EngineError) -> [Change]
  {
    try committedChanges(Self.shardBatchCount, shardPosition(cursor), shard)
  }

  func acknowledge(through last: Change, after cursor: String, on shard: any Databases)
    throws(EngineError) -> String
  {
    _ = try value(
      "count(*) FROM " + changes("get", Int(last.position), shardPosition(cursor)), on: shard)
    return cursor
  }

  func pendingCount(after cursor: String, on shard: any Databases) throws(EngineError) -> Int {
    Int(try value("count(*) FROM " + changes("peek", nil, shardPosition(cursor)), on: shard)) ?? 0
  }

  func end(on shard: any Databases) throws(EngineError) {
    try drop(shardPosition(), shard)
    // A slot from before sharding would retain the WAL forever.
    if try isCapturing(shard) { try end(shard) }
  }
}
