import Compression

/// The compression that a client chooses in STARTUP.
///
/// Up to version 4 it applies to the body of a message, and in version 5 to the payload of a frame.
/// Each message or frame says whether it is compressed, so responses are sent uncompressed.
///
/// **Source:** Cassandra's `native_protocol_v4.spec`, section 5, and `native_protocol_v5.spec`,
/// section 2.2.
enum CQLCompression: String, CaseIterable {
  case snappy, lz4

  /// - Returns: nil if the protocol version has no such algorithm.
  init?(named name: String, version: UInt8) {
    guard let found = Self(rawValue: name.lowercased()), found == .lz4 || version < 5 else {
      return nil
    }
    self = found
  }

  /// Decompresses the body of a message.
  func decompress(_ body: [UInt8], stream: UInt16) throws(CQLError) -> [UInt8] {
    let limit = CQLEnvelope.bodySizeMax
    return try Self.decompress(body, stream: stream) { (bytes) throws(DecompressionError) in
      if self == .snappy { return try Snappy.decompress(bytes, sizeBytesMax: limit) }
      guard bytes.count > 4 else { throw .truncated }
      return try LZ4Block.decompress(
        UnsafeRawBufferPointer(rebasing: bytes[4...]),
        sizeBytes: Int(bytes.loadUnaligned(as: UInt32.self).bigEndian), sizeBytesMax: limit)
    }
  }

  /// Decompresses the payload of a frame.
  static func decompress(payload: [UInt8], sizeBytes: Int) throws(CQLError) -> [UInt8] {
    try decompress(payload, stream: 0) { (bytes) throws(DecompressionError) in
      try LZ4Block.decompress(bytes, sizeBytes: sizeBytes, sizeBytesMax: CQLFrame.payloadSizeMax)
    }
  }

  private static func decompress(
    _ bytes: [UInt8], stream: UInt16,
    _ run: (UnsafeRawBufferPointer) throws(DecompressionError) -> [UInt8]
  ) throws(CQLError) -> [UInt8] {
    try bytes.withUnsafeBytes { bytes in Result { () throws(DecompressionError) in try run(bytes) }
    }
    .mapError { CQLError("The compressed message \($0)", stream: stream, endsConnection: true) }
    .get()
  }
}
