/// A published message. Its contents never change, because all its queues share one instance.
final class Message {
  let exchange: String
  let routingKey: String
  /// Additional routing keys from the `CC` and `BCC` headers.
  let additionalKeys: [String]
  let properties: MessageProperties
  let body: [UInt8]
  /// Whether the message survives a restart when it is in a durable queue.
  let isPersistent: Bool
  /// The ``QueueRun/receipt`` of the statement that published it.
  var receipt: AnyObject?

  init(
    exchange: String, routingKey: String, additionalKeys: [String] = [],
    properties: MessageProperties,
    body: [UInt8]
  ) {
    self.exchange = exchange
    self.routingKey = routingKey
    self.additionalKeys = additionalKeys
    self.properties = properties
    self.body = body
    isPersistent = !properties.fields.isEmpty && properties.isPersistent
  }
}

/// A message together with its per-queue state.
struct QueuedMessage {
  let message: Message
  /// The sequence number, which determines the message's position in the queue.
  var sequence: UInt64
  /// The expiration time in milliseconds since the Unix epoch, or ``never``.
  var expiry: Int64
  /// The number of times the message has been delivered and requeued.
  var deliveryCount: UInt32 = 0

  static let never = Int64.max

  var isRedelivered: Bool { deliveryCount > 0 }

  var sizeBytes: Int { message.body.count }
}
