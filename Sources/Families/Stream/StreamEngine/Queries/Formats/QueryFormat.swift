import EngineAPI

/// A serialization format for record keys and values.
enum QueryFormat: String, CaseIterable, Sendable {
  case json = "JSON"
  case delimited = "DELIMITED"
  /// A single column without any framing. ``KafkaNumber`` encodes numbers.
  case kafka = "KAFKA"
  case avro = "AVRO"

  init(named name: String) throws(EngineError) {
    guard let format = QueryFormat(rawValue: name.uppercased()) else {
      let names = Self.allCases.map(\.rawValue).joined(separator: ", ")
      throw .query("the format \(name) is not supported", hint: "Supported formats: \(names)")
    }
    self = format
  }

  // MARK: - Reading

  /// Deserializes one value per column; nil if the bytes are malformed.
  func values(
    _ bytes: [UInt8], _ columns: [QuerySource.Column], _ registry: SchemaRegistry?
  ) -> [QueryValue]? {
    switch self {
    case .kafka: return columns.map { Self.value(String(decoding: bytes, as: UTF8.self), $0) }
    case .delimited:
      let cells = Self.cells(of: bytes)
      guard cells.count == columns.count else { return nil }
      return zip(cells, columns).map { $0.isEmpty ? .null : Self.value($0, $1) }
    case .json: return (try? JSON(parsing: bytes)).flatMap { Self.values($0, columns) }
    case .avro: return registry?.json(of: bytes).flatMap { Self.values($0, columns) }
    }
  }

  /// The text formats store a timestamp as milliseconds.
  private static func value(_ text: String, _ column: QuerySource.Column) -> QueryValue {
    guard column.type == .timestamp, let time = Int64(text) else { return .text(text) }
    return .integer(time)
  }

  private static func values(_ json: JSON, _ columns: [QuerySource.Column]) -> [QueryValue]? {
    guard case .object(let members) = json else { return nil }
    return columns.map { QueryValue(members, $0.name) }
  }

  /// Deserializes one value per key column. A single-column key is stored without its column name.
  func keys(_ bytes: [UInt8], _ columns: [QuerySource.Column]) -> [QueryValue]? {
    guard let text = String(validating: bytes, as: UTF8.self) else { return nil }
    guard self != .json || columns.count > 1 else {
      return [(try? JSON(parsing: bytes)).map { QueryValue($0) } ?? .null]
    }
    return self == .kafka ? columns.map { Self.value(text, $0) } : values(bytes, columns, nil)
  }

  /// Splits a CSV line such as `a,"b, c",d` into cells.
  private static func cells(of line: [UInt8]) -> [String] {
    var cells: [String] = []
    var scanner = ByteScanner(line)
    while true {
      let start = scanner.offset
      if scanner.peek() == UInt8(ascii: "\"") {
        _ = scanner.skipQuoted()
        cells.append(QuotedText.content(of: line[start..<scanner.offset]))
        scanner.skip { $0 != UInt8(ascii: ",") }
      } else {
        scanner.skip { $0 != UInt8(ascii: ",") }
        cells.append(String(decoding: line[start..<scanner.offset], as: UTF8.self))
      }
      if scanner.isAtEnd { return cells }
      scanner.advance()
    }
  }

  // MARK: - Writing

  /// - Parameter schema: the schema ID, for Avro.
  func encoded(
    _ values: [QueryValue], _ columns: [QuerySource.Column], _ schema: Int32
  ) -> [UInt8] {
    switch self {
    case .kafka: return Array((values.first?.plainText ?? "").utf8)
    case .delimited:
      return Array(
        values.map { value in
          let text = value.plainText ?? ""
          let isPlain = !text.utf8.contains { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: "\"") }
          return isPlain ? text : QuotedText.quoted(text, with: UInt8(ascii: "\""))
        }.joined(separator: ",").utf8)
    case .json:
      let members = zip(columns, values).map { JSON.Member($0.name, $1.json) }
      return Array(JSON.object(members).serialized().utf8)
    case .avro:
      var output = SchemaRegistry.header(schema)
      for (column, value) in zip(columns, values) {
        AvroWriter.append(value, column.type, to: &output)
      }
      return output
    }
  }

  func encodedKey(_ values: [QueryValue], _ columns: [QuerySource.Column]) -> [UInt8] {
    if self == .json, values.count == 1 { return Array(values[0].json.serialized().utf8) }
    return encoded(values, columns, 0)
  }
}

/// Encodes the keys of windowed tables: the key, then `@` and the window.
enum QueryKey {
  struct Span: Hashable, Comparable {
    var start: Int64
    var end: Int64

    static func < (a: Span, b: Span) -> Bool { (a.start, a.end) < (b.start, b.end) }
  }

  static func suffix(_ span: Span, _ window: QuerySource.Window) -> [UInt8] {
    Array((window == .session ? "@\(span.start)-\(span.end)" : "@\(span.start)").utf8)
  }

  static func withoutWindow(_ key: [UInt8], _ window: QuerySource.Window?) -> [UInt8] {
    guard window != nil, let sign = key.lastIndex(of: UInt8(ascii: "@")) else { return key }
    return Array(key[..<sign])
  }

  static func window(of key: [UInt8], _ window: QuerySource.Window) -> (Int64, Int64)? {
    guard let sign = key.lastIndex(of: UInt8(ascii: "@")) else { return nil }
    let text = String(decoding: key[(sign + 1)...], as: UTF8.self)
    if case .sized(let size) = window {
      guard let start = Int64(text) else { return nil }
      let (end, isBeyond) = start.addingReportingOverflow(size)
      return isBeyond ? nil : (start, end)
    }
    // Skip the first character, which may be a minus sign.
    let parts = text.dropFirst().split(separator: "-", maxSplits: 1)
    guard parts.count == 2, let start = Int64(text.prefix(1) + parts[0]), let end = Int64(parts[1])
    else { return nil }
    return (start, end)
  }
}
