/// The open connections with their channels, the sessions that use them, and the direct reply-to
/// addresses.
///
/// Invariants:
/// 1. The cached channel belongs to a registered connection, so adding or removing one clears it.
/// 2. A reply address maps to a channel exactly while it is that of the channel's `replyConsumer`.
struct ConnectionRegistry {
  var sessions = SessionDirectory()
  private var byName: [String: Connection] = [:]
  /// The channel that ran the last command, which is likely to run the next one too.
  private var lastChannel: Channel?
  /// The channel of each direct reply-to address.
  private(set) var replyChannels: [String: Channel] = [:]

  subscript(name: String) -> Connection? { byName[name] }

  var isEmpty: Bool { byName.isEmpty }

  var sorted: [Connection] { byName.values.sorted { $0.name < $1.name } }

  /// The client connections, excluding proxies for channels on other nodes.
  var clients: [Connection] { sorted.filter { $0.origin == nil } }

  var clientCount: Int { byName.values.count { $0.origin == nil } }

  mutating func add(_ connection: Connection) {
    byName[connection.name] = connection
    lastChannel = nil
  }

  mutating func remove(named name: String) {
    byName[name] = nil
    lastChannel = nil
  }

  // MARK: - Channels

  /// A session's channel, or nil if it has no open one.
  func channel(of session: String) -> Channel? {
    byName[Connection.address(ofSession: session).connection]?.channels[session]
  }

  /// A session's channel if it is open and ran the last command. This avoids parsing the name.
  @inline(__always)
  func cachedChannel(of session: String) -> Channel? {
    guard let lastChannel, lastChannel.isOpen, lastChannel.session == session else { return nil }
    return lastChannel
  }

  /// Returns a session's channel, creating it if necessary, and caches it.
  mutating func openChannel(of session: String, number: Int, on connection: Connection) -> Channel {
    let channel =
      connection.channels[session]
      ?? Channel(session: session, number: number, connection: connection)
    connection.channels[session] = channel
    lastChannel = channel
    return channel
  }

  /// The channels that represent the channels of another node.
  func proxies(of node: Int) -> [Channel] {
    sorted.filter { $0.origin == node }.flatMap(\.sortedChannels)
  }

  mutating func setReplyConsumer(_ consumer: ReplyConsumer?, of channel: Channel) {
    if let old = channel.replyConsumer { replyChannels[old.address] = nil }
    channel.replyConsumer = consumer
    if let consumer { replyChannels[consumer.address] = channel }
  }

  // MARK: - Unacknowledged deliveries

  /// The unacknowledged deliveries of all channels, unordered.
  var allDeliveries: [Delivery] {
    byName.values.flatMap(\.channels.values).flatMap { channel in
      channel.unacked.all + (channel.transaction?.dispositions ?? []).flatMap(\.deliveries)
    }
  }

  /// A queue's unacknowledged deliveries on all channels, sorted by sequence number.
  func deliveries(of queue: Queue) -> [Delivery] {
    guard queue.unackedCount > 0 else { return [] }
    return allDeliveries.filter { $0.queue === queue }
      .sorted { $0.entry.sequence < $1.entry.sequence }
  }

  /// The consumer count in `queue.declare-ok`. A stream reports none. A quorum queue omits standby
  /// consumers, but counts each unacknowledged `basic.get` and each canceled consumer that still
  /// has messages.
  func reportedConsumerCount(of queue: Queue) -> Int {
    guard queue.kind == .quorum else { return queue.kind == .stream ? 0 : queue.consumerCount }
    let activeCount = min(queue.consumerCount, queue.hasSingleActiveConsumer ? 1 : .max)
    guard queue.unackedCount > 0,
      queue.subscribers.reduce(0, { $0 + $1.unackedCount }) != queue.unackedCount
    else { return activeCount }
    let held = deliveries(of: queue)
    let cancelled = Set(
      held.compactMap(\.consumer).filter { !queue.subscribers.contains($0) }
        .map(ObjectIdentifier.init))
    return activeCount + held.count { $0.consumer == nil } + cancelled.count
  }
}
