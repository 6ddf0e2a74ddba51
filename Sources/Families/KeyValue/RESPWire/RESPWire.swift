import EngineAPI
import KeyValueEngine
import RemoteClient
import Server

/// The Redis serialization protocol (RESP), for the kv family.
public let respWire: WireProtocol = {
  let service = Service(
    family: "kv", protocolName: "RESP", port: 6379, makeHandler: { RESPHandler($0) },
    primaryURL: { "redis://\($0)/0" },
    variables: { host, port in
      [
        ("REDIS_URL", "redis://\(Service.address(host, port))/0"), ("REDIS_HOST", host),
        ("REDIS_PORT", "\(port)"),
      ]
    })
  var wire = WireProtocol(
    service: service, schemes: keyValueNames.schemes, makeClient: RESPClient.init,
    readOptions: ConnectionSettings.read)
  wire.passwordVariable = "REDISCLI_AUTH"
  wire.harmlessOptions = [
    "decode_responses", "encoding", "health_check_interval", "timeout", "socket_keepalive",
    "retry_on_timeout", "max_connections",
  ]
  wire.tlsSchemes = ["rediss"]
  wire.ending = RESPClient.ending
  wire.rollbackCommand = "DISCARD"
  wire.unrestoredState = "subscriptions, MONITOR and client-side caching"
  wire.loadRules = RedisLoadRules()
  wire.catalog = CatalogQuery.all
  return wire
}()

extension ConnectionSettings {
  fileprivate static let read: Reader = { (settings, options) throws(EngineError) in
    if let number = try options.number("db", "database") { settings.address.path = "\(number)" }
    guard settings.address.path.utf8.allSatisfy({ $0 &- 48 < 10 }) else {
      throw .address("the database of a Redis address must be a number")
    }
    settings.clientName = try options.text("client_name")
    settings.protocolSettings = try options.keyword("protocol", among: ["2", "3"]) == "3"
    settings.timeoutMilliseconds =
      try options.timeout(seconds: ["socket_connect_timeout"]) ?? settings.timeoutMilliseconds
    settings.responseTimeoutMilliseconds = try options.timeout(seconds: ["socket_timeout"])
  }

  var usesRESP3: Bool { protocolSettings as? Bool == true }
}

extension CatalogQuery {
  /// The command that creates a placeholder key of each type, since completion filters keys by
  /// type.
  fileprivate static let all = [
    ("string", "SET", "0"), ("list", "LPUSH", "0"), ("set", "SADD", "0"), ("hash", "HSET", "_ 0"),
    ("zset", "ZADD", "0 0"), ("stream", "XADD", "* _ 0"),
  ].map { type, command, rest in
    CatalogQuery("SCAN 0 COUNT 1000 TYPE \(type)", each: { "\(command) \($0) \(rest)" })
  }
}
