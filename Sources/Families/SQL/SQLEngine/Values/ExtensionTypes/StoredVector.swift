import EngineAPI
import SQLSyntax

/// A value of pgvector's type `vector`: 1 to 16,000 finite single-precision components.
///
/// It is stored as ``SQLValue/text(_:)``, with four little-endian bytes for each component. The
/// type modifier is the number of dimensions.
///
/// **Source:** pgvector 0.8, README, "Vector Type".
struct StoredVector {
  static let dimensionCountMax = 16_000

  let components: [Float]

  init(stored bytes: [UInt8]) {
    components = bytes.withUnsafeBytes { buffer in
      (0..<buffer.count / 4).map { index in
        let bits = buffer.loadUnaligned(fromByteOffset: index * 4, as: UInt32.self)
        return Float(bitPattern: UInt32(littleEndian: bits))
      }
    }
  }

  init(checking components: [Float]) throws(EngineError) {
    try Self.check(dimensionCount: components.count)
    if let bad = components.first(where: { !$0.isFinite }) {
      throw .sql(.dataException, "\(bad.isNaN ? "NaN" : "infinite value") not allowed in vector")
    }
    self.components = components
  }

  /// Parses a literal such as `[1,2,3]`.
  init(parsing text: [UInt8]) throws(EngineError) {
    func invalid(_ detail: String? = nil) -> EngineError {
      let shown = String(decoding: text, as: UTF8.self)
      return .sql(
        .invalidTextRepresentation, "invalid input syntax for type vector: \"\(shown)\"",
        detail: detail)
    }
    let body = Array(Blanks.trimmed(text))
    guard body.first == UInt8(ascii: "[") else {
      throw invalid("Vector contents must start with \"[\".")
    }
    guard let end = body.firstIndex(of: UInt8(ascii: "]")) else { throw invalid() }
    guard end == body.count - 1 else { throw invalid("Junk after closing right brace.") }
    let list = Blanks.trimmed(Array(body[1..<end]))
    let words = list.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: list.isEmpty)
    var components: [Float] = []
    for word in words {
      let number = String(decoding: Blanks.trimmed(Array(word)), as: UTF8.self)
      guard let component = Float(number) else { throw invalid() }
      if component.isInfinite, !number.lowercased().contains("n") {
        throw .sql(.numericValueOutOfRange, "\"\(number)\" is out of range for type vector")
      }
      components.append(component)
    }
    try self.init(checking: components)
  }

  /// Converts an array of any numeric type.
  init(_ array: SQLArray) throws(EngineError) {
    guard array.dimensions.count <= 1 else { throw .sql(.dataException, "array must be 1-D") }
    var components: [Float] = []
    for element in array.elements {
      switch element {
      case .int(let number): components.append(Float(number))
      case .double(let number): components.append(Float(number))
      case .numeric(let number): components.append(Float(try Numeric.float(number, isReal: true)))
      default: throw .sql(.nullValueNotAllowed, "array must not contain nulls")
      }
    }
    try self.init(checking: components)
  }

  static func check(dimensionCount count: Int) throws(EngineError) {
    guard count >= 1 else { throw .sql(.dataException, "vector must have at least 1 dimension") }
    guard count <= dimensionCountMax else {
      throw .sql(
        .programLimitExceeded, "vector cannot have more than \(dimensionCountMax) dimensions")
    }
  }

  static func requireSameSize(_ a: Int, _ b: Int) throws(EngineError) {
    guard a == b else { throw .sql(.dataException, "different vector dimensions \(a) and \(b)") }
  }

  /// Checks a stored value against the dimensions of `vector(n)`.
  static func fit(_ stored: [UInt8], modifier: Int32) throws(EngineError) -> SQLValue {
    guard modifier < 0 || stored.count / 4 == modifier else {
      throw .sql(.dataException, "expected \(modifier) dimensions, not \(stored.count / 4)")
    }
    return .text(stored)
  }

  var stored: [UInt8] { components.map(\.bitPattern.littleEndian).withUnsafeBytes { Array($0) } }

  var value: SQLValue { .text(stored) }

  var array: SQLValue { .array(SQLArray(components.map { .double(Double($0)) }, of: .float4)) }

  var text: [UInt8] {
    let numbers = components.map {
      ScalarText.printDouble(Double($0), isReal: true, extraFloatDigits: 1)
    }
    return [UInt8(ascii: "[")] + numbers.joined(separator: [UInt8(ascii: ",")]) + [
      UInt8(ascii: "]")
    ]
  }

  /// The wire format: 2 bytes of dimensions, 2 unused bytes, and big-endian components.
  func appendBinary(to bytes: inout [UInt8]) {
    bytes.append(bigEndian: UInt16(truncatingIfNeeded: components.count))
    bytes.append(bigEndian: UInt16(0))
    for component in components { bytes.append(bigEndian: component.bitPattern) }
  }

  /// A byte string that sorts in vector order: component by component, then by length.
  var sortKey: [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(components.count * 4)
    for component in components {
      let bits = (component == 0 ? 0 : component).bitPattern
      bytes.append(bigEndian: component < 0 ? ~bits : bits | 1 << 31)
    }
    return bytes
  }
}
