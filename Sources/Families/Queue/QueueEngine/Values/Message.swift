/// A message as it was published. Queues that hold it share it, so it never changes.
final class Message {
  let exchange: String
  let routingKey: String
  /// From the headers CC and BCC.
  let otherKeys: [String]
  let properties: MessageProperties
  let body: [UInt8]
  /// Survives a restart, in a durable queue.
  let isPersistent: Bool

  init(
    exchange: String, routingKey: String, otherKeys: [String] = [], properties: MessageProperties,
    body: [UInt8]
  ) {
    self.exchange = exchange
    self.routingKey = routingKey
    self.otherKeys = otherKeys
    self.properties = properties
    self.body = body
    isPersistent = !properties.fields.isEmpty && properties.isPersistent
  }
}

/// A message in a queue.
struct QueuedMessage {
  let message: Message
  /// Its place: a queue is in the order of these.
  var sequence: UInt64
  /// When it is dead, in milliseconds since 1970; ``never`` if it has no end.
  var expiry: Int64
  /// How often it has been handed out and came back.
  var deliveryCount: UInt32 = 0

  static let never = Int64.max

  var isRedelivered: Bool { deliveryCount > 0 }

  var sizeBytes: Int { message.body.count }
}
