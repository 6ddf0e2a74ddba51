import DateTime
import EngineAPI

/// Transaction commands, for the session's producer or for any producer by ID.
enum TransactionCommands {
  private static let producer = ["producer_id", "producer_epoch"]

  static let all: [Command] = [
    Command(
      name: "transaction.init", syntax: "[ID]",
      summary:
        "Registers the session under a transactional ID and fences the previous producer.",
      group: "transactions", settings: [ClientKeys.transactionTimeout], wordCount: 0...1,
      run: initialize),
    Command(
      name: "transaction.begin",
      summary: "Begins a transaction, which includes the records produced until it ends.",
      group: "transactions", wordCount: 0...0, run: begin),
    Command(
      name: "begin", summary: "The same as `transaction begin`.", group: "transactions",
      wordCount: 0...0, run: begin),
    Command(
      name: "transaction.send-offsets", syntax: "[group=NAME] [offsets={\"orders-0\": 5}]",
      summary: "Commits consumed offsets atomically with the transaction's records.",
      group: "transactions", options: ["group", "offsets"] + producer, wordCount: 0...0,
      run: sendOffsets),
    Command(
      name: "transaction.commit", summary: "Commits the open transaction.", group: "transactions",
      wordCount: 0...0, run: { (call) throws(EngineError) in try end(call, isCommit: true) }),
    Command(
      name: "transaction.abort", facts: .destroysData, summary: "Aborts the open transaction.",
      group: "transactions",
      wordCount: 0...0, run: { (call) throws(EngineError) in try end(call, isCommit: false) }),
    Command(
      name: "abort", facts: .destroysData, summary: "The same as `transaction abort`.",
      group: "transactions",
      wordCount: 0...0, run: { (call) throws(EngineError) in try end(call, isCommit: false) }),
    Command(
      name: "transaction.end", syntax: "producer_id=N producer_epoch=N type=COMMIT|ABORT",
      summary: "Ends the transaction of any producer.", group: "transactions",
      options: producer + ["type"], wordCount: 0...0, run: endRaw),
    Command(
      name: "transaction.list",
      summary: "Lists all transactional IDs and their states.",
      group: "transactions", wordCount: 0...0, run: list),
    Command(
      name: "transaction.describe", syntax: "ID",
      summary: "Shows one transactional ID and the partitions of its open transaction.",
      group: "transactions", wordCount: 1...1, run: describe),
  ]

  /// Returns the producer that a statement identifies with `producer_id`; nil if none is given.
  static func identity(_ call: Call) throws(EngineError) -> ProducerIdentity? {
    guard let id = try call.arguments.number("producer_id", as: Int64.self, atLeast: -1) else {
      return nil
    }
    return ProducerIdentity(
      id: id, epoch: try call.arguments.number("producer_epoch", atLeast: -1) ?? 0)
  }

  private static func initialize(_ call: Call) throws(EngineError) -> Outcome {
    let producer = try initialize(call.session, id: call.arguments[0]?.text, call)
    return .records([
      ["producer_id": .number(producer.id), "producer_epoch": .number(producer.epoch)]
    ])
  }

  private static func initialize(
    _ session: StreamSession, id: String?, _ call: Call
  ) throws(EngineError) -> ProducerIdentity {
    let setting = try call.setting(ClientKeys.transactionalID)
    let id = id ?? (setting.isEmpty ? session.name : setting)
    let timeout = try call.settings([ClientKeys.transactionTimeout])
    let requested = timeout[ClientKeys.transactionTimeout.name].flatMap { Int64($0) }
    if let error = requested.flatMap(call.broker.transactionTimeoutError) {
      try call.engine.environment.strictness.refuse(error)
    }
    let producer = try call.broker.initTransactions(
      id, timeoutMilliseconds: Int32(timeout.number(ClientKeys.transactionTimeout)))
    session.producer.begin(as: producer, transactionalID: id)
    return producer
  }

  private static func begin(_ call: Call) throws(EngineError) -> Outcome {
    let session = call.session
    guard !session.producer.isInTransaction else {
      throw .invalidTransactionState(
        "TransactionalId \(session.producer.transactionalID ?? ""): Invalid transition attempted "
          + "from state IN_TRANSACTION to state IN_TRANSACTION",
        hint: "`commit` or `abort` ends the open one")
    }
    try session.sendPending()
    if session.producer.transactionalID == nil { _ = try initialize(session, id: nil, call) }
    (session.producer.isInTransaction, session.hasCommitted) = (true, false)
    return call.done("Began a transaction of \(session.producer.transactionalID ?? "").")
  }

  static func end(_ call: Call, isCommit: Bool) throws(EngineError) -> Outcome {
    let session = call.session
    guard session.producer.isInTransaction, let identity = session.producer.identity else {
      throw .invalidTransactionState(
        "there is no open transaction", hint: "`begin` opens one")
    }
    try call.broker.transactionsLog?.checkLeader()
    do throws(EngineError) { try session.sendPending() } catch {
      guard !isCommit else { throw error }
      session.producer.pendingBatches = []
    }
    // A transaction that wrote nothing ends without contacting the coordinator.
    let state = call.broker.transactions.state(ofProducer: identity.id)
    let isOpen = state?.status == .ongoing || state?.producerEpoch != identity.epoch
    do throws(EngineError) {
      if isOpen { try call.broker.endTransaction(of: identity, isCommit: isCommit) }
    } catch {
      // A fenced producer has lost its transaction.
      if error.category == .conflict { session.producer = Producer() }
      throw error
    }
    (session.producer.isInTransaction, session.hasCommitted) = (false, isCommit)
    return call.done(isCommit ? "Committed." : "Aborted.")
  }

  private static func sendOffsets(_ call: Call) throws(EngineError) -> Outcome {
    let raw = try identity(call)
    guard let producer = raw ?? call.session.producer.identity,
      raw != nil || call.session.producer.isInTransaction
    else {
      throw .invalidTransactionState(
        "Cannot send offsets if a transaction is not in progress", hint: "`begin` opens one")
    }
    let group = try ConsumerCommands.groupName(call)
    var offsets: [(TopicPartition, Int64)] = []
    if let json = try call.arguments.json("offsets") {
      offsets = try ConsumerCommands.offsets(json, topic: nil)
    } else if let consumer = call.session.consumers[group] {
      offsets = consumer.positions.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
    let now = call.now
    try call.broker.joinDurably(call.broker.offsetsLog.map { [$0.name] } ?? [], of: producer)
    try call.broker.sendOffsets(
      offsets.map { ($0.0, CommittedOffset(offset: $0.1, commitMilliseconds: now)) }, group: group,
      of: producer)
    return call.done("")
  }

  private static func endRaw(_ call: Call) throws(EngineError) -> Outcome {
    guard let producer = try identity(call) else {
      throw .usage("producer_id=N is required", syntax: call.command.usage)
    }
    try call.broker.endTransaction(of: producer, isCommit: try isCommit(call))
    return call.done("")
  }

  static func isCommit(_ call: Call) throws(EngineError) -> Bool {
    switch call.arguments.text("type")?.uppercased() {
    case "COMMIT": return true
    case "ABORT": return false
    default: throw .usage("type is COMMIT or ABORT", syntax: call.command.usage)
    }
  }

  private static func list(_ call: Call) throws(EngineError) -> Outcome {
    .records(
      call.broker.transactions.sorted.map { state in
        [
          "transactional_id": .text(state.id), "producer_id": .number(state.producerID),
          "epoch": .number(state.producerEpoch), "state": .text(state.status.name),
        ]
      })
  }

  private static func describe(_ call: Call) throws(EngineError) -> Outcome {
    let id = try call.word(0, "an id").text
    guard let state = call.broker.transactions[id] else {
      throw .kafka(
        "TransactionalIdNotFoundException", .reference,
        "The transactionalId '\(id)' could not be found",
        hint: NearestName.hint(id, among: call.broker.transactions.sorted.map(\.id)))
    }
    return .records([
      [
        "transactional_id": .text(state.id), "producer_id": .number(state.producerID),
        "epoch": .number(state.producerEpoch), "state": .text(state.status.name),
        "timeout_ms": .number(state.timeoutMilliseconds),
        "started": state.status == .ongoing
          ? .text(InstantText.text(ofMilliseconds: state.startMilliseconds)) : .null,
        "partitions": .text(state.partitions.map(\.description).joined(separator: " ")),
      ]
    ])
  }
}
