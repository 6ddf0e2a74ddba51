import Compression

/// A batch's compression codec, with Kafka's IDs and names.
enum CompressionType: UInt16, CaseIterable, Sendable {
  case none = 0
  case gzip, snappy, lz4, zstd

  /// The maximum decompressed size of one batch's records.
  static let decompressedSizeBytesMax = 256 << 20

  var name: String {
    switch self {
    case .none: "none"
    case .gzip: "gzip"
    case .snappy: "snappy"
    case .lz4: "lz4"
    case .zstd: "zstd"
    }
  }

  init?(named name: String) {
    guard let found = Self.allCases.first(where: { $0.name == name }) else { return nil }
    self = found
  }

  /// - Returns: nil for `none`.
  func compress(_ records: UnsafeRawBufferPointer) -> [UInt8]? {
    switch self {
    case .none: nil
    case .gzip: Codec.gzip.compress(records)
    case .snappy: Snappy.compress(records)
    case .lz4: Codec.lz4.compress(records)
    case .zstd: Codec.zstd.compress(records)
    }
  }

  func decompress(_ bytes: UnsafeRawBufferPointer) throws(DecompressionError) -> [UInt8] {
    let limit = Self.decompressedSizeBytesMax
    return switch self {
    case .none: Array(bytes)
    case .gzip: try Codec.gzip.decompress(bytes, sizeBytesMax: limit)
    case .snappy: try Snappy.decompress(bytes, sizeBytesMax: limit)
    case .lz4: try Codec.lz4.decompress(bytes, sizeBytesMax: limit)
    case .zstd: try Codec.zstd.decompress(bytes, sizeBytesMax: limit)
    }
  }
}
