/// A family as the drivers of its system find it: port, protocol, and what they read of its place.
public struct Service: Sendable {
  public var family: String
  public var protocolName: String
  /// The usual one of the system.
  public var port: Int
  var makeDialogue: @Sendable (Connection) -> any ProtocolHandler
  /// Variables that tell drivers and frameworks where it is.
  public var variables: @Sendable (_ host: String, _ port: Int) -> [(name: String, value: String)]

  /// Every family that can be reached from outside, in the order in which they are shown.
  public static let all: [Service] = [
    postgreSQL, mongoDB, redis, cassandra, bolt, elasticsearch, kafka, rabbitmq,
  ]
}

extension Service {
  static let redis = Service(
    family: "kv", protocolName: "RESP", port: 6379, makeDialogue: { RESPHandler($0) }
  ) { host, port in
    [("REDIS_URL", "redis://\(host):\(port)/0"), ("REDIS_HOST", host), ("REDIS_PORT", "\(port)")]
  }

  static let elasticsearch = Service(
    family: "search", protocolName: "HTTP", port: 9200, makeDialogue: { HTTPHandler($0) }
  ) { host, port in
    [("ELASTICSEARCH_URL", "http://\(host):\(port)"), ("ES_URL", "http://\(host):\(port)")]
  }

  static let rabbitmq = Service(
    family: "queue", protocolName: "AMQP", port: 5672, makeDialogue: { AMQPHandler($0) }
  ) { host, port in
    [
      ("AMQP_URL", "amqp://guest:guest@\(host):\(port)/%2F"),
      ("RABBITMQ_URL", "amqp://guest:guest@\(host):\(port)/%2F"), ("RABBITMQ_HOST", host),
      ("RABBITMQ_PORT", "\(port)"),
    ]
  }
}
