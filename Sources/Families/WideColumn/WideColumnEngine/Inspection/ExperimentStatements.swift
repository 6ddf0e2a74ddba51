/// Builds the CQL statements that experiments run against a table.
struct ExperimentStatements {
  let table: TableSchema

  private var name: String {
    CQLType.quotedIfNeeded(table.keyspace) + "." + CQLType.quotedIfNeeded(table.name)
  }

  /// A WHERE condition such as `k = 1 AND l = 'a'`; nil if the key cannot be written in CQL.
  private func condition(_ partition: PartitionKey) -> String? {
    guard !partition.bytes.isEmpty else { return nil }
    return zip(table.partitionColumns, partition.values).map { column, value in
      "\(CQLType.quotedIfNeeded(column.name)) = \(column.type.literal(value))"
    }.joined(separator: " AND ")
  }

  /// A SELECT of the whole partition.
  func read(_ partition: PartitionKey) -> String? {
    condition(partition).map { "SELECT * FROM \(name) WHERE \($0);" }
  }

  /// A DELETE of the whole partition with the given timestamp.
  func delete(_ partition: PartitionKey, timestamp: Int64) -> String? {
    condition(partition).map { "DELETE FROM \(name) USING TIMESTAMP \(timestamp) WHERE \($0);" }
  }

  /// A statement that writes a string of any length, as the text before and after that string. Nil
  /// if the table has no suitable text column.
  /// - Parameter viewKeys: columns that are part of the key of a materialized view.
  func write(viewKeys: Set<String>) -> [String]? {
    let indexed = Set(table.indexes.map(\.columnName))
    let column = table.regularColumns.first {
      $0.type == .text && !indexed.contains($0.name) && !viewKeys.contains($0.name)
    }
    guard let column, !table.isView else { return nil }
    var condition: [String] = []
    for key in table.columns[..<table.firstValueSlot] {
      guard let value = Self.example(of: key.type) else { return nil }
      condition.append("\(CQLType.quotedIfNeeded(key.name)) = \(value)")
    }
    return [
      "UPDATE \(name) SET \(CQLType.quotedIfNeeded(column.name)) = '",
      "' WHERE \(condition.joined(separator: " AND "));",
    ]
  }

  /// A sample literal of a key type; nil for an unsupported type.
  private static func example(of type: CQLType) -> String? {
    switch type {
    case .tinyint, .smallint, .int, .bigint, .varint, .decimal, .float, .double, .timestamp: "0"
    case .text, .ascii: "'x'"
    case .blob: "0x00"
    case .boolean: "true"
    case .uuid: "00000000-0000-4000-8000-000000000000"
    case .timeuuid: "00000000-0000-1000-8000-000000000000"
    case .date: "'2024-01-01'"
    case .time: "'00:00:00'"
    case .inet: "'127.0.0.1'"
    default: nil
    }
  }
}
