import Core

/// Reads what frames of AMQP 0-9-1 hold.
///
/// **Source:** AMQP 0-9-1 specification, 4.2; RabbitMQ's errata for the types of field values.
struct AMQPReader {
  /// How deep tables may be nested.
  private static let depthMax = 64

  struct Fault: Error {}

  let bytes: [UInt8]
  private(set) var offset = 0

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  var isAtEnd: Bool { offset == bytes.count }

  mutating func take(_ count: Int) throws(Fault) -> ArraySlice<UInt8> {
    guard count >= 0, count <= bytes.count - offset else { throw Fault() }
    defer { offset += count }
    return bytes[offset..<offset + count]
  }

  /// An unsigned number, most significant byte first.
  mutating func number(_ sizeBytes: Int) throws(Fault) -> Int {
    var value: UInt64 = 0
    for byte in try take(sizeBytes) { value = value << 8 | UInt64(byte) }
    return Int(truncatingIfNeeded: value)
  }

  /// Bits that share a byte, the first one lowest.
  mutating func bits() throws(Fault) -> UInt8 { try take(1).first ?? 0 }

  mutating func shortText() throws(Fault) -> String {
    String(decoding: try take(try number(1)), as: UTF8.self)
  }

  mutating func longBytes() throws(Fault) -> [UInt8] { Array(try take(try number(4))) }

  /// A table as JSON, which commands take.
  mutating func table(depth: Int = 0) throws(Fault) -> JSON {
    guard depth < Self.depthMax else { throw Fault() }
    let end = try number(4) + offset
    guard end <= bytes.count else { throw Fault() }
    var members: [JSON.Member] = []
    while offset < end {
      let name = try shortText()
      members.append(JSON.Member(name, try value(depth: depth + 1)))
    }
    return .object(members)
  }

  private mutating func value(depth: Int) throws(Fault) -> JSON {
    switch Character(Unicode.Scalar(try take(1).first ?? 0)) {
    case "t": return .bool(try number(1) != 0)
    case "b": return .int(Int64(Int8(truncatingIfNeeded: try number(1))))
    case "B": return .int(Int64(try number(1)))
    case "s": return .int(Int64(Int16(truncatingIfNeeded: try number(2))))
    case "u": return .int(Int64(try number(2)))
    case "I": return .int(Int64(Int32(truncatingIfNeeded: try number(4))))
    case "i": return .int(Int64(try number(4)))
    case "l", "L", "T": return .int(Int64(try number(8)))
    case "f":
      return Self.json(Double(Float(bitPattern: UInt32(truncatingIfNeeded: try number(4)))))
    case "d": return Self.json(Double(bitPattern: UInt64(bitPattern: Int64(try number(8)))))
    case "D":
      let scale = try number(1)
      let digits = String(Int32(truncatingIfNeeded: try number(4)))
      return .number("\(digits)E-\(scale)")
    case "S", "x": return .string(String(decoding: try longBytes(), as: UTF8.self))
    case "F": return try table(depth: depth)
    case "A":
      guard depth < Self.depthMax else { throw Fault() }
      let end = try number(4) + offset
      guard end <= bytes.count else { throw Fault() }
      var elements: [JSON] = []
      while offset < end { elements.append(try value(depth: depth + 1)) }
      return .array(elements)
    case "V": return .null
    default: throw Fault()
    }
  }

  /// JSON has no infinity.
  private static func json(_ number: Double) -> JSON {
    number.isFinite ? .number("\(number)") : .null
  }
}
