import CCompression

/// LZ4's block format, which stores neither its size nor a checksum. Sorted tables and the CQL
/// protocol put their own headers in front of it.
public enum LZ4Block {
  /// - Returns: nil if the compressed block would exceed `sizeBytesMax`.
  public static func compress(_ bytes: UnsafeRawBufferPointer, sizeBytesMax: Int) -> [UInt8]? {
    guard let size = Int32(exactly: bytes.count) else { return nil }
    let block = [UInt8](unsafeUninitializedCapacity: sizeBytesMax) { output, count in
      count = output.withMemoryRebound(to: CChar.self) {
        Int(
          LZ4_compress_default(
            bytes.characters, $0.baseAddress, size, Int32(clamping: sizeBytesMax)))
      }
    }
    return block.isEmpty ? nil : block
  }

  /// - Parameter sizeBytes: the exact size of the result, according to the block's header.
  public static func decompress(_ block: UnsafeRawBufferPointer, sizeBytes: Int, sizeBytesMax: Int)
    throws(DecompressionError) -> [UInt8]
  {
    guard sizeBytes <= sizeBytesMax else { throw .tooLarge(sizeBytesMax: sizeBytesMax) }
    guard sizeBytes >= 0, !block.isEmpty, let blockSize = Int32(exactly: block.count),
      let size = Int32(exactly: sizeBytes)
    else { throw .corrupt }
    var isValid = false
    let bytes = [UInt8](unsafeUninitializedCapacity: sizeBytes) { output, count in
      isValid = output.withMemoryRebound(to: CChar.self) {
        LZ4_decompress_safe(block.characters, $0.baseAddress, blockSize, size) == size
      }
      count = isValid ? sizeBytes : 0
    }
    guard isValid else { throw .corrupt }
    return bytes
  }
}
