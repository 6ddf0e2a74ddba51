/// The CRC-32 checksum used by ZIP, gzip and Cassandra's native protocol frames.
///
/// **Source:** ISO 3309, reflected, polynomial EDB88320.
public struct CRC32: Sendable {
  private static let table: [UInt32] = (0..<256).map { index in
    (0..<8).reduce(UInt32(index)) { value, _ in
      value & 1 == 1 ? value >> 1 ^ 0xEDB8_8320 : value >> 1
    }
  }

  private var state: UInt32 = 0xFFFF_FFFF

  public init() {}

  /// The checksum of all bytes added so far.
  public var value: UInt32 { ~state }

  /// Updates the checksum with more bytes.
  public mutating func add(_ bytes: ArraySlice<UInt8>) {
    var state = state
    for byte in bytes {
      state = Self.table[Int(UInt8(truncatingIfNeeded: state) ^ byte)] ^ state >> 8
    }
    self.state = state
  }
}
