import EngineAPI

/// A validated record batch from a producer, with offsets assigned by its partition.
///
/// The broker keeps the producer's bytes and changes only the offsets, the log append time and, if
/// the topic requires it, the compression.
///
/// **Source:** Kafka's `ProduceRequest.validateRecords` and `LogValidator`.
struct SentBatch {
  private(set) var bytes: [UInt8]
  private(set) var header: BatchHeader

  init(_ records: [UInt8], for log: PartitionLog, now: Int64) throws(EngineError) {
    bytes = records
    header = try Self.header(of: records)
    try Self.check(header, in: log)
    let settings = log.settings
    let (messages, maxTimestamp) = try Self.read(records, header, log, now: now)
    let wanted = settings.compression ?? header.attributes.compression ?? .none
    var attributes = header.attributes
    if settings.usesAppendTime { attributes.insert(.logAppendTime) }
    if wanted != header.attributes.compression {
      recompress(
        messages, wanted, attributes, at: log.endOffset, settings.usesAppendTime ? now : nil)
    } else {
      let latest = settings.usesAppendTime ? now : maxTimestamp
      updateHeader(baseOffset: log.endOffset, attributes, maxTimestamp: latest)
    }
    header = try Self.header(of: bytes)
    try log.checkBatch(sizeBytes: bytes.count)
  }

  private static func invalid(_ reason: String) -> EngineError {
    .kafka("InvalidRecordException", .constraint, reason)
  }

  private static func header(of records: [UInt8]) throws(EngineError) -> BatchHeader {
    guard let header = records.withUnsafeBytes({ BatchHeader($0) }) else {
      throw invalid("Produce requests must have one record batch per partition, of magic version 2")
    }
    guard header.sizeBytes == records.count else {
      throw header.sizeBytes < records.count
        ? invalid("Produce requests must have exactly one record batch per partition")
        : .corruptRecord("the batch has \(counted(records.count, "byte")) of \(header.sizeBytes)")
    }
    return header
  }

  private static func check(_ header: BatchHeader, in log: PartitionLog) throws(EngineError) {
    guard !header.isControl else { throw invalid("Clients can't write control records") }
    guard header.recordCount > 0, header.recordCount == header.lastOffsetDelta &+ 1 else {
      throw invalid(
        "A batch has \(counted(header.recordCount, "record")) but its offset range differs")
    }
    guard header.attributes.compression != nil else { throw .unknownCompression(header) }
    if let error = log.segmentSizeError(batchSizeBytes: header.sizeBytes) { throw error }
  }

  /// Validates every record in the batch.
  /// - Returns: the records, if they must be recompressed, and their largest timestamp.
  private static func read(
    _ bytes: [UInt8], _ header: BatchHeader, _ log: PartitionLog, now: Int64
  ) throws(EngineError) -> (messages: [Message], maxTimestamp: Int64) {
    let settings = log.settings
    let isRepacked =
      settings.compression != nil && settings.compression != header.attributes.compression
    let result = bytes.withUnsafeBytes { bytes -> Result<([Message], Int64), EngineError> in
      guard header.isIntact(in: bytes) else {
        return .failure(.corruptRecord("the batch's checksum does not match"))
      }
      do throws(EngineError) {
        return .success(
          try RecordCursor.withRecords(of: bytes, header) { (cursor) throws(EngineError) in
            var (messages, latest, next) = ([Message](), Int64(-1), header.baseOffset)
            while let record = try cursor.next() {
              guard record.offset == next else { throw invalid("The offsets have gaps") }
              next += 1
              try log.checkRecord(hasKey: record.key != nil, timestamp: record.timestamp, now: now)
              latest = max(latest, record.timestamp)
              if isRepacked { messages.append(record.message) }
            }
            return (messages, latest)
          })
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  private mutating func recompress(
    _ messages: [Message], _ compression: CompressionType, _ attributes: BatchAttributes,
    at offset: Int64, _ appendTime: Int64?
  ) {
    var builder = BatchBuilder(capacity: bytes.count)
    for var message in messages {
      if let appendTime { message.timestamp = appendTime }
      builder.append(message)
    }
    builder.compress(compression)
    builder.finish(
      BatchBuilder.Frame(
        baseOffset: offset,
        attributes: BatchAttributes(rawValue: attributes.rawValue & ~7 | compression.rawValue),
        producerID: header.producerID, producerEpoch: header.producerEpoch,
        baseSequence: header.baseSequence))
    bytes = Array(builder.bytes)
  }

  private mutating func updateHeader(
    baseOffset: Int64, _ attributes: BatchAttributes, maxTimestamp: Int64
  ) {
    let isSame = attributes == header.attributes && maxTimestamp == header.maxTimestamp
    bytes.withUnsafeMutableBytes { bytes in
      guard let base = bytes.baseAddress else { return }
      base.store(bigEndian: baseOffset, at: 0)
      base.store(bigEndian: Int32(0), at: 12)
      if isSame { return }
      base.store(bigEndian: attributes.rawValue, at: 21)
      base.store(bigEndian: maxTimestamp, at: 35)
      let body = UnsafeRawBufferPointer(rebasing: bytes[BatchHeader.checksumStart...])
      base.store(bigEndian: CRC32C.checksum(body), at: 17)
    }
  }
}
