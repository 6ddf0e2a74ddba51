import EngineAPI
import Storage

/// A producer ID and its epoch.
struct ProducerIdentity: Equatable, Sendable {
  var id: Int64
  var epoch: Int16
}

/// Records to append to one partition, with their batch attributes.
struct OutgoingBatch {
  var messages: [Message]
  /// The producer's identity; nil if the producer is not idempotent.
  var producer: ProducerIdentity?
  var baseSequence: Int32 = -1
  var isTransactional = false
  var compression = CompressionType.none
}

/// The partition and offsets assigned to a batch.
struct AppendResult: Equatable {
  var partition: Int
  var baseOffset: Int64
  var lastOffset: Int64
  /// Whether the batch is a retry of one that is already in the log.
  var isDuplicate = false
}

/// Validation of produced records, whether a driver, a command, a tool or a query sends them.
///
/// **Source:** Kafka's `LogValidator` and `UnifiedLog.analyzeAndValidateRecords`.
extension PartitionLog {
  func checkRecord(hasKey: Bool, timestamp: Int64, now: Int64) throws(EngineError) {
    guard id.topicNumber >= StreamTopic.firstNumber else { throw .readOnlyInternalTopic }
    guard hasKey || !settings.isCompacted else {
      throw .kafka(
        "InvalidRecordException", .constraint,
        "Compacted topic cannot accept message without key in topic partition \(name).",
        hint: "Give every record a key, as in `produce \(name.topic) key=K VALUE`.")
    }
    try settings.check(timestamp: timestamp, now: now)
  }

  func segmentSizeError(batchSizeBytes: Int) -> EngineError? {
    guard batchSizeBytes > settings.segmentSizeBytes else { return nil }
    return .kafka(
      "RecordBatchTooLargeException", .limit,
      "The batch is larger than a segment of \(name.topic) "
        + "(segment.bytes=\(settings.segmentSizeBytes))",
      hint: "Send smaller batches, or raise the topic's segment.bytes.")
  }

  func checkBatch(sizeBytes: Int) throws(EngineError) {
    guard sizeBytes <= settings.maxMessageSizeBytes else {
      throw .recordTooLarge(sizeBytes, limit: settings.maxMessageSizeBytes)
    }
  }
}

/// Appends produced records.
extension Broker {
  /// Batches of at least this size bypass the WAL, so that they are not written twice.
  static let directBatchSizeBytes = 64 << 10

  /// Builds a record batch for a partition.
  func batch(_ outgoing: OutgoingBatch, for partition: PartitionLog) throws(EngineError) -> [UInt8]
  {
    let settings = partition.settings
    var builder = BatchBuilder(
      capacity: outgoing.messages.reduce(BatchHeader.headerSizeBytes + 64) {
        $0 + $1.sizeBytes + 16
      })
    for var message in outgoing.messages {
      try partition.checkRecord(hasKey: message.key != nil, timestamp: message.timestamp, now: now)
      if settings.usesAppendTime { message.timestamp = now }
      builder.append(message)
    }
    let compression = settings.compression ?? outgoing.compression
    var attributes = BatchAttributes(compression)
    if settings.usesAppendTime { attributes.insert(.logAppendTime) }
    if outgoing.isTransactional { attributes.insert(.transactional) }
    builder.compress(compression)
    try partition.checkBatch(sizeBytes: builder.sizeBytes)
    if let error = partition.segmentSizeError(batchSizeBytes: builder.sizeBytes) {
      try environment.strictness.refuse(error)
    }
    builder.finish(
      BatchBuilder.Frame(
        baseOffset: partition.endOffset, attributes: attributes,
        producerID: outgoing.producer?.id ?? -1, producerEpoch: outgoing.producer?.epoch ?? -1,
        baseSequence: outgoing.baseSequence))
    return Array(builder.bytes)
  }

  /// Adds a batch to a statement's change set.
  /// - Returns: the offsets that the batch will get, or its existing offsets if it is a duplicate.
  func stage(
    _ outgoing: OutgoingBatch, for partition: PartitionLog, in set: inout ChangeSet
  ) throws(EngineError) -> AppendResult {
    try partition.checkLeader()
    let batch = try batch(outgoing, for: partition)
    guard let header = batch.withUnsafeBytes({ BatchHeader($0) }) else {
      throw .corruptRecord("the batch can't be written")
    }
    if header.hasProducer,
      case .duplicate(let offset) = try partition.producers.verdict(
        on: header, in: partition.name)
    {
      return AppendResult(
        partition: partition.id.partition, baseOffset: offset,
        lastOffset: offset + Int64(header.lastOffsetDelta), isDuplicate: true)
    }
    try stage(batch, header, for: partition, in: &set)
    return AppendResult(
      partition: partition.id.partition, baseOffset: header.baseOffset,
      lastOffset: header.lastOffset)
  }

  /// Stages an encoded batch, rolling the active segment first if it is full.
  func stage(
    _ batch: [UInt8], _ header: BatchHeader, for partition: PartitionLog, in set: inout ChangeSet
  ) throws(EngineError) {
    var batch = batch
    try partition.stamp(&batch)
    try stageUnchanged(batch, header, for: partition, in: &set)
  }

  /// Adds a batch that already has its leader epoch.
  func stageUnchanged(
    _ batch: [UInt8], _ header: BatchHeader, for partition: PartitionLog, in set: inout ChangeSet
  ) throws(EngineError) {
    do throws(DiskError) { try partition.prepare() } catch { throw .storage(.device(error)) }
    if partition.needsRoll(adding: batch.count, timestamp: header.maxTimestamp) {
      try seal(partition)
      set.add(.rolled(partition.id, closed: partition.active.summary))
      (partition.replica?.broker?.broker ?? self).rolledPartitions.append(partition.id)
    }
    set.add(.appended(partition.id, batch))
  }

  /// Stages broker-generated records for an internal topic.
  func stage(
    _ messages: [Message], for partition: PartitionLog?, in set: inout ChangeSet,
    producer: ProducerIdentity? = nil
  ) throws(EngineError) {
    guard let partition, !messages.isEmpty else { return }
    var builder = BatchBuilder()
    for message in messages { builder.append(message) }
    builder.finish(
      BatchBuilder.Frame(
        baseOffset: partition.endOffset, attributes: producer == nil ? [] : .transactional,
        producerID: producer?.id ?? -1, producerEpoch: producer?.epoch ?? -1))
    let batch = Array(builder.bytes)
    guard let header = batch.withUnsafeBytes({ BatchHeader($0) }) else { return }
    try stage(batch, header, for: partition, in: &set)
  }

  /// Stages a transaction's commit or abort marker for a partition.
  /// - Returns: the marker's offset.
  @discardableResult
  func stage(
    _ marker: TransactionMarker, of producer: ProducerIdentity, for partition: PartitionLog,
    in set: inout ChangeSet
  ) throws(EngineError) -> Int64 {
    try partition.producers.checkMarker(
      marker, producerID: producer.id, epoch: producer.epoch, in: partition.name)
    let batch = marker.batch(
      at: partition.endOffset, producerID: producer.id, producerEpoch: producer.epoch,
      timestamp: now)
    guard let header = batch.withUnsafeBytes({ BatchHeader($0) }) else { return -1 }
    try stage(batch, header, for: partition, in: &set)
    return header.baseOffset
  }

  // MARK: - Topics

  /// Stages the creation of a topic. The topic exists once the set is committed.
  /// - Parameter number: the topic's number, needed when one set creates several topics.
  func newTopic(
    _ name: String, partitionCount: Int, configuration: [ConfigurationChange], number: Int? = nil,
    in set: inout ChangeSet
  ) throws(EngineError) -> StreamTopic {
    try StreamTopic.checkName(name)
    guard topics[name] == nil else {
      throw .kafka(
        "TopicExistsException", .conflict, "Topic '\(name)' already exists.",
        hint: "`topic describe \(name)` shows it")
    }
    if let twin = namesByMetricName[StreamTopic.metricName(of: name)]?.min() {
      throw .kafka(
        "InvalidTopicException", .conflict,
        "Topic '\(name)' collides with existing topics: \(twin)")
    }
    guard partitionCount > 0 else {
      throw .kafka(
        "InvalidPartitionsException", .constraint, "Number of partitions must be larger than 0.")
    }
    guard partitionCount <= StreamTopic.partitionCountMax else {
      throw .kafka(
        "InvalidPartitionsException", .limit,
        "Loupe allows at most \(StreamTopic.partitionCountMax) partitions per topic")
    }
    let record = Change.TopicRecord(
      number: number ?? nextTopicNumber, name: name, partitionCount: partitionCount,
      configuration: configuration, createdMilliseconds: now)
    let topic = topic(record)
    try topic.settings.checkConsistency()
    set.add(topic, record)
    return topic
  }
}
