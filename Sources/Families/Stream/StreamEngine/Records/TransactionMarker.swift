import EngineAPI

/// A commit or abort marker: a control batch with one record that ends a transaction in a
/// partition.
///
/// | part | bytes |
/// | --- | --- |
/// | key | version 0 (2), type (2): 0 aborted, 1 committed |
/// | value | version 0 (2), epoch of the coordinator (4) |
///
/// **Source:** Kafka's documentation, 5.3.1.1 "Control Batches"; EndTxnMarker.
struct TransactionMarker: Equatable, Sendable {
  var isCommit: Bool
  var coordinatorEpoch: Int32 = 0

  private var message: Message {
    var value: [UInt8] = [0, 0]
    value.append(bigEndian: coordinatorEpoch)
    return Message(timestamp: 0, key: [0, 0, 0, isCommit ? 1 : 0], value: value)
  }

  /// Encodes the marker as a complete control batch.
  func batch(
    at offset: Int64, producerID: Int64, producerEpoch: Int16, timestamp: Int64
  ) -> [UInt8] {
    var builder = BatchBuilder()
    var message = message
    message.timestamp = timestamp
    builder.append(message)
    builder.finish(
      BatchBuilder.Frame(
        baseOffset: offset, attributes: [.control, .transactional], producerID: producerID,
        producerEpoch: producerEpoch))
    return Array(builder.bytes)
  }

  init(isCommit: Bool, coordinatorEpoch: Int32 = 0) {
    self.isCommit = isCommit
    self.coordinatorEpoch = coordinatorEpoch
  }

  /// Reads the record of a control batch.
  init?(_ record: RecordCursor.View) {
    guard let key = record.key, key.count >= 4, let value = record.value, value.count >= 6,
      let start = value.baseAddress
    else { return nil }
    isCommit = key[3] == 1
    coordinatorEpoch = start.bigEndian(at: 2)
  }

  /// Decodes a control batch; nil if compaction has removed its record.
  init?(batch: UnsafeRawBufferPointer, _ header: BatchHeader) {
    do throws(EngineError) {
      let record = try RecordCursor.withRecords(of: batch, header) {
        (cursor) throws(EngineError) in try cursor.next().flatMap(TransactionMarker.init)
      }
      guard let record else { return nil }
      self = record
    } catch { return nil }
  }
}
