/// Writes values in Redis's DUMP format, which is the value encoding of RDB files.
///
/// | length | bytes |
/// | --- | --- |
/// | up to 63 | `00` and 6 bits |
/// | up to 16,383 | `01` and 14 bits, big-endian |
/// | up to 32 bits | 0x80 and 4 bytes, big-endian |
/// | longer | 0x81 and 8 bytes |
///
/// A payload ends with the RDB version (2 bytes) and a checksum (8 bytes) of all preceding bytes.
enum DumpWriter {
  /// The RDB version of Redis 7.0. Redis rejects versions newer than its own, so a payload carries
  /// the oldest version that can read it.
  static let version: UInt16 = 10
  /// The size of the trailing version and checksum.
  static let footerSizeBytes = 10

  static func append(length: Int, to output: inout [UInt8]) {
    switch length {
    case 0..<64: output.append(UInt8(length))
    case 64..<16_384:
      output.append(0x40 | UInt8(length >> 8))
      output.append(UInt8(truncatingIfNeeded: length))
    case 16_384..<(1 << 32):
      output.append(0x80)
      withUnsafeBytes(of: UInt32(length).bigEndian) { output.append(contentsOf: $0) }
    default:
      output.append(0x81)
      withUnsafeBytes(of: UInt64(bitPattern: Int64(length)).bigEndian) {
        output.append(contentsOf: $0)
      }
    }
  }

  static func append(string: Word, to output: inout [UInt8]) {
    append(length: string.count, to: &output)
    output.append(contentsOf: string)
  }

  static func append(littleEndian number: some FixedWidthInteger, to output: inout [UInt8]) {
    withUnsafeBytes(of: number.littleEndian) { output.append(contentsOf: $0) }
  }

  /// Appends the version and the checksum.
  static func appendFooter(_ output: inout [UInt8], version: UInt16 = version) {
    append(littleEndian: version, to: &output)
    append(littleEndian: output.withUnsafeBytes(CRC64.checksum), to: &output)
  }
}

/// The checksum of Redis's dumps: CRC-64 with the Jones polynomial, least significant bit first.
///
/// **Source:** David T. Jones, "An Improved 64-bit Cyclic Redundancy Check for Protein Sequences".
enum CRC64 {
  private static let polynomial: UInt64 = 0x95AC_9329_AC4B_C9B5

  private static let table: [UInt64] = (0..<256).map { index in
    (0..<8).reduce(UInt64(index)) { value, _ in
      value & 1 == 0 ? value >> 1 : value >> 1 ^ polynomial
    }
  }

  static func checksum(_ bytes: Word) -> UInt64 {
    table.withUnsafeBufferPointer { table in
      var checksum: UInt64 = 0
      for byte in bytes {
        checksum = table[Int(UInt8(truncatingIfNeeded: checksum) ^ byte)] ^ checksum >> 8
      }
      return checksum
    }
  }
}
