import EngineAPI

/// The coordinator's state for one transactional ID.
struct TransactionState: Equatable, Sendable {
  /// The status of the ID's latest transaction. The raw values are Kafka's.
  enum Status: UInt8, Sendable {
    case empty = 0
    case ongoing, prepareCommit, prepareAbort, completeCommit, completeAbort

    /// The name that Kafka's tools print, such as `CompleteCommit`.
    var name: String {
      switch self {
      case .empty: "Empty"
      case .ongoing: "Ongoing"
      case .prepareCommit: "PrepareCommit"
      case .prepareAbort: "PrepareAbort"
      case .completeCommit: "CompleteCommit"
      case .completeAbort: "CompleteAbort"
      }
    }
  }

  var id: String
  var producerID: Int64
  var producerEpoch: Int16
  var timeoutMilliseconds: Int32
  var status = Status.empty
  /// The partitions that the open transaction has written to, in order.
  var partitions: [TopicPartition] = []
  var startMilliseconds: Int64 = -1
  var updateMilliseconds: Int64

  /// The time at which the open transaction times out; nil if none is open.
  var deadline: Int64? {
    status == .ongoing ? startMilliseconds + Int64(timeoutMilliseconds) : nil
  }
}

/// The encoding of a `__transaction_state` record.
///
/// | part | fields |
/// | --- | --- |
/// | key | version 0 (2), transactional ID |
/// | value | version 0 (2), producer ID (8), epoch (2), timeout (4), status (1), partitions, last update time (8), start time (8) |
///
/// **Source:** Kafka's TransactionLogKey and TransactionLogValue. **Differs:** partitions are a
/// flat list.
extension TransactionState {
  var message: Message {
    var key: [UInt8] = [0, 0]
    key.append(wire: id)
    var value: [UInt8] = [0, 0]
    value.append(bigEndian: producerID)
    value.append(bigEndian: producerEpoch)
    value.append(bigEndian: timeoutMilliseconds)
    value.append(status.rawValue)
    value.append(bigEndian: Int32(clamping: partitions.count))
    for partition in partitions {
      value.append(wire: partition.topic)
      value.append(bigEndian: Int32(clamping: partition.partition))
    }
    value.append(bigEndian: updateMilliseconds)
    value.append(bigEndian: startMilliseconds)
    return Message(timestamp: updateMilliseconds, key: key, value: value)
  }

  /// Decodes a record; nil for a tombstone.
  init?(_ record: RecordCursor.View) {
    guard let key = record.key, let value = record.value else { return nil }
    var keyReader = WireReader(key)
    var reader = WireReader(value)
    guard keyReader.number(Int16.self) == 0, let id = keyReader.text(),
      reader.number(Int16.self) == 0, let producerID = reader.number(Int64.self),
      let epoch = reader.number(Int16.self), let timeout = reader.number(Int32.self),
      let status = reader.number(UInt8.self).flatMap(Status.init(rawValue:)),
      let count = reader.number(Int32.self)
    else { return nil }
    var partitions: [TopicPartition] = []
    while partitions.count < count {
      guard let topic = reader.text(), let partition = reader.number(Int32.self) else { return nil }
      partitions.append(TopicPartition(topic, Int(partition)))
    }
    guard let update = reader.number(Int64.self), let start = reader.number(Int64.self) else {
      return nil
    }
    self.init(
      id: id, producerID: producerID, producerEpoch: epoch, timeoutMilliseconds: timeout,
      status: status, partitions: partitions, startMilliseconds: start, updateMilliseconds: update)
  }
}
