import EngineAPI

/// Kafka's own records (offsets, groups, transactions) in the types of its protocol.
extension [UInt8] {
  /// Its size in two bytes, then the text; the size -1 alone is none.
  mutating func append(wire text: String?) {
    guard let text else { return append(bigEndian: Int16(-1)) }
    append(bigEndian: Int16(clamping: text.utf8.count))
    append(contentsOf: text.utf8.prefix(Int(Int16.max)))
  }

  /// Its size in four bytes, then the bytes.
  mutating func append(wireBytes bytes: [UInt8]) {
    append(bigEndian: Int32(clamping: bytes.count))
    append(contentsOf: bytes)
  }
}

/// Takes such types off the front of bytes; nil where they end too soon.
struct WireReader {
  private let bytes: UnsafeRawBufferPointer
  private var place = 0

  init(_ bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

  mutating func number<Number: FixedWidthInteger & BitwiseCopyable>(
    _ type: Number.Type = Number.self
  ) -> Number? {
    let size = Number.bitWidth / 8
    guard let base = bytes.baseAddress, bytes.count - place >= size else { return nil }
    defer { place += size }
    return base.bigEndian(at: place, as: type)
  }

  /// A text; one that is none reads as empty.
  mutating func text() -> String? {
    guard let size = number(Int16.self), Int(size) <= bytes.count - place else { return nil }
    guard size > 0 else { return "" }
    defer { place += Int(size) }
    return String(decoding: bytes[place..<place + Int(size)], as: UTF8.self)
  }
}
