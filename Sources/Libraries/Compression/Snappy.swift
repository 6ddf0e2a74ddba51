import CCompression
import EngineAPI

/// Snappy, as a raw block or in the framing of snappy-java (xerial), which Kafka's clients use.
///
///     frame   82 "SNAPPY" 00 │ version (4) │ oldest reader (4) │ size (4), block │ …
///
/// Neither form has a checksum, and a frame has no end mark.
///
/// **Source:** google/snappy, format_description.txt; xerial/snappy-java, `SnappyOutputStream`.
public enum Snappy {
  private static let magic: [UInt8] = [0x82, 0x53, 0x4E, 0x41, 0x50, 0x50, 0x59, 0]
  private static let header = magic + [0, 0, 0, 1, 0, 0, 0, 1]
  private static let blockSizeBytes = 32 << 10

  /// Compresses the bytes into one frame.
  public static func compress(_ bytes: UnsafeRawBufferPointer) -> [UInt8] {
    var output = header
    var block = [UInt8](repeating: 0, count: snappy_max_compressed_length(blockSizeBytes))
    for start in stride(from: 0, to: bytes.count, by: blockSizeBytes) {
      let input = bytes.dropping(start)
      var size = block.count
      snappy_compress(input.characters, min(input.count, blockSizeBytes), &block, &size)
      output.append(bigEndian: UInt32(size))
      output += block[..<size]
    }
    return output
  }

  /// Decompresses a raw block, or one or more frames.
  public static func decompress(_ bytes: UnsafeRawBufferPointer, sizeBytesMax: Int)
    throws(DecompressionError) -> [UInt8]
  {
    guard bytes.starts(with: magic) else { return try block(bytes, sizeBytesMax, after: 0) }
    var (input, output) = (bytes, [UInt8]())
    while !input.isEmpty {
      if input.starts(with: magic) {
        guard input.count >= header.count else { throw .truncated }
        input = input.dropping(header.count)
        continue
      }
      guard input.count >= 4 else { throw .truncated }
      let end = 4 + Int(UInt32(bigEndian: input.loadUnaligned(as: UInt32.self)))
      guard end <= input.count else { throw .truncated }
      let compressed = UnsafeRawBufferPointer(rebasing: input[4..<end])
      output += try block(compressed, sizeBytesMax, after: output.count)
      input = input.dropping(end)
    }
    return output
  }

  private static func block(_ block: UnsafeRawBufferPointer, _ sizeBytesMax: Int, after used: Int)
    throws(DecompressionError) -> [UInt8]
  {
    var size = 0
    guard snappy_uncompressed_length(block.characters, block.count, &size) == SNAPPY_OK else {
      throw .corrupt
    }
    guard size <= sizeBytesMax - used else { throw .tooLarge(sizeBytesMax: sizeBytesMax) }
    var isValid = false
    let bytes = [UInt8](unsafeUninitializedCapacity: size) { output, count in
      isValid = output.withMemoryRebound(to: CChar.self) {
        snappy_uncompress(block.characters, block.count, $0.baseAddress, &size) == SNAPPY_OK
      }
      count = isValid ? size : 0
    }
    guard isValid else { throw .corrupt }
    return bytes
  }
}
