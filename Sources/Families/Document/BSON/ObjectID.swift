import EngineAPI

/// A 12-byte unique ID: seconds since 1970, five random bytes per process, and a counter.
package struct ObjectID: Hashable, Sendable, Comparable {
  /// The first eight bytes, big-endian.
  package var high: UInt64
  /// The last four bytes, big-endian.
  package var low: UInt32

  package static let sizeBytes = 12

  package init(high: UInt64, low: UInt32) {
    self.high = high
    self.low = low
  }

  /// Reads an ObjectId from the 12 bytes at `bytes`.
  @inline(__always)
  package init(at bytes: UnsafeRawPointer) {
    high = UInt64(bigEndian: bytes.loadUnaligned(as: UInt64.self))
    low = UInt32(bigEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt32.self))
  }

  /// - Returns: nil unless `bytes` has exactly 12 bytes.
  package init?(bytes: [UInt8]) {
    guard bytes.count == Self.sizeBytes else { return nil }
    self = bytes.withUnsafeBytes { bytes in
      bytes.baseAddress.map { ObjectID(at: $0) } ?? ObjectID(high: 0, low: 0)
    }
  }

  /// Parses an ObjectId from 24 hexadecimal digits.
  package init?(_ text: String) {
    guard text.utf8.count == 24, let bytes = Hexadecimal.bytes(of: Array(text.utf8)) else {
      return nil
    }
    self.init(bytes: bytes)
  }

  package var bytes: [UInt8] {
    var result: [UInt8] = []
    result.append(bigEndian: high)
    result.append(bigEndian: low)
    return result
  }

  /// The ID as 24 hexadecimal digits.
  package var text: String { Hexadecimal.text(of: bytes) }

  /// The creation time, in seconds since the Unix epoch.
  package var seconds: UInt32 { UInt32(high >> 32) }

  package static func < (a: ObjectID, b: ObjectID) -> Bool {
    a.high != b.high ? a.high < b.high : a.low < b.low
  }
}

/// Generates ObjectIds and UUIDs from the environment's random number generator.
///
/// **Source:** MongoDB drivers, "ObjectID specification".
package struct IdentifierSource {
  private var random: SeededRandom
  /// The five-byte random value that identifies the process.
  private let process: UInt64
  private var counter: UInt32

  package init(_ random: SeededRandom) {
    self.random = random
    process = self.random.next() & 0xFF_FFFF_FFFF
    counter = UInt32(truncatingIfNeeded: self.random.next()) & 0xFF_FFFF
  }

  /// - Parameter milliseconds: the current time, in milliseconds since the Unix epoch.
  package mutating func objectID(atMilliseconds milliseconds: Int64) -> ObjectID {
    counter = (counter &+ 1) & 0xFF_FFFF
    let seconds = UInt64(UInt32(truncatingIfNeeded: milliseconds / 1000))
    return ObjectID(
      high: seconds << 32 | process >> 8,
      low: UInt32(truncatingIfNeeded: process & 0xFF) << 24 | counter)
  }

  /// Generates a 16-byte version 4 (random) UUID.
  ///
  /// **Source:** RFC 9562, section 5.4.
  package mutating func uuid() -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(bigEndian: random.next() & 0xFFFF_FFFF_FFFF_0FFF | 0x4000)
    bytes.append(bigEndian: random.next() & 0x3FFF_FFFF_FFFF_FFFF | 1 << 63)
    return bytes
  }
}
