import Core
import RemoteClient

/// What version 5 puts around its messages once a connection is ready: one frame has several
/// messages, or a piece of one.
///
///     size 17 bits, whole 1 bit, 6 bits of nothing │ CRC24 3 │ payload │ CRC32 4
///
/// Numbers are little-endian here.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 2.1.
enum CQLFrame {
  static let payloadSizeMax = 1 << 17 - 1
  private static let headerSizeBytes = 6
  private static let checksumSizeBytes = 4
  private static let isWhole: UInt32 = 1 << 17

  /// Takes the payload of the first frame.
  /// - Returns: nil if it is not there yet.
  static func read(_ input: Span<UInt8>) throws(CQLFault) -> (payload: [UInt8], sizeBytes: Int)? {
    guard input.count >= headerSizeBytes else { return nil }
    let header = number(input, 0..<3)
    guard number(input, 3..<6) == checksum(ofHeader: header) else {
      throw CQLFault("Invalid frame: the header's CRC24 is wrong", endsConnection: true)
    }
    let end = headerSizeBytes + Int(header & UInt32(payloadSizeMax))
    guard input.count >= end + checksumSizeBytes else { return nil }
    let payload = input.extracting(headerSizeBytes..<end).withUnsafeBufferPointer { Array($0) }
    guard number(input, end..<end + checksumSizeBytes) == checksum(of: payload[...]) else {
      throw CQLFault("Invalid frame: the payload's CRC32 is wrong", endsConnection: true)
    }
    return (payload, end + checksumSizeBytes)
  }

  /// Writes a message, in several frames if it is long.
  static func append(_ message: [UInt8], to output: inout [UInt8]) {
    var rest = message[...]
    repeat {
      let payload = rest.prefix(payloadSizeMax)
      rest = rest.dropFirst(payload.count)
      let header = UInt32(payload.count) | (message.count <= payloadSizeMax ? isWhole : 0)
      output.append(contentsOf: littleEndian(header, 3))
      output.append(contentsOf: littleEndian(checksum(ofHeader: header), 3))
      output.append(contentsOf: payload)
      output.append(contentsOf: littleEndian(checksum(of: payload), checksumSizeBytes))
    } while !rest.isEmpty
  }

  private static func number(_ input: Span<UInt8>, _ range: Range<Int>) -> UInt32 {
    range.reversed().reduce(0) { $0 << 8 | UInt32(input[$1]) }
  }

  private static func littleEndian(_ number: UInt32, _ count: Int) -> [UInt8] {
    (0..<count).map { UInt8(truncatingIfNeeded: number >> UInt32(8 * $0)) }
  }

  /// CRC24 of three bytes.
  static func checksum(ofHeader header: UInt32) -> UInt32 {
    var checksum: UInt32 = 0x875060
    for byte in littleEndian(header, 3) {
      checksum ^= UInt32(byte) << 16
      for _ in 0..<8 {
        checksum <<= 1
        if checksum & 0x100_0000 != 0 { checksum ^= 0x197_4F0B }
      }
    }
    return checksum
  }

  /// CRC32 of a payload, behind four bytes that nobody sends: so a payload of nothing but zeros has
  /// another one than an empty one.
  private static func checksum(of payload: ArraySlice<UInt8>) -> UInt32 {
    var checksum = CRC32()
    checksum.add([0xFA, 0x2D, 0x55, 0xCA])
    checksum.add(payload)
    return checksum.value
  }
}
