import EngineAPI

/// The send path: builds batches, assigns sequence numbers, and adds them to an open transaction.
extension StreamSession {
  /// The records to send to one partition.
  struct PartitionRecords {
    var log: PartitionLog
    var messages: [Message]

    var sizeBytes: Int { messages.reduce(0) { $0 + $1.sizeBytes } }
  }

  /// The producer settings that control how records are sent.
  struct DeliveryOptions {
    var acks = "all"
    var isIdempotent = true
    var compression = CompressionType.none
    var batchSizeBytes = 16_384

    /// Whether records are acknowledged only once they are durable (`acks=all`).
    var isSynced: Bool { acks == "all" || acks == "-1" }
  }

  /// Sends records atomically, unless there are so many that they need several batches.
  /// - Parameter set: changes to commit first, atomically with the records.
  /// - Returns: the partition and offsets of each element of `shipments`.
  @discardableResult
  func send(
    _ shipments: [PartitionRecords], _ delivery: DeliveryOptions, with set: ChangeSet = ChangeSet()
  ) throws(EngineError) -> [AppendResult] {
    var set = set
    // Buffered records were produced earlier, so they come first in their partitions.
    try sendPending { batch in shipments.contains { $0.log.name == batch.partition } }
    try requireReplicas(of: shipments, delivery)
    // Validate everything first: a large send uses several batches, and none may be stored if one
    // is invalid.
    for shipment in shipments {
      for message in shipment.messages {
        try shipment.log.checkRecord(
          hasKey: message.key != nil, timestamp: message.timestamp, now: engine.now)
      }
    }
    if let last = shipments.last { engine.broker.focus.write(to: last.log.id) }
    let producer = try producerIdentity(delivery, in: &set)
    if self.producer.isInTransaction, let producer {
      try engine.broker.joinDurably(shipments.map(\.log.name), of: producer)
      try engine.broker.addPartitions(shipments.map(\.log.name), of: producer, in: &set)
    }
    let size = shipments.reduce(0) { $0 + $1.sizeBytes }
    if size >= Broker.directBatchSizeBytes {
      try engine.broker.commit(set)
      if let producer { self.producer.identity = producer }
      return try shipments.map { (shipment) throws(EngineError) in
        try sendMany(shipment, delivery, producer)
      }
    }
    var placements: [AppendResult] = []
    for shipment in shipments {
      placements.append(
        try engine.broker.stage(
          outgoing(shipment.messages[...], shipment.log, delivery, producer), for: shipment.log,
          in: &set))
    }
    try engine.broker.commit(set, isSynced: delivery.isSynced)
    if let producer { self.producer.identity = producer }
    for shipment in shipments { advance(shipment.log, by: shipment.messages.count, producer) }
    return placements
  }

  /// Returns the producer's identity, allocating one if necessary; nil if it is not idempotent.
  /// The session may keep a new ID only once `set` is committed. Until then the broker can give it
  /// to another producer, whose batches would look like retries.
  private func producerIdentity(
    _ delivery: DeliveryOptions, in set: inout ChangeSet
  ) throws(EngineError) -> ProducerIdentity? {
    if producer.isInTransaction { return producer.identity }
    guard delivery.isIdempotent else { return nil }
    return producer.identity ?? engine.broker.newProducer(in: &set)
  }

  private func outgoing(
    _ messages: ArraySlice<Message>, _ log: PartitionLog, _ delivery: DeliveryOptions,
    _ producer: ProducerIdentity?
  ) -> OutgoingBatch {
    OutgoingBatch(
      messages: Array(messages), producer: producer,
      baseSequence: producer.map { nextSequence(of: $0, in: log) } ?? -1,
      isTransactional: self.producer.isInTransaction, compression: delivery.compression)
  }

  /// In a cluster the leader's state is authoritative, because a failover may have lost the last
  /// batches.
  private func nextSequence(of identity: ProducerIdentity, in log: PartitionLog) -> Int32 {
    guard log.replica != nil else { return producer.sequences[log.id] ?? 0 }
    guard let entry = log.producers.entries[identity.id], entry.epoch == identity.epoch,
      let last = entry.batches.last
    else { return 0 }
    return SequenceNumber.advance(last.lastSequence, by: 1)
  }

  private func advance(_ log: PartitionLog, by count: Int, _ producer: ProducerIdentity?) {
    guard producer != nil else { return }
    let sequence = self.producer.sequences[log.id] ?? 0
    self.producer.sequences[log.id] = SequenceNumber.advance(
      sequence, by: Int32(truncatingIfNeeded: count))
  }

  /// Sends a large number of records as consecutive batches, directly to the partition's file.
  private func sendMany(
    _ shipment: PartitionRecords, _ delivery: DeliveryOptions, _ producer: ProducerIdentity?
  ) throws(EngineError) -> AppendResult {
    let broker = engine.broker
    let first = shipment.log.endOffset
    var start = 0
    while start < shipment.messages.count {
      var end = start
      var size = 0
      while end < shipment.messages.count, end == start || size < delivery.batchSizeBytes {
        size += shipment.messages[end].sizeBytes
        end += 1
      }
      try broker.environment.budget.charge(size)
      let batch = try broker.batch(
        outgoing(shipment.messages[start..<end], shipment.log, delivery, producer),
        for: shipment.log)
      try broker.appendMany(
        batch, to: shipment.log, isSynced: delivery.isSynced && end == shipment.messages.count)
      advance(shipment.log, by: end - start, producer)
      start = end
    }
    return AppendResult(
      partition: shipment.log.id.partition, baseOffset: first,
      lastOffset: shipment.log.endOffset - 1)
  }

  // MARK: - Lingering

  /// Buffers a record until more arrive or `linger.ms` expires.
  func linger(_ message: Message, for log: PartitionLog, milliseconds: Int64) {
    if let index = producer.pendingBatches.firstIndex(where: { $0.partition == log.name }) {
      producer.pendingBatches[index].messages.append(message)
    } else {
      producer.pendingBatches.append(
        Producer.PendingBatch(
          partition: log.name, messages: [message], deadline: engine.now.later(by: milliseconds)))
    }
  }

  /// Sends the buffered records whose linger time has expired.
  func sendDue() throws(EngineError) {
    let now = engine.now
    let before = producer
    do throws(EngineError) { try sendPending { $0.deadline ?? .max <= now } } catch {
      guard engine.broker.gateway != nil, error.category == .conflict else { throw error }
      // The records stay in the buffer until their partitions accept them.
      producer = before
      for index in producer.pendingBatches.indices {
        producer.pendingBatches[index].deadline = now + 1000
      }
    }
  }

  /// Sends the buffered records that `isDue` selects; by default, all of them.
  func sendPending(_ isDue: (Producer.PendingBatch) -> Bool = { _ in true }) throws(EngineError) {
    let due = producer.pendingBatches.filter(isDue)
    guard !due.isEmpty else { return }
    producer.pendingBatches.removeAll(where: isDue)
    let shipments = due.compactMap { waiting in
      engine.broker.existingPartition(waiting.partition).map {
        PartitionRecords(log: $0, messages: waiting.messages)
      }
    }
    do throws(EngineError) { try send(shipments, delivery(configuration)) } catch {
      // The records stay in the buffer, so that their transaction cannot commit without them.
      if producer.isInTransaction {
        producer.pendingBatches += due.map {
          Producer.PendingBatch(partition: $0.partition, messages: $0.messages, deadline: nil)
        }
      }
      throw error
    }
  }

  /// Derives the delivery options from the client settings.
  func delivery(_ configuration: Configuration) -> DeliveryOptions {
    DeliveryOptions(
      acks: configuration.text(ClientKeys.acks),
      isIdempotent: configuration.flag(ClientKeys.idempotence)
        && ["all", "-1"].contains(configuration.text(ClientKeys.acks)),
      compression: CompressionType(named: configuration.text(ClientKeys.compression)) ?? .none,
      batchSizeBytes: Int(configuration.number(ClientKeys.batchSize)))
  }
}

extension Broker {
  /// Appends one batch of a bulk send, rolling the active segment first if it is full.
  func appendMany(
    _ batch: UnsafeRawBufferPointer, to partition: PartitionLog, isSynced: Bool
  ) throws(EngineError) {
    guard partition.replica != nil else {
      return try appendUnchanged(batch, to: partition, isSynced: isSynced)
    }
    var stamped = Array(batch)
    try partition.stamp(&stamped)
    let broker = try owner(of: partition)
    try (broker ?? self).appendReplicated(stamped, to: partition)
  }

  /// Appends a batch that already has its leader epoch.
  func appendUnchanged(
    _ batch: UnsafeRawBufferPointer, to partition: PartitionLog, isSynced: Bool
  ) throws(EngineError) {
    guard let header = BatchHeader(batch) else { return }
    if partition.needsRoll(adding: batch.count, timestamp: header.maxTimestamp) {
      try roll(partition)
      rolledPartitions.append(partition.id)
    }
    try appendDirectly(batch, header, to: partition, isSynced: isSynced)
  }

  func appendMany(_ batch: [UInt8], to partition: PartitionLog, isSynced: Bool) throws(EngineError)
  {
    let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
      do throws(EngineError) {
        return .success(try appendMany(bytes, to: partition, isSynced: isSynced))
      } catch { return .failure(error) }
    }
    try result.get()
  }
}
