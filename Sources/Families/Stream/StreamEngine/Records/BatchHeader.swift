import EngineAPI

/// The head of a record batch: what a log can tell of its records without reading them.
///
/// | at | bytes | field |
/// | --- | --- | --- |
/// | 0 | 8 | base offset: that of the first record |
/// | 8 | 4 | size of all that follows this field |
/// | 12 | 4 | leader epoch: 0 on a single broker |
/// | 16 | 1 | magic: 2 |
/// | 17 | 4 | CRC32C of everything from byte 21 on |
/// | 21 | 2 | ``BatchAttributes`` |
/// | 23 | 4 | last offset, counted from the base offset |
/// | 27 | 8 | base timestamp, or the delete horizon |
/// | 35 | 8 | greatest timestamp |
/// | 43 | 8 | producer id, -1 for none |
/// | 51 | 2 | producer epoch |
/// | 53 | 4 | sequence number of the first record |
/// | 57 | 4 | count of records, which follow |
///
/// **Source:** Kafka's documentation, 5.3.1 "Record Batch" (message format 2).
struct BatchHeader: Equatable, Sendable {
  /// Of the head itself.
  static let headSizeBytes = 61
  /// The checksum covers what comes from here on.
  static let checksumStart = 21
  static let magic: UInt8 = 2
  /// The fields in front of the size, and the size itself, which it does not count.
  static let framingSizeBytes = 12

  var baseOffset: Int64
  /// Of the whole batch.
  var sizeBytes: Int
  var leaderEpoch: Int32
  var checksum: UInt32
  var attributes: BatchAttributes
  var lastOffsetDelta: Int32
  var baseTimestamp: Int64
  var maxTimestamp: Int64
  var producerID: Int64
  var producerEpoch: Int16
  var baseSequence: Int32
  var recordCount: Int32

  var lastOffset: Int64 { baseOffset + Int64(lastOffsetDelta) }
  var nextOffset: Int64 { lastOffset + 1 }
  var hasProducer: Bool { producerID >= 0 }
  var isTransactional: Bool { attributes.contains(.transactional) }
  var isControl: Bool { attributes.contains(.control) }

  /// When the tombstones and markers of the batch may go; nil before the first compaction.
  var deleteHorizon: Int64? { attributes.contains(.hasDeleteHorizon) ? baseTimestamp : nil }

  /// The sequence number of the last record; they go on at 0 behind the greatest.
  var lastSequence: Int32 {
    baseSequence < 0 ? -1 : SequenceNumber.advance(baseSequence, by: lastOffsetDelta)
  }

  /// Reads the head at the front of some bytes.
  /// - Returns: nil if no batch begins there.
  init?(_ bytes: UnsafeRawBufferPointer) {
    guard let base = bytes.baseAddress, bytes.count >= Self.headSizeBytes,
      base.load(fromByteOffset: 16, as: UInt8.self) == Self.magic
    else { return nil }
    baseOffset = base.bigEndian(at: 0)
    let rest = base.bigEndian(at: 8, as: Int32.self)
    sizeBytes = Int(rest) + Self.framingSizeBytes
    leaderEpoch = base.bigEndian(at: 12)
    checksum = base.bigEndian(at: 17)
    attributes = BatchAttributes(rawValue: base.bigEndian(at: 21))
    lastOffsetDelta = base.bigEndian(at: 23)
    baseTimestamp = base.bigEndian(at: 27)
    maxTimestamp = base.bigEndian(at: 35)
    producerID = base.bigEndian(at: 43)
    producerEpoch = base.bigEndian(at: 51)
    baseSequence = base.bigEndian(at: 53)
    recordCount = base.bigEndian(at: 57)
    guard sizeBytes >= Self.headSizeBytes, baseOffset >= 0, lastOffsetDelta >= 0, recordCount >= 0,
      baseOffset < Int64.max - Int64(Int32.max) - 1
    else { return nil }
  }

  /// Whether the batch that begins with this head is all there and as it was written.
  func isWhole(in bytes: UnsafeRawBufferPointer) -> Bool {
    guard bytes.count >= sizeBytes else { return false }
    let body = UnsafeRawBufferPointer(rebasing: bytes[Self.checksumStart..<sizeBytes])
    return CRC32C.checksum(body) == checksum
  }
}

/// What kind of batch it is.
struct BatchAttributes: OptionSet, Equatable, Sendable {
  let rawValue: UInt16

  /// The broker has set the timestamps.
  static let logAppendTime = BatchAttributes(rawValue: 1 << 3)
  static let transactional = BatchAttributes(rawValue: 1 << 4)
  /// The batch holds the end of a transaction, and nothing for consumers.
  static let control = BatchAttributes(rawValue: 1 << 5)
  static let hasDeleteHorizon = BatchAttributes(rawValue: 1 << 6)

  /// The lowest three bits.
  var compression: CompressionType? { CompressionType(rawValue: rawValue & 7) }

  init(rawValue: UInt16) { self.rawValue = rawValue }

  init(_ compression: CompressionType) { self.init(rawValue: compression.rawValue) }
}

/// Sequence numbers of a producer: from 0 to the greatest 32-bit number, and on at 0.
enum SequenceNumber {
  static func advance(_ sequence: Int32, by count: Int32) -> Int32 {
    Int32((Int64(sequence) + Int64(count)) & Int64(Int32.max))
  }

  static func follows(_ next: Int32, _ last: Int32) -> Bool {
    Int64(next) == Int64(last) + 1 || next == 0 && last == Int32.max
  }
}
