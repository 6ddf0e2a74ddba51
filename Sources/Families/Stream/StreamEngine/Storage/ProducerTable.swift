import EngineAPI

/// A partition's producer state, used to reject duplicate and out-of-order batches and to track
/// open transactions.
///
/// Invariants:
/// 1. Each producer's last ``batchCountMax`` batches are retained. A retry of one of them is
///    detected as a duplicate; an older batch is out of order.
/// 2. A producer's epoch never decreases.
///
/// **Source:** Kafka's `ProducerStateManager`, `ProducerAppendInfo` and `ProducerStateEntry`.
struct ProducerTable: Equatable, Sendable {
  static let batchCountMax = 5
  /// The value of `producer.id.expiration.ms`.
  static let expirationMilliseconds: Int64 = 86_400_000
  /// The number of expired producers to keep. Expiry uses record timestamps, so an active producer
  /// that sends old records looks expired, and its retries must still be detected.
  static let expiredCountMax = 1000

  /// The sequence numbers and offsets of an appended batch.
  struct Batch: Equatable, Sendable {
    var firstSequence: Int32
    var lastSequence: Int32
    var baseOffset: Int64
    var lastOffset: Int64
  }

  struct Entry: Equatable, Sendable {
    var epoch: Int16 = -1
    var coordinatorEpoch: Int32 = -1
    /// The producer's most recent batches, oldest first.
    var batches: [Batch] = []
    /// The first offset of the producer's open transaction; nil if it has none.
    var transactionStart: Int64?
    var lastTimestamp: Int64 = -1
  }

  /// The result of checking a batch against the producer state.
  enum Verdict: Equatable {
    case fresh
    /// The batch is already in the log, at this base offset.
    case duplicate(of: Int64)
  }

  private(set) var entries: [Int64: Entry] = [:]
  /// The first offset of each open transaction, keyed by producer ID.
  private var transactionStarts: [Int64: Int64] = [:]

  /// The first offset of the earliest open transaction; nil if there is none.
  var firstUnstableOffset: Int64? { transactionStarts.values.min() }

  /// Returns a producer's state; nil if it has expired, after a day without records and with no
  /// open transaction.
  func entry(of producerID: Int64, now: Int64) -> Entry? {
    guard let entry = entries[producerID] else { return nil }
    let isExpired =
      entry.transactionStart == nil
      && entry.lastTimestamp.later(by: Self.expirationMilliseconds) <= now
    return isExpired ? nil : entry
  }

  /// Checks a batch's epoch and sequence numbers, and detects duplicates.
  func verdict(on header: BatchHeader, in log: TopicPartition) throws(EngineError) -> Verdict {
    guard let entry = entries[header.producerID] else { return .fresh }
    if entry.epoch == header.producerEpoch,
      let twin = entry.batches.last(where: {
        $0.firstSequence == header.baseSequence && $0.lastSequence == header.lastSequence
      })
    {
      return .duplicate(of: twin.baseOffset)
    }
    try checkEpoch(header.producerID, header.producerEpoch, entry, log)
    try checkSequence(header, entry, log)
    if entry.transactionStart != nil, !header.isTransactional {
      throw .invalidTransactionState(
        "Expected transactional write from producer \(header.producerID)")
    }
    return .fresh
  }

  private func checkEpoch(
    _ producerID: Int64, _ epoch: Int16, _ entry: Entry, _ log: TopicPartition
  ) throws(EngineError) {
    guard epoch < entry.epoch else { return }
    throw .invalidProducerEpoch(
      "Epoch of producer \(producerID) in \(log) is \(epoch), which is smaller than the last seen "
        + "epoch \(entry.epoch)")
  }

  private func checkSequence(_ header: BatchHeader, _ entry: Entry, _ log: TopicPartition)
    throws(EngineError)
  {
    let sequence = header.baseSequence
    if header.producerEpoch != entry.epoch {
      guard sequence != 0, entry.epoch != -1 else { return }
      throw .outOfOrderSequence(
        "Invalid sequence number for new epoch of producer \(header.producerID) in partition "
          + "\(log): \(header.producerEpoch) (request epoch), \(sequence) (seq. number), "
          + "\(entry.epoch) (current producer epoch)")
    }
    let last = entry.batches.last?.lastSequence ?? -1
    guard !SequenceNumber.follows(sequence, last) else { return }
    throw .outOfOrderSequence(
      "Out of order sequence number for producer \(header.producerID) in partition \(log): "
        + "\(sequence) (incoming seq. number), \(last) (current end sequence number)")
  }

  /// Validates a transaction marker's producer epoch and coordinator epoch.
  func checkMarker(
    _ marker: TransactionMarker, producerID: Int64, epoch: Int16, in log: TopicPartition
  ) throws(EngineError) {
    guard let entry = entries[producerID] else { return }
    try checkEpoch(producerID, epoch, entry, log)
    guard marker.coordinatorEpoch < entry.coordinatorEpoch else { return }
    throw .coordinatorFenced(
      "Invalid coordinator epoch for producerId \(producerID) in partition \(log): "
        + "\(marker.coordinatorEpoch) (zombie), \(entry.coordinatorEpoch) (current)")
  }

  /// Updates the producer state after a batch is appended.
  mutating func recordAppend(_ header: BatchHeader) {
    guard header.hasProducer, !header.isControl else { return }
    var entry = entries[header.producerID] ?? Entry()
    if entry.epoch != header.producerEpoch {
      entry.epoch = header.producerEpoch
      entry.batches.removeAll()
    }
    if entry.batches.count == Self.batchCountMax { entry.batches.removeFirst() }
    entry.batches.append(
      Batch(
        firstSequence: header.baseSequence, lastSequence: header.lastSequence,
        baseOffset: header.baseOffset, lastOffset: header.lastOffset))
    entry.lastTimestamp = max(entry.lastTimestamp, header.maxTimestamp)
    if header.isTransactional, entry.transactionStart == nil {
      entry.transactionStart = header.baseOffset
      transactionStarts[header.producerID] = header.baseOffset
    }
    entries[header.producerID] = entry
  }

  /// Updates the producer state after a transaction marker is appended.
  /// - Returns: the transaction, if it was aborted and had records.
  mutating func recordAppend(_ marker: TransactionMarker, _ header: BatchHeader)
    -> AbortedTransaction?
  {
    var entry = entries[header.producerID] ?? Entry()
    if entry.epoch != header.producerEpoch {
      entry.epoch = header.producerEpoch
      entry.batches.removeAll()
    }
    entry.coordinatorEpoch = marker.coordinatorEpoch
    entry.lastTimestamp = max(entry.lastTimestamp, header.maxTimestamp)
    let start = entry.transactionStart
    entry.transactionStart = nil
    entries[header.producerID] = entry
    transactionStarts[header.producerID] = nil
    guard let start, !marker.isCommit else { return nil }
    return AbortedTransaction(
      producerID: header.producerID, firstOffset: start, lastOffset: header.baseOffset)
  }

  /// Sets a producer's state directly, as restoring a producer snapshot does.
  mutating func set(_ producerID: Int64, _ entry: Entry) {
    entries[producerID] = entry
    transactionStarts[producerID] = entry.transactionStart
  }

  /// Removes the expired producers, except those that appended most recently.
  mutating func removeExpired(now: Int64) {
    let expired = entries.filter { entry(of: $0.key, now: now) == nil }
      .map { (offset: $0.value.batches.last?.lastOffset ?? -1, id: $0.key) }
    for (_, id) in expired.sorted(by: >).dropFirst(Self.expiredCountMax) { entries[id] = nil }
  }
}

/// The offset range in which a `read_committed` consumer skips one producer's records.
struct AbortedTransaction: Equatable, Sendable {
  var producerID: Int64
  var firstOffset: Int64
  /// The offset of the abort marker.
  var lastOffset: Int64
}

extension ProducerTable {
  func encode(to output: inout [UInt8]) {
    output.append(list: entries.sorted { $0.key < $1.key }) { output, item in
      output.append(number: item.key)
      output.append(number: item.value.epoch)
      output.append(number: item.value.coordinatorEpoch)
      output.append(list: item.value.batches) { output, batch in
        output.append(number: batch.firstSequence)
        output.append(number: batch.lastSequence)
        output.append(number: batch.baseOffset)
        output.append(number: batch.lastOffset)
      }
      output.append(optional: item.value.transactionStart) { $0.append(number: $1) }
      output.append(number: item.value.lastTimestamp)
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    let items = try reader.list { (reader) throws(RecordError) -> (Int64, Entry) in
      let producerID = try reader.number(Int64.self)
      var entry = Entry()
      entry.epoch = try reader.number()
      entry.coordinatorEpoch = try reader.number()
      entry.batches = try reader.list { (reader) throws(RecordError) in
        Batch(
          firstSequence: try reader.number(), lastSequence: try reader.number(),
          baseOffset: try reader.number(), lastOffset: try reader.number())
      }
      entry.transactionStart = try reader.optional { (reader) throws(RecordError) in
        try reader.number(Int64.self)
      }
      entry.lastTimestamp = try reader.number()
      return (producerID, entry)
    }
    for (producerID, entry) in items { set(producerID, entry) }
  }
}
