import EngineAPI

/// Requests for producer IDs and transactions.
enum TransactionMessages {
  static let all = [
    DriverMessage(
      number: 22, name: "InitProducerId", versions: 0...4, flexibleVersion: 2,
      request: WireSchema("transactional_id:s? timeout:i4 producer:i8@3=-1 epoch:i2@3=-1"),
      response: WireSchema("throttle:i4 error:i2 producer:i8=-1 epoch:i2=-1"), run: initialize),
    DriverMessage(
      number: 24, name: "AddPartitionsToTxn", versions: 0...4, flexibleVersion: 3,
      request: WireSchema(
        """
        transactions:[transactional_id:s producer:i8 epoch:i2 verifies:b
          topics:[name:s partitions:[i4]]]@4
        transactional_id:s@0-3 producer:i8@0-3 epoch:i2@0-3 topics:[name:s partitions:[i4]]@0-3
        """),
      response: WireSchema(
        """
        throttle:i4 error:i2@4
        transactions:[transactional_id:s topics:[name:s partitions:[partition:i4 error:i2]]]@4
        topics:[name:s partitions:[partition:i4 error:i2]]@0-3
        """), run: addPartitions),
    DriverMessage(
      number: 25, name: "AddOffsetsToTxn", versions: 0...3, flexibleVersion: 3,
      request: WireSchema("transactional_id:s producer:i8 epoch:i2 group:s"),
      response: WireSchema("throttle:i4 error:i2"), run: addOffsets),
    DriverMessage(
      number: 26, name: "EndTxn", versions: 0...3, flexibleVersion: 3,
      request: WireSchema("transactional_id:s producer:i8 epoch:i2 committed:b"),
      response: WireSchema("throttle:i4 error:i2"), run: end),
    DriverMessage(
      number: 28, name: "TxnOffsetCommit", versions: 0...3, flexibleVersion: 3,
      request: WireSchema(
        """
        transactional_id:s group:s producer:i8 epoch:i2 generation:i4@3 member:s@3 instance:s?@3
        topics:[name:s partitions:[partition:i4 offset:i8 leader_epoch:i4@2=-1 metadata:s?]]
        """),
      response: WireSchema("throttle:i4 topics:[name:s partitions:[partition:i4 error:i2]]"),
      run: commitOffsets),
    DriverMessage(
      number: 65, name: "DescribeTransactions", versions: 0...0, flexibleVersion: 0,
      isUsuallyReadOnly: true, request: WireSchema("names:[s]"),
      response: WireSchema(
        """
        throttle:i4 transactions:[error:i2 name:s state:s timeout:i4 start:i8=-1 producer:i8
          epoch:i2 topics:[name:s partitions:[i4]]]
        """), run: describe),
    DriverMessage(
      number: 66, name: "ListTransactions", versions: 0...0, flexibleVersion: 0,
      isUsuallyReadOnly: true,
      request: WireSchema("states:[s] producers:[i8]"),
      response: WireSchema(
        "throttle:i4 error:i2 unknown:[s] transactions:[name:s producer:i8 state:s]"), run: list),
  ]

  private static func initialize(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let request = call.request
    guard let id = request.optionalText("transactional_id") else {
      var set = ChangeSet()
      let producer = call.broker.newProducer(in: &set)
      try call.broker.commit(set)
      return ["producer": .int64(producer.id), "epoch": .number(producer.epoch)]
    }
    guard !id.isEmpty else {
      throw .kafka("InvalidRequestException", .usage, "The transactional id must not be empty")
    }
    let timeout = request.integer("timeout")
    if let error = call.broker.transactionTimeoutError(timeout) { throw error }
    // A producer that sends its ID and epoch keeps the ID, unless a newer producer has fenced it.
    if call.form.version >= 3, request.integer("producer") >= 0,
      let state = call.broker.transactions[id],
      state.producerID != request.integer("producer")
        || Int64(state.producerEpoch) != request.integer("epoch")
    {
      throw .producerFenced("There is a newer producer with the transactionalId '\(id)'")
    }
    let producer = try call.broker.initTransactions(id, timeoutMilliseconds: Int32(timeout))
    return ["producer": .int64(producer.id), "epoch": .number(producer.epoch)]
  }

  /// Returns the producer that sent a request.
  /// - Throws: `InvalidPidMappingException`, `ProducerFencedException`
  private static func producer(_ call: DriverCall) throws(EngineError) -> ProducerIdentity {
    let request = call.request
    let id = request.text("transactional_id")
    guard let state = call.broker.transactions[id], state.producerID == request.integer("producer")
    else {
      throw .kafka(
        "InvalidPidMappingException", .reference,
        "Producer \(request.integer("producer")) is not assigned to '\(id)'")
    }
    let producer = ProducerIdentity(
      id: state.producerID, epoch: Int16(truncatingIfNeeded: request.integer("epoch")))
    do throws(EngineError) { _ = try call.broker.transaction(of: producer) } catch {
      // Before version 2, drivers recognize fencing only as `INVALID_PRODUCER_EPOCH`.
      throw call.form.version < 2 ? .invalidProducerEpoch(error.message) : error
    }
    return producer
  }

  private static func addPartitions(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    guard call.form.version >= 4 else { return ["topics": try add(call)] }
    return [
      "transactions": call.forEach("transactions") { fields in
        let part = call.part(fields)
        do throws(EngineError) {
          return ["topics": fields.flag("verifies") ? try verify(part) : try add(part)]
        } catch {
          return ["topics": part.forEachPartition { (_, _) throws(EngineError) in throw error }]
        }
      }
    ]
  }

  /// Reports whether each partition is in the open transaction, without adding it (KIP-890).
  private static func verify(_ call: DriverCall) throws(EngineError) -> Value {
    let state = try call.broker.transaction(of: try producer(call))
    return call.forEachPartition { (name, _) throws(EngineError) in
      if let state, state.status == .ongoing, state.partitions.contains(name) { return [:] }
      throw .invalidTransactionState("\(name) is not part of the transaction")
    }
  }

  /// Adds all partitions or none of them.
  private static func add(_ call: DriverCall) throws(EngineError) -> Value {
    let producer = try producer(call)
    let partitions = call.request.list("topics").flatMap { topic in
      topic.list("partitions").map { TopicPartition(topic.text("name"), $0.partition) }
    }
    guard partitions.allSatisfy({ call.broker.existingPartition($0) != nil }) else {
      return call.forEachPartition { (name, _) throws(EngineError) in
        _ = try call.broker.partition(name)
        throw .kafka(
          "OperationNotAttemptedException", .conflict,
          "Another partition in the request does not exist")
      }
    }
    var set = ChangeSet()
    try call.broker.addPartitions(partitions, of: producer, in: &set)
    try call.broker.commit(set)
    return call.forEachPartition { _, _ in [:] }
  }

  private static func addOffsets(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let producer = try producer(call)
    guard let log = call.broker.offsetsLog else { return [:] }
    var set = ChangeSet()
    try call.broker.addPartitions([log.name], of: producer, in: &set)
    try call.broker.commit(set)
    return [:]
  }

  private static func end(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    try call.broker.endTransaction(
      of: try producer(call), isCommit: call.request.flag("committed"))
    return [:]
  }

  private static func commitOffsets(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let producer = try producer(call)
    // Requests before version 3 do not identify the group member.
    if call.form.version >= 3, !call.request.text("member").isEmpty {
      try OffsetMessages.checkMembership(call)
    }
    var offsets: [(TopicPartition, CommittedOffset)] = []
    let topics = call.forEachPartition { (name, fields) throws(EngineError) in
      offsets.append((name, try OffsetMessages.offset(fields, of: name, call)))
      return [:]
    }
    if !offsets.isEmpty {
      try call.broker.sendOffsets(offsets, group: call.request.text("group"), of: producer)
    }
    return ["topics": topics]
  }

  // Describing and listing transactions.

  private static func describe(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "transactions": call.forEach("names") { (name) throws(EngineError) in
        guard case .text(let id) = name.value, let state = call.broker.transactions[id] else {
          throw .kafka(
            "TransactionalIdNotFoundException", .reference, "The transactional id was not found")
        }
        return [
          "state": .text(state.status.name), "timeout": .number(state.timeoutMilliseconds),
          "start": .int64(state.status == .ongoing ? state.startMilliseconds : -1),
          "producer": .int64(state.producerID), "epoch": .number(state.producerEpoch),
          "topics": ConsumerProtocol.value(of: state.partitions),
        ]
      }
    ]
  }

  private static func list(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let states = call.request.texts("states")
    let producers = call.request.list("producers").map(\.value)
    let found = call.broker.transactions.sorted.filter { state in
      (states.isEmpty || states.contains(state.status.name))
        && (producers.isEmpty || producers.contains(.int64(state.producerID)))
    }
    return [
      "transactions": .array(
        found.map { state in
          [
            "name": .text(state.id), "producer": .int64(state.producerID),
            "state": .text(state.status.name),
          ]
        })
    ]
  }
}
