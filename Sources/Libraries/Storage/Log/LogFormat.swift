import EngineAPI

/// The on-disk format of a WAL segment. Integers are little-endian.
///
/// A segment is a file `<prefix>-<base LSN, 16 hexadecimal digits>`:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 | `LOUPELOG` |
/// | 8 | 8 | base LSN: the LSN of the first record |
/// | 16 | 4 | version, 1 |
/// | 20 | 4 | CRC32C of bytes 0 ..< 20 |
/// | 24 | … | records |
///
/// A record with LSN `l` begins at offset `24 + l − base`:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 4 | CRC32C of the LSN (8 bytes) and the rest of the record |
/// | 4 | 4 | payload size; 2^31 for a sync marker, which has no payload |
/// | 8 | 4 | number of preceding bytes that were unsynced when the record was written, at most 2^32 − 1 |
/// | 12 | … | payload |
///
/// The third field distinguishes a torn tail from corruption: if a record is unreadable but a later
/// record shows that it had been synced, the disk has lost durable data.
///
/// Two other files accompany the segments: `<prefix>-spare` (see `WriteAheadLog+Recycling`), and
/// the empty file `<prefix>-reaches-<LSN>`, whose name records the end of the log at the last clean
/// close.
///
/// **Source:** ARIES (Mohan et al., 1992) for LSNs as positions; LevelDB's log_format.md for the
/// framing.
enum LogFormat {
  static let magic = Array("LOUPELOG".utf8)
  static let version: UInt32 = 1
  static let segmentHeaderSize = 24
  static let recordHeaderSize = 12
  /// The largest valid payload size. A larger size field indicates corruption.
  static let payloadSizeMax = 1 << 30
  /// The value of the size field in a sync marker (``WriteAheadLog/mark()``), which has no payload.
  static let markSize: UInt32 = 1 << 31

  static func fileName(prefix: String, base: UInt64) -> String {
    prefix + "-" + zeroPadded(base, width: 16, radix: 16)
  }

  /// Parses the base LSN from a segment's file name; nil if the file is not a segment of this log.
  static func base(ofFile name: String, prefix: String) -> UInt64? {
    guard name.hasPrefix(prefix + "-"), name.utf8.count == prefix.utf8.count + 17 else {
      return nil
    }
    return UInt64(name.dropFirst(prefix.count + 1), radix: 16)
  }

  /// The file name of the spare segment, which is kept for recycling.
  static func spareName(prefix: String) -> String { prefix + "-spare" }

  /// The name of the file that records the log's end LSN at the last clean close. The LSN is stored
  /// in the name of an empty file because a rename is atomic.
  static func closeMarkerName(prefix: String, lsn: UInt64) -> String {
    fileName(prefix: prefix + "-reaches", base: lsn)
  }

  /// Parses the LSN from a name built by ``closeMarkerName(prefix:lsn:)``; nil for any other name.
  static func closedLSN(ofFile name: String, prefix: String) -> UInt64? {
    base(ofFile: name, prefix: prefix + "-reaches")
  }

  /// Whether a file belongs to the log with the given file name prefix.
  static func isFile(_ name: String, ofLog prefix: String) -> Bool {
    base(ofFile: name, prefix: prefix) != nil || name == spareName(prefix: prefix)
      || closedLSN(ofFile: name, prefix: prefix) != nil
  }

  static func segmentHeader(base: UInt64, version: UInt32 = version) -> [UInt8] {
    var bytes = magic
    withUnsafeBytes(of: base.littleEndian) { bytes.append(contentsOf: $0) }
    withUnsafeBytes(of: version.littleEndian) { bytes.append(contentsOf: $0) }
    let checksum = CRC32C.checksum(bytes)
    withUnsafeBytes(of: checksum.littleEndian) { bytes.append(contentsOf: $0) }
    return bytes
  }

  /// - Returns: the reason that the header is invalid for a segment with this base LSN, or nil if
  ///   it is valid.
  static func validationError(inSegmentHeader bytes: [UInt8], base: UInt64) -> String? {
    if bytes.count < segmentHeaderSize { return "the segment's header is truncated" }
    if bytes != segmentHeader(base: base) {
      return "the segment's header does not match its name"
    }
    return nil
  }

  /// The format version of an intact header that a newer release wrote; nil for any other header.
  static func laterVersion(inSegmentHeader bytes: [UInt8], base: UInt64) -> Int? {
    guard bytes.count == segmentHeaderSize else { return nil }
    let found = bytes[16..<20].reversed().reduce(0) { $0 << 8 | UInt32($1) }
    return found > version && bytes == segmentHeader(base: base, version: found)
      ? Int(found) : nil
  }

  static func checksum(lsn: UInt64, body: UnsafeRawBufferPointer) -> UInt32 {
    CRC32C.checksum(body, after: checksum(lsn: lsn))
  }

  /// Computes a record's checksum from its fields, before the record is encoded.
  static func checksum(
    lsn: UInt64, size: UInt32, unsyncedSize: UInt32, payload: UnsafeRawBufferPointer
  ) -> UInt32 {
    let head = (lsn.littleEndian, (UInt64(size) | UInt64(unsyncedSize) << 32).littleEndian)
    return CRC32C.checksum(payload, after: withUnsafeBytes(of: head) { CRC32C.checksum($0) })
  }

  /// The checksum of the LSN alone, which seeds a record's checksum and ties it to its position.
  static func checksum(lsn: UInt64) -> UInt32 {
    withUnsafeBytes(of: lsn.littleEndian) { CRC32C.checksum($0) }
  }
}
