import Compression

/// A compressed part is its uncompressed size (4 bytes, little-endian) and one LZ4 block.
extension TableFormat {
  private static let compressibleSizes = 65..<1 << 16

  /// - Returns: the LZ4 block; nil if compression would save less than an eighth.
  static func compress(_ part: UnsafeRawBufferPointer) -> [UInt8]? {
    guard compressibleSizes.contains(part.count) else { return nil }
    return LZ4Block.compress(part, sizeBytesMax: part.count - part.count / 8 - 4)
  }

  /// - Returns: nil if the part is corrupt.
  static func decompress(_ part: UnsafeRawBufferPointer) -> [UInt8]? {
    guard part.count > 4 else { return nil }
    return try? LZ4Block.decompress(
      UnsafeRawBufferPointer(rebasing: part[4...]),
      sizeBytes: Int(part.loadUnaligned(as: UInt32.self).littleEndian),
      sizeBytesMax: compressibleSizes.upperBound)
  }
}
