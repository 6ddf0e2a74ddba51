import EngineAPI

/// A parsed Avro schema.
///
/// **Source:** Apache Avro 1.11, "Schema Declaration". **Differs:** recursive schemas are rejected,
/// and logical types are read as their underlying types.
indirect enum AvroSchema: Equatable, Sendable {
  case null, boolean, int, long, float, double, bytes, text
  case fixed(sizeBytes: Int)
  case enumeration([String])
  case array(AvroSchema)
  case map(AvroSchema)
  case record([Field])
  case union([AvroSchema])

  struct Field: Equatable, Sendable {
    var name: String
    var type: AvroSchema
  }

  private static let depthMax = 32

  /// - Returns: nil if the schema is invalid or unsupported.
  init?(_ json: JSON) {
    var named: [String: AvroSchema] = [:]
    guard let schema = Self.schema(json, &named, depth: 0) else { return nil }
    self = schema
  }

  private static func schema(
    _ json: JSON, _ named: inout [String: AvroSchema], depth: Int
  ) -> AvroSchema? {
    guard depth < depthMax else { return nil }
    func part(_ json: JSON?) -> AvroSchema? {
      json.flatMap { schema($0, &named, depth: depth + 1) }
    }
    switch json {
    case .string(let name): return primitive(name) ?? named[name]
    case .array(let branches):
      let types = branches.compactMap { part($0) }
      return types.count == branches.count ? .union(types) : nil
    default: break
    }
    guard let type = json["type"] else { return nil }
    var result: AvroSchema?
    switch type.stringValue {
    case "array": return part(json["items"]).map { .array($0) }
    case "map": return part(json["values"]).map { .map($0) }
    case "fixed":
      if case .number(let size)? = json["size"], let size = Int(size), size >= 0 {
        result = .fixed(sizeBytes: size)
      }
    case "enum":
      if case .array(let symbols)? = json["symbols"] {
        result = .enumeration(symbols.compactMap(\.stringValue))
      }
    case "record":
      guard case .array(let members)? = json["fields"] else { return nil }
      var fields: [Field] = []
      for member in members {
        guard let name = member["name"]?.stringValue, let type = part(member["type"]) else {
          return nil
        }
        fields.append(Field(name: name, type: type))
      }
      result = .record(fields)
    default: return part(type)
    }
    if let name = json["name"]?.stringValue {
      named[name] = result
      if let space = json["namespace"]?.stringValue { named["\(space).\(name)"] = result }
    }
    return result
  }

  private static func primitive(_ name: String) -> AvroSchema? {
    switch name {
    case "null": .null
    case "boolean": .boolean
    case "int": .int
    case "long": .long
    case "float": .float
    case "double": .double
    case "bytes": .bytes
    case "string": .text
    default: nil
    }
  }

  // MARK: - Types of the query language

  /// The corresponding column type; nil for `null`.
  var queryType: QueryType? {
    switch self {
    case .null: return nil
    case .boolean: return .boolean
    case .int: return .integer
    case .long: return .bigint
    case .float, .double: return .double
    case .bytes, .text, .fixed, .enumeration: return .text
    case .array(let element): return .array(element.queryType ?? .text)
    case .map(let value): return .map(value.queryType ?? .text)
    case .union(let branches): return branches.lazy.compactMap(\.queryType).first
    case .record(let fields):
      return .structure(
        fields.map { .init(name: $0.name.uppercased(), type: $0.type.queryType ?? .text) })
    }
  }

  /// Returns the Avro schema for these columns as JSON text, as the registry stores it.
  static func text(of members: [QueryType.Member]) -> String {
    record(members, name: "KsqlDataSourceSchema", space: "io.confluent.ksql.avro_schemas")
      .serialized()
  }

  /// The inverse of ``text(of:)``. Unlike ``queryType``, it keeps timestamps and the case of names.
  static func members(ofGenerated record: JSON) -> [QueryType.Member] {
    func type(_ union: JSON?) -> QueryType {
      guard case .array(let branches)? = union, let json = branches.last else { return .text }
      switch json["type"]?.stringValue {
      case "long": return .timestamp
      case "array": return .array(type(json["items"]))
      case "map": return .map(type(json["values"]))
      case "record": return .structure(members(ofGenerated: json))
      default: return AvroSchema(json)?.queryType ?? .text
      }
    }
    guard case .array(let fields)? = record["fields"] else { return [] }
    return fields.map { .init(name: $0["name"]?.stringValue ?? "", type: type($0["type"])) }
  }

  private static func record(
    _ members: [QueryType.Member], name: String, space: String? = nil
  ) -> JSON {
    let fields = members.map { member -> JSON in
      [
        "name": .string(member.name),
        "type": ["null", json(of: member.type, name: "\(name)_\(member.name)")], "default": .null,
      ]
    }
    let head: [JSON.Member] =
      [.init("type", "record"), .init("name", .string(name))]
      + (space.map { [.init("namespace", .string($0))] } ?? [])
    return .object(head + [.init("fields", .array(fields))])
  }

  private static func json(of type: QueryType, name: String) -> JSON {
    switch type {
    case .boolean: "boolean"
    case .integer: "int"
    case .bigint: "long"
    case .double: "double"
    case .text: "string"
    case .timestamp: ["type": "long", "logicalType": "timestamp-millis"]
    case .array(let element): ["type": "array", "items": ["null", json(of: element, name: name)]]
    case .map(let value): ["type": "map", "values": ["null", json(of: value, name: name)]]
    case .structure(let members): record(members, name: name)
    }
  }
}
