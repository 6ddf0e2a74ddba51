import EngineAPI

/// The on-disk format of an SSTable. Integers are little-endian; see `Varint` for varints.
///
/// A file `<name>-<number, 8 digits>.table` is written once, in this order, and never changed:
///
/// | part | holds |
/// | --- | --- |
/// | data blocks | entries in order (``BlockBuilder``) |
/// | filter | the bloom filter (``BloomFilter``); may be missing |
/// | range deletes | see below; may be missing |
/// | index | for each data block: size of separator, separator, offset, size (varints) |
/// | properties | ``TableProperties`` |
/// | footer | 64 bytes |
///
/// A separator is at least the last key of its block, and less than the next block's first key
/// unless the two keys are equal. A range delete (``RangeTombstone``) is encoded as: start key
/// size, start key, sequence number (8 bytes), value size, value.
///
/// Every part except the footer is followed by a trailer:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 1 | compression type: 0 for none, 1 for LZ4 preceded by the uncompressed size (4 bytes) |
/// | 1 | 4 | CRC32C of the table's number and the part's offset (8 bytes each), the part as stored, and byte 0 |
///
/// The footer:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 + 4 | offset and size of the filter; 0 and 0 if it is missing |
/// | 12 | 8 + 4 | … of the range deletes |
/// | 24 | 8 + 4 | … of the index |
/// | 36 | 8 + 4 | … of the properties |
/// | 48 | 4 | version, 1 |
/// | 52 | 4 | CRC32C of the table's number (8 bytes) and bytes 0 ..< 52 |
/// | 56 | 8 | `LOUPESST` |
///
/// **Source:** LevelDB's table_format.md. **Differs:** checksums also cover the table number and
/// block offset, which detects an intact but misplaced block or file; compaction does not zero out
/// sequence numbers.
enum TableFormat {
  static let magic = Array("LOUPESST".utf8)
  static let version: UInt32 = 1
  static let footerSizeBytes = 64
  static let trailerSizeBytes = 5
  /// The largest valid block size. A larger size indicates corruption.
  static let partSizeBytesMax = 1 << 30

  static let uncompressed: UInt8 = 0
  static let lz4: UInt8 = 1

  static func fileName(_ name: String, number: UInt64) -> String {
    "\(name)-\(zeroPadded(number, width: 8)).table"
  }

  /// Parses the file number from an SSTable's name; nil if the file is not a table of that tree.
  static func number(ofFile file: String, name: String) -> UInt64? {
    guard file.hasPrefix(name + "-"), file.hasSuffix(".table") else { return nil }
    let digits = file.utf8.dropFirst(name.utf8.count + 1).dropLast(6)
    guard digits.count >= 8, digits.allSatisfy({ $0 >= 48 && $0 <= 57 }) else { return nil }
    return UInt64(String(Substring(digits)))
  }

  static func checksum(table number: UInt64, offset: Int, _ part: UnsafeRawBufferPointer) -> UInt32
  {
    let seed = withUnsafeBytes(of: (number.littleEndian, UInt64(offset).littleEndian)) {
      CRC32C.checksum($0)
    }
    return CRC32C.checksum(part, after: seed)
  }

  static func footerChecksum(table number: UInt64, _ bytes: UnsafeRawBufferPointer) -> UInt32 {
    let first = withUnsafeBytes(of: number.littleEndian) { CRC32C.checksum($0) }
    return CRC32C.checksum(bytes, after: first)
  }
}

/// The offset and size of a block in an SSTable, excluding its trailer.
struct BlockHandle: Equatable, Sendable {
  var offset: Int
  var size: Int

  static let none = BlockHandle(offset: 0, size: 0)

  var isNone: Bool { size == 0 }
  /// The offset just past the block's trailer.
  var end: Int { offset + size + TableFormat.trailerSizeBytes }
}
