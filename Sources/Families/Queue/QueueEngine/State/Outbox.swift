import EngineAPI

/// The broker's output that is not a command's result: deliveries, returns, cancellations and
/// closures for its own sessions, and queue events for channels on other nodes.
///
/// Invariant: each recipient gets its events in the order in which they were added. Only a result
/// for another node is inserted earlier, ahead of the deliveries that its command caused.
struct Outbox {
  /// An event of one of this broker's queues for a channel on another node.
  typealias RemoteEvent = (node: Int, queue: Queue, event: QueueEvent)

  /// The events for this broker's sessions, which the host collects.
  var events = EventQueue()
  private var remoteEvents: [RemoteEvent] = []

  // MARK: - Sessions

  private mutating func push(_ fields: [Value.Field], to session: String) {
    events.append(.record(Record(fields)), to: session)
  }

  /// - Parameter isForWire: whether the consumer is an AMQP client.
  mutating func deliver(
    _ message: Message, tag: UInt64, isRedelivered: Bool, to consumer: Consumer, isForWire: Bool
  ) {
    var fields = DeliveryRecord.fields(
      of: message, tag: tag, isRedelivered: isRedelivered, isForWire: isForWire)
    fields.insert(Value.Field("deliver", .text(consumer.tag)), at: 0)
    push(consumer.isBrief ? DeliveryRecord.brief(fields) : fields, to: consumer.channel.session)
  }

  mutating func deliver(reply: Message, to consumer: ReplyConsumer, on channel: Channel) {
    let fields = DeliveryRecord.fields(of: reply, tag: channel.takeTag(), isRedelivered: false)
    push([Value.Field("deliver", .text(consumer.tag))] + fields, to: channel.session)
  }

  /// Returns an unroutable mandatory message to its publisher.
  mutating func returnMessage(_ message: Message, to channel: Channel) {
    push(
      [
        Value.Field("return", .int32(Int32(ReplyCode.noRoute.rawValue))),
        Value.Field("text", .text(ReplyCode.noRoute.name)),
        Value.Field("exchange", .text(message.exchange)),
        Value.Field("routing_key", .text(message.routingKey)),
        Value.Field("body", Value(textOrBytes: message.body)),
        Value.Field("properties", message.properties.recordValue),
      ], to: channel.session)
  }

  /// Notifies a client that the broker has canceled its consumer.
  mutating func cancel(_ consumer: Consumer) {
    push([Value.Field("cancel", .text(consumer.tag))], to: consumer.channel.session)
  }

  /// Notifies a client that the broker has closed its channel or connection.
  mutating func close(_ session: String, _ code: ReplyCode, text: String) {
    push(
      [Value.Field("close", .int32(Int32(code.rawValue))), Value.Field("text", .text(text))],
      to: session)
  }

  mutating func forceClose(_ session: String, reason: String) {
    close(session, .connectionForced, text: "CONNECTION_FORCED - \(reason)")
  }

  // MARK: - Other nodes

  var remoteEventCount: Int { remoteEvents.count }

  mutating func send(_ event: QueueEvent, of queue: Queue, to node: Int) {
    remoteEvents.append((node, queue, event))
  }

  /// - Parameter position: an earlier ``remoteEventCount``.
  mutating func send(_ event: QueueEvent, of queue: Queue, to node: Int, at position: Int) {
    remoteEvents.insert((node, queue, event), at: position)
  }

  mutating func discardRemoteEvents(for node: Int) { remoteEvents.removeAll { $0.node == node } }

  mutating func takeRemoteEvents() -> [RemoteEvent] {
    defer { remoteEvents = [] }
    return remoteEvents
  }
}
