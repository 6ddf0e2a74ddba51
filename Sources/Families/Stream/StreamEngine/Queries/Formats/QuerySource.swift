import DateTime
import EngineAPI

/// A stream or a table: a topic and the schema for reading its records.
struct QuerySource: Equatable {
  typealias Column = QueryStatement.SourceColumn

  /// The kind of window suffix in the keys of a windowed table.
  enum Window: Equatable {
    /// A fixed-size window, whose keys contain only its start: `tea@1704067200000`.
    case sized(milliseconds: Int64)
    /// A session window, whose keys contain its start and end: `tea@1704067200000-1704067230000`.
    case session
  }

  var name: String
  var isTable: Bool
  var topic: String
  var format = QueryFormat.json
  var keyFormat = QueryFormat.kafka
  var columns: [Column]
  /// The column that supplies the event time; nil to use the record's timestamp.
  var timestampColumn: String?
  var timestampPattern: DatePattern?
  /// The ID of the persistent query that writes to this source.
  var queryID: String?
  var window: Window?
  /// The schema registry, used for Avro values.
  var registry: SchemaRegistry?
  var schemaID: Int32 = 0
  /// Whether the `KAFKA` format stores numbers as decimal text, as in the topics of sources that
  /// Loupe 0.4.0 or earlier defined.
  var storesNumbersAsText = false

  var kind: String { isTable ? "TABLE" : "STREAM" }
  var isWindowed: Bool { window != nil }
  var keyColumns: [Column] { columns.filter(\.isKey) }
  var valueColumns: [Column] { columns.filter { !$0.isKey } }

  /// The encodings of the key and the value, if they are binary numbers.
  var keyNumber: KafkaNumber? { number(in: keyFormat, isKey: true) }
  var valueNumber: KafkaNumber? { number(in: format, isKey: false) }

  private func number(in format: QueryFormat, isKey: Bool) -> KafkaNumber? {
    guard format == .kafka, !storesNumbersAsText else { return nil }
    return columns.first { $0.isKey == isKey }.flatMap { KafkaNumber($0.type) }
  }

  /// The pseudo columns, in the order in which they follow the declared columns in a row.
  var pseudoColumns: [String] {
    ["ROWTIME", "ROWPARTITION", "ROWOFFSET"] + (isWindowed ? ["WINDOWSTART", "WINDOWEND"] : [])
  }

  var rowWidth: Int { columns.count + pseudoColumns.count }

  // MARK: - Reading

  /// Deserializes a record into a row: the declared columns, then ``pseudoColumns``.
  /// - Returns: nil for a tombstone or a record that cannot be deserialized.
  func row(_ message: Message, partition: Int) -> [QueryValue]? {
    guard let bytes = message.value else { return nil }
    let values =
      if let valueNumber { valueNumber.value(of: bytes).map { [$0] } } else {
        format.values(bytes, valueColumns, registry)
      }
    return values.flatMap { row(message, partition: partition, values: $0) }
  }

  /// Builds a record's row from its value columns. Missing values are null.
  func row(_ message: Message, partition: Int, values: [QueryValue]) -> [QueryValue]? {
    var values = values[...]
    var keys = keyValues(message.key)[...]
    if message.key != nil, keys.first == .null, keyNumber != nil { return nil }
    var row: [QueryValue] = []
    for column in columns {
      let value = column.isKey ? keys.popFirst() : values.popFirst()
      row.append(column.type.convert(value ?? .null))
    }
    // Bound the timestamp so that window arithmetic cannot overflow.
    guard let time = time(of: row, message), time.magnitude < 1 << 55 else { return nil }
    row += [.integer(time), .integer(Int64(partition)), .integer(message.offset)]
    guard let window else { return row }
    let (start, end) = QueryKey.window(of: message.key ?? [], window) ?? (0, 0)
    return row + [.integer(start), .integer(end)]
  }

  private func time(of row: [QueryValue], _ message: Message) -> Int64? {
    guard let timestampColumn else { return message.timestamp }
    guard let value = columns.firstIndex(where: { $0.name == timestampColumn }).map({ row[$0] })
    else { return nil }
    guard let timestampPattern else { return QueryType.timestamp.convert(value).integerValue }
    return value.plainText.flatMap { timestampPattern.milliseconds(of: $0, in: .utc) }
  }

  /// Returns a row's `ROWTIME`.
  func time(_ row: [QueryValue]) -> Int64 { row[columns.count].integerValue ?? 0 }

  /// Deserializes a key into one value per key column.
  func keyValues(_ key: [UInt8]?) -> [QueryValue] {
    let columns = keyColumns
    guard !columns.isEmpty else { return [] }
    let bytes = key.map { QueryKey.withoutWindow($0, window) }
    if let keyNumber { return [bytes.flatMap(keyNumber.value) ?? .null] }
    return bytes.flatMap { keyFormat.keys($0, columns) } ?? columns.map { _ in .null }
  }

  /// The window in a record's key; nil if the source is not windowed.
  func span(of key: [UInt8]?) -> QueryKey.Span? {
    guard let window, let (start, end) = QueryKey.window(of: key ?? [], window) else { return nil }
    return QueryKey.Span(start: start, end: end)
  }

  // MARK: - Writing

  /// Serializes a record value from one value per value column.
  /// - Returns: nil for a binary number that is null.
  func encoded(_ values: [QueryValue]) -> [UInt8]? {
    if let valueNumber { return values.first.flatMap(valueNumber.bytes) }
    return format.encoded(values, valueColumns, schemaID)
  }

  /// - Returns: nil if every key column is null.
  func encodedKey(_ values: [QueryValue], _ span: QueryKey.Span? = nil) -> [UInt8]? {
    guard values.contains(where: { !$0.isNull }) else { return nil }
    let key = keyNumber.map { $0.bytes(of: values[0]) } ?? keyFormat.encodedKey(values, keyColumns)
    guard let key, let span, let window else { return key }
    return key + QueryKey.suffix(span, window)
  }

  /// The CREATE statement that defines this source over its existing topic.
  var statement: String {
    let list = columns.map { column in
      "`\(column.name)` \(column.type.name)"
        + (column.isKey ? isTable ? " PRIMARY KEY" : " KEY" : "")
    }
    var properties = [
      ("KAFKA_TOPIC", topic), ("VALUE_FORMAT", format.rawValue), ("KEY_FORMAT", keyFormat.rawValue),
    ]
    if let timestampColumn { properties.append(("TIMESTAMP", timestampColumn)) }
    if let timestampPattern { properties.append(("TIMESTAMP_FORMAT", timestampPattern.source)) }
    switch window {
    case .sized(let size)?:
      properties += [("WINDOW_TYPE", "TUMBLING"), ("WINDOW_SIZE", "\(size) MILLISECONDS")]
    case .session?: properties.append(("WINDOW_TYPE", "SESSION"))
    case nil: break
    }
    let written = properties.map { "\($0)=\(QuotedText.quoted($1, with: UInt8(ascii: "'")))" }
    return "CREATE \(kind) `\(name)` (\(list.joined(separator: ", "))) WITH "
      + "(\(written.joined(separator: ", ")));"
  }
}
