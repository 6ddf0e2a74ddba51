import EngineAPI

/// Where to begin looking in a segment: a few of its batches, by offset and by time.
///
///     segment  │b0│b1│ b2 │b3│b4│ b5 │b6│…        an entry for every `index.interval.bytes`
///     entries   ▲          ▲          ▲
///              (offset, position, greatest timestamp of all before it)
///
/// All three grow from entry to entry, so one table serves both questions: the last entry at or
/// before an offset, and the last one before which everything is older than a timestamp.
///
/// The file beside a segment saves reading it. It follows from the segment: one that is missing,
/// torn or shorter is made again.
///
/// | bytes | |
/// | --- | --- |
/// | 8 | `LOUPEIX1` |
/// | 4 | CRC32C of all that follows |
/// | 8 | size of the segment that is covered |
/// | 8 | greatest timestamp in it |
/// | 16 each | offset from the base (4), position (4), timestamp (8): little-endian |
///
/// **Source:** Kafka's `OffsetIndex` and `TimeIndex`. **Differs:** Kafka has a file for each.
struct SegmentIndex: Equatable, Sendable {
  struct Entry: Equatable, Sendable {
    var relativeOffset: UInt32
    var position: UInt32
    /// -1 if nothing stands before the batch.
    var timestampBefore: Int64
  }

  private static let magic = Array("LOUPEIX1".utf8)
  private static let headSizeBytes = 28
  private static let entrySizeBytes = 16

  private(set) var entries: [Entry] = []
  /// The batches in front of this position have been seen.
  private(set) var coveredSizeBytes = 0
  private var maxTimestamp: Int64 = -1

  /// Takes notice of the next batch.
  mutating func note(_ header: BatchHeader, baseOffset: Int64, intervalBytes: Int) {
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

  /// Where to begin looking for an offset.
  /// - Parameter relativeOffset: from the segment's base.
  func position(ofOffset relativeOffset: Int64) -> Int {
    position { Int64($0.relativeOffset) <= relativeOffset }
  }

  /// Where to begin looking for the first record that is as late as a timestamp, or later.
  func position(ofTimestamp timestamp: Int64) -> Int {
    position { $0.timestampBefore < timestamp }
  }

  /// The position of the last entry of those at the front for which a condition holds.
  private func position(where isBefore: (Entry) -> Bool) -> Int {
    let low = entries.partitionPoint(isBefore)
    return low == 0 ? 0 : Int(entries[low - 1].position)
  }

  // MARK: - The file

  var encoded: [UInt8] {
    var body: [UInt8] = []
    body.reserveCapacity(Self.headSizeBytes + entries.count * Self.entrySizeBytes)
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

  /// Reads a file; nil if it is not whole.
  init?(_ file: [UInt8]) {
    guard file.count >= Self.headSizeBytes, file.starts(with: Self.magic),
      (file.count - Self.headSizeBytes).isMultiple(of: Self.entrySizeBytes)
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
      entries.reserveCapacity((bytes.count - Self.headSizeBytes) / Self.entrySizeBytes)
      var offset = Self.headSizeBytes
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
