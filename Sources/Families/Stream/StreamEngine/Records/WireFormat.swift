import EngineAPI

/// Kafka protocol types, used to encode internal records for offsets, groups and transactions.
extension [UInt8] {
  /// Appends a nullable string with a two-byte length prefix; null is length -1.
  mutating func append(wire text: String?) {
    guard let text else { return append(bigEndian: Int16(-1)) }
    append(bigEndian: Int16(clamping: text.utf8.count))
    append(contentsOf: text.utf8.prefix(Int(Int16.max)))
  }

  /// Appends bytes with a four-byte length prefix.
  mutating func append(wireBytes bytes: [UInt8]) {
    append(bigEndian: Int32(clamping: bytes.count))
    append(contentsOf: bytes)
  }
}

/// Reads Kafka protocol types from a buffer. Each method returns nil if the input is truncated.
struct WireReader {
  private let bytes: UnsafeRawBufferPointer
  private var position = 0

  init(_ bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

  mutating func number<Number: FixedWidthInteger & BitwiseCopyable>(
    _ type: Number.Type = Number.self
  ) -> Number? {
    let size = Number.bitWidth / 8
    guard let base = bytes.baseAddress, bytes.count - position >= size else { return nil }
    defer { position += size }
    return base.bigEndian(at: position, as: type)
  }

  /// Reads a string. A null string reads as empty.
  mutating func text() -> String? {
    guard let size = number(Int16.self), Int(size) <= bytes.count - position else { return nil }
    guard size > 0 else { return "" }
    defer { position += Int(size) }
    return String(decoding: bytes[position..<position + Int(size)], as: UTF8.self)
  }
}
