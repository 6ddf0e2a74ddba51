import Core
import Storage

/// LZ4's frame format. It is written as Kafka's clients do: independent blocks of 64 KiB, no
/// checksums of their own, as the batch has one.
///
/// | bytes | |
/// | --- | --- |
/// | 04 22 4D 18 | magic |
/// | 1, 1 | flags, size of blocks |
/// | 8, 4 | the whole size and a dictionary's number, where the flags say so |
/// | 1 | checksum of the flags |
/// | blocks | each: size (4 bytes, little-endian; the highest bit: not packed), bytes, checksum |
/// | 00 00 00 00 | the end, with a checksum where the flags say so |
///
/// **Source:** Yann Collet, lz4_Frame_format.md. **Differs:** checksums are not looked at.
enum LZ4Frame {
  private static let magic: [UInt8] = [0x04, 0x22, 0x4D, 0x18]
  private static let head = magic + [Flag.version | Flag.isIndependent, 0x40, 0x82]
  /// A little less than 64 KiB: places in a block fit 16 bits.
  private static let blockSizeBytes = 65_535
  private static let plainFlag: UInt32 = 1 << 31
  /// How far a match may reach back.
  private static let windowSizeBytes = 64 << 10

  private enum Flag {
    static let version: UInt8 = 0x40
    static let isIndependent: UInt8 = 0x20
    static let hasBlockChecksums: UInt8 = 0x10
    static let hasSize: UInt8 = 0x08
    static let hasDictionary: UInt8 = 0x01
  }

  static func compressed(_ source: UnsafeRawBufferPointer) -> [UInt8] {
    var output = head
    var start = 0
    while start < source.count {
      let end = min(start + blockSizeBytes, source.count)
      let block = UnsafeRawBufferPointer(rebasing: source[start..<end])
      if let packed = LZ4.compressedBlock(block) {
        output.append(littleEndian: UInt32(packed.count))
        output.append(contentsOf: packed)
      } else {
        output.append(littleEndian: UInt32(block.count) | plainFlag)
        output.append(contentsOf: block)
      }
      start = end
    }
    output.append(littleEndian: UInt32(0))
    return output
  }

  /// - Returns: nil if this is no such frame, or one that needs a dictionary.
  static func decompressed(_ source: UnsafeRawBufferPointer) -> [UInt8]? {
    guard source.count > head.count, source.starts(with: magic) else { return nil }
    let (flags, sizes) = (source[4], source[5])
    let sizeCode = Int(sizes >> 4 & 7)
    guard flags & 0xC0 == Flag.version, flags & Flag.hasDictionary == 0, sizeCode >= 4 else {
      return nil
    }
    let sizeBytesMax = 1 << (8 + 2 * sizeCode)
    var output: [UInt8] = []
    var offset = head.count + (flags & Flag.hasSize != 0 ? 8 : 0)
    while source.count - offset >= 4, output.count <= CompressionType.unpackedSizeBytesMax {
      let size = UInt32(littleEndian: source.loadUnaligned(fromByteOffset: offset, as: UInt32.self))
      offset += 4
      if size == 0 { return output }
      let count = Int(size & ~plainFlag)
      guard count <= source.count - offset else { return nil }
      let block = UnsafeRawBufferPointer(rebasing: source[offset..<offset + count])
      offset += count + (flags & Flag.hasBlockChecksums != 0 ? 4 : 0)
      if size & plainFlag != 0 {
        output.append(contentsOf: block)
        continue
      }
      let isLinked = flags & Flag.isIndependent == 0
      let history = output.suffix(isLinked ? windowSizeBytes : 0)
      guard let bytes = LZ4.decompressedBlock(block, sizeBytesMax: sizeBytesMax, after: history)
      else { return nil }
      output.append(contentsOf: bytes)
    }
    return nil
  }
}
