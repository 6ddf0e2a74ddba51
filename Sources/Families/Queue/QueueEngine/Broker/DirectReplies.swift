import EngineAPI

/// Direct reply-to: an RPC client receives replies on its channel, without a queue.
///
/// The client consumes from `amq.rabbitmq.reply-to` and uses that name as the `reply_to` of a
/// request. The broker appends a suffix that identifies the channel, and in a cluster its node.
///
/// **Source:** RabbitMQ 3.10, rabbit_channel, `declare_fast_reply_to` and `deliver_reply`.
struct DirectReplies {
  private let broker: Broker

  init(_ broker: Broker) { self.broker = broker }

  static let addressPrefix = "amq.rabbitmq.reply-to"

  /// - Returns: the consumer's tag.
  func subscribe(_ request: QueueRequest, on channel: Channel) throws(EngineError) -> String {
    guard request.has(.noAck) else { throw .precondition("reply consumer cannot acknowledge") }
    guard channel.replyConsumer == nil else { throw .precondition("reply consumer already set") }
    let tag =
      request[.consumerTag].isEmpty ? broker.names.makeName("amq.ctag") : request[.consumerTag]
    let node = broker.cluster.map { ".n\($0.node + 1)" } ?? ""
    broker.connections.setReplyConsumer(
      ReplyConsumer(tag: tag, suffix: broker.names.makeName("g1") + node), of: channel)
    broker.changeCount += 1
    return tag
  }

  /// The routing keys of a message that are the addresses of connected requesters.
  func addresses(of message: Message) -> [String] {
    var addresses: [String] = []
    for key in [message.routingKey] + message.additionalKeys
    where hasRequester(at: key) && !addresses.contains(key) {
      addresses.append(key)
    }
    return addresses
  }

  private func hasRequester(at address: String) -> Bool {
    address.hasPrefix(Self.addressPrefix)
      && ClusterLookup(broker).listedBrokers.contains {
        $0.connections.replyChannels[address] != nil
      }
  }

  /// An RPC server declares an address to learn whether the requester is still waiting.
  /// - Throws: 404 if it is not.
  func expectRequester(at address: String, in host: VirtualHost) throws(EngineError) {
    guard address != Self.addressPrefix, !hasRequester(at: address) else { return }
    throw .amqp(.notFound, "no \(host.resource("queue", address))")
  }

  /// Drops the reply if the requester has disconnected.
  func send(_ message: Message, to address: String) {
    if let channel = broker.connections.replyChannels[address], let consumer = channel.replyConsumer
    {
      broker.outbox.deliver(reply: message, to: consumer, on: channel)
      broker.changeCount += 1
    } else if let cluster = broker.cluster {
      for node in cluster.runningNodes
      where node != cluster.node && address.hasSuffix(".n\(node + 1)") {
        cluster.output.replies.append(.init(node: node, address: address, message: message))
      }
    }
  }
}
