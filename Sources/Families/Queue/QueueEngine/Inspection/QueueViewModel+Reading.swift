import EngineAPI
import Storage

/// Builds a queue's view in time independent of its number of messages.
extension QueueViewModel {
  private static let readyShownMax = 6
  /// The maximum number of unacknowledged messages shown per holder.
  private static let heldShownMax = 4
  /// The maximum number of deliveries scanned per channel.
  private static let deliveriesScannedMax = 512

  /// - Parameter showsReady: false leaves ``front`` empty, so that no page is read.
  init(_ queue: Queue, _ broker: Broker, now: Int64, showsReady: Bool = true) throws(EngineError) {
    name = queue.name
    host = queue.host.name
    isDurable = queue.isDurable
    kind = queue.kind.rawValue
    readyCount = queue.readyCount
    unackedCount = queue.unackedCount
    consumerCount = queue.consumerCount
    redeliveredCount = queue.traffic.total(.redelivered)
    deadLetteredCount = queue.traffic.total(.deadLettered)
    expiredCount = queue.traffic.total(.expired)
    pagedCount = queue.levels.reduce(0) { $0 + $1.count - $1.countInMemory }
    settings = queue.settings
    published = queue.traffic.recent(.published, at: now)
    acknowledged = queue.traffic.recent(.acknowledged, at: now)
    var ready = showsReady ? queue.returned.prefix(Self.readyShownMax) : []
    for level in queue.levels.reversed() where showsReady && ready.count < Self.readyShownMax {
      let wanted = Self.readyShownMax - ready.count
      let entries = try withEngineError { () throws(StorageError) in
        try level.preview(wanted, broker.wal.pages)
      }
      ready += entries
      if entries.count < level.count { break }
    }
    front = ready.map { Entry($0, of: queue) }
    addHolders(of: queue, broker)
    findNextRecipient(of: queue)
  }

  private mutating func addHolders(of queue: Queue, _ broker: Broker) {
    var indexes: [ObjectIdentifier: Int] = [:]
    for consumer in queue.subscribers {
      indexes[ObjectIdentifier(consumer)] = holders.count
      let channel = consumer.channel
      holders.append(
        Holder(
          session: channel.clientSession, consumer: consumer.tag,
          prefetchCount: consumer.prefetchCount,
          heldCount: consumer.unackedCount,
          isActive: !queue.hasSingleActiveConsumer || queue.activeConsumer === consumer,
          isAutomatic: consumer.isAutoAck, isChannelFull: channel.isFull,
          isRemote: channel.connection.origin != nil
            || broker.connections.sessions.isRemote(channel.session)))
    }
    guard unackedCount > 0 else { return }
    let channels = broker.connections.sorted.flatMap(\.sortedChannels)
    for channel in channels where !channel.unacked.isEmpty {
      var fetched = Holder(
        session: channel.clientSession, consumer: "", prefetchCount: 0, heldCount: 0,
        isActive: true,
        isRemote: channel.connection.origin != nil
          || broker.connections.sessions.isRemote(channel.session))
      for delivery in channel.unacked.prefix(Self.deliveriesScannedMax)
      where delivery.queue === queue {
        if let index = delivery.consumer.flatMap({ indexes[ObjectIdentifier($0)] }) {
          Self.show(delivery, in: &holders[index])
        } else {
          fetched.heldCount += 1
          Self.show(delivery, in: &fetched)
        }
      }
      if fetched.heldCount > 0 { holders.append(fetched) }
    }
    countUnscanned(channels)
    predictFailure(in: queue, channels)
  }

  private static func show(_ delivery: Delivery, in holder: inout Holder) {
    guard holder.held.count < heldShownMax else { return }
    holder.held.append(Entry(delivery.entry, of: delivery.queue, tag: delivery.tag))
  }

  /// If only one channel was scanned incompletely, attributes the missing messages to it.
  private mutating func countUnscanned(_ channels: [Channel]) {
    let unscanned = channels.filter { !Self.isScanned($0) }
    guard unscanned.count == 1, unscanned[0].transaction == nil,
      let index = holders.firstIndex(where: {
        $0.consumer.isEmpty && $0.session == unscanned[0].clientSession
      })
    else { return }
    holders[index].heldCount += unackedCount - holders.reduce(0) { $0 + $1.heldCount }
  }

  /// Whether the scan has seen all deliveries of a channel.
  private static func isScanned(_ channel: Channel) -> Bool {
    channel.unacked.span <= deliveriesScannedMax
      && (channel.transaction?.dispositions.isEmpty ?? true)
  }

  private mutating func predictFailure(in queue: Queue, _ channels: [Channel]) {
    var counts: [String: Int] = [:]
    for holder in holders { counts[holder.session, default: 0] += holder.heldCount }
    guard counts.values.reduce(0, +) == unackedCount,
      let (session, count) = counts.min(by: { ($1.value, $0.key) < ($0.value, $1.key) }),
      let channel = channels.first(where: { $0.clientSession == session })
    else { return }
    let others = queue.subscribers.filter { $0.channel !== channel }
    let isLast = queue.isAutoDelete && queue.hasHadConsumers && others.isEmpty
    var failure = Failure(
      session: session, heldCount: count, deletesQueue: queue.isExclusive || isLast)
    if !failure.deletesQueue, Self.requeuesAll(count, of: channel, to: queue) {
      failure.redeliveredCount = Self.capacity(of: others, in: queue, upTo: count)
    }
    self.failure = failure
    let isAlone = others.isEmpty && count == unackedCount
    if isAlone, failure.redeliveredCount == 0 { soleHolder = session }
  }

  /// Whether a channel holds only messages of a queue, and none of them can expire or overflow.
  private static func requeuesAll(_ count: Int, of channel: Channel, to queue: Queue) -> Bool {
    let settings = queue.settings
    return isScanned(channel) && channel.unacked.count == count && settings.deliveryLimit == nil
      && settings.messageLifetime == nil && settings.sizeBytesMax == nil
      && queue.readyCount + count <= settings.countMax ?? .max
      && channel.unacked.prefix(count + deliveriesScannedMax).allSatisfy {
        $0.entry.expiry == QueuedMessage.never
      }
  }

  /// The number of messages that the consumers would accept immediately, or nil if their prefetch
  /// limits do not determine it.
  private static func capacity(of consumers: [Consumer], in queue: Queue, upTo count: Int) -> Int? {
    if queue.hasSingleActiveConsumer, !consumers.isEmpty { return nil }
    var capacity = 0
    for consumer in consumers where consumer.hasCredit {
      let channel = consumer.channel
      guard channel.sharedPrefetchCount == 0, channel.sentCount + count < Channel.sentCountMax,
        consumer.blockNumber == 0
      else { return nil }
      capacity += min(count, consumer.credit)
    }
    return min(count, capacity)
  }

  private mutating func findNextRecipient(of queue: Queue) {
    guard readyCount == 0, !queue.settings.hasLengthLimit, !queue.isExclusive else { return }
    let isFree = { (consumer: Consumer) in consumer.hasCredit && !consumer.channel.isFull }
    let next =
      queue.hasSingleActiveConsumer
      ? queue.activeConsumer : queue.consumers.all.first(where: isFree)
    if let next, isFree(next), next.blockNumber == 0 { nextReader = next.channel.clientSession }
  }
}

extension QueueViewModel.Entry {
  init(_ entry: QueuedMessage, of queue: Queue, tag: UInt64? = nil) {
    sequence = entry.sequence
    text = entry.message.excerpt
    isPersistent = entry.message.isPersistent
    deliveryCount = Int(entry.deliveryCount)
    isStored = queue.stores(entry.message)
    isDurable = isStored && queue.isSynced(entry.sequence)
    deliveryTag = tag
  }
}

extension Message {
  /// The start of the body on one line, for views.
  var excerpt: String { Excerpt.line(of: body[...], lengthMax: 200) }
}
