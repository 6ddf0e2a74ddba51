import EngineAPI
import RemoteClient

/// The options of a PostgreSQL address. As in libpq, an option overrides the same part of the
/// address. Missing values come from the service file, then from environment variables.
///
/// **Source:** PostgreSQL manual, "Connection Strings" and "Environment Variables".
struct PostgreSQLSettings: Sendable {
  static let defaultPort = 5432

  static let harmlessOptions = [
    "keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count", "tcp_user_timeout",
    "sslcompression", "connection_limit", "pool_timeout", "pgbouncer", "statement_cache_size",
  ]

  /// Options by environment variable. Those that ``read`` does not consume are rejected.
  /// ``LibpqFiles`` reads the variables that name TLS files.
  private static let variables: KeyValuePairs<String, String> = [
    "PGHOSTADDR": "hostaddr", "PGOPTIONS": "options", "PGAPPNAME": "application_name",
    "PGCONNECT_TIMEOUT": "connect_timeout", "PGTARGETSESSIONATTRS": "target_session_attrs",
    "PGCHANNELBINDING": "channel_binding", "PGGSSENCMODE": "gssencmode", "PGPASSFILE": "passfile",
    "PGSSLCRLDIR": "sslcrldir", "PGSSLSNI": "sslsni", "PGSSLNEGOTIATION": "sslnegotiation",
    "PGREQUIREAUTH": "require_auth", "PGREQUIREPEER": "requirepeer",
    "PGSSLMINPROTOCOLVERSION": "ssl_min_protocol_version",
    "PGSSLMAXPROTOCOLVERSION": "ssl_max_protocol_version", "PGTZ": "timezone",
    "PGDATESTYLE": "datestyle", "PGGEQO": "geqo", "PGCLIENTENCODING": "client_encoding",
    "PGLOADBALANCEHOSTS": "load_balance_hosts", "PGSSLCOMPRESSION": "sslcompression",
  ]

  /// The values of each option that the driver satisfies without doing anything.
  private static let satisfied: KeyValuePairs<String, [String]> = [
    "gssencmode": ["disable", "prefer"], "sslsni": ["1"], "sslnegotiation": ["postgres"],
    "ssl_min_protocol_version": ["TLSv1", "TLSv1.1", "TLSv1.2"],
    "ssl_max_protocol_version": ["TLSv1.3"],
    "client_encoding": ["UTF8", "UTF-8", "UNICODE", "auto"],
  ]

  private static let loginMethods = ["password", "md5", "scram-sha-256", "none", "gss", "sspi"]

  var applicationName = "loupe"
  /// Further names and values for the startup message, alternating.
  var parameters: [String] = []
  /// `target_session_attrs`
  var target = "any"
  var passwordFilePath: String?
  /// `channel_binding`
  var channelBinding = "prefer"
  /// The authentication methods that `require_auth` allows.
  var allowedMethods = loginMethods

  static let read: ConnectionSettings.Reader = { (settings, options) throws(EngineError) in
    try readService(settings.address, &options)
    for (variable, name) in variables { options.fill(name, from: variable) }
    try readHosts(&settings.address, &options)
    if settings.address.path.isEmpty, !options.has(["database"]) {
      options.fill("dbname", from: "PGDATABASE")
    }
    settings.address.path = try options.text("dbname", "database") ?? settings.address.path
    if settings.address.user == nil { options.fill("user", from: "PGUSER") }
    settings.address.user = try options.text("user") ?? settings.address.user
    settings.address.password = try options.text("password") ?? settings.address.password
    for (name, values) in satisfied { try options.keyword(name, among: values) }
    var own = PostgreSQLSettings()
    own.target =
      try options.keyword(
        "target_session_attrs",
        among: ["any", "read-write", "read-only", "primary", "standby", "prefer-standby"]) ?? "any"
    own.passwordFilePath =
      try options.text("passfile") ?? LibpqFiles.path(atHome: ".pgpass", options.network)
    own.channelBinding =
      try options.keyword("channel_binding", among: ["disable", "prefer", "require"]) ?? "prefer"
    own.allowedMethods = try readAllowedMethods(&options)
    let fallback = try options.text("fallback_application_name") ?? own.applicationName
    own.applicationName = try options.text("application_name") ?? fallback
    own.parameters = try readParameters(&options)
    settings.postgreSQL = own
  }

  private static func readService(_ address: ServerAddress, _ options: inout AddressOptions)
    throws(EngineError)
  {
    options.fill("service", from: "PGSERVICE")
    guard let service = try options.text("service") else { return }
    let isWritten = [
      "host": address.hasHost, "port": address.hasPort, "user": address.user != nil,
      "password": address.password != nil,
      "dbname": !address.path.isEmpty || options.has(["database"]),
    ]
    let label = options.label("service")
    for (name, value) in try LibpqFiles.service(named: service, label: label, options.network)
    where isWritten[name] != true {
      options.fill(name, with: value, label: "the option '\(name)' of the service file")
    }
  }

  /// `require_auth` lists the allowed methods, or the forbidden ones with `!` before each.
  private static func readAllowedMethods(_ options: inout AddressOptions) throws(EngineError)
    -> [String]
  {
    let words = try options.text("require_auth")?.split(separator: ",").map(String.init) ?? []
    let forbidden = words.filter { $0.hasPrefix("!") }.map { String($0.dropFirst()) }
    if forbidden.count == words.count, forbidden.allSatisfy(loginMethods.contains) {
      return loginMethods.filter { !forbidden.contains($0) }
    }
    guard words.allSatisfy(loginMethods.contains) else {
      throw .address(
        "\(options.label("require_auth")) has an unsupported value",
        hint: "List some of password, md5, scram-sha-256 and none, with `!` before all or none.")
    }
    return words
  }

  private static func readParameters(_ options: inout AddressOptions) throws(EngineError)
    -> [String]
  {
    var parameters: [String] = []
    if let value = try options.text("options") { parameters += ["options", value] }
    for name in ["timezone", "datestyle", "geqo"] {
      guard let value = try options.text(name), value.lowercased() != "default" else { continue }
      parameters += [name, value]
    }
    // The names that JDBC and Prisma use.
    if let path = try options.text("search_path", "currentschema") {
      parameters += ["search_path", path]
    } else if let schema = try options.text("schema") {
      parameters += ["search_path", "\"\(schema.map { $0 == "\"" ? "\"\"" : "\($0)" }.joined())\""]
    }
    return parameters
  }

  private static func readHosts(_ address: inout ServerAddress, _ options: inout AddressOptions)
    throws(EngineError)
  {
    func list(_ text: String) -> [String] {
      text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    if !address.hasHost { options.fill("host", from: "PGHOST") }
    if !address.hasPort { options.fill("port", from: "PGPORT") }
    let source = address.hasHost || options.has(["host"]) ? "host" : "hostaddr"
    let hosts = try options.text(source).map(list) ?? address.endpoints.map(\.host)
    let numbers = try options.text("hostaddr").map(list) ?? hosts.map { _ in "" }
    guard numbers.count == hosts.count else {
      throw .address(
        "could not match \(hosts.count) host names to \(numbers.count) hostaddr values")
    }
    let written = address.hasPort ? address.endpoints.map { "\($0.port)" } : [""]
    let ports = try options.text("port").map(list) ?? written
    guard ports.count == 1 || ports.count == hosts.count else {
      throw .address("could not match \(ports.count) port numbers to \(hosts.count) hosts")
    }
    address.endpoints = []
    for (index, host) in hosts.enumerated() {
      guard ServerAddress.isHost(host) else {
        throw .address(
          "\(options.label(source)) is not a host name",
          hint: "Unix-domain sockets are not supported; use localhost.")
      }
      let port = ports[ports.count == 1 ? 0 : index]
      let text = "[\(host.isEmpty ? "localhost" : host)]" + (port.isEmpty ? "" : ":\(port)")
      guard var endpoint = ServerAddress.ServerEndpoint(text[...], defaultPort: defaultPort) else {
        throw .address("\(options.label("port")) is not a number from 1 to 65535")
      }
      endpoint.networkAddress = numbers[index].isEmpty ? nil : numbers[index]
      address.endpoints.append(endpoint)
    }
    if try options.keyword("load_balance_hosts", among: ["disable", "random"]) == "random" {
      var random = SeededRandom(seed: StableHash.hash(options.network.nonce(), seed: 0))
      address.endpoints.shuffle(using: &random)
    }
  }
}

extension ConnectionSettings {
  var postgreSQL: PostgreSQLSettings {
    get { protocolSettings as? PostgreSQLSettings ?? PostgreSQLSettings() }
    set { protocolSettings = newValue }
  }
}
