/// The tables of the system's keyspaces: what drivers and cqlsh look at, made up when it is read.
///
/// **Source:** Cassandra 4.0, `SchemaKeyspace`, `SystemKeyspace`, `TraceKeyspace` and
/// `VirtualSchemaKeyspace`. **Differs:** tables that only servers of a cluster have use for are
/// left out.
enum VirtualTables {
  static let keyspaces = storedKeyspaces + virtualKeyspaces

  /// Those that Cassandra keeps on the disk like any other.
  static let storedKeyspaces = [
    "system", "system_schema", "system_auth", "system_traces", "system_distributed",
  ]

  /// Those that it makes up, too, and tells of in a place of their own.
  static let virtualKeyspaces = ["system_views", "system_virtual_schema"]

  static func isSystem(_ keyspace: String) -> Bool { keyspaces.contains(keyspace) }

  static func table(_ keyspace: String, _ name: String) -> TableSchema? {
    tables.first { $0.keyspace == keyspace && $0.name == name }
  }

  /// One of ``keyspaces`` with its tables, for DESCRIBE.
  static func schema(of keyspace: String) -> KeyspaceSchema {
    var schema = KeyspaceSchema(
      name: keyspace, replication: Replication(strategy: "LocalStrategy", options: []))
    for table in tables where table.keyspace == keyspace { schema.tables[table.name] = table }
    return schema
  }

  /// Ids that no stored table gets.
  private static let firstID: UInt32 = 0xFFFF_0000

  static let tables: [TableSchema] = definitions.enumerated().map { index, definition in
    let (partitionCount, clusteringCount) = definition.keyCounts
    let schemas = definition.columns.enumerated().map { place, column in
      let kind: ColumnSchema.Kind =
        place < partitionCount
        ? .partition
        : place < partitionCount + clusteringCount ? .clustering(isDescending: false) : .regular
      return ColumnSchema(name: column.0, type: column.1, kind: kind, id: UInt16(place + 1))
    }
    return TableSchema(
      id: firstID + UInt32(index), keyspace: definition.keyspace, name: definition.name,
      columns: schemas, uuid: [UInt8](repeating: UInt8(index), count: 16))
  }
}

/// A row of a made-up table: a value for each slot.
struct VirtualRow {
  var values: [[UInt8]?]

  /// - Parameter cells: by the names of their columns; a text is encoded, others are as they are.
  init(_ cells: [String: [UInt8]?], of table: TableSchema) {
    values = table.columns.map { cells[$0.name] ?? nil }
  }

  func view(in table: TableSchema) -> RowView {
    var row = Row(
      clustering: (table.partitionCount..<table.firstValueSlot).map { values[$0] ?? [] },
      table: table)
    for slot in table.firstValueSlot..<table.columns.count {
      guard let value = values[slot] else { continue }
      row.columns[slot - table.firstValueSlot] = .simple(Cell(timestamp: 0, value: value))
    }
    let key = values[..<table.partitionCount].map { $0 ?? [] }
    return RowView(
      table: table, partition: PartitionKey(values: key), staticRow: nil, row: row)
  }

  /// What orders rows as a stored table would.
  func order(in table: TableSchema) -> [UInt8] {
    let view = view(in: table)
    return table.rowPrefix(in: view.partition.prefix, clustering: view.row?.clustering ?? [])
  }
}
