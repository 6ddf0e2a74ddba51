import EngineAPI
import Storage

/// A Raft snapshot has, in this order: the time, whether the queue has expired, the policy's
/// values, all messages by sequence, the broker's ``TransientState``, the proxies, and the clients.
extension QuorumReplica {
  /// The proxy state that ``TransientState`` does not include.
  private struct Proxy {
    var name: String
    var origin: Int
    var isSuspended: Bool
    /// The tags of deliveries to consumers that have been canceled since, and of those consumers.
    var orphans: [(tag: UInt64, consumer: String)]
  }

  package func snapshot() -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: broker.clock.now)
    bytes.append(flag: queue.isDeleted)
    bytes.append(table: policy)
    writeMessages(to: &bytes)
    var writer = TransientStateWriter(broker)
    writer.write()
    bytes.append(sized: writer.bytes)
    bytes.append(list: broker.connections.sorted.flatMap(\.sortedChannels), Self.write)
    bytes.append(list: clients.sorted { $0.key < $1.key }) { bytes, item in
      let client = item.value
      for number in [item.key, client.boot, client.commandCount, client.receivedCount] {
        bytes.append(number: number)
      }
      bytes.append(list: client.events.elements) { $1.write(to: &$0) }
      bytes.append(flag: client.isSuspended)
    }
    return bytes
  }

  private func writeMessages(to bytes: inout [UInt8]) {
    if let log = queue.stream { return log.encode(to: &bytes) }
    // A replica writes no pages.
    let ready = queue.levels[0].inMemory
    let entries =
      queue.returned.elements + ready.front + ready.back
      + broker.connections.deliveries(of: queue).map(\.entry)
    bytes.append(list: entries.sorted { $0.sequence < $1.sequence }) {
      TransientStateWriter.append($1, to: &$0)
    }
  }

  private static func write(_ bytes: inout [UInt8], _ channel: Channel) {
    bytes.append(text: channel.session)
    bytes.append(number: channel.connection.origin ?? 0)
    bytes.append(flag: channel.isClosing)
    let orphans = channel.unacked.all.filter { delivery in
      delivery.consumer.map { channel.consumers[$0.tag] !== $0 } ?? false
    }
    bytes.append(list: orphans) { bytes, delivery in
      bytes.append(number: delivery.tag)
      bytes.append(text: delivery.consumer?.tag ?? "")
    }
  }

  package func restore(_ snapshot: [UInt8]) throws(EngineError) {
    try reset()
    var (isGone, state, proxies) = (false, [UInt8](), [Proxy]())
    try read(snapshot) { (reader) throws(RecordError) in
      broker.clock = BrokerClock(now: try reader.number())
      isGone = try reader.flag()
      configure(try reader.table())
      try readMessages(&reader)
      state = try reader.array()
      proxies = try reader.list(Self.readProxy)
      for _ in 0..<(try reader.count()) {
        let node: Int = try reader.number()
        clients[node] = Client(
          boot: try reader.number(), commandCount: try reader.number(),
          receivedCount: try reader.number(), events: Deque(try reader.list(QueueEvent.read)),
          isSuspended: try reader.flag())
      }
    }
    guard !isGone else { return broker.delete(queue) }
    var reader = TransientStateReader(broker)
    guard state.withUnsafeBytes({ (try? reader.read($0)) == true }) else {
      throw EngineError("corruption", .corruption, "a snapshot of \(queue.description) is damaged")
    }
    for proxy in proxies { restore(proxy) }
  }

  private static func readProxy(_ reader: inout RecordReader) throws(RecordError) -> Proxy {
    Proxy(
      name: try reader.text(), origin: try reader.number(), isSuspended: try reader.flag(),
      orphans: try reader.list { (reader) throws(RecordError) in
        (tag: try reader.varint(), consumer: try reader.text())
      })
  }

  private func restore(_ proxy: Proxy) {
    guard let channel = broker.connections.channel(of: proxy.name) else { return }
    (channel.connection.origin, channel.isClosing) = (proxy.origin, proxy.isSuspended)
    var canceled: [String: Consumer] = [:]
    var deliveries: [Delivery] = []
    for (tag, name) in proxy.orphans {
      guard var delivery = channel.unacked.take(tag) else { continue }
      delivery.consumer =
        canceled[name]
        ?? Consumer(
          tag: name, channel: channel, queue: queue, isAutoAck: false, isExclusive: false,
          prefetchCount: 1, arguments: [], isBrief: false)
      canceled[name] = delivery.consumer
      deliveries.append(delivery)
    }
    channel.unacked.restore(deliveries)
  }
}
