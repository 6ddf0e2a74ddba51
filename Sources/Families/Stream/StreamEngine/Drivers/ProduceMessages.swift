import EngineAPI

/// The Produce request, which carries one batch per partition.
enum ProduceMessages {
  static let all = [
    DriverMessage(
      number: 0, name: "Produce", versions: 0...10, flexibleVersion: 9,
      request: WireSchema(
        """
        transactional_id:s?@3 acks:i2 timeout:i4
        topics:[name:s partitions:[partition:i4 records:d?]]
        """),
      response: WireSchema(
        """
        topics:[name:s partitions:[partition:i4 error:i2 offset:i8=-1 append_time:i8@2=-1
          start:i8@5=-1 record_errors:[index:i4 message:s?]@8 message:s?@8]]
        throttle:i4@1
        """), run: produce)
  ]

  /// Commits a request's batches atomically, except for large ones, which are written directly to
  /// their files.
  private static func produce(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let acks = call.request.integer("acks")
    guard (-1...1).contains(acks) else {
      throw .kafka("InvalidRequiredAcksException", .usage, "acks must be -1, 0 or 1, not \(acks)")
    }
    let broker = call.broker
    var set = ChangeSet()
    var seen: Set<PartitionID> = []
    var isMisrouted = false
    let response = call.forEachPartition { (name, fields) throws(EngineError) in
      let log = try broker.partition(name)
      if !log.isLeader { isMisrouted = true }
      guard broker.topics[name.topic]?.isInternal == false else { throw .readOnlyInternalTopic }
      guard seen.insert(log.id).inserted else {
        throw .kafka("InvalidRequestException", .usage, "\(name) appears twice in the request")
      }
      try call.session.requireReplicas(
        of: [.init(log: log, messages: [])], .init(acks: acks == -1 ? "all" : "\(acks)"))
      var records = fields.bytes("records")
      if call.form.version < 3, MessageSet.isMessageSet(records) {
        records = try MessageSet.batch(
          from: records, now: call.now, budget: broker.environment.budget)
      }
      try call.checkCompression(of: records, zstdVersion: 7)
      let sent = try SentBatch(records, for: log, now: call.now)
      let placement = try broker.stage(sent, for: log, in: &set, isSynced: acks == -1)
      if placement.isDuplicate { try broker.awaitOriginalBatch(placement, in: log) }
      broker.focus.write(to: log.id)
      return [
        "offset": .int64(placement.baseOffset), "start": .int64(log.startOffset),
        "append_time": .int64(log.settings.usesAppendTime ? call.now : -1),
      ]
    }
    try broker.commit(set, isSynced: acks == -1 || broker.member != nil)
    guard acks == 0 else { return ["topics": response] }
    return isMisrouted ? .disconnect : .none
  }
}

extension Broker {
  /// Stages a producer's encoded batch in the change set, or writes it directly to its file if it
  /// is large.
  fileprivate func stage(
    _ sent: SentBatch, for log: PartitionLog, in set: inout ChangeSet, isSynced: Bool
  ) throws(EngineError) -> AppendResult {
    let header = sent.header
    if header.isTransactional { try checkTransaction(of: header, in: log) }
    if header.hasProducer,
      case .duplicate(let offset) = try log.producers.verdict(on: header, in: log.name)
    {
      return AppendResult(
        partition: log.id.partition, baseOffset: offset,
        lastOffset: offset + Int64(header.lastOffsetDelta), isDuplicate: true)
    }
    if sent.bytes.count >= Self.directBatchSizeBytes {
      try appendMany(sent.bytes, to: log, isSynced: isSynced)
    } else {
      try stage(sent.bytes, header, for: log, in: &set)
    }
    return AppendResult(
      partition: log.id.partition, baseOffset: header.baseOffset, lastOffset: header.lastOffset)
  }

  /// Checks that the partition was added to the transaction; otherwise it would never get a marker.
  private func checkTransaction(of header: BatchHeader, in log: PartitionLog) throws(EngineError) {
    let producer = ProducerIdentity(id: header.producerID, epoch: header.producerEpoch)
    guard let state = transactions.state(ofProducer: producer.id) else {
      throw .kafka(
        "InvalidPidMappingException", .reference, "Producer \(producer.id) has no transactional id")
    }
    guard state.producerEpoch == producer.epoch else {
      throw .invalidProducerEpoch(
        "Epoch of producer \(producer.id) in \(log.name) is \(producer.epoch), and the current one "
          + "is \(state.producerEpoch)")
    }
    guard state.status == .ongoing, state.partitions.contains(log.name) else {
      throw .invalidTransactionState("\(log.name) is not part of a transaction of '\(state.id)'")
    }
  }
}
