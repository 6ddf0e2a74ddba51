import EngineAPI

/// A sparse index of a segment's batches, by offset and by timestamp.
///
///     segment  │b0│b1│ b2 │b3│b4│ b5 │b6│…        an entry for every `index.interval.bytes`
///     entries   ▲          ▲          ▲
///              (offset, position, maximum timestamp of all earlier batches)
///
/// All three values are nondecreasing, so one table serves both lookups: the last entry at or
/// before an offset, and the last entry whose earlier batches are all older than a timestamp.
///
/// The index file avoids scanning the segment. It is derived data, so a missing, torn or short
/// index is rebuilt.
///
/// | bytes | |
/// | --- | --- |
/// | 8 | `LOUPEIX1` |
/// | 4 | CRC32C of all that follows |
/// | 8 | number of segment bytes covered |
/// | 8 | maximum timestamp in those bytes |
/// | 16 each | offset from the base (4), position (4), timestamp (8): little-endian |
///
/// **Source:** Kafka's `OffsetIndex` and `TimeIndex`. **Differs:** Kafka has a file for each.
struct SegmentIndex: Equatable, Sendable {
  struct Entry: Equatable, Sendable {
    var relativeOffset: UInt32
    var position: UInt32
    /// The maximum timestamp of all earlier batches; -1 if there are none.
    var timestampBefore: Int64
  }

  private static let magic = Array("LOUPEIX1".utf8)
  private static let headerSizeBytes = 28
  private static let entrySizeBytes = 16

  private(set) var entries: [Entry] = []
  /// The number of segment bytes that have been indexed.
  private(set) var coveredSizeBytes = 0
  private var maxTimestamp: Int64 = -1

  /// Indexes the next batch, adding an entry if `intervalBytes` have passed since the last one.
  mutating func add(_ header: BatchHeader, baseOffset: Int64, intervalBytes: Int) {
    let position = coveredSizeBytes
    let last = entries.last.map { Int($0.position) } ?? 0
    if position - last >= intervalBytes, position <= Int(UInt32.max) {
      entries.append(
        Entry(
          relativeOffset: UInt32(truncatingIfNeeded: header.baseOffset - baseOffset),
          position: UInt32(position), timestampBefore: maxTimestamp))
    }
    coveredSizeBytes += header.sizeBytes
    maxTimestamp = max(maxTimestamp, header.maxTimestamp)
  }

  /// Returns the byte position from which to scan for an offset.
  /// - Parameter relativeOffset: the offset relative to the segment's base offset.
  func position(ofOffset relativeOffset: Int64) -> Int {
    position { Int64($0.relativeOffset) <= relativeOffset }
  }

  /// Returns the byte position from which to scan for the first record at or after a timestamp.
  func position(ofTimestamp timestamp: Int64) -> Int {
    position { $0.timestampBefore < timestamp }
  }

  /// Binary-searches for the last entry that satisfies `isBefore` and returns its position; 0 if
  /// none does.
  private func position(where isBefore: (Entry) -> Bool) -> Int {
    let low = entries.partitionPoint(isBefore)
    return low == 0 ? 0 : Int(entries[low - 1].position)
  }

  // MARK: - File format

  var encoded: [UInt8] {
    var body: [UInt8] = []
    body.reserveCapacity(Self.headerSizeBytes + entries.count * Self.entrySizeBytes)
    body.append(littleEndian: UInt64(coveredSizeBytes))
    body.append(littleEndian: maxTimestamp)
    for entry in entries {
      body.append(littleEndian: entry.relativeOffset)
      body.append(littleEndian: entry.position)
      body.append(littleEndian: entry.timestampBefore)
    }
    var file = Self.magic
    file.append(littleEndian: CRC32C.checksum(body))
    return file + body
  }

  init() {}

  /// Decodes an index file; nil if it is truncated or corrupt.
  init?(_ file: [UInt8]) {
    guard file.count >= Self.headerSizeBytes, file.starts(with: Self.magic),
      (file.count - Self.headerSizeBytes).isMultiple(of: Self.entrySizeBytes)
    else { return nil }
    let isWhole = file.withUnsafeBytes { bytes in
      let checksum = UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt32.self))
      return CRC32C.checksum(UnsafeRawBufferPointer(rebasing: bytes[12...])) == checksum
    }
    guard isWhole else { return nil }
    file.withUnsafeBytes { bytes in
      func number<Number: FixedWidthInteger & BitwiseCopyable>(_ offset: Int) -> Number {
        Number(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: Number.self))
      }
      coveredSizeBytes = Int(truncatingIfNeeded: number(12) as UInt64)
      maxTimestamp = number(20)
      entries.reserveCapacity((bytes.count - Self.headerSizeBytes) / Self.entrySizeBytes)
      var offset = Self.headerSizeBytes
      while offset < bytes.count {
        entries.append(
          Entry(
            relativeOffset: number(offset), position: number(offset + 4),
            timestampBefore: number(offset + 8)))
        offset += Self.entrySizeBytes
      }
    }
  }
}
