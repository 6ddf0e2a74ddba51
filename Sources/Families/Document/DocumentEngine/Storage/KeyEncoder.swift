import EngineAPI

/// Encodes values as bytes that compare bytewise in ``BSONOrder``. Used for index keys, and for
/// equality in groups, sets and joins.
///
/// | value | bytes |
/// | --- | --- |
/// | any | ``BSONType/order`` first |
/// | number | the greatest double not above it, 8 bytes; if inexact, FE and its decimal digits |
/// | string | each 00 escaped as 00 FF, terminated by 00 |
/// | document | for each element: type order, name as a string, value; terminated by 00 |
/// | array | the same without names |
/// | binary | size (4), subtype, bytes |
///
/// A descending field has all its bits inverted, and a key that ends with one is terminated by 04.
/// No key is a prefix of another unless it has fewer fields.
///
/// **Source:** modeled on MongoDB's key_string.cpp; OrderedCode for strings. **Differs:** numeric
/// types are not preserved, and all doubles have the same encoded size.
struct KeyEncoder {
  var bytes: [UInt8] = []
  /// Replaces strings with their collation keys; nil for binary comparison.
  var collation: Collation?

  /// Marks a double that is less than the exact number it approximates.
  static let isInexact: UInt8 = 0xFE
  /// Terminates a key whose last field is descending.
  static let end: UInt8 = 0x04

  init(collation: Collation? = nil) { self.collation = collation }

  /// Empties the key and keeps the buffer's capacity.
  @inline(__always)
  mutating func clear() { bytes.removeAll(keepingCapacity: true) }

  /// Appends the key encoding of a BSON-encoded value.
  mutating func append(_ view: BSONView) {
    let order = view.type.order
    bytes.append(order)
    appendBody(view)
  }

  mutating func invert(from start: Int) {
    for index in start..<bytes.count { bytes[index] = ~bytes[index] }
  }

  /// Appends a value. A missing value is encoded as null.
  mutating func append(_ value: BSONValue?) {
    switch value {
    case nil, .null: bytes.append(BSONType.null.order)
    case .int32(let number):
      bytes.append(BSONType.int32.order)
      append(Double(number))
    case .double(let number):
      bytes.append(BSONType.double.order)
      append(number)
    case .string(var text):
      bytes.append(BSONType.string.order)
      text.withUTF8 { append(text: UnsafeRawBufferPointer($0)) }
    case let value?:
      let document: BSONDocument = ["": value]
      // Skip the document size, the type byte and the terminator of the empty name.
      document.withView { append(BSONView(value.type, $0.start + 6)) }
    }
  }

  private mutating func appendBody(_ view: BSONView) {
    switch view.type {
    case .int32: append(Double(view.int32))
    case .double: append(view.double)
    case .string, .symbol: append(text: view.utf8)
    case .int64:
      let number = view.int64
      if number.magnitude < 1 << 53 { append(Double(number)) } else { append(rare: .int64(number)) }
    case .decimal128: append(rare: .decimal(view.decimal128))
    case .objectID: bytes.append(contentsOf: view.bytes)
    case .date:
      OrderedEncoding.append(view.int64, to: &bytes)
    case .bool: bytes.append(view.bool ? 1 : 0)
    case .document, .array:
      var elements = view.elements
      while let element = elements.next() {
        bytes.append(element.view.type.order)
        if view.type == .document { append(bytes: element.nameBytes) }
        appendBody(element.view)
      }
      bytes.append(0)
    case .binary:
      bytes.append(bigEndian: view.int32)
      bytes.append(contentsOf: view.bytes.dropFirst(4))
    case .timestamp: bytes.append(bigEndian: view.timestamp.word)
    case .regex: bytes.append(contentsOf: view.bytes)
    case .javascript: append(bytes: view.utf8)
    case .dbPointer, .javascriptWithScope:
      bytes.append(bigEndian: Int32(truncatingIfNeeded: view.sizeBytes))
      bytes.append(contentsOf: view.bytes)
    default: break
    }
  }

  @inline(__always)
  private mutating func append(_ number: Double) { bytes.append(bigEndian: Self.word(of: number)) }

  /// Maps a double to an unsigned integer with the same sort order.
  @inline(__always)
  static func word(of number: Double) -> UInt64 {
    // Negative zero equals zero, and NaN sorts first.
    let bits = number == 0 ? 0 : number.bitPattern
    return number.isNaN ? 0 : bits >> 63 == 0 ? bits | 1 << 63 : ~bits
  }

  private mutating func append(rare number: BSONNumber) {
    guard let exact = number.exact else { return append(number.double) }
    var below = number.double
    if below == .infinity {
      below = .greatestFiniteMagnitude
    } else if let found = BigDecimal(exactly: below) {
      let order = BigDecimal.compare(found, exact)
      if order == 0 { return append(below) }
      if order > 0 { below = below.nextDown }
    }
    append(below)
    bytes.append(Self.isInexact)
    let start = bytes.count
    bytes.append(bigEndian: UInt16(truncatingIfNeeded: exact.leadingDecimalPosition + 0x4000))
    for digit in exact.significantDecimals { bytes.append(digit) }
    bytes.append(0)
    if exact.isNegative { invert(from: start) }
  }

  @inline(__always)
  private mutating func append(text: UnsafeRawBufferPointer) {
    if let collation {
      let key = collation.key(of: text)
      key.withUnsafeBytes { append(bytes: $0) }
    } else {
      append(bytes: text)
    }
  }

  @inline(__always)
  private mutating func append(bytes text: UnsafeRawBufferPointer) {
    if text.contains(0) {
      for byte in text {
        bytes.append(byte)
        if byte == 0 { bytes.append(0xFF) }
      }
    } else {
      bytes.append(contentsOf: text)
    }
    bytes.append(0)
  }
}
