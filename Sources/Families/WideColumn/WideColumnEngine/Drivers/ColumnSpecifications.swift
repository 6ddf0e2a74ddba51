import EngineAPI

/// The protocol's metadata for result columns or bind markers.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, sections 4.2.5.2 and 4.2.5.4.
struct ColumnSpecifications {
  struct Column {
    var keyspace: String
    var table: String
    var name: String
    var type: CQLType
  }

  enum Flags {
    static let hasOneTable: UInt32 = 0x01
    static let hasMorePages: UInt32 = 0x02
    static let noMetadata: UInt32 = 0x04
    static let metadataChanged: UInt32 = 0x08
  }

  let count: Int
  /// The encoded column specifications, which follow the flags and counts.
  let bytes: [UInt8]
  /// Whether all columns belong to one table, which is then named only once.
  let hasOneTable: Bool

  init(_ columns: [Column], version: UInt8) {
    count = columns.count
    let first = columns.first
    hasOneTable =
      first != nil
      && columns.allSatisfy { $0.keyspace == first?.keyspace && $0.table == first?.table }
    var bytes: [UInt8] = []
    func append(_ text: String) { bytes.append(text.utf8, sizedBy: UInt16.self) }
    if hasOneTable, let first {
      append(first.keyspace)
      append(first.table)
    }
    for column in columns {
      if !hasOneTable {
        append(column.keyspace)
        append(column.table)
      }
      append(column.name)
      column.type.appendOption(version, to: &bytes)
    }
    self.bytes = bytes
  }

  init(_ outputs: [SelectionPlan.Output], of table: TableSchema, version: UInt8) {
    self.init(
      outputs.map {
        Column(keyspace: table.keyspace, table: table.name, name: $0.name, type: $0.type)
      }, version: version)
  }

  var flags: UInt32 { hasOneTable ? Flags.hasOneTable : 0 }

  /// A hash that identifies this metadata, so that a driver that has cached it need not receive it
  /// again.
  var id: [UInt8] { [UInt64(1), 2].flatMap { BigEndian.bytes(StableHash.hash(bytes, seed: $0)) } }
}

extension CQLType {
  /// The protocol's ID for a native type, and the version that introduced it.
  private var typeID: (id: UInt16, version: UInt8)? {
    switch self {
    case .ascii: (0x01, 1)
    case .bigint: (0x02, 1)
    case .blob: (0x03, 1)
    case .boolean: (0x04, 1)
    case .counter: (0x05, 1)
    case .decimal: (0x06, 1)
    case .double: (0x07, 1)
    case .float: (0x08, 1)
    case .int: (0x09, 1)
    case .timestamp: (0x0B, 1)
    case .uuid: (0x0C, 1)
    case .text: (0x0D, 1)
    case .varint: (0x0E, 1)
    case .timeuuid: (0x0F, 1)
    case .inet: (0x10, 1)
    case .date: (0x11, 4)
    case .time: (0x12, 4)
    case .smallint: (0x13, 4)
    case .tinyint: (0x14, 4)
    case .duration: (0x15, 5)
    default: nil
    }
  }

  private static let natives: [CQLType] = [
    .ascii, .bigint, .blob, .boolean, .counter, .decimal, .double, .float, .int, .timestamp, .uuid,
    .text, .varint, .timeuuid, .inet, .date, .time, .smallint, .tinyint, .duration,
  ]
  private static let optionDepthMax = 64

  /// Reads an \[option\]. An unknown custom class is treated as `blob`.
  init(option reader: inout RecordReader, depth: Int = 0) throws(RecordError) {
    guard depth < Self.optionDepthMax else { throw reader.makeError("a type is nested too deeply") }
    func inner(_ reader: inout RecordReader) throws(RecordError) -> CQLType {
      try CQLType(option: &reader, depth: depth + 1)
    }
    switch try reader.bigEndian(UInt16.self) {
    case 0:
      let name = try reader.text(sizedBy: UInt16.self)
      self = CQLType(className: name) ?? .blob
    case 0x20: self = .list(try inner(&reader), isFrozen: false)
    case 0x21: self = .map(key: try inner(&reader), value: try inner(&reader), isFrozen: false)
    case 0x22: self = .set(try inner(&reader), isFrozen: false)
    case 0x30:
      var type = UserType(
        keyspace: try reader.text(sizedBy: UInt16.self),
        name: try reader.text(sizedBy: UInt16.self), fields: [], isFrozen: true)
      for _ in 0..<(try reader.bigEndian(UInt16.self)) {
        type.fields.append(
          .init(name: try reader.text(sizedBy: UInt16.self), type: try inner(&reader)))
      }
      self = .user(type)
    case 0x31:
      var types: [CQLType] = []
      for _ in 0..<(try reader.bigEndian(UInt16.self)) { types.append(try inner(&reader)) }
      self = .tuple(types)
    case let id:
      guard let type = Self.natives.first(where: { $0.typeID?.id == id }) else {
        throw reader.makeError("there is no type \(id)")
      }
      self = type
    }
  }

  /// Appends the type as an \[option\].
  func appendOption(_ version: UInt8, to bytes: inout [UInt8]) {
    func append(_ text: String) { bytes.append(text.utf8, sizedBy: UInt16.self) }
    switch self {
    case .list(let element, _), .set(let element, _):
      let isList = if case .list = self { true } else { false }
      bytes.append(bigEndian: UInt16(isList ? 0x20 : 0x22))
      element.appendOption(version, to: &bytes)
    case .map(let key, let value, _):
      bytes.append(bigEndian: UInt16(0x21))
      key.appendOption(version, to: &bytes)
      value.appendOption(version, to: &bytes)
    case .user(let type):
      bytes.append(bigEndian: UInt16(0x30))
      append(type.keyspace)
      append(type.name)
      bytes.append(bigEndian: UInt16(truncatingIfNeeded: type.fields.count))
      for field in type.fields {
        append(field.name)
        field.type.appendOption(version, to: &bytes)
      }
    case .tuple(let types):
      bytes.append(bigEndian: UInt16(0x31))
      bytes.append(bigEndian: UInt16(truncatingIfNeeded: types.count))
      for type in types { type.appendOption(version, to: &bytes) }
    default:
      if let typeID, typeID.version <= version { return bytes.append(bigEndian: typeID.id) }
      bytes.append(bigEndian: UInt16(0))
      append(className)
    }
  }
}
