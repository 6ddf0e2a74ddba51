import Core

/// A system that `\connect` reaches: how its addresses begin, and what speaks to it.
public struct RemoteSystem: Sendable {
  var service: Service
  var schemes: [String]
  var makeDriver: @Sendable (Dialer) throws(EngineError) -> any Driver
  /// Where the system's own client looks for a password.
  var passwordVariable: String?
  /// Options of an address that its driver reads, beside those of TLS and time-outs.
  var optionNames: [String] = []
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
      service: .postgreSQL, schemes: ["postgresql", "postgres"], makeDriver: PostgreSQLDriver.init,
      passwordVariable: "PGPASSWORD", optionNames: ["application_name", "options"],
      importsFiles: true, catalog: CatalogQuestion.postgreSQL),
    RemoteSystem(
      service: .mongoDB, schemes: ["mongodb"], makeDriver: MongoDBDriver.init,
      optionNames: ["authsource", "authmechanism", "directconnection", "replicaset"],
      isStateless: true, importsFiles: true, catalog: CatalogQuestion.mongoDB),
    RemoteSystem(
      service: .redis, schemes: ["redis", "rediss"], makeDriver: RESPDriver.init,
      passwordVariable: "REDISCLI_AUTH", catalog: CatalogQuestion.redis),
    RemoteSystem(
      service: .cassandra, schemes: ["cassandra"], makeDriver: CQLDriver.init, isStateless: true,
      catalog: CatalogQuestion.cassandra),
    RemoteSystem(
      service: .bolt, schemes: ["bolt", "bolt+s", "bolt+ssc", "neo4j", "neo4j+s", "neo4j+ssc"],
      makeDriver: BoltDriver.init, passwordVariable: "NEO4J_PASSWORD",
      catalog: CatalogQuestion.neo4j),
    RemoteSystem(
      service: .elasticsearch, schemes: ["http", "https"], makeDriver: HTTPDriver.init,
      optionNames: ["apikey"], isStateless: true, catalog: CatalogQuestion.elasticsearch),
    RemoteSystem(
      service: .kafka, schemes: ["kafka"], makeDriver: KafkaDriver.init, optionNames: ["mechanism"],
      isStateless: true, catalog: CatalogQuestion.kafka),
    RemoteSystem(
      service: .rabbitmq, schemes: ["amqp", "amqps"], makeDriver: AMQPDriver.init,
      comparable: AMQPDriver.withoutRoute),
  ]

  /// The family whose statements go to the server of an address. Nothing is sent yet.
  /// - Parameter families: that of the address is among them; it reads what is typed.
  /// - Throws: `usage` for an address that can't be read.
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
    var read = try ServerAddress(text, usualPort: scheme == "https" ? 443 : system.service.port)
    read.password =
      read.password ?? system.passwordVariable.flatMap(network.variable)
      ?? network.variable("LOUPE_PASSWORD")
    let address = read
    var family = own
    family.open = { (environment) throws(EngineError) in
      try ServerEngine(system, at: address, own, network, environment)
    }
    return family
  }
}
