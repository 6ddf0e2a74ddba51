import EngineAPI

/// An `ArrayBuffer`. Its size is fixed.
final class ScriptBuffer: HostObject {
  let className = "ArrayBuffer"
  var bytes: [UInt8]

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  func inspected(in realm: Realm) -> String? { "ArrayBuffer { byteLength: \(bytes.count) }" }
}

/// A typed array or a `DataView`: a range of a buffer, which other views may share.
///
/// Typed arrays are little-endian, as in Node.js on all common processors.
final class BufferView: HostObject {
  let bufferObject: ScriptObject
  let buffer: ScriptBuffer
  let range: Range<Int>
  let type: ElementType
  let isDataView: Bool
  let count: Int

  /// - Parameter type: nil for a `DataView`.
  init(_ object: ScriptObject, _ buffer: ScriptBuffer, _ range: Range<Int>, _ type: ElementType?) {
    (bufferObject, self.buffer, self.range) = (object, buffer, range)
    (self.type, isDataView) = (type ?? .byte, type == nil)
    count = range.count / self.type.sizeBytes
  }

  var className: String { isDataView ? "DataView" : type.className }

  /// The range of the buffer that holds some elements.
  func range(of elements: Range<Int>) -> Range<Int> {
    let start = range.lowerBound + elements.lowerBound * type.sizeBytes
    return start..<start + elements.count * type.sizeBytes
  }

  func load(at offset: Int, sizeBytes: Int) -> UInt64 {
    var bits: UInt64 = 0
    for index in 0..<sizeBytes {
      bits |= UInt64(buffer.bytes[range.lowerBound + offset + index]) &<< UInt64(8 * index)
    }
    return bits
  }

  func store(_ bits: UInt64, at offset: Int, sizeBytes: Int) {
    for index in 0..<sizeBytes {
      let byte = UInt8(truncatingIfNeeded: bits &>> UInt64(8 * index))
      buffer.bytes[range.lowerBound + offset + index] = byte
    }
  }

  /// - Returns: nil outside the array.
  func element(_ index: Int) -> ScriptValue? {
    guard index >= 0, index < count else { return nil }
    return type.value(of: load(at: index * type.sizeBytes, sizeBytes: type.sizeBytes))
  }

  /// A write outside the array is ignored, even in strict code.
  func set(_ index: Int, to value: ScriptValue, in realm: Realm) throws(ScriptError) {
    let bits = try type.bits(of: value, in: realm)
    guard index >= 0, index < count else { return }
    store(bits, at: index * type.sizeBytes, sizeBytes: type.sizeBytes)
  }

  func set(_ values: [ScriptValue], from start: Int = 0, in realm: Realm) throws(ScriptError) {
    for (index, value) in values.enumerated() { try set(start + index, to: value, in: realm) }
  }
}

extension ScriptObject.Content {
  /// Every access to an element comes here, so it avoids the cost of `as?`.
  var view: BufferView? {
    guard case .host(let host) = self, type(of: host) == BufferView.self else { return nil }
    return unsafeDowncast(host, to: BufferView.self)
  }

  var typedArray: BufferView? {
    guard let view, !view.isDataView else { return nil }
    return view
  }
}

/// The encoding of one number in a buffer.
struct ElementType {
  static let byte = ElementType("Uint8", .uint8, 1)
  static let all: [ElementType] = [
    byte, .init("Int8", .int8, 1), .init("Uint8Clamped", .uint8Clamped, 1),
    .init("Int16", .int16, 2), .init("Uint16", .uint16, 2), .init("Int32", .int32, 4),
    .init("Uint32", .uint32, 4), .init("Float32", .float32, 4), .init("Float64", .float64, 8),
    .init("BigInt64", .int64, 8), .init("BigUint64", .uint64, 8),
  ]

  let name: String
  let className: String
  let intrinsic: Intrinsic
  let sizeBytes: Int

  private init(_ name: String, _ intrinsic: Intrinsic, _ sizeBytes: Int) {
    (self.name, className) = (name, name + "Array")
    (self.intrinsic, self.sizeBytes) = (intrinsic, sizeBytes)
  }

  init?(_ intrinsic: Intrinsic) {
    guard let type = Self.all.first(where: { $0.intrinsic == intrinsic }) else { return nil }
    self = type
  }

  func value(of bits: UInt64) -> ScriptValue {
    switch intrinsic {
    case .int8: .number(Double(Int8(truncatingIfNeeded: bits)))
    case .int16: .number(Double(Int16(truncatingIfNeeded: bits)))
    case .int32: .number(Double(Int32(truncatingIfNeeded: bits)))
    case .float32: .number(Double(Float(bitPattern: UInt32(truncatingIfNeeded: bits))))
    case .float64: .number(Double(bitPattern: bits))
    case .int64: .bigInteger(BigInteger(BigDecimal(Int64(bitPattern: bits))))
    case .uint64: .bigInteger(BigInteger(BigDecimal(unsigned: UInt128(bits))))
    default: .number(Double(bits))
    }
  }

  /// The encoded value in the low ``sizeBytes`` bytes. An integer that does not fit wraps around.
  func bits(of value: ScriptValue, in realm: Realm) throws(ScriptError) -> UInt64 {
    switch intrinsic {
    case .int64, .uint64: return try realm.lowBits(of: try realm.bigInteger(of: value))
    case .float32: return UInt64(Float(try realm.number(of: value)).bitPattern)
    case .float64: return try realm.number(of: value).bitPattern
    case .uint8Clamped:
      let number = try realm.number(of: value)
      return number > 0 ? UInt64(min(number, 255).rounded(.toNearestOrEven)) : 0
    default: return UInt64(truncatingIfNeeded: try realm.int32(of: value))
    }
  }
}
