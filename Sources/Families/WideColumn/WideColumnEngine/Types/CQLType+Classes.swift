import EngineAPI

/// The Java class names of types. The native protocol identifies a type by its class if it has no
/// type ID.
///
/// **Source:** Cassandra 5.0, `TypeParser`.
extension CQLType {
  private static let package = "org.apache.cassandra.db.marshal."

  private static let nativeClasses: [(name: String, type: CQLType)] = [
    ("AsciiType", .ascii), ("LongType", .bigint), ("BytesType", .blob), ("BooleanType", .boolean),
    ("CounterColumnType", .counter), ("SimpleDateType", .date), ("DecimalType", .decimal),
    ("DoubleType", .double), ("DurationType", .duration), ("EmptyType", .empty),
    ("FloatType", .float), ("InetAddressType", .inet), ("Int32Type", .int),
    ("ShortType", .smallint), ("UTF8Type", .text), ("TimeType", .time),
    ("TimestampType", .timestamp), ("DateType", .timestamp), ("TimeUUIDType", .timeuuid),
    ("ByteType", .tinyint), ("UUIDType", .uuid), ("IntegerType", .varint),
  ]

  /// - Parameter name: the class name without its Java package.
  init?(nativeClass name: String) {
    guard let type = Self.nativeClasses.first(where: { $0.name == name })?.type else { return nil }
    self = type
  }

  /// A native type or a vector of one; nil for any other class.
  init?(className: String) {
    let words = className.replacing(Self.package, with: "").split { "(), ".contains($0) }
    if words.count == 1 {
      self.init(nativeClass: String(words[0]))
    } else if words.count == 3, words[0] == "VectorType",
      let element = CQLType(nativeClass: String(words[1])), let dimension = Int32(words[2]),
      dimension > 0
    {
      self = .vector(element, dimension: Int(dimension))
    } else {
      return nil
    }
  }

  var className: String { Self.package + simpleClassName }

  private var simpleClassName: String {
    func hex(_ name: String) -> String { Hexadecimal.text(of: Array(name.utf8)) }
    switch self {
    case .list(let element, _): return "ListType(\(element.className))"
    case .set(let element, _): return "SetType(\(element.className))"
    case .map(let key, let value, _): return "MapType(\(key.className),\(value.className))"
    case .tuple(let fields): return "TupleType(\(fields.map(\.className).joined(separator: ",")))"
    case .user(let type):
      let fields = type.fields.map { ",\(hex($0.name)):\($0.type.className)" }
      return "UserType(\(type.keyspace),\(hex(type.name))\(fields.joined()))"
    case .vector(let element, let dimension):
      return "VectorType(\(element.className) , \(dimension))"
    default: return Self.nativeClasses.first { $0.type == self }?.name ?? "EmptyType"
    }
  }
}
