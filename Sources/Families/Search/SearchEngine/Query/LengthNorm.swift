/// Encodes a field length in one byte: exact up to 40, and with four significant bits above that.
///
/// **Source:** Lucene's SmallFloat, so that scores match Lucene's.
enum LengthNorm {
  static func byte(_ length: UInt32) -> UInt8 {
    length < 24 ? UInt8(length) : 24 + packed(length - 24)
  }

  private static func packed(_ value: UInt32) -> UInt8 {
    let bits = 32 - value.leadingZeroBitCount
    guard bits > 3 else { return UInt8(value) }
    let shift = bits - 4
    return UInt8(truncatingIfNeeded: value >> UInt32(shift) & 7) | UInt8(shift + 1) << 3
  }

  static func length(_ byte: UInt8) -> UInt32 {
    guard byte >= 24 else { return UInt32(byte) }
    let value = UInt32(byte - 24)
    let (bits, shift) = (value & 7, Int(value >> 3) - 1)
    return 24 + (shift < 0 ? bits : (bits | 8) << UInt32(shift))
  }

  static let lengths: [Float] = (0...255).map { Float(length(UInt8($0))) }
}
