import EngineAPI

/// The framing that protocol version 5 uses after the handshake. A frame holds several messages, or
/// part of one.
///
///     size 17 bits, self-contained 1 bit, padding 6 bits │ CRC24 3 │ payload │ CRC32 4
///
/// With LZ4, the size is followed by 17 more bits: the uncompressed size, or 0 if the payload is
/// not compressed. Numbers are little-endian.
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 2.1.
enum CQLFrame {
  static let payloadSizeMax = 1 << 17 - 1
  private static let checksumSizeBytes = 4

  /// Parses the first frame and returns its payload.
  /// - Returns: nil if the frame is incomplete.
  static func read(_ input: Span<UInt8>, usesLZ4: Bool = false) throws(CQLError)
    -> (payload: [UInt8], sizeBytes: Int)?
  {
    let headerSize = usesLZ4 ? 5 : 3
    let start = headerSize + 3
    guard input.count >= start else { return nil }
    let header = number(input, 0..<headerSize)
    guard number(input, headerSize..<start) == checksum(ofHeader: header, headerSize) else {
      throw CQLError("Invalid frame: the header's CRC24 is wrong", endsConnection: true)
    }
    let end = start + header & payloadSizeMax
    guard input.count >= end + checksumSizeBytes else { return nil }
    var payload = input.extracting(start..<end).withUnsafeBufferPointer { Array($0) }
    guard number(input, end..<end + checksumSizeBytes) == checksum(of: payload[...]) else {
      throw CQLError("Invalid frame: the payload's CRC32 is wrong", endsConnection: true)
    }
    if usesLZ4, case let size = header >> 17 & payloadSizeMax, size > 0 {
      payload = try CQLCompression.decompress(payload: payload, sizeBytes: size)
    }
    return (payload, end + checksumSizeBytes)
  }

  /// Writes a message, in several frames if it is long.
  static func append(_ message: [UInt8], usesLZ4: Bool = false, to output: inout [UInt8]) {
    let (headerSize, isWhole) = usesLZ4 ? (5, 1 << 34) : (3, 1 << 17)
    var rest = message[...]
    repeat {
      let payload = rest.prefix(payloadSizeMax)
      rest = rest.dropFirst(payload.count)
      let header = payload.count | (message.count <= payloadSizeMax ? isWhole : 0)
      output.append(contentsOf: littleEndian(header, headerSize))
      output.append(contentsOf: littleEndian(checksum(ofHeader: header, headerSize), 3))
      output.append(contentsOf: payload)
      output.append(contentsOf: littleEndian(Int(checksum(of: payload)), checksumSizeBytes))
    } while !rest.isEmpty
  }

  private static func number(_ input: Span<UInt8>, _ range: Range<Int>) -> Int {
    range.reversed().reduce(0) { $0 << 8 | Int(input[$1]) }
  }

  private static func littleEndian(_ number: Int, _ count: Int) -> [UInt8] {
    (0..<count).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
  }

  /// CRC24 of a header.
  static func checksum(ofHeader header: Int, _ sizeBytes: Int = 3) -> Int {
    var checksum = 0x875060
    for byte in littleEndian(header, sizeBytes) {
      checksum ^= Int(byte) << 16
      for _ in 0..<8 {
        checksum <<= 1
        if checksum & 0x100_0000 != 0 { checksum ^= 0x197_4F0B }
      }
    }
    return checksum
  }

  /// CRC32 of a payload, seeded with four fixed bytes so that an all-zero payload and an empty one
  /// have different checksums.
  private static func checksum(of payload: ArraySlice<UInt8>) -> UInt32 {
    var checksum = CRC32()
    checksum.add([0xFA, 0x2D, 0x55, 0xCA])
    checksum.add(payload)
    return checksum.value
  }
}
