/// The system tables that drivers and cqlsh query. Their rows are generated on each read.
///
/// **Source:** Cassandra 4.0, `SchemaKeyspace`, `SystemKeyspace`, `TraceKeyspace` and
/// `VirtualSchemaKeyspace`. **Differs:** tables that only the servers of a cluster use are omitted.
enum VirtualTables {
  static let keyspaces = storedKeyspaces + virtualKeyspaces

  /// The system keyspaces that Cassandra stores on disk.
  static let storedKeyspaces = [
    "system", "system_schema", "system_auth", "system_traces", "system_distributed",
  ]

  /// The keyspaces that are virtual in Cassandra too, which lists them in `system_virtual_schema`.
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

  /// The first ID of the range that is reserved for system tables.
  private static let firstID: UInt32 = 0xFFFF_0000

  static let tables: [TableSchema] = definitions.enumerated().map { index, definition in
    let (partitionCount, clusteringCount) = definition.keyCounts
    let schemas = definition.columns.enumerated().map { position, column in
      let kind: ColumnSchema.Kind =
        position < partitionCount
        ? .partition
        : position < partitionCount + clusteringCount ? .clustering(isDescending: false) : .regular
      return ColumnSchema(name: column.0, type: column.1, kind: kind, id: UInt16(position + 1))
    }
    return TableSchema(
      id: firstID + UInt32(index), keyspace: definition.keyspace, name: definition.name,
      columns: schemas, uuid: [UInt8](repeating: UInt8(index), count: 16))
  }
}

/// A row of a virtual table, with one value per slot.
struct VirtualRow {
  var values: [[UInt8]?]

  /// - Parameter cells: the serialized values, keyed by column name.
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

  /// A sort key that orders rows as in a stored table.
  func sortKey(in table: TableSchema) -> [UInt8] {
    let view = view(in: table)
    return table.rowPrefix(in: view.partition.prefix, clustering: view.row?.clustering ?? [])
  }
}
