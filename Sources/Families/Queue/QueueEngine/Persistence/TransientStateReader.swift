import EngineAPI
import Storage

/// Restores a freshly opened broker to the state that another had when its image was taken.
struct TransientStateReader {
  private let broker: Broker
  /// A placeholder for deleted queues that unacknowledged deliveries still refer to.
  private let deletedQueue: Queue
  /// A difference between a queue and its on-disk state, applied after everything is read.
  private enum Change {
    /// A ready message that existed only in memory.
    case insert(QueuedMessage, level: Int, Queue)
    /// A message that was recovered as ready, but is actually unacknowledged.
    case remove(QueuedMessage, Queue)
  }

  private var changes: [Change] = []
  /// The canceled consumers that still have unacknowledged deliveries.
  private var canceledConsumers: [Consumer] = []

  init(_ broker: Broker) {
    self.broker = broker
    deletedQueue = Self.deletedQueue(named: "", of: broker)
  }

  private static func deletedQueue(named name: String, of broker: Broker) -> Queue {
    let queue = Queue(
      QueueSpec(name: name), number: 0, host: broker.queues.detachedHost,
      settings: QueueSettings(arguments: [], policy: PolicyValues(), kind: .classic),
      now: broker.clock.now)
    queue.isDeleted = true
    return queue
  }

  /// - Returns: false if the bytes are something else.
  mutating func read(_ bytes: UnsafeRawBufferPointer) throws(StorageError) -> Bool {
    var reader = RecordReader(bytes)
    do throws(RecordError) {
      try readAll(&reader)
      try reader.finish()
    } catch { return false }
    let pages = broker.wal.pages
    for change in changes {
      switch change {
      case .insert(let entry, let level, let queue):
        try queue.levels[level].insert(entry, pages)
      case .remove(let entry, let queue):
        let level = queue.level(of: entry.message)
        _ = try queue.levels[level].remove(entry.sequence, pages)
      }
    }
    return true
  }

  private mutating func readAll(_ reader: inout RecordReader) throws(RecordError) {
    let numbers: [UInt64] = [try reader.number(), try reader.number(), try reader.number()]
    for _ in 0..<(try reader.count()) {
      let definition = try reader.definition()
      do throws(EngineError) { try DefinitionEditor(broker).add(definition) } catch {
        throw reader.makeError(error.message)
      }
    }
    for _ in 0..<(try reader.count()) { try readConnection(&reader) }
    for _ in 0..<(try reader.count()) { try readQueue(&reader) }
    for _ in 0..<(try reader.count()) { try readHeld(&reader) }
    for _ in 0..<(try reader.count()) {
      let number: UInt64 = try reader.number()
      let due: Int64 = try reader.number()
      let host = try reader.text()
      let exchange = try reader.text()
      let held = DelayedMessage(
        message: try reader.message(), exchange: exchange, host: host, due: due)
      broker.delayed.add(held, number: number)
    }
    broker.clock.removeAllTimers()
    for _ in 0..<(try reader.count()) {
      let due: Int64 = try reader.number()
      broker.clock.schedule(try task(&reader), due: due)
    }
    broker.queues.skipNumbers(to: numbers[0])
    broker.delayed.skipNumbers(to: numbers[1])
    broker.scheduler = ConsumerScheduler(lastBlockNumber: numbers[2])
    broker.queues.restore(lastUsedNumber: try reader.number())
    if !reader.isAtEnd { try readOverflow(&reader) }
  }

  private func readOverflow(_ reader: inout RecordReader) throws(RecordError) {
    for _ in 0..<(try reader.count()) {
      let queue = try queue(try reader.number(), reader)
      queue.overflow = OverflowState(isBlocking: try reader.flag(), mark: try reader.number())
    }
    for _ in 0..<(try reader.count()) {
      let channel = try channel(try reader.text(), reader)
      for _ in 0..<(try reader.count()) {
        let number: UInt64 = try reader.number()
        channel.overflowMarks[number] = try reader.number(Int.self)
      }
    }
  }

  private func queue(_ number: UInt64, _ reader: RecordReader) throws(RecordError) -> Queue {
    if number == 0 { return deletedQueue }
    guard let queue = broker.queues[number] else { throw reader.makeError("no such queue") }
    return queue
  }

  private func readConnection(_ reader: inout RecordReader) throws(RecordError) {
    let name = try reader.text()
    let user = broker.metadata.users[try reader.text()]
    let host = broker.metadata.hosts[try reader.text()]
    guard let user, let host else { throw reader.makeError("a connection of nobody") }
    let connection = Connection(name: name, user: user, host: host)
    broker.connections.add(connection)
    for _ in 0..<(try reader.count()) {
      let queue = try queue(try reader.number(), reader)
      (queue.owner, queue.isExclusive) = (connection, true)
      connection.exclusiveQueues.append(queue)
    }
    for _ in 0..<(try reader.count()) {
      let session = try reader.text()
      let channel = Channel(session: session, number: try reader.number(), connection: connection)
      connection.channels[session] = channel
      channel.nextTag = try reader.number()
      channel.prefetchCount = try reader.number()
      channel.sharedPrefetchCount = try reader.number()
      channel.sharedCount = try reader.number()
      channel.sentCount = try reader.number()
      channel.isConfirming = try reader.flag()
      channel.hasTimer = try reader.flag()
      channel.lastQueue = try reader.text()
      let replyConsumer = try reader.optional { (reader) throws(RecordError) in
        ReplyConsumer(tag: try reader.text(), suffix: try reader.text())
      }
      broker.connections.setReplyConsumer(replyConsumer, of: channel)
      for _ in 0..<(try reader.count()) {
        channel.waitingQueues.append(try queue(try reader.number(), reader))
      }
    }
  }

  private func channel(_ session: String, _ reader: RecordReader) throws(RecordError) -> Channel {
    guard let channel = broker.connections.channel(of: session) else {
      throw reader.makeError("no such channel")
    }
    return channel
  }

  private mutating func readQueue(_ reader: inout RecordReader) throws(RecordError) {
    let queue = try queue(try reader.number(), reader)
    queue.skipSequences(to: try reader.number())
    queue.lastUse = try reader.number()
    queue.expiryTimer = try reader.number()
    queue.hasIdleTimer = try reader.flag()
    let hasHadConsumers = try reader.flag()
    queue.traffic = try Traffic(&reader)
    for _ in 0..<(try reader.count()) { try readConsumer(of: queue, &reader) }
    queue.hasHadConsumers = hasHadConsumers
    queue.consumers.removeAll()
    for _ in 0..<(try reader.count()) { queue.consumers.append(try consumer(of: queue, &reader)) }
    queue.activeConsumer = try reader.flag() ? try consumer(of: queue, &reader) : nil
    for level in queue.levels.indices {
      for _ in 0..<(try reader.count()) {
        let entry = try Self.entry(&reader)
        broker.memory.noteTransient(entry, in: queue)
        changes.append(.insert(entry, level: level, queue))
      }
    }
    for _ in 0..<(try reader.count()) {
      let entry = try Self.entry(&reader)
      if queue.stores(entry.message) { changes.append(.remove(entry, queue)) }
      queue.returned.append(entry)
    }
  }

  private func consumer(of queue: Queue, _ reader: inout RecordReader) throws(RecordError)
    -> Consumer
  {
    let channel = try channel(try reader.text(), reader)
    guard let consumer = channel.consumers[try reader.text()], consumer.queue === queue else {
      throw reader.makeError("no such consumer")
    }
    return consumer
  }

  private func readConsumer(of queue: Queue, _ reader: inout RecordReader) throws(RecordError) {
    let channel = try channel(try reader.text(), reader)
    let tag = try reader.text()
    let isAutomatic = try reader.flag()
    let isExclusive = try reader.flag()
    let isBrief = try reader.flag()
    let prefetchCount: Int = try reader.number()
    let credit: Int = try reader.number()
    let unackedCount: Int = try reader.number()
    let blockNumber: UInt64 = try reader.number()
    let consumer = Consumer(
      tag: tag, channel: channel, queue: queue, isAutoAck: isAutomatic, isExclusive: isExclusive,
      prefetchCount: prefetchCount, arguments: try reader.table(), isBrief: isBrief)
    broker.add(consumer)
    consumer.credit = credit
    consumer.unackedCount = unackedCount
    consumer.blockNumber = blockNumber
    if queue.kind == .stream { consumer.streamOffset = try reader.number() }
  }

  static func entry(_ reader: inout RecordReader) throws(RecordError) -> QueuedMessage {
    let sequence: UInt64 = try reader.number()
    let expiry: Int64 = try reader.number()
    let deliveryCount: UInt32 = try reader.number()
    return QueuedMessage(
      message: try reader.message(), sequence: sequence, expiry: expiry,
      deliveryCount: deliveryCount)
  }

  private mutating func readHeld(_ reader: inout RecordReader) throws(RecordError) {
    let channel = try channel(try reader.text(), reader)
    for _ in 0..<(try reader.count()) { channel.unacked.append(try delivery(on: channel, &reader)) }
    guard try reader.flag() else { return }
    var transaction = Transaction()
    for _ in 0..<(try reader.count()) {
      let message = try reader.message()
      let isMandatory = try reader.flag()
      var route = Route(
        replies: message.exchange.isEmpty ? DirectReplies(broker).addresses(of: message) : [])
      for _ in 0..<(try reader.count()) {
        let name = try reader.text()
        route.queues.append(
          channel.connection.host.queues[name] ?? Self.deletedQueue(named: name, of: broker))
      }
      for _ in 0..<(try reader.count()) {
        let name = try reader.text()
        if let exchange = channel.connection.host.exchanges[name] { route.delays.append(exchange) }
      }
      transaction.publications.append(
        .init(message: message, route: route, isMandatory: isMandatory))
    }
    for _ in 0..<(try reader.count()) {
      let index = Int(clamping: try reader.varint())
      guard index < 3 else { throw reader.makeError("an unknown verdict") }
      var deliveries: [Delivery] = []
      for _ in 0..<(try reader.count()) { deliveries.append(try delivery(on: channel, &reader)) }
      transaction.dispositions.append(
        ([Transaction.Disposition.acknowledge, .requeue, .discard][index], deliveries))
    }
    channel.transaction = transaction
  }

  private mutating func delivery(on channel: Channel, _ reader: inout RecordReader)
    throws(RecordError) -> Delivery
  {
    let tag: UInt64 = try reader.number()
    let queue = try queue(try reader.number(), reader)
    let time: Int64 = try reader.number()
    let consumer = try receiver(on: channel, of: queue, &reader)
    let entry = try Self.entry(&reader)
    broker.memory.countUnacked(entry, of: queue)
    if !queue.isDeleted {
      if queue.stores(entry.message) {
        changes.append(.remove(entry, queue))
      } else {
        broker.memory.noteTransient(entry, in: queue)
      }
    }
    return Delivery(tag: tag, entry: entry, queue: queue, consumer: consumer, time: time)
  }

  private mutating func receiver(on channel: Channel, of queue: Queue, _ reader: inout RecordReader)
    throws(RecordError) -> Consumer?
  {
    switch TransientState.Receiver(rawValue: try reader.byte()) {
    case nil: throw reader.makeError("a delivery has an unknown receiver")
    case .get: return nil
    case .consumer: return channel.consumers[try reader.text()]
    case .canceledConsumer:
      let tag = try reader.text()
      let known = canceledConsumers.last {
        $0.tag == tag && $0.channel === channel && $0.queue === queue
      }
      if let known { return known }
      canceledConsumers.append(
        Consumer(
          tag: tag, channel: channel, queue: queue, isAutoAck: false, isExclusive: false,
          prefetchCount: 1, arguments: [], isBrief: false))
      return canceledConsumers.last
    }
  }

  private func task(_ reader: inout RecordReader) throws(RecordError) -> TimerQueue.TimerAction {
    switch try reader.byte() {
    case 0: return .messages(queue: try reader.number())
    case 1: return .idleness(queue: try reader.number())
    case 2: return .delay(number: try reader.number())
    case 3: return .acknowledgement(session: try reader.text())
    default: throw reader.makeError("an unknown timer")
    }
  }
}
