import EngineAPI
import SQLSyntax

/// Reads the fields of a message in order. Integers are big-endian and strings are null-terminated.
struct MessageReader {
  /// The size limits for messages that carry data and for all other messages.
  static let sizeMax = 0x3FFF_FFFE
  static let smallSizeMax = 30_000

  private let bytes: [UInt8]
  private(set) var offset = 0

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  var isAtEnd: Bool { offset == bytes.count }

  private static var truncatedError: EngineError {
    EngineError(.protocolViolation, .usage, "insufficient data left in message")
  }

  mutating func take(_ count: Int) throws(EngineError) -> ArraySlice<UInt8> {
    guard count >= 0, count <= bytes.count - offset else { throw Self.truncatedError }
    defer { offset += count }
    return bytes[offset..<(offset + count)]
  }

  mutating func integer<Number: FixedWidthInteger>(_ type: Number.Type = Number.self)
    throws(EngineError) -> Number
  {
    try take(Number.bitWidth / 8).reduce(0) { $0 << 8 | Number(truncatingIfNeeded: $1) }
  }

  mutating func rest() -> [UInt8] {
    defer { offset = bytes.count }
    return Array(bytes[offset...])
  }

  /// Reads a null-terminated string as bytes.
  mutating func bytesOfText() throws(EngineError) -> [UInt8] {
    guard let end = bytes[offset...].firstIndex(of: 0) else {
      throw EngineError(.protocolViolation, .usage, "invalid string in message")
    }
    defer { offset = end + 1 }
    return Array(bytes[offset..<end])
  }

  mutating func text() throws(EngineError) -> String {
    String(decoding: try bytesOfText(), as: UTF8.self)
  }

  mutating func list<Item>(_ read: (inout MessageReader) throws(EngineError) -> Item)
    throws(EngineError) -> [Item]
  {
    let count = Int(try integer(Int16.self)) & 0xFFFF
    var items: [Item] = []
    for _ in 0..<count { items.append(try read(&self)) }
    return items
  }

  /// - Throws: 08P01 if unread bytes remain.
  func finish() throws(EngineError) {
    if !isAtEnd { throw EngineError(.protocolViolation, .usage, "invalid message format") }
  }
}
