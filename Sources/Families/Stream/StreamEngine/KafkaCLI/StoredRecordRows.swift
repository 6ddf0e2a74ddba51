import DateTime
import EngineAPI

/// Every record in a range of a log's files, with its batch. Unlike a consumer, it shows
/// transaction markers, records before the log start offset, and batches that compaction emptied.
///
/// **Source:** Kafka's `DumpLogSegments.dumpLog`.
final class StoredRecordRows: RowSource {
  private struct Row {
    var header: BatchHeader
    var type: String
    var message: Message?
  }

  private static let batchRowCount = 1024

  let columns: [Column]
  let tag: String? = nil
  let notices: [Notice] = []
  private let partition: Int
  private let hasHeaders: Bool
  private var rows: ArraySlice<Row>

  init(_ log: PartitionLog, from start: Int64, to end: Int64, _ budget: StatementBudget)
    throws(EngineError)
  {
    var rows: [Row] = []
    try log.visitBatches(from: start) { (batch, header) throws(EngineError) in
      guard header.baseOffset < end else { return false }
      let type = header.typeName(of: batch)
      if header.recordCount == 0 { rows.append(Row(header: header, type: type)) }
      try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
        while var message = try cursor.next()?.message {
          try budget.charge(256 + message.sizeBytes)
          if header.isControl { (message.key, message.value) = (nil, nil) }
          rows.append(Row(header: header, type: type, message: message))
        }
      }
      return true
    }
    self.rows = rows[...]
    partition = log.id.partition
    hasHeaders = rows.contains { $0.message?.headers.isEmpty == false }
    let numbers = ["base", "producer", "sequence"].map { Column($0, type: "int64", kind: .number) }
    columns =
      LogRows.columns(hasHeaders: hasHeaders) + numbers + [
        Column("type", type: "string", kind: .text)
      ]
  }

  func nextBatch() throws(EngineError) -> RowBatch? {
    guard !rows.isEmpty else { return nil }
    var batch = RowBatch(columnCount: columns.count)
    while batch.rowCount < Self.batchRowCount, let row = rows.popFirst() {
      let (header, message) = (row.header, row.message)
      batch.append(String(partition))
      batch.append(message.map { String($0.offset) })
      batch.append(message.map { InstantText.text(ofMilliseconds: $0.timestamp) })
      batch.append(message?.key)
      batch.append(message?.value)
      if hasHeaders { batch.append(LogRows.text(message?.headers ?? [])) }
      batch.append(String(header.baseOffset))
      batch.append(String(header.producerID))
      let delta = (message?.offset ?? header.baseOffset) - header.baseOffset
      let sequence = (Int64(header.baseSequence) + delta) & Int64(Int32.max)
      batch.append(String(header.baseSequence < 0 ? -1 : sequence))
      batch.append(row.type)
    }
    return batch
  }
}

extension BatchHeader {
  /// `plain`, `transactional`, or the outcome in a transaction marker.
  func typeName(of batch: UnsafeRawBufferPointer) -> String {
    guard isControl else { return isTransactional ? "transactional" : "plain" }
    return TransactionMarker(batch: batch, self).map { $0.isCommit ? "COMMIT" : "ABORT" } ?? "-"
  }
}
