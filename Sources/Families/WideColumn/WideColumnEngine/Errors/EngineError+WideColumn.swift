import EngineAPI

/// Request validation errors, with Cassandra's messages.
extension EngineError {
  static func undefinedColumn(_ name: Identifier, in table: TableSchema) -> EngineError {
    return .invalidRequest(
      "Undefined column name \(name.text)", at: name.span,
      hint: NearestName.hint(name.text, among: table.columns.map(\.name)))
  }

  /// The number of bound values does not match the number of bind markers.
  static func missingValue() -> EngineError {
    .invalidRequest(
      "Invalid amount of bind variables", hint: "Send one value for each bind marker.")
  }

  static func invalidPagingState() -> EngineError {
    EngineError("ProtocolException", .usage, "Invalid value for the paging state")
  }

  /// The query would have to filter rows, but does not say ALLOW FILTERING.
  static func needsAllowFiltering(
    missingKey: [String], column: String?, isStorageAttached: Bool, of table: TableSchema
  ) -> EngineError {
    var hint = "rows are found by their partition key "
    let key = table.partitionColumns.map(\.name).joined(separator: ", ")
    hint += "(\(key))"
    if !missingKey.isEmpty { hint += "; not given: \(missingKey.joined(separator: ", "))" }
    if let column {
      hint += ". Or CREATE INDEX ON \(table.qualifiedName) (\(column))"
      if isStorageAttached { hint += " USING 'sai'" }
    }
    return .invalidRequest(
      "Cannot execute this query as it might involve data filtering and thus may have "
        + "unpredictable performance. If you want to execute this query despite the performance "
        + "unpredictability, use ALLOW FILTERING", hint: hint)
  }

  static func durationSlice(_ type: CQLType) -> EngineError {
    let what =
      switch type {
      case .list, .set, .map: "collections containing durations"
      case .tuple: "tuples containing durations"
      case .user: "UDTs containing durations"
      default: "durations"
      }
    return .invalidRequest("Slice restrictions are not supported on \(what)")
  }

  /// A key component, or the whole partition key, is too long for its 16-bit length field.
  static func keyTooLong(_ size: Int) -> EngineError {
    .invalidRequest("Key length of \(size) is longer than maximum of \(UInt16.max)")
  }

  static func indexedValueTooLong(
    _ size: Int, _ index: IndexSchema, of table: TableSchema
  ) -> EngineError {
    .invalidRequest(
      "Cannot index value of size \(size) for index \(index.name) on \(table.qualifiedName)"
        + "(\(index.columnName)) (maximum allowed size=\(UInt16.max))")
  }

  static func oversizedMutation(_ size: Int, max: Int, tables: [String]) -> EngineError {
    EngineError(
      "InvalidRequestException", .limit,
      "Rejected an oversized mutation (\(size)/\(max)) for \(tables.joined(separator: ", "))",
      hint: "Split the write into smaller statements or batches.")
  }

  static func tooManyTombstones(_ count: Int, limit: Int) -> EngineError {
    EngineError(
      "ReadFailure", .limit,
      "Operation failed - received 0 responses and 1 failures: READ_TOO_MANY_TOMBSTONES",
      hint: "The read scanned \(counted(count, "tombstone")), and tombstone_failure_threshold is "
        + "\(limit). Start the read after the deleted rows, or use smaller partitions.")
  }

  static func alreadyExists(_ message: String) -> EngineError {
    EngineError("AlreadyExistsException", .constraint, message)
  }

  static func unauthorized(_ message: String) -> EngineError {
    EngineError("UnauthorizedException", .constraint, message)
  }

  static func noKeyspace(at span: SourceSpan?) -> EngineError {
    .invalidRequest(
      "No keyspace has been specified. USE a keyspace, or explicitly specify keyspace.tablename",
      at: span,
      hint: "`CREATE KEYSPACE k WITH replication = "
        + "{'class': 'SimpleStrategy', 'replication_factor': 1};` makes one, `USE k;` goes there.")
  }

  static func unknownTable(_ name: String, at span: SourceSpan?, nearest: String?) -> EngineError {
    .invalidRequest(
      "table \(name) does not exist", at: span, hint: nearest.map { "Did you mean `\($0)`?" })
  }

  static func unknownKeyspace(
    _ name: String, at span: SourceSpan?, nearest: String?
  ) -> EngineError {
    .invalidRequest(
      "Keyspace '\(name)' does not exist", at: span,
      hint: nearest.map { "Did you mean `\($0)`?" })
  }
}
