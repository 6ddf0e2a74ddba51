import EngineAPI

/// Operations on UUIDs stored as 16 bytes.
enum UUIDValue {
  /// The time from the version 1 UUID epoch, 1582-10-15, to 1970, in 100 ns units.
  static let ticksTo1970: Int64 = 122_192_928_000_000_000

  static func version(_ bytes: [UInt8]) -> UInt8 { bytes[6] >> 4 }

  /// The upper 64 bits, with the time fields reordered from most to least significant after the
  /// version.
  static func reorderedTime(_ bytes: [UInt8]) -> UInt64 {
    let high = bytes[..<8].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    return high << 48 | (high & 0xFFFF_0000) << 16 | high >> 32
  }

  /// The inverse of ``reorderedTime(_:)``.
  static func restoredTime(_ reordered: UInt64) -> UInt64 {
    reordered << 32 | (reordered >> 16) & 0xFFFF_0000 | reordered >> 48
  }

  /// The timestamp of a version 1 UUID, in 100 ns units since 1582.
  static func ticks(_ bytes: [UInt8]) -> Int64 {
    Int64(reorderedTime(bytes) & 0x0FFF_FFFF_FFFF_FFFF)
  }

  /// The timestamp of a version 1 UUID, in milliseconds since 1970.
  static func milliseconds(_ bytes: [UInt8]) -> Int64 {
    let ticks = ticks(bytes) - ticksTo1970
    return ticks >= 0 ? ticks / 10_000 : (ticks - 9_999) / 10_000
  }

  /// Builds a version 1 UUID from a timestamp (100 ns units since 1582) and its lower 64 bits.
  static func timeUUID(ticks: UInt64, lower: UInt64) -> [UInt8] {
    BigEndian.bytes(restoredTime(ticks & 0x0FFF_FFFF_FFFF_FFFF | 1 << 60))
      + BigEndian.bytes(lower)
  }
}
