import DateTime
import EngineAPI

/// The properties of a `WITH` clause.
extension QuerySource {
  private static let supportedProperties = [
    "FORMAT", "KAFKA_TOPIC", "KEY_FORMAT", "PARTITIONS", "REPLICAS", "RETENTION_MS", "TIMESTAMP",
    "TIMESTAMP_FORMAT", "VALUE_FORMAT", "WINDOW_SIZE", "WINDOW_TYPE",
  ]
  private static let unsupportedProperties = [
    "KEY_DELIMITER", "KEY_SCHEMA_FULL_NAME", "KEY_SCHEMA_ID", "VALUE_DELIMITER",
    "VALUE_SCHEMA_FULL_NAME", "VALUE_SCHEMA_ID", "WRAP_SINGLE_VALUE",
  ]

  init(_ definition: QueryStatement.SourceDefinition) throws(EngineError) {
    let properties = definition.properties
    name = definition.name
    isTable = definition.isTable
    columns = definition.columns
    topic = properties["KAFKA_TOPIC"] ?? definition.name
    try apply(properties)
    window = try Self.window(properties)
    guard !columns.isEmpty else {
      throw .query("a \(isTable ? "table" : "stream") needs columns", hint: "(ID VARCHAR KEY, …)")
    }
    guard !isTable || !keyColumns.isEmpty else {
      throw .query("Tables require a PRIMARY KEY. Please define the PRIMARY KEY.")
    }
    guard format != .kafka || valueColumns.count <= 1 else {
      throw .query("The 'KAFKA' format only supports a single field.")
    }
    if keyColumns.count > 1, keyFormat == .kafka {
      throw .query(
        "The 'KAFKA' format only supports a single field. Got: "
          + "[\(keyColumns.map(\.name).joined(separator: ", "))]", hint: "KEY_FORMAT='JSON'")
    }
  }

  /// Applies the format and timestamp properties.
  mutating func apply(_ properties: [String: String]) throws(EngineError) {
    for name in properties.keys.sorted() where !Self.supportedProperties.contains(name) {
      guard !Self.unsupportedProperties.contains(name) else {
        throw .query("\(name) is not supported")
      }
      throw .query(
        "Invalid config variable(s) in the WITH clause: \(name)",
        hint: NearestName.hint(name, among: Self.supportedProperties))
    }
    if let name = properties["VALUE_FORMAT"] ?? properties["FORMAT"] {
      format = try QueryFormat(named: name)
    }
    if let name = properties["KEY_FORMAT"] ?? properties["FORMAT"] {
      keyFormat = try QueryFormat(named: name)
      guard keyFormat != .avro || properties["KEY_FORMAT"] == nil else {
        throw .query("keys in AVRO are not supported", hint: "KEY_FORMAT='JSON'")
      }
      if keyFormat == .avro { keyFormat = .kafka }
    }
    if let column = properties["TIMESTAMP"]?.uppercased() {
      guard columns.contains(where: { $0.name == column }) else {
        throw .query(
          "The TIMESTAMP column set in the WITH clause does not exist in the schema: '\(column)'",
          hint: NearestName.hint(column, among: columns.map(\.name)))
      }
      timestampColumn = column
    }
    guard let text = properties["TIMESTAMP_FORMAT"] else { return }
    guard let pattern = DatePattern(query: text) else {
      throw .query("Invalid date-time format pattern: \(text)", hint: "yyyy-MM-dd HH:mm:ss")
    }
    timestampPattern = pattern
  }

  private static func window(_ properties: [String: String]) throws(EngineError) -> Window? {
    guard let type = properties["WINDOW_TYPE"]?.uppercased() else { return nil }
    if type == "SESSION" { return .session }
    guard ["TUMBLING", "HOPPING"].contains(type) else {
      throw .query("WINDOW_TYPE is TUMBLING, HOPPING or SESSION, not \(type)")
    }
    guard let size = properties["WINDOW_SIZE"] else {
      throw .query("\(type) windows require WINDOW_SIZE to be provided in the WITH clause.")
    }
    var parser = QueryParser(tokens: try QueryToken.all(in: Array(size.utf8)))
    return .sized(milliseconds: try parser.duration())
  }
}
