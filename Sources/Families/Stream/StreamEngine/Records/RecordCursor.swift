import Compression
import EngineAPI

/// Iterates over the records of one batch without copying them.
struct RecordCursor {
  /// A borrowed record. Its pointers are valid only as long as the batch is.
  struct View {
    var offset: Int64
    var timestamp: Int64
    var key: UnsafeRawBufferPointer?
    var value: UnsafeRawBufferPointer?
    /// The encoded record headers, including their count.
    var headers: UnsafeRawBufferPointer

    /// An owned copy of the record.
    var message: Message {
      Message(
        offset: offset, timestamp: timestamp, key: key.map { Array($0) },
        value: value.map { Array($0) }, headers: RecordCursor.headers(in: headers))
    }
  }

  private let bytes: UnsafeRawBufferPointer
  private let baseOffset: Int64
  private let baseTimestamp: Int64
  /// The broker's append time, if it overrides the timestamps of all records.
  private let appendTime: Int64?
  private var position = 0
  private var remainingCount: Int32

  /// - Parameter records: the decompressed bytes after the batch header.
  private init(_ header: BatchHeader, records: UnsafeRawBufferPointer) {
    bytes = records
    baseOffset = header.baseOffset
    baseTimestamp = header.baseTimestamp
    appendTime = header.attributes.contains(.logAppendTime) ? header.maxTimestamp : nil
    remainingCount = header.recordCount
  }

  /// Calls `body` with a cursor over a batch, decompressing the batch if necessary.
  /// - Throws: `CorruptRecordException` or `RecordTooLargeException` if decompression fails.
  static func withRecords<Result>(
    of batch: UnsafeRawBufferPointer, _ header: BatchHeader,
    _ body: (inout RecordCursor) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let records = UnsafeRawBufferPointer(
      rebasing: batch[BatchHeader.headerSizeBytes..<header.sizeBytes])
    guard header.attributes.compression != CompressionType.none, header.recordCount > 0 else {
      var cursor = RecordCursor(header, records: records)
      return try body(&cursor)
    }
    let decompressed = try decompress(records, header)
    let result = decompressed.withUnsafeBytes { bytes -> Swift.Result<Result, EngineError> in
      var cursor = RecordCursor(header, records: bytes)
      do throws(EngineError) { return .success(try body(&cursor)) } catch { return .failure(error) }
    }
    return try result.get()
  }

  private static func decompress(_ records: UnsafeRawBufferPointer, _ header: BatchHeader)
    throws(EngineError) -> [UInt8]
  {
    guard let type = header.attributes.compression else { throw .unknownCompression(header) }
    do throws(DecompressionError) { return try type.decompress(records) } catch {
      let reason = "the \(type.name) batch at offset \(header.baseOffset) \(error)"
      if error == .corrupt || error == .truncated { throw .corruptRecord(reason) }
      throw .kafka("RecordTooLargeException", .limit, reason)
    }
  }

  /// Returns the next record; nil after the last one.
  mutating func next() throws(EngineError) -> View? {
    guard remainingCount > 0 else { return nil }
    remainingCount -= 1
    guard let size = number(), size > 0, size <= bytes.count - position else {
      throw corruptionError
    }
    let end = position + Int(size)
    position += 1
    guard let timestampDelta = number(), let offsetDelta = number(),
      let key = nullableBytes(before: end),
      let value = nullableBytes(before: end), position <= end
    else { throw corruptionError }
    let headers = UnsafeRawBufferPointer(rebasing: bytes[position..<end])
    position = end
    return View(
      offset: baseOffset &+ offsetDelta, timestamp: appendTime ?? baseTimestamp &+ timestampDelta,
      key: key.bytes, value: value.bytes, headers: headers)
  }

  private var corruptionError: EngineError {
    .corruptRecord("a record after offset \(baseOffset) can't be read")
  }

  @inline(__always)
  private mutating func number() -> Int64? {
    guard position < bytes.count else { return nil }
    let first = bytes[position]
    if first < 0x80 {
      position += 1
      return Int64(first >> 1) ^ -Int64(first & 1)
    }
    // Fast path for two-byte varints, which covers most sizes and offset deltas.
    if position + 1 < bytes.count, bytes[position + 1] < 0x80 {
      let number = Int64(first & 0x7F) | Int64(bytes[position + 1]) << 7
      position += 2
      return number >> 1 ^ -(number & 1)
    }
    return Varint.readSigned(bytes, at: &position)
  }

  /// A nullable byte string. The wrapper distinguishes a null value from a decoding failure.
  private struct NullableBytes {
    var bytes: UnsafeRawBufferPointer?
  }

  @inline(__always)
  private mutating func nullableBytes(before end: Int) -> NullableBytes? {
    guard let size = number() else { return nil }
    if size < 0 { return NullableBytes(bytes: nil) }
    guard size <= end - position else { return nil }
    defer { position += Int(size) }
    return NullableBytes(
      bytes: UnsafeRawBufferPointer(rebasing: bytes[position..<position + Int(size)]))
  }

  private static func headers(in bytes: UnsafeRawBufferPointer) -> [Message.Header] {
    var offset = 0
    var headers: [Message.Header] = []
    guard let count = Varint.readSigned(bytes, at: &offset), count > 0 else { return [] }
    while headers.count < count, let name = nullableBytes(bytes, &offset) {
      let value = nullableBytes(bytes, &offset)
      headers.append(
        Message.Header(name: String(decoding: name, as: UTF8.self), value: value.map { Array($0) }))
    }
    return headers
  }

  private static func nullableBytes(
    _ bytes: UnsafeRawBufferPointer, _ offset: inout Int
  ) -> UnsafeRawBufferPointer? {
    guard let size = Varint.readSigned(bytes, at: &offset), size >= 0,
      size <= bytes.count - offset
    else { return nil }
    defer { offset += Int(size) }
    return UnsafeRawBufferPointer(rebasing: bytes[offset..<offset + Int(size)])
  }
}
