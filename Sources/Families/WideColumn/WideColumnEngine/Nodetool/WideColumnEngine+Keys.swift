import EngineAPI

extension WideColumnEngine {
  /// Parses a partition key as `nodetool getendpoints` takes it.
  ///
  /// A scalar is written without quotes, and a collection, tuple or user type as a CQL literal. The
  /// values of a composite key are separated by `:`, and `\:` is a colon inside one of them.
  func partition(ofKeyText text: String, in table: TableSchema) throws(EngineError) -> PartitionKey
  {
    guard !text.isEmpty else { throw .invalidRequest("Key may not be empty") }
    let columns = Array(table.partitionColumns)
    let parts = columns.count == 1 ? [text] : Self.components(of: text)
    guard parts.count == columns.count else {
      throw .invalidRequest(
        "the partition key of \(table.qualifiedName) has \(counted(columns.count, "column")), "
          + "not \(parts.count)",
        hint: "Write \(columns.map(\.name).joined(separator: ":")), and \\: for a colon in a value."
      )
    }
    var values: [[UInt8]] = []
    for (part, column) in zip(parts, columns) {
      values.append(try value(of: part, for: column, in: table))
    }
    return try PartitionKey(checked: values)
  }

  private static func components(of text: String) -> [String] {
    var parts: [[UInt8]] = [[]]
    for byte in text.utf8 {
      let last = parts.count - 1
      if byte != UInt8(ascii: ":") {
        parts[last].append(byte)
      } else if parts[last].last == UInt8(ascii: "\\") {
        parts[last][parts[last].count - 1] = byte
      } else {
        parts.append([])
      }
    }
    return parts.map { String(decoding: $0, as: UTF8.self) }
  }

  private func value(of text: String, for column: ColumnSchema, in table: TableSchema)
    throws(EngineError) -> [UInt8]
  {
    switch column.type {
    case .list, .set, .map, .tuple, .user, .vector: break
    default: return try column.type.value(parsing: text)
    }
    var parser = CQLParser(Array(text.utf8))
    let evaluation = context(keyspace: table.keyspace).evaluation
    let receiver = Receiver(name: column.name, type: column.type)
    // A function call could consume random numbers, and looking up a key must change nothing.
    let hasCall = parser.tokens.indices.contains {
      parser.token(ahead: $0).kind == .word && parser.isAt(symbol: "(", ahead: $0 + 1)
    }
    guard !hasCall, let term = try? parser.term(), parser.token.kind == .end,
      parser.markers.isEmpty, let value = try? term.value(for: receiver, in: evaluation)
    else {
      throw .invalidRequest(
        "'\(text)' is not a literal of type \(column.type.name)",
        hint: "Write it as in CQL, inside double quotes.")
    }
    return value
  }
}
