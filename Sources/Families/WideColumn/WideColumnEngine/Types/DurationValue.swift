import EngineAPI

/// A duration as months, days and nanoseconds, which are independent units. All three have the same
/// sign.
///
/// Each component is serialized as a zigzag-encoded vint, in which the number of leading one bits
/// in the first byte is the number of bytes that follow.
struct DurationValue: Equatable, Sendable {
  var months: Int32
  var days: Int32
  var nanoseconds: Int64

  static let unitNanoseconds: [(unit: String, count: Int64)] = [
    ("h", 3_600_000_000_000), ("m", 60_000_000_000), ("s", 1_000_000_000), ("ms", 1_000_000),
    ("us", 1000), ("ns", 1),
  ]

  var bytes: [UInt8] {
    Self.vint(Int64(months)) + Self.vint(Int64(days)) + Self.vint(nanoseconds)
  }

  init(months: Int32, days: Int32, nanoseconds: Int64) {
    self.months = months
    self.days = days
    self.nanoseconds = nanoseconds
  }

  init?(bytes: [UInt8]) {
    var offset = 0
    guard let months = Self.readVint(bytes, &offset).flatMap({ Int32(exactly: $0) }),
      let days = Self.readVint(bytes, &offset).flatMap({ Int32(exactly: $0) }),
      let nanoseconds = Self.readVint(bytes, &offset), offset == bytes.count
    else { return nil }
    self.init(months: months, days: days, nanoseconds: nanoseconds)
    guard hasConsistentSign else { return nil }
  }

  private var hasConsistentSign: Bool {
    months >= 0 && days >= 0 && nanoseconds >= 0 || months <= 0 && days <= 0 && nanoseconds <= 0
  }

  private static func vint(_ value: Int64) -> [UInt8] {
    VarInt.bytes(UInt64(bitPattern: value << 1 ^ value >> 63))
  }

  private static func readVint(_ bytes: [UInt8], _ offset: inout Int) -> Int64? {
    guard let value = VarInt.read(bytes, at: &offset) else { return nil }
    return Int64(bitPattern: value >> 1) ^ -Int64(bitPattern: value & 1)
  }
}

extension DurationValue: CustomStringConvertible {
  /// The duration as a CQL literal, such as `1y2mo3d4h5m6s`.
  var description: String {
    var text = months < 0 || days < 0 || nanoseconds < 0 ? "-" : ""
    func append(_ count: some BinaryInteger, _ unit: String) {
      if count != 0 { text += String(count) + unit }
    }
    append(months.magnitude / 12, "y")
    append(months.magnitude % 12, "mo")
    append(days.magnitude, "d")
    var rest = nanoseconds.magnitude
    for (unit, count) in Self.unitNanoseconds {
      append(rest / UInt64(count), unit)
      rest %= UInt64(count)
    }
    return text
  }
}
