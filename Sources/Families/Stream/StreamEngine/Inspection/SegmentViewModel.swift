import DateTime
import EngineAPI

/// `\view stream.segment FILE [OFFSET]`: the byte layout of one batch in a segment.
struct SegmentViewModel: ViewModel {
  static let recordBytesShownMax = 48

  /// A byte range of the batch and its meaning.
  struct Field: Equatable, Sendable {
    var position: Int
    var bytes: [UInt8]
    var meaning: String
  }

  var file: String
  var partition: String
  var batchCount: Int
  var sizeBytes: Int
  var baseOffset: Int64
  var fields: [Field]

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "segment", subject: file,
        facts: [counted(batchCount, "batch", "batches"), "\(sizeBytes) B"],
        body: .page(BytePage(fields.map { .init(at: $0.position, $0.bytes, $0.meaning) })),
        claim: claim))
  }

  /// Explains that the broker can serve a batch without decoding its records.
  var claim: Claim? {
    guard !fields.isEmpty else { return nil }
    return Claim(
      "the batch header contains the offsets, timestamps and producer ID, so the broker "
        + "can serve a batch without decoding its records",
      .rule(source: "Kafka's documentation, 5.3.1 Record Batch"))
  }
}

extension SegmentViewModel {
  /// - Parameter offset: an offset within the batch to show; nil for the first batch.
  init(_ log: PartitionLog, segment number: Int, offset: Int64?) throws(EngineError) {
    let segment = log.segments[number]
    file = segment.fileName
    partition = log.name.description
    sizeBytes = segment.summary.sizeBytes
    baseOffset = segment.summary.baseOffset
    var (position, count) = (0, 0)
    var found: [Field] = []
    _ = try log.visitBatches(of: number, from: 0) { batch, header in
      if found.isEmpty, header.nextOffset > offset ?? 0 {
        found = Self.fields(of: batch, header, at: position)
      }
      position += header.sizeBytes
      count += 1
      return true
    }
    batchCount = count
    fields = found
  }

  private static func fields(
    of batch: UnsafeRawBufferPointer, _ header: BatchHeader, at position: Int
  ) -> [Field] {
    let parts: [(Int, String)] = [
      (8, "base offset \(header.baseOffset)"), (4, "\(header.sizeBytes - 12) bytes follow"),
      (4, "leader epoch"), (1, "magic 2"),
      (4, "crc32c \(Hexadecimal.text(of: header.checksum))"),
      (2, "attributes\(summary(of: header.attributes))"),
      (4, "last offset \(header.lastOffset)"),
      (8, "base timestamp \(InstantText.text(ofMilliseconds: max(0, header.baseTimestamp)))"),
      (8, "max timestamp"), (8, "producer \(header.producerID)"),
      (2, "epoch \(header.producerEpoch)"), (4, "sequence \(header.baseSequence)"),
      (4, counted(header.recordCount, "record")),
    ]
    var fields: [Field] = []
    var fieldOffset = 0
    for (size, meaning) in parts {
      fields.append(
        Field(
          position: position + fieldOffset, bytes: Array(batch[fieldOffset..<fieldOffset + size]),
          meaning: meaning))
      fieldOffset += size
    }
    let records = Array(batch[fieldOffset...].prefix(recordBytesShownMax))
    let cut =
      batch.count - fieldOffset > records.count
      ? ", \(counted(batch.count - fieldOffset, "byte"))" : ""
    if !records.isEmpty {
      fields.append(
        Field(position: position + fieldOffset, bytes: records, meaning: "records\(cut)"))
    }
    return fields
  }

  private static func summary(of attributes: BatchAttributes) -> String {
    let flags: [(BatchAttributes, String)] = [
      (.transactional, " transactional"), (.control, " control"),
      (.hasDeleteHorizon, " horizon"), (.logAppendTime, " append time"),
    ]
    let compression = attributes.compression.map { $0 == .none ? "" : " \($0.name)" } ?? ""
    return compression + flags.filter { attributes.contains($0.0) }.map(\.1).joined()
  }
}
