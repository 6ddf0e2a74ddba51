import EngineAPI
import RemoteClient

/// The options of a PostgreSQL address. As in libpq, an option overrides the same part of the
/// address, and a variable supplies what the address leaves out.
///
/// **Source:** PostgreSQL manual, "Connection Strings" and "Environment Variables".
struct PostgreSQLSettings: Sendable {
  static let defaultPort = 5432

  static let harmlessOptions = [
    "fallback_application_name", "keepalives", "keepalives_idle", "keepalives_interval",
    "keepalives_count", "tcp_user_timeout", "sslcompression", "load_balance_hosts",
    "connection_limit", "pool_timeout", "pgbouncer", "statement_cache_size",
  ]

  /// Options by their variables. Those that ``read`` does not consume are refused.
  private static let variables: KeyValuePairs<String, String> = [
    "PGHOSTADDR": "hostaddr", "PGOPTIONS": "options", "PGAPPNAME": "application_name",
    "PGCONNECT_TIMEOUT": "connect_timeout", "PGTARGETSESSIONATTRS": "target_session_attrs",
    "PGCHANNELBINDING": "channel_binding", "PGGSSENCMODE": "gssencmode", "PGSERVICE": "service",
    "PGSSLCERT": "sslcert", "PGSSLKEY": "sslkey", "PGSSLCERTMODE": "sslcertmode",
    "PGSSLCRL": "sslcrl", "PGSSLCRLDIR": "sslcrldir", "PGSSLSNI": "sslsni",
    "PGSSLNEGOTIATION": "sslnegotiation", "PGREQUIREAUTH": "require_auth",
    "PGREQUIREPEER": "requirepeer", "PGSSLMINPROTOCOLVERSION": "ssl_min_protocol_version",
    "PGSSLMAXPROTOCOLVERSION": "ssl_max_protocol_version", "PGTZ": "timezone",
    "PGDATESTYLE": "datestyle",
  ]

  /// The values of each option that the driver satisfies without doing anything.
  private static let satisfied: KeyValuePairs<String, [String]> = [
    "channel_binding": ["disable", "prefer"], "gssencmode": ["disable", "prefer"],
    "sslcertmode": ["disable", "allow"], "sslsni": ["1"], "sslnegotiation": ["postgres"],
    "ssl_min_protocol_version": ["TLSv1", "TLSv1.1", "TLSv1.2"],
    "ssl_max_protocol_version": ["TLSv1.3"], "client_encoding": ["UTF8", "UTF-8", "auto"],
  ]

  /// Names and values for the startup message, alternating.
  var parameters: [String] = []
  /// `target_session_attrs`
  var target = "any"

  static let read: ConnectionSettings.Reader = { (settings, options) throws(EngineError) in
    for (variable, name) in variables { options.fill(name, from: variable) }
    try readPlaces(&settings.address, &options)
    if settings.address.path.isEmpty, !options.has(["database"]) {
      options.fill("dbname", from: "PGDATABASE")
    }
    settings.address.path = try options.text("dbname", "database") ?? settings.address.path
    for (name, values) in satisfied { try options.keyword(name, among: values) }
    settings.postgreSQL.target =
      try options.keyword(
        "target_session_attrs",
        among: ["any", "read-write", "read-only", "primary", "standby", "prefer-standby"]) ?? "any"
    var parameters = ["application_name", try options.text("application_name") ?? "loupe"]
    for name in ["options", "timezone", "datestyle"] {
      if let value = try options.text(name) { parameters += [name, value] }
    }
    // The names that JDBC and Prisma use.
    if let path = try options.text("search_path", "currentschema") {
      parameters += ["search_path", path]
    } else if let schema = try options.text("schema") {
      parameters += ["search_path", "\"\(schema.map { $0 == "\"" ? "\"\"" : "\($0)" }.joined())\""]
    }
    settings.postgreSQL.parameters = parameters
  }

  private static func readPlaces(_ address: inout ServerAddress, _ options: inout AddressOptions)
    throws(EngineError)
  {
    func list(_ text: String) -> [String] {
      text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    if !address.hasHost { options.fill("host", from: "PGHOST") }
    if !address.hasPort { options.fill("port", from: "PGPORT") }
    // Next to a host name, `hostaddr` stays unread and is refused.
    let source = address.hasHost || options.has(["host"]) ? "host" : "hostaddr"
    let hosts = try options.text(source).map(list) ?? address.places.map(\.host)
    let written = address.hasPort ? address.places.map { "\($0.port)" } : [""]
    let ports = try options.text("port").map(list) ?? written
    guard ports.count == 1 || ports.count == hosts.count else {
      throw .address("could not match \(ports.count) port numbers to \(hosts.count) hosts")
    }
    address.places = []
    for (index, host) in hosts.enumerated() {
      guard ServerAddress.isHost(host) else {
        throw .address(
          "\(options.label(source)) is not a host name",
          hint: "Unix-domain sockets are not supported; use localhost.")
      }
      let port = ports[ports.count == 1 ? 0 : index]
      let text = "[\(host.isEmpty ? "localhost" : host)]" + (port.isEmpty ? "" : ":\(port)")
      guard let place = ServerAddress.Place(text[...], usualPort: defaultPort) else {
        throw .address("\(options.label("port")) is not a number from 1 to 65535")
      }
      address.places.append(place)
    }
  }
}

extension ConnectionSettings {
  var postgreSQL: PostgreSQLSettings {
    get { protocolSettings as? PostgreSQLSettings ?? PostgreSQLSettings() }
    set { protocolSettings = newValue }
  }
}
