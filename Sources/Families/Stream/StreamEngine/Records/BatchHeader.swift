import EngineAPI

/// The header of a record batch, which describes its records without decoding them.
///
/// | offset | bytes | field |
/// | --- | --- | --- |
/// | 0 | 8 | base offset, of the first record |
/// | 8 | 4 | batch length, counted from the end of this field |
/// | 12 | 4 | leader epoch: 0 on a single broker |
/// | 16 | 1 | magic: 2 |
/// | 17 | 4 | CRC32C of everything from byte 21 on |
/// | 21 | 2 | ``BatchAttributes`` |
/// | 23 | 4 | last offset delta |
/// | 27 | 8 | base timestamp, or the delete horizon |
/// | 35 | 8 | maximum timestamp |
/// | 43 | 8 | producer ID, -1 for none |
/// | 51 | 2 | producer epoch |
/// | 53 | 4 | sequence number of the first record |
/// | 57 | 4 | record count |
///
/// **Source:** Kafka's documentation, 5.3.1 "Record Batch" (message format 2).
struct BatchHeader: Equatable, Sendable {
  /// The size of the encoded batch header.
  static let headerSizeBytes = 61
  /// The offset of the first byte that the checksum covers.
  static let checksumStart = 21
  static let magic: UInt8 = 2
  /// The size of the base offset and length fields, which the batch length excludes.
  static let framingSizeBytes = 12

  var baseOffset: Int64
  /// The size of the whole batch, including its header.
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

  /// The time after which the batch's tombstones and markers can be removed; nil before the first
  /// compaction.
  var deleteHorizon: Int64? { attributes.contains(.hasDeleteHorizon) ? baseTimestamp : nil }

  /// The sequence number of the last record. Sequence numbers wrap around to 0 after `Int32.max`.
  var lastSequence: Int32 {
    baseSequence < 0 ? -1 : SequenceNumber.advance(baseSequence, by: lastOffsetDelta)
  }

  /// Decodes the header at the start of `bytes`.
  /// - Returns: nil if the bytes do not start with a valid batch header.
  init?(_ bytes: UnsafeRawBufferPointer) {
    guard let base = bytes.baseAddress, bytes.count >= Self.headerSizeBytes,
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
    guard sizeBytes >= Self.headerSizeBytes, baseOffset >= 0, lastOffsetDelta >= 0,
      recordCount >= 0,
      baseOffset < Int64.max - Int64(Int32.max) - 1
    else { return nil }
  }

  /// Whether `bytes` contains the complete batch and its checksum matches.
  func isIntact(in bytes: UnsafeRawBufferPointer) -> Bool {
    guard bytes.count >= sizeBytes else { return false }
    let body = UnsafeRawBufferPointer(rebasing: bytes[Self.checksumStart..<sizeBytes])
    return CRC32C.checksum(body) == checksum
  }
}

/// The attribute flags of a record batch.
struct BatchAttributes: OptionSet, Equatable, Sendable {
  let rawValue: UInt16

  /// The timestamps were set by the broker (LogAppendTime).
  static let logAppendTime = BatchAttributes(rawValue: 1 << 3)
  static let transactional = BatchAttributes(rawValue: 1 << 4)
  /// The batch contains a transaction marker and no records for consumers.
  static let control = BatchAttributes(rawValue: 1 << 5)
  static let hasDeleteHorizon = BatchAttributes(rawValue: 1 << 6)

  /// The compression type, stored in the lowest three bits.
  var compression: CompressionType? { CompressionType(rawValue: rawValue & 7) }

  init(rawValue: UInt16) { self.rawValue = rawValue }

  init(_ compression: CompressionType) { self.init(rawValue: compression.rawValue) }
}

/// Arithmetic on producer sequence numbers, which wrap around from `Int32.max` to 0.
enum SequenceNumber {
  static func advance(_ sequence: Int32, by count: Int32) -> Int32 {
    Int32((Int64(sequence) + Int64(count)) & Int64(Int32.max))
  }

  static func follows(_ next: Int32, _ last: Int32) -> Bool {
    Int64(next) == Int64(last) + 1 || next == 0 && last == Int32.max
  }
}
