import EngineAPI

extension CQLType {
  /// Compares two values in Cassandra's order: numbers by value, timeuuids by time, text by bytes,
  /// and collections and tuples element by element. Both must be valid values of the type.
  /// - Returns: negative, zero or positive.
  func compare(_ a: [UInt8], _ b: [UInt8]) -> Int {
    if a == b { return 0 }
    switch self {
    case .ascii, .blob, .text, .inet, .date, .time:
      return a.lexicographicallyPrecedes(b) ? -1 : 1
    case .int:
      if let x: Int32 = BigEndian.integer(a), let y: Int32 = BigEndian.integer(b) {
        return x < y ? -1 : 1
      }
    case .bigint, .timestamp, .counter:
      if let x: Int64 = BigEndian.integer(a), let y: Int64 = BigEndian.integer(b) {
        return x < y ? -1 : 1
      }
    default: break
    }
    var (x, y): ([UInt8], [UInt8]) = ([], [])
    appendOrdered(a, isDescending: false, to: &x)
    appendOrdered(b, isDescending: false, to: &y)
    return x == y ? 0 : x.lexicographicallyPrecedes(y) ? -1 : 1
  }

  func isEqual(_ a: [UInt8], _ b: [UInt8]) -> Bool {
    a == b || hasEquivalentEncodings && compare(a, b) == 0
  }

  /// Appends a value in an order-preserving encoding, whose byte order matches the type's ascending
  /// or descending order.
  ///
  /// The encoding is self-delimiting: values can be concatenated, and none is a prefix of another.
  /// The descending encoding is the bitwise complement of the ascending one.
  ///
  /// | type | bytes |
  /// | --- | --- |
  /// | ascii, text, blob, inet, duration | 00 escaped as 00 FF, terminated by 00 01 |
  /// | list, set, map, vector | 02 before each element, terminated by 01 |
  /// | tuple, user type | each field: 01 (null), or 02 and the field; terminated by 00 |
  /// | all others | 01 (empty), 02 and the value, or 03 and the escaped bytes of an invalid value |
  ///
  /// Values that compare equal, such as the decimals 1.0 and 1.00, share one encoding and decode to
  /// the same value.
  func appendOrdered(_ value: [UInt8], isDescending: Bool, to output: inout [UInt8]) {
    let start = output.count
    appendAscending(value, to: &output)
    if isDescending { for index in start..<output.count { output[index] = ~output[index] } }
  }

  /// Decodes the output of ``appendOrdered(_:isDescending:to:)`` and advances `offset` past it; nil
  /// if the bytes are malformed.
  func readOrdered(
    _ bytes: ArraySlice<UInt8>, isDescending: Bool, at offset: inout Int
  ) -> [UInt8]? {
    var reader = OrderedReader(bytes: bytes, offset: offset, mask: isDescending ? 0xFF : 0)
    guard let value = reader.value(of: self) else { return nil }
    offset = reader.offset
    return value
  }

  /// Whether the ordered form of a value loses the scale of a decimal. See ``Cell/exactKey``.
  func losesScale(of value: [UInt8]) -> Bool {
    guard contains(where: { $0 == .decimal }) else { return false }
    return CellPath.value(of: CellPath.element(value, of: self), self) != value
  }

  /// The marker bytes of the order-preserving encoding.
  enum OrderedMark {
    /// Terminates a tuple or user type, so that adding a field to the type does not change existing
    /// encodings.
    static let end: UInt8 = 0
    /// Marks an empty value, a null field, or the end of a collection.
    static let absent: UInt8 = 1
    static let present: UInt8 = 2
    static let raw: UInt8 = 3
  }

  private func appendAscending(_ value: [UInt8], to output: inout [UInt8]) {
    switch self {
    case .ascii, .text, .blob, .inet, .duration, .empty: Self.appendEscaped(value, to: &output)
    case .list, .set, .map, .tuple, .user, .vector:
      if !appendParts(value, to: &output) { Self.appendRaw(value, to: &output) }
    default:
      if value.isEmpty {
        output.append(OrderedMark.absent)
      } else if let ordered = orderedScalar(value) {
        output.append(OrderedMark.present)
        output += ordered
      } else {
        Self.appendRaw(value, to: &output)
      }
    }
  }

  private static func appendRaw(_ value: [UInt8], to output: inout [UInt8]) {
    output.append(OrderedMark.raw)
    appendEscaped(value, to: &output)
  }

  private static func appendEscaped(_ value: [UInt8], to output: inout [UInt8]) {
    for byte in value {
      output.append(byte)
      if byte == 0 { output.append(0xFF) }
    }
    output += [0, 1]
  }

  private func appendParts(_ value: [UInt8], to output: inout [UInt8]) -> Bool {
    switch self {
    case .list(let element, _), .set(let element, _), .vector(let element, _):
      guard let elements = elements(of: value) else { return false }
      for part in elements {
        output.append(OrderedMark.present)
        element.appendAscending(part, to: &output)
      }
      output.append(OrderedMark.absent)
    case .map(let key, let type, _):
      guard let entries = Composite.entries(of: value) else { return false }
      for entry in entries {
        output.append(OrderedMark.present)
        key.appendAscending(entry.key, to: &output)
        type.appendAscending(entry.value, to: &output)
      }
      output.append(OrderedMark.absent)
    default:
      let types = fieldTypes
      guard let fields = Composite.fields(of: value, count: types.count) else { return false }
      let count = (fields.lastIndex { $0 != nil } ?? -1) + 1
      for (field, type) in zip(fields.prefix(count), types) {
        output.append(field == nil ? OrderedMark.absent : OrderedMark.present)
        if let field { type.appendAscending(field, to: &output) }
      }
      output.append(OrderedMark.end)
    }
    return true
  }

  /// The elements of a list, set or vector; nil if the bytes are malformed.
  func elements(of value: [UInt8]) -> [[UInt8]]? {
    guard case .vector(let element, _) = self else { return Composite.elements(of: value) }
    return Composite.elements(ofVector: value, element)
  }

  /// The inverse of ``elements(of:)``.
  func value(ofElements elements: [[UInt8]]) -> [UInt8] {
    guard case .vector(let element, _) = self else { return Composite.value(ofElements: elements) }
    return Composite.value(ofVector: elements, element)
  }

  /// The field types of a tuple or user type; empty for any other type.
  var fieldTypes: [CQLType] {
    switch self {
    case .tuple(let fields): fields
    case .user(let type): type.fields.map(\.type)
    default: []
    }
  }

  /// The order-preserving encoding of a non-empty value; nil if the value is invalid for the type.
  private func orderedScalar(_ value: [UInt8]) -> [UInt8]? {
    if let size = fixedSizeBytes, value.count != size { return nil }
    switch self {
    case .int, .bigint, .smallint, .tinyint, .counter, .timestamp:
      return [value[0] ^ 0x80] + value[1...]
    case .float, .double: return orderedFloat(value)
    case .uuid, .timeuuid: return orderedUUID(value)
    case .varint:
      return BigDecimal(twosComplement: value[...]).map(OrderedDecimal.bytes)
    case .decimal: return BigDecimal(bytes: value).map(OrderedDecimal.bytes)
    default: return value
    }
  }

  /// Flips the sign bit of a positive number and all bits of a negative one. NaN sorts last.
  private func orderedFloat(_ value: [UInt8]) -> [UInt8] {
    var value = value
    if self == .double, BigEndian.double(value)?.isNaN == true {
      value = BigEndian.bytes(Double.nan)
    } else if self == .float, BigEndian.float(value)?.isNaN == true {
      value = BigEndian.bytes(Float.nan)
    }
    return value[0] & 0x80 == 0 ? [value[0] | 0x80] + value[1...] : value.map(~)
  }

  /// A timeuuid sorts by time, then by its lower half as signed bytes. A uuid sorts by version,
  /// then by time (version 1) or upper half (other versions), then by lower half.
  private func orderedUUID(_ value: [UInt8]) -> [UInt8] {
    let time = BigEndian.bytes(UUIDValue.reorderedTime(value))
    if self == .timeuuid { return time + value[8...].map { $0 ^ 0x80 } }
    let version = UUIDValue.version(value)
    return [version] + (version == 1 ? time : Array(value[..<8])) + value[8...]
  }
}
