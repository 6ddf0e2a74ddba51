import EngineAPI

/// Cassandra's unsigned vint: the leading one bits of the first byte count the bytes that follow.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 3.
enum VarInt {
  static func bytes(_ value: UInt64) -> [UInt8] {
    let bits = max(1, 64 - value.leadingZeroBitCount)
    let extra = min(8, (bits - 1) / 7)
    var bytes = BigEndian.bytes(value)
    if extra == 8 { return [0xFF] + bytes }
    bytes.removeFirst(7 - extra)
    bytes[0] |= ~(0xFF >> UInt8(extra))
    return bytes
  }

  /// Returns nil if the input is truncated.
  static func read(_ bytes: [UInt8], at offset: inout Int) -> UInt64? {
    guard offset < bytes.count else { return nil }
    let first = bytes[offset]
    let extra = (~first).leadingZeroBitCount
    guard bytes.count - offset > extra else { return nil }
    var value: UInt64 = extra >= 7 ? 0 : UInt64(first & (0xFF >> UInt8(extra + 1)))
    for byte in bytes[(offset + 1)..<(offset + 1 + extra)] { value = value << 8 | UInt64(byte) }
    offset += 1 + extra
    return value
  }
}
