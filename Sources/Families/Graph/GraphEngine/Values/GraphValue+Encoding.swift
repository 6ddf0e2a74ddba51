import EngineAPI

/// Two binary encodings: keys for grouping and indexes, where equal values have equal bytes, and a
/// lossless format for the disk.
extension GraphValue {
  private enum Tag: UInt8 {
    case list = 1, map, node, relationship, path, point, temporal, text, boolean, number
    case notANumber, null, end
  }

  /// Appends a key that is equal for values that DISTINCT treats as the same. For numbers, strings,
  /// Booleans and temporal values, keys sort like ``compare(_:_:)``.
  func appendKey(to bytes: inout [UInt8]) {
    switch self {
    case .null: bytes.append(Tag.null.rawValue)
    case .boolean(let value):
      bytes.append(Tag.boolean.rawValue)
      bytes.append(value ? 1 : 0)
    case .integer(let value):
      bytes.append(Tag.number.rawValue)
      let rounded = Double(value)
      OrderedEncoding.append(rounded, to: &bytes)
      // Append the rounding error so that large integers stay distinct. The largest integers round
      // to 2^63, which wraps to `min`.
      let back = Int64(exactly: rounded) ?? .min
      OrderedEncoding.append(value &- back, to: &bytes)
    case .float(let value):
      if value.isNaN { return bytes.append(Tag.notANumber.rawValue) }
      bytes.append(Tag.number.rawValue)
      OrderedEncoding.append(value == 0 ? 0 : value, to: &bytes)
      OrderedEncoding.append(Int64(0), to: &bytes)
    case .text(let text):
      bytes.append(Tag.text.rawValue)
      OrderedEncoding.append(text, to: &bytes)
    case .list(let values):
      bytes.append(Tag.list.rawValue)
      for value in values { value.appendKey(to: &bytes) }
      bytes.append(Tag.end.rawValue)
    case .bytes: unpacked.appendKey(to: &bytes)
    case .map(let map):
      bytes.append(Tag.map.rawValue)
      for entry in map.entries.sorted(by: { $0.name.precedesName($1.name) }) {
        OrderedEncoding.append(entry.name.utf8, to: &bytes)
        entry.value.appendKey(to: &bytes)
      }
      bytes.append(Tag.end.rawValue)
    case .node(let id):
      bytes.append(Tag.node.rawValue)
      OrderedEncoding.append(UInt64(id.number), to: &bytes)
    case .relationship(let id):
      bytes.append(Tag.relationship.rawValue)
      OrderedEncoding.append(UInt64(id.number), to: &bytes)
    case .path(let path):
      bytes.append(Tag.path.rawValue)
      OrderedEncoding.append(UInt64(path.numbers.count), to: &bytes)
      for number in path.numbers { OrderedEncoding.append(UInt64(number), to: &bytes) }
    case .temporal(let value):
      bytes.append(Tag.temporal.rawValue)
      value.appendKey(to: &bytes)
    case .point(let point):
      bytes.append(Tag.point.rawValue)
      bytes.append(UInt8(point.system.rawValue % 251))
      for coordinate in point.coordinates { OrderedEncoding.append(coordinate, to: &bytes) }
    }
  }

  var key: [UInt8] {
    var bytes: [UInt8] = []
    appendKey(to: &bytes)
    return bytes
  }

  /// Whether this key and all greater ones are in the order of ``compare(_:_:)``.
  static func isOrdered(key: [UInt8]) -> Bool { key[0] >= Tag.temporal.rawValue }

  // On-disk encoding. It covers only the types that a property can hold.

  fileprivate enum StoredKind: UInt8 {
    case null, no, yes, integer, float, text, list, temporal, point, bytes
  }

  static func appendStored(text: UnsafeBufferPointer<UInt8>, to bytes: inout [UInt8]) {
    bytes.append(StoredKind.text.rawValue)
    bytes.append(count: text.count)
    bytes.append(contentsOf: text)
  }

  func appendStored(to bytes: inout [UInt8]) {
    func kind(_ kind: StoredKind) { bytes.append(kind.rawValue) }
    switch self {
    case .boolean(let value): kind(value ? .yes : .no)
    case .integer(let value):
      kind(.integer)
      Varint.append(signed: value, to: &bytes)
    case .float(let value):
      kind(.float)
      withUnsafeBytes(of: value.bitPattern.littleEndian) { bytes.append(contentsOf: $0) }
    case .text(let text): text.withUnsafeBufferPointer { Self.appendStored(text: $0, to: &bytes) }
    case .bytes(let content):
      kind(.bytes)
      bytes.append(sized: content)
    case .list(let values):
      kind(.list)
      bytes.append(count: values.count)
      for value in values { value.appendStored(to: &bytes) }
    case .temporal(let value):
      kind(.temporal)
      value.appendStored(to: &bytes)
    case .point(let point):
      kind(.point)
      Varint.append(UInt64(point.system.rawValue), to: &bytes)
      for coordinate in point.coordinates {
        withUnsafeBytes(of: coordinate.bitPattern.littleEndian) { bytes.append(contentsOf: $0) }
      }
    case .null, .map, .node, .relationship, .path: kind(.null)
    }
  }

  init(readingStored reader: inout RecordReader) throws(RecordError) {
    guard let kind = StoredKind(rawValue: try reader.byte()) else {
      throw reader.makeError("unknown kind of value")
    }
    switch kind {
    case .null: self = .null
    case .no: self = .boolean(false)
    case .yes: self = .boolean(true)
    case .integer: self = .integer(try reader.signed())
    case .float: self = .float(Double(bitPattern: try reader.fixed64()))
    case .text: self = .text(try reader.array())
    case .bytes: self = .bytes(try reader.array())
    case .list:
      self = .list(
        try reader.list { (reader) throws(RecordError) in try GraphValue(readingStored: &reader) })
    case .temporal: self = .temporal(try Temporal(readingStored: &reader))
    case .point:
      guard let system = Point.System(rawValue: Int(try reader.varint())) else {
        throw reader.makeError("unknown coordinate system")
      }
      var coordinates: [Double] = []
      for _ in 0..<system.dimensionCount {
        coordinates.append(Double(bitPattern: try reader.fixed64()))
      }
      self = .point(Point(system: system, coordinates: coordinates))
    }
  }
}

extension StoredValue {
  /// Appends the same encoding as ``GraphValue/appendStored(to:)``.
  func appendStored(to bytes: inout [UInt8]) {
    guard kind == .shortText else { return value.appendStored(to: &bytes) }
    bytes.append(GraphValue.StoredKind.text.rawValue)
    bytes.append(count: Int(length))
    withShortText { bytes.append(contentsOf: $0) }
  }
}
