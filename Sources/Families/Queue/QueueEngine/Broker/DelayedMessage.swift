import EngineAPI

/// A message held by an `x-delayed-message` exchange.
struct DelayedMessage {
  var message: Message
  var exchange: String
  var host: String
  /// The release time, in milliseconds since the Unix epoch.
  var due: Int64

  static let delayHeader = "x-delay"

  /// A message's `x-delay` in milliseconds, or nil if it is not delayed.
  static func delay(of message: Message) -> Int64? {
    guard let delay = message.properties.headers[field: delayHeader]?.integer, delay > 0 else {
      return nil
    }
    return min(delay, Int64(UInt32.max))
  }

  /// The message to route once the delay has elapsed. Its `x-delay` header is negated to show that
  /// it has waited.
  var released: Message {
    var properties = message.properties
    let delay = Self.delay(of: message) ?? 0
    properties.headers.set(Self.delayHeader, .integer(-delay, .int64))
    return Message(
      exchange: message.exchange, routingKey: message.routingKey,
      additionalKeys: message.additionalKeys, properties: properties, body: message.body)
  }
}
