import EngineAPI

/// A compression format whose data marks its own end, so that it can be read as a stream.
///
/// Decompression follows three rules, here and in ``Snappy`` and ``LZ4Block``:
///
/// 1. The caller sets a size limit, because a few kilobytes can expand to gigabytes.
/// 2. Corrupt or truncated input is an error, never a shorter result.
/// 3. Concatenated frames yield their concatenated contents.
///
/// **Source:** RFC 1950 (zlib), 1951 (DEFLATE), 1952 (gzip) and 8878 (Zstandard); "LZ4 Frame Format
/// Description". The work is done by zlib, libzstd and liblz4.
public enum Codec: String, Sendable, CaseIterable {
  /// Raw DEFLATE has no header and no checksum.
  case deflate
  case zlib, gzip, zstd, lz4

  /// The size of the buffers that the libraries fill.
  static let chunkSizeBytes = 64 << 10

  /// Compresses the bytes into one frame.
  public func compress(_ bytes: UnsafeRawBufferPointer) -> [UInt8] {
    Compressor(self).compress(bytes, isLast: true)
  }

  /// Decompresses one or more whole frames.
  public func decompress(_ bytes: UnsafeRawBufferPointer, sizeBytesMax: Int)
    throws(DecompressionError) -> [UInt8]
  {
    let decompressor = Decompressor(self, sizeBytesMax: sizeBytesMax)
    let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.chunkSizeBytes, alignment: 1)
    defer { chunk.deallocate() }
    var (input, output) = (bytes, [UInt8]())
    while case let count = try decompressor.decompress(&input, into: chunk), count > 0 {
      output.append(contentsOf: UnsafeRawBufferPointer(rebasing: chunk[..<count]))
    }
    try decompressor.finish()
    return output
  }
}

/// Why data could not be decompressed.
public enum DecompressionError: Error, Equatable, CustomStringConvertible {
  case corrupt
  case truncated
  case tooLarge(sizeBytesMax: Int)
  /// A Zstandard frame exceeds the library's default limit, as `zstd --long=31` can.
  case windowTooLarge

  /// The rest of a sentence whose subject is a phrase such as "the gzip data".
  public var description: String {
    switch self {
    case .corrupt: "is corrupt"
    case .truncated: "is truncated"
    case .windowTooLarge: "needs a decompression window above the limit of 128 MiB"
    case .tooLarge(let limit): "decompresses to more than the limit of \(counted(limit, "byte"))"
    }
  }
}

extension UnsafeRawBufferPointer {
  /// The start of the buffer, as the C libraries declare it.
  var characters: UnsafePointer<CChar>? { baseAddress?.assumingMemoryBound(to: CChar.self) }

  func dropping(_ count: Int) -> Self { Self(rebasing: self[count...]) }
}
