import Core

/// A system that `\connect` reaches: how its addresses begin, and what speaks to it.
public struct RemoteSystem: Sendable {
  var service: Service
  var schemes: [String]
  var makeDriver: @Sendable (Dialer) throws(EngineError) -> any ProtocolClient
  /// Where the system's own client looks for a password.
  var passwordVariable: String?
  /// Reads the options that only this system has.
  var readOptions: ConnectionSettings.Reader
  /// Options that drivers' addresses often carry, and that affect neither TLS, the target nor write
  /// safety. They are ignored with a notice.
  var harmlessOptions: [String] = []
  /// Whether a request ends a transaction.
  var ending: @Sendable ([[UInt8]]) -> SessionState.Ending? = { _ in nil }
  /// What a user types to leave a transaction that was lost.
  var rollbackCommand = "ROLLBACK"
  /// Nothing is lost with a connection, so a new one is not worth a word.
  var isStateless = false
  /// The family takes the rows of a file within a transaction: so nothing that the server had is
  /// removed when the file turns out to be wrong.
  var importsFiles = false
  var catalog: [CatalogQuestion] = []
  /// As ``RemoteEngine/comparable(_:)``.
  var comparable: @Sendable (String) -> String = { $0 }

  static let all = [
    RemoteSystem(
      service: .postgreSQL, schemes: ["postgresql", "postgres"], makeDriver: PostgreSQLClient.init,
      passwordVariable: "PGPASSWORD", readOptions: PostgreSQLSettings.read,
      harmlessOptions: PostgreSQLSettings.harmlessOptions, ending: PostgreSQLSessionTracker.ending,
      importsFiles: true, catalog: CatalogQuestion.postgreSQL),
    RemoteSystem(
      service: .mongoDB, schemes: ["mongodb"], makeDriver: MongoDBClient.init,
      readOptions: MongoDBSettings.read, harmlessOptions: MongoDBSettings.harmlessOptions,
      isStateless: true, importsFiles: true, catalog: CatalogQuestion.mongoDB),
    RemoteSystem(
      service: .redis, schemes: ["redis", "rediss"], makeDriver: RESPClient.init,
      passwordVariable: "REDISCLI_AUTH", readOptions: ConnectionSettings.readRedis,
      harmlessOptions: [
        "protocol", "client_name", "decode_responses", "encoding", "health_check_interval",
        "timeout", "socket_timeout", "socket_connect_timeout", "socket_keepalive",
        "retry_on_timeout", "max_connections",
      ], ending: RESPClient.ending, rollbackCommand: "DISCARD", catalog: CatalogQuestion.redis),
    RemoteSystem(
      service: .cassandra, schemes: ["cassandra"], makeDriver: CQLClient.init,
      readOptions: ConnectionSettings.readCassandra, isStateless: true,
      catalog: CatalogQuestion.cassandra),
    RemoteSystem(
      service: .bolt, schemes: ["bolt", "bolt+s", "bolt+ssc", "neo4j", "neo4j+s", "neo4j+ssc"],
      makeDriver: BoltClient.init, passwordVariable: "NEO4J_PASSWORD",
      readOptions: ConnectionSettings.readBolt, ending: BoltClient.ending,
      rollbackCommand: ":rollback",
      catalog: CatalogQuestion.neo4j),
    RemoteSystem(
      service: .elasticsearch, schemes: ["http", "https"], makeDriver: HTTPClient.init,
      readOptions: ConnectionSettings.readElasticsearch, isStateless: true,
      catalog: CatalogQuestion.elasticsearch),
    RemoteSystem(
      service: .kafka, schemes: ["kafka"], makeDriver: KafkaClient.init,
      readOptions: ConnectionSettings.readKafka, harmlessOptions: ["client.id", "client_id"],
      isStateless: true, catalog: CatalogQuestion.kafka),
    RemoteSystem(
      service: .rabbitmq, schemes: ["amqp", "amqps"], makeDriver: AMQPClient.init,
      readOptions: ConnectionSettings.readAMQP,
      harmlessOptions: [
        "heartbeat", "connection_timeout", "channel_max", "frame_max", "locale", "retry_delay",
        "connection_attempts", "blocked_connection_timeout", "socket_timeout",
      ], ending: AMQPClient.ending, rollbackCommand: "tx.rollback",
      comparable: AMQPClient.withoutRoute),
  ]

  /// The family whose statements go to the server of an address. Nothing is sent yet.
  /// - Parameter families: that of the address is among them; it reads what is typed.
  /// - Throws: `usage` for an address that can't be read, or has an option that is not supported.
  public static func family(at text: String, among families: [Family], over network: any Network)
    throws(EngineError) -> Family
  {
    let scheme = ServerAddress.scheme(of: text)
    guard let system = all.first(where: { $0.schemes.contains(scheme) }),
      let own = families.first(where: { $0.name == system.service.family })
    else {
      throw EngineError(
        "usage", .usage, "no family speaks to such an address",
        hint: "It begins with " + all.map { $0.schemes[0] + "://" }.joined(separator: ", ") + ".")
    }
    let address = try ServerAddress(text, usualPort: scheme == "https" ? 443 : system.service.port)
    let settings = try ConnectionSettings(address, of: system, network)
    var family = own
    family.open = { (environment) throws(EngineError) in
      try ServerEngine(system, settings, own, network, environment)
    }
    return family
  }
}
