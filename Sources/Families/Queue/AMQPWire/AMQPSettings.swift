import EngineAPI
import RemoteClient

/// The options of an AMQP address.
///
/// **Source:** RabbitMQ documentation, "URI Query Parameters"; pika's `URLParameters`.
struct AMQPSettings: Sendable {
  /// The client's limits for the negotiation; 0 for none.
  var frameSizeMax = 0
  var channelCountMax = 0
  /// How long a statement waits while a resource alarm blocks the connection.
  var blockedTimeoutMilliseconds = 15_000

  static let read: ConnectionSettings.Reader = { (settings, options) throws(EngineError) in
    settings.mechanism = try options.keyword("auth_mechanism", among: ["PLAIN", "EXTERNAL"])
    settings.timeoutMilliseconds =
      try options.timeout(seconds: ["socket_timeout"], milliseconds: ["connection_timeout"])
      ?? settings.timeoutMilliseconds
    var own = AMQPSettings()
    own.frameSizeMax = try options.number("frame_max") ?? 0
    own.channelCountMax = try options.number("channel_max") ?? 0
    guard own.channelCountMax != 1 else {
      throw .address("the option 'channel_max' must allow at least 2 channels")
    }
    own.blockedTimeoutMilliseconds =
      try options.duration(seconds: ["blocked_connection_timeout"])
      ?? own.blockedTimeoutMilliseconds
    settings.protocolSettings = own
  }
}

extension ConnectionSettings {
  var amqp: AMQPSettings { protocolSettings as? AMQPSettings ?? AMQPSettings() }
}
