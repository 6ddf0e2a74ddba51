import Core

/// An address with all of its options and environment variables validated and applied.
///
/// Drivers read these fields and never the text of an option, so an option is either implemented
/// here or refused by ``AddressOptions``.
struct ConnectionSettings: Sendable {
  /// Reads the options of one system.
  typealias Reader =
    @Sendable (inout ConnectionSettings, inout AddressOptions) throws(EngineError) -> Void

  var address: ServerAddress
  var encryption = Encryption()
  /// For connecting, and for each step of logging in.
  var timeoutMilliseconds = 10_000
  /// Harmless options that are set and have no effect.
  var ignoredOptions: [String] = []
  /// The SASL mechanism of MongoDB or Kafka; nil for the default.
  var mechanism: String?
  /// Whether Kafka's `security.protocol` asks for TLS.
  var requestsTLS: Bool?
  /// Elasticsearch's API key.
  var apiKey: String?
  var postgreSQL = PostgreSQLSettings()
  var mongoDB = MongoDBSettings()

  /// - Throws: `usage` for an option or variable that is invalid or not supported.
  init(_ address: ServerAddress, of system: RemoteSystem, _ network: any Network)
    throws(EngineError)
  {
    self.address = address
    var options = AddressOptions(address.options, network)
    self.address.user = try options.text("user", "username") ?? address.user
    self.address.password =
      try options.text("password") ?? address.password
      ?? system.passwordVariable.flatMap(network.variable) ?? network.variable("LOUPE_PASSWORD")
    try system.readOptions(&self, &options)
    encryption = try Encryption(scheme: address.scheme, &options, isRequested: requestsTLS)
    if let seconds = try options.number("connect_timeout"), seconds > 0 {
      timeoutMilliseconds = 1000 * seconds
    }
    if let milliseconds = try options.number("connecttimeoutms"), milliseconds > 0 {
      timeoutMilliseconds = milliseconds
    }
    ignoredOptions = try options.finish(ignoring: system.harmlessOptions)
  }

  static let readRedis: Reader = { (settings, options) throws(EngineError) in
    if let number = try options.number("db", "database") { settings.address.path = "\(number)" }
    guard settings.address.path.utf8.allSatisfy({ $0 &- 48 < 10 }) else {
      throw .address("the database of a Redis address must be a number")
    }
  }

  static let readCassandra: Reader = { (settings, options) throws(EngineError) in
    settings.address.path = try options.text("keyspace") ?? settings.address.path
  }

  static let readBolt: Reader = { (settings, options) throws(EngineError) in
    if settings.address.path.isEmpty, !options.has(["db"]) {
      options.fill("database", from: "NEO4J_DATABASE")
    }
    settings.address.path = try options.text("database", "db") ?? settings.address.path
    guard settings.address.user == nil else { return }
    options.fill("user", from: "NEO4J_USERNAME")
    settings.address.user = try options.text("user")
  }

  static let readElasticsearch: Reader = { (settings, options) throws(EngineError) in
    settings.apiKey = try options.text("apikey")
  }

  static let readKafka: Reader = { (settings, options) throws(EngineError) in
    guard settings.address.path.isEmpty else {
      throw .address("a Kafka address has no path", hint: "Name the topic in each command.")
    }
    settings.mechanism = try options.keyword(
      "mechanism", "sasl.mechanism", "sasl.mechanisms", "sasl_mechanism",
      among: ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"])
    let security = try options.keyword(
      "security.protocol", "security_protocol",
      among: ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"])
    settings.requestsTLS = security?.hasSuffix("SSL")
    if settings.mechanism != nil || security?.hasPrefix("SASL") == true,
      settings.address.user == nil
    {
      throw .address("SASL needs a user name", hint: "kafka://USER:PASSWORD@HOST")
    }
    // Every produce request waits for all in-sync replicas.
    try options.keyword("acks", among: ["all", "-1"])
  }

  static let readAMQP: Reader = { (_, options) throws(EngineError) in
    try options.keyword("auth_mechanism", among: ["plain"])
  }
}
