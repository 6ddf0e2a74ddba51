/// Variable-length integers: seven bits per byte, least significant group first, with the
/// continuation bit set on every byte but the last.
///
/// **Source:** Protocol Buffers encoding, "Base 128 varints" and ZigZag.
public enum Varint {
  /// The maximum encoded size of a 64-bit integer.
  @inlinable public static var sizeBytesMax: Int { 10 }

  @inlinable public static func append(_ value: UInt64, to output: inout [UInt8]) {
    guard value >= 0x80 else { return output.append(UInt8(value)) }
    output.append(atMost: sizeBytesMax) { $0.put(varint: value) }
  }

  /// Appends a signed integer with ZigZag encoding, which keeps small negative numbers short.
  public static func append(signed value: Int64, to output: inout [UInt8]) {
    append(UInt64(bitPattern: value << 1 ^ value >> 63), to: &output)
  }

  /// Decodes a varint and advances `offset` past it.
  /// - Returns: nil if the input is truncated or the value exceeds 64 bits.
  @inlinable public static func read(_ bytes: UnsafeRawBufferPointer, at offset: inout Int)
    -> UInt64?
  {
    var result: UInt64 = 0
    var shift: UInt64 = 0
    while offset < bytes.count {
      let byte = bytes[offset]
      offset += 1
      guard shift < 63 || byte <= 1 else { return nil }
      result |= UInt64(byte & 0x7F) << shift
      if byte < 0x80 { return result }
      shift += 7
    }
    return nil
  }

  /// Decodes a ZigZag-encoded varint and advances `offset`. Fails like ``read(_:at:)``.
  @inlinable public static func readSigned(_ bytes: UnsafeRawBufferPointer, at offset: inout Int)
    -> Int64?
  {
    read(bytes, at: &offset).map { Int64(bitPattern: $0 >> 1) ^ -Int64($0 & 1) }
  }

  /// The encoded size of `value`, in bytes.
  public static func sizeBytes(of value: UInt64) -> Int {
    max(1, (70 - value.leadingZeroBitCount) / 7)
  }
}
