import ChangeCapture
import EngineAPI

/// A CDC target that writes one row per source row. The change's sequence number is the write
/// timestamp, so an older change never overwrites a newer one.
struct WideColumnTarget: ChangeTarget {
  let family = "cql"

  /// The PostgreSQL types that have a Cassandra equivalent. All others are stored as text.
  private static let types = [
    "smallint": "smallint", "integer": "int", "bigint": "bigint", "numeric": "decimal",
    "real": "float", "double precision": "double", "boolean": "boolean", "date": "date",
    "uuid": "uuid",
  ]
  /// The columns for a document collection, which has no fixed schema.
  private static let documentColumns = [
    FlowShape.Column(name: "_id", type: "text", isKey: true),
    FlowShape.Column(name: "document", type: "text", isKey: false),
  ]

  private func columns(_ shape: FlowShape) -> [FlowShape.Column] {
    shape.columns.isEmpty ? Self.documentColumns : shape.columns
  }

  private func quoted(_ name: String) -> String {
    QuotedText.quoted(name, with: UInt8(ascii: "\""))
  }

  private func tableName(_ shape: FlowShape) -> String {
    shape.plainName.lowercased().replacing("-", with: "_")
  }

  private func table(_ shape: FlowShape) -> String { "flow." + quoted(tableName(shape)) }

  private func literal(_ value: JSON, _ type: String) -> String {
    if value == .null { return "null" }
    if Self.types[type] != nil, type != "date" { return Change.text(value) }
    return QuotedText.quoted(Change.text(value), with: UInt8(ascii: "'"))
  }

  func destination(_ shape: FlowShape) -> String { "the table flow.\(tableName(shape))" }

  func isReserved(_ shape: FlowShape) -> Bool { tableName(shape) == "positions" }

  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool {
    guard try !storedColumns(of: tableName(shape), databases).isEmpty else { return false }
    return try !databases.rows("SELECT * FROM \(table(shape)) LIMIT 1", in: family).isEmpty
  }

  /// The columns of a table in the keyspace `flow`, with their CQL types; none if it is missing.
  private func storedColumns(of table: String, _ databases: any Databases) throws(EngineError)
    -> [FlowShape.Column]
  {
    try databases.rows(
      "SELECT column_name, type, kind FROM system_schema.columns"
        + " WHERE keyspace_name = 'flow' AND table_name = '\(table)'", in: family
    ).map { row in
      let cells = row.map { (try? JSON(parsing: $0 ?? ""))?.stringValue ?? "" }
      return FlowShape.Column(name: cells[0], type: cells[1], isKey: cells[2] != "regular")
    }
  }

  func open(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) {
    let wanted = columns(shape).map {
      FlowShape.Column(name: $0.name, type: Self.types[$0.type] ?? "text", isKey: $0.isKey)
    }
    let definitions = wanted.map { "\(quoted($0.name)) \($0.type)" }
    let keys = wanted.filter(\.isKey).map { quoted($0.name) }
    for statement in [
      "CREATE KEYSPACE IF NOT EXISTS flow WITH replication = "
        + "{'class': 'SimpleStrategy', 'replication_factor': 1}",
      "CREATE TABLE IF NOT EXISTS flow.positions (flow text PRIMARY KEY, place int)",
      "CREATE TABLE IF NOT EXISTS \(table(shape)) (\(definitions.joined(separator: ", ")), "
        + "PRIMARY KEY (\(keys.joined(separator: ", "))))",
    ] { try run(.text(statement), databases) }
    let stored = try storedColumns(of: tableName(shape), databases)
    let missing = wanted.filter { !stored.contains($0) }
    let changed = missing.filter { column in
      column.isKey || stored.contains { $0.name == column.name }
    }
    if let column = changed.first ?? stored.first(where: { $0.isKey && !wanted.contains($0) }) {
      throw EngineError(
        "flow", .conflict,
        "the column \(column.name) has another type or is another part of the key, which "
          + "Cassandra cannot alter; after DROP TABLE \(table(shape)), \\flow fills a new table")
    }
    for column in missing {
      let statement = "ALTER TABLE \(table(shape)) ADD \(quoted(column.name)) \(column.type)"
      try run(.text(statement), databases)
    }
  }

  func statements(for change: Change, _ shape: FlowShape) -> [RawStatement] {
    let columns = columns(shape)
    let key = shape.columns.isEmpty ? [JSON.Member("_id", .string(change.name))] : change.key
    guard var row = change.row else {
      // A row with an earlier primary key was dropped along with the table that used that key.
      guard fits(key, columns) else { return [] }
      let conditions = columns.filter(\.isKey).map { column in
        let value = key.first { $0.name == column.name }?.value ?? .null
        return "\(quoted(column.name)) = \(literal(value, column.type))"
      }
      return [
        .text(
          "DELETE FROM \(table(shape)) USING TIMESTAMP \(change.number) WHERE "
            + conditions.joined(separator: " AND "))
      ]
    }
    if shape.columns.isEmpty {
      row = [key[0], JSON.Member("document", .string(JSON.object(row).serialized()))]
    }
    let values = columns.map { column in
      literal(row.first { $0.name == column.name }?.value ?? .null, column.type)
    }
    return [
      .text(
        "INSERT INTO \(table(shape)) (\(columns.map { quoted($0.name) }.joined(separator: ", "))) "
          + "VALUES (\(values.joined(separator: ", "))) USING TIMESTAMP \(change.number)")
    ]
  }

  private func fits(_ key: [JSON.Member], _ columns: [FlowShape.Column]) -> Bool {
    let keyColumns = columns.filter(\.isKey)
    return keyColumns.count == key.count
      && keyColumns.allSatisfy { column in key.contains { $0.name == column.name } }
  }

  func storedOffset(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int? {
    do throws(EngineError) {
      let rows = try databases.rows(
        "SELECT place FROM flow.positions WHERE flow = '\(shape.plainName)'", in: family)
      return Int((rows.first?.first ?? nil) ?? "")
    } catch {
      // Reading the schema costs far more than the query, so it is done only after a failure.
      guard error.category == .reference, try storedColumns(of: "positions", databases).isEmpty
      else { throw error }
      return nil
    }
  }

  func saving(offset: Int, _ shape: FlowShape) -> RawStatement {
    .text("INSERT INTO flow.positions (flow, place) VALUES ('\(shape.plainName)', \(offset))")
  }
}
