import EngineAPI

/// Single-command connections, used by `rabbitmqadmin` and the management API.
extension QueueEngine {
  /// Runs `work` on a new connection, and closes it.
  func withConnection<Result>(
    named name: String, user: String, host: String,
    _ work: (QueueSession) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let result: Result
    do throws(EngineError) {
      try broker.connect(name, user: user, host: host)
      result = try work(QueueSession(name: name, engine: self))
    } catch {
      try disconnect(name)
      throw error
    }
    try disconnect(name)
    return result
  }

  private func disconnect(_ name: String) throws(EngineError) {
    let count = broker.changeCount
    let holdsNothing =
      broker.connections[name].map {
        $0.exclusiveQueues.isEmpty && $0.sortedChannels.allSatisfy(\.unacked.isEmpty)
      } ?? true
    try broker.endSession(name)
    // Opening and closing a connection that holds nothing is not a change.
    if holdsNothing { broker.changeCount = count }
  }
}

extension QueueSession {
  /// Publishes with a publisher confirm, so an accepted message is as durable as one over AMQP.
  /// - Returns: whether it was routed; nil if a queue rejected it.
  func publishConfirmed(_ request: QueueRequest) throws(EngineError) -> Bool? {
    try engine.broker.channel(of: name).isConfirming = true
    if case .records(let records) = try perform(request), records.first?.text("confirm") == "nack" {
      return nil
    }
    return !engine.broker.trace.isUnroutable
  }

  /// Fetches up to `count` messages, and then settles all of them.
  func fetch(_ count: Int, from queue: String, settlingAs disposition: Transaction.Disposition)
    throws(EngineError) -> [Record]
  {
    let broker = engine.broker
    let connection = try broker.channel(of: name).connection
    if let cluster = broker.cluster, let remote = connection.host.queues[queue],
      remote.remote != nil
    {
      try connection.checkAccess(.read, "queue", queue)
      try connection.checkOwnership(of: remote)
      let result = try cluster.result(of: .take(count: count, disposition), at: remote)
      return result.entries.reversed().enumerated().reversed().map { later, entry in
        Record(
          DeliveryRecord.fields(
            ofFetched: entry, tag: entry.sequence, readyCount: result.readyCount + later))
      }
    }
    try perform(QueueRequest(.queueDeclare, [.queue: queue], flags: [.passive]))
    var records: [Record] = []
    while records.count < count {
      try broker.pollBudget()
      guard case .records(let found) = try perform(QueueRequest(.get, [.queue: queue])),
        let record = found.first, record.fields.first?.name != "empty"
      else { break }
      records.append(record)
    }
    guard !records.isEmpty else { return [] }
    var settling = QueueRequest(disposition == .acknowledge ? .ack : .nack, flags: [.multiple])
    if disposition == .requeue { settling.flags.append(.requeue) }
    settling.deliveryTag = 0
    try perform(settling)
    return records
  }
}
