import EngineAPI
import Storage

/// The broker state that is not on disk: connections, transient queues and messages, unacknowledged
/// deliveries, and the consumer rotation.
///
/// A restart loses this state, as in RabbitMQ, but a copy of a running broker must keep it. A disk
/// image is therefore paired with one command that restores it. ``TransientStateWriter`` and
/// ``TransientStateReader`` must process the fields in the same order.
enum TransientState {
  /// An internal command whose argument is generated only by ``statements(for:)``.
  static let command = "broker.resume"
  /// The limit on transient data above which no image is taken, because each image would copy all
  /// of it.
  private static let transientSizeBytesMax = 4 << 20
  private static let unackedCountMax = 100_000

  /// How an unacknowledged message was delivered. A consumer's tag follows.
  enum Receiver: UInt8 {
    case get, consumer, canceledConsumer
  }

  /// The statements that restore the transient state, or nil if it is too large.
  static func statements(for broker: Broker) -> [String]? {
    // While there is no image, the host calls this after every statement, so the checks must be
    // cheap.
    guard broker.memory.transientSizeBytes <= transientSizeBytesMax,
      broker.memory.unackedCount <= unackedCountMax,
      !broker.queues.hasTransientPages()
    else { return nil }
    var writer = TransientStateWriter(broker)
    writer.write()
    return ["\(command) \(Base64.text(of: writer.bytes))"]
  }

  static func resume(_ text: [UInt8], _ broker: Broker) throws(EngineError) -> Outcome {
    let refused = EngineError.usage("\(command) takes what it was written for, and nothing else")
    guard broker.connections.isEmpty,
      let bytes = Base64.bytes(of: String(decoding: text, as: UTF8.self))
    else { throw refused }
    broker.wal.isReplaying = true
    defer { broker.wal.isReplaying = false }
    var reader = TransientStateReader(broker)
    let isRead = try withEngineError { () throws(StorageError) in
      let result = bytes.withUnsafeBytes { (bytes) -> Result<Bool, StorageError> in
        do throws(StorageError) { return .success(try reader.read(bytes)) } catch {
          return .failure(error)
        }
      }
      return try result.get()
    }
    guard isRead else { throw refused }
    return .tag("", notices: [])
  }
}

/// Serializes the state that ``TransientStateReader`` restores.
struct TransientStateWriter {
  private let broker: Broker
  private(set) var bytes: [UInt8] = []

  init(_ broker: Broker) { self.broker = broker }

  mutating func write() {
    for number in [
      broker.queues.lastNumber, broker.delayed.lastNumber, broker.scheduler.lastBlockNumber,
    ] {
      bytes.append(number: number)
    }
    let transient = broker.metadata.sortedHosts.flatMap(Self.transientDefinitions)
    bytes.append(list: transient) { $0.append(definition: $1) }
    bytes.append(list: broker.connections.sorted) { bytes, connection in
      bytes.append(text: connection.name)
      bytes.append(text: connection.user.name)
      bytes.append(text: connection.host.name)
      Self.append(connection.exclusiveQueues, to: &bytes)
      bytes.append(list: connection.sortedChannels) { Self.append($1, to: &$0) }
    }
    let queues = broker.queues.sorted
    bytes.append(list: queues) { Self.append($1, to: &$0) }
    let channels = broker.connections.sorted.flatMap(\.sortedChannels)
    bytes.append(list: channels) { Self.append(heldBy: $1, to: &$0) }
    let delayed = broker.delayed.sorted.filter { _, message in
      broker.metadata.hosts[message.host]?.exchanges[message.exchange]?.isDurable == false
    }
    bytes.append(list: delayed) { bytes, item in
      bytes.append(number: item.key)
      bytes.append(number: item.value.due)
      bytes.append(text: item.value.host)
      bytes.append(text: item.value.exchange)
      bytes.append(message: item.value.message)
    }
    bytes.append(list: broker.clock.timers.all) { bytes, timer in
      bytes.append(number: timer.due)
      Self.append(timer.duty, to: &bytes)
    }
    bytes.append(number: broker.queues.lastUsedNumber)
    writeOverflow(of: queues, channels)
  }

  /// This comes last, because older Raft snapshots do not have it.
  private mutating func writeOverflow(of queues: [Queue], _ channels: [Channel]) {
    bytes.append(list: queues.filter { $0.overflow != OverflowState() }) { bytes, queue in
      bytes.append(number: queue.number)
      bytes.append(flag: queue.overflow.isBlocking)
      bytes.append(number: queue.overflow.mark)
    }
    bytes.append(list: channels.filter { !$0.overflowMarks.isEmpty }) { bytes, channel in
      bytes.append(text: channel.session)
      bytes.append(list: channel.overflowMarks.sorted { $0.key < $1.key }) { bytes, item in
        bytes.append(number: item.key)
        bytes.append(number: item.value)
      }
    }
  }

  /// The definitions that the journal does not have, in an order in which they can be restored.
  private static func transientDefinitions(of host: VirtualHost) -> [Definition] {
    let exchanges = host.sortedExchanges
    var all: [Definition] = exchanges.filter { !$0.isDurable }.map { .exchange($0, in: host) }
    all += host.sortedQueues.filter { !$0.isDurable }.map { .queue($0) }
    for exchange in exchanges {
      all += exchange.bindings.filter { !$0.value.isDurable }.sorted { $0.key < $1.key }
        .map { .binding($0.value, in: host) }
    }
    return all
  }

  private static func append(_ queues: OrderedObjects<Queue>, to bytes: inout [UInt8]) {
    bytes.append(list: queues.filter { !$0.isDeleted }) { $0.append(number: $1.number) }
  }

  private static func append(_ channel: Channel, to bytes: inout [UInt8]) {
    bytes.append(text: channel.session)
    bytes.append(number: channel.number)
    bytes.append(number: channel.nextTag)
    for count in [
      channel.prefetchCount, channel.sharedPrefetchCount, channel.sharedCount, channel.sentCount,
    ] { bytes.append(number: count) }
    bytes.append(flag: channel.isConfirming)
    bytes.append(flag: channel.hasTimer)
    bytes.append(text: channel.lastQueue)
    bytes.append(optional: channel.replyConsumer) { bytes, consumer in
      bytes.append(text: consumer.tag)
      bytes.append(text: consumer.suffix)
    }
    append(channel.waitingQueues, to: &bytes)
  }

  private static func append(_ queue: Queue, to bytes: inout [UInt8]) {
    bytes.append(number: queue.number)
    bytes.append(number: queue.nextSequence - 1)
    bytes.append(number: queue.lastUse)
    bytes.append(number: queue.expiryTimer)
    bytes.append(flag: queue.hasIdleTimer)
    bytes.append(flag: queue.hasHadConsumers)
    queue.traffic.encode(to: &bytes)
    bytes.append(list: Array(queue.subscribers)) { append($1, to: &$0) }
    bytes.append(list: queue.consumers.all) { append(nameOf: $1, to: &$0) }
    bytes.append(optional: queue.activeConsumer) { append(nameOf: $1, to: &$0) }
    for level in queue.levels {
      let inMemory = level.inMemory
      let transient = (inMemory.front + inMemory.back).filter { !queue.stores($0.message) }
      bytes.append(list: transient) { append($1, to: &$0) }
    }
    bytes.append(list: queue.returned.elements) { append($1, to: &$0) }
  }

  private static func append(_ consumer: Consumer, to bytes: inout [UInt8]) {
    append(nameOf: consumer, to: &bytes)
    bytes.append(flag: consumer.isAutoAck)
    bytes.append(flag: consumer.isExclusive)
    bytes.append(flag: consumer.isBrief)
    for count in [consumer.prefetchCount, consumer.credit, consumer.unackedCount] {
      bytes.append(number: count)
    }
    bytes.append(number: consumer.blockNumber)
    bytes.append(table: consumer.arguments)
    if consumer.queue.kind == .stream { bytes.append(number: consumer.streamOffset) }
  }

  private static func append(nameOf consumer: Consumer, to bytes: inout [UInt8]) {
    bytes.append(text: consumer.channel.session)
    bytes.append(text: consumer.tag)
  }

  static func append(_ entry: QueuedMessage, to bytes: inout [UInt8]) {
    bytes.append(number: entry.sequence)
    bytes.append(number: entry.expiry)
    bytes.append(number: entry.deliveryCount)
    bytes.append(message: entry.message)
  }

  private static func append(heldBy channel: Channel, to bytes: inout [UInt8]) {
    bytes.append(text: channel.session)
    bytes.append(list: channel.unacked.all) { append($1, to: &$0) }
    bytes.append(optional: channel.transaction) { bytes, transaction in
      bytes.append(list: transaction.publications) { bytes, publication in
        bytes.append(message: publication.message)
        bytes.append(flag: publication.isMandatory)
        bytes.append(list: publication.route.queues) { $0.append(text: $1.name) }
        bytes.append(list: publication.route.delays) { $0.append(text: $1.name) }
      }
      bytes.append(list: transaction.dispositions) { bytes, item in
        let verdicts: [Transaction.Disposition] = [.acknowledge, .requeue, .discard]
        bytes.append(count: verdicts.firstIndex(of: item.verdict) ?? 0)
        bytes.append(list: item.deliveries) { append($1, to: &$0) }
      }
    }
  }

  private static func append(_ delivery: Delivery, to bytes: inout [UInt8]) {
    bytes.append(number: delivery.tag)
    bytes.append(number: delivery.queue.isDeleted ? 0 : delivery.queue.number)
    bytes.append(number: delivery.time)
    let receiver: TransientState.Receiver =
      delivery.consumer.map { $0.channel.consumers[$0.tag] === $0 ? .consumer : .canceledConsumer }
      ?? .get
    bytes.append(receiver.rawValue)
    if let consumer = delivery.consumer { bytes.append(text: consumer.tag) }
    append(delivery.entry, to: &bytes)
  }

  private static func append(_ task: TimerQueue.TimerAction, to bytes: inout [UInt8]) {
    switch task {
    case .messages(let queue):
      bytes.append(0)
      bytes.append(number: queue)
    case .idleness(let queue):
      bytes.append(1)
      bytes.append(number: queue)
    case .delay(let number):
      bytes.append(2)
      bytes.append(number: number)
    case .acknowledgement(let session):
      bytes.append(3)
      bytes.append(text: session)
    }
  }
}
