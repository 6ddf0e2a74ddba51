import Compression
import EngineAPI

/// Converts between record batches and message sets, the format of Produce before version 3 and of
/// Fetch before version 4.
///
///     message   offset 8 │ size 4 │ CRC32 4 │ magic 1 │ attributes 1 │ timestamp 8 │ key │ value
///
/// Magic 0 has no timestamp. A compressed message set is the value of one wrapper message.
///
/// **Source:** Kafka 3.7's documentation, "Old Message Format"; `RecordsUtil.downConvert`.
/// **Differs:** messages for consumers are never compressed. A message without a timestamp gets the
/// broker's time, because retention has no file modification time to fall back on.
enum MessageSet {
  private static let entry = WireSchema("offset:i8 message:d")
  private static let message = WireSchema(
    "checksum:i4 magic:i1 attributes:i1 timestamp:i8@1=-1 key:d? value:d?")
  private static let logAppendTime: Int64 = 8

  static func isMessageSet(_ bytes: [UInt8]) -> Bool {
    bytes.count > 16 && bytes[16] < BatchHeader.magic
  }

  /// Converts a message set to one record batch, keeping the producer's codec.
  static func batch(from bytes: [UInt8], now: Int64, budget: StatementBudget) throws(EngineError)
    -> [UInt8]
  {
    var builder = BatchBuilder(capacity: bytes.count)
    var codec = CompressionType.none
    for outer in try messages(in: bytes) {
      var plain = [outer]
      if outer.integer("attributes") & 7 != 0 {
        (codec, plain) = try unwrap(outer)
      }
      try budget.charge(plain.reduce(0) { $0 + $1.bytes("value").count + 64 })
      for fields in plain {
        func nullable(_ name: String) -> [UInt8]? {
          fields.value[name] == .null ? nil : fields.bytes(name)
        }
        let time = fields.integer("timestamp")
        builder.append(
          Message(
            timestamp: time == -1 ? now : time, key: nullable("key"), value: nullable("value")))
      }
      guard builder.sizeBytes <= CompressionType.decompressedSizeBytesMax else {
        throw .kafka("RecordTooLargeException", .limit, "The message set is too large")
      }
    }
    builder.compress(codec)
    builder.finish(BatchBuilder.Frame(baseOffset: 0, attributes: BatchAttributes(codec)))
    return Array(builder.bytes)
  }

  private static func unwrap(_ wrapper: MessageFields) throws(EngineError)
    -> (CompressionType, [MessageFields])
  {
    let number = UInt16(wrapper.integer("attributes") & 7)
    // With magic 0, clients write LZ4 frames with an incorrect header checksum (KIP-57).
    guard let codec = CompressionType(rawValue: number), codec != .zstd,
      codec != .lz4 || wrapper.integer("magic") > 0
    else {
      throw .kafka(
        "UnsupportedCompressionTypeException", .unsupported,
        "Compression type \(number) is not supported in this message format")
    }
    guard let bytes = wrapper.bytes("value").withUnsafeBytes({ try? codec.decompress($0) }) else {
      throw .corruptRecord("a \(codec.name) message cannot be decompressed")
    }
    let inner = try messages(in: bytes)
    guard inner.allSatisfy({ $0.integer("attributes") & 7 == 0 }) else {
      throw .corruptRecord("a compressed message contains another one")
    }
    return (codec, inner)
  }

  private static func messages(in bytes: [UInt8]) throws(EngineError) -> [MessageFields] {
    var reader = MessageReader(bytes[...], WireForm(version: 0))
    var found: [MessageFields] = []
    while !reader.rest.isEmpty {
      guard let body = try? reader.message(entry).bytes("message"), body.count > 4, body[4] <= 1
      else { throw .corruptRecord("a message is truncated or has an unknown format") }
      var inner = MessageReader(body[...], WireForm(version: Int(body[4])))
      guard let fields = try? inner.message(message), inner.rest.isEmpty,
        body.starts(with: checksum(of: body))
      else { throw .corruptRecord("a message's size or checksum does not match") }
      found.append(fields)
    }
    return found
  }

  private static func checksum(of message: [UInt8]) -> [UInt8] {
    var checksum = CRC32()
    checksum.add(message.dropFirst(4))
    return BigEndian.bytes(checksum.value)
  }

  /// The records of a batch from an offset on, without their headers. A marker yields nothing.
  static func bytes(
    of batch: UnsafeRawBufferPointer, _ header: BatchHeader, from offset: Int64, magic: Int
  ) throws(EngineError) -> [UInt8] {
    guard !header.isControl else { return [] }
    guard header.attributes.compression != .zstd else {
      throw .kafka(
        "UnsupportedCompressionTypeException", .unsupported,
        "Down-conversion of zstandard-compressed batches is not supported")
    }
    let attributes = magic > 0 && header.attributes.contains(.logAppendTime) ? logAppendTime : 0
    var output: [UInt8] = []
    try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
      while let record = try cursor.next() {
        guard record.offset >= offset else { continue }
        var writer = MessageWriter(WireForm(version: magic))
        let fields: Value = [
          "magic": .number(magic), "attributes": .int64(attributes),
          "timestamp": .int64(record.timestamp),
          "key": record.key.map { .bytes(Array($0)) } ?? .null,
          "value": record.value.map { .bytes(Array($0)) } ?? .null,
        ]
        writer.write(fields, message)
        output.append(bigEndian: record.offset)
        output.append(wireBytes: checksum(of: writer.bytes) + writer.bytes.dropFirst(4))
      }
    }
    return output
  }
}
