import EngineAPI

/// An address with all of its options and environment variables validated and applied.
///
/// Drivers read these fields and never the text of an option, so an option is either implemented
/// here or refused by ``AddressOptions``.
package struct ConnectionSettings: Sendable {
  /// Reads the options of one system.
  package typealias Reader =
    @Sendable (inout ConnectionSettings, inout AddressOptions) throws(EngineError) -> Void

  /// Why Loupe opens a connection.
  package enum Purpose: Equatable, Sendable {
    case user, view, load
    /// For a race. The login fails unless the server confirms this database.
    case scratch(database: String)
  }

  package var purpose = Purpose.user
  package var address: ServerAddress
  var encryption = Encryption()
  /// The timeout for connecting and for each step of authentication.
  package var timeoutMilliseconds = 10_000
  /// How long the server may stay silent during a statement; nil for no limit.
  package var responseTimeoutMilliseconds: Int?
  /// How long a request is retried.
  package var retryMilliseconds = 15_000
  /// The name that the client reports to the server, if the address sets one.
  package var clientName: String?
  /// Harmless options that are set and have no effect.
  package var ignoredOptions: [String] = []
  /// The SASL mechanism; nil for the default.
  package var mechanism: String?
  /// Whether an option that only this protocol has turns TLS on or off, and that option's name.
  package var tlsRequest: (isOn: Bool, option: String)?
  /// An API key, which replaces the user name and password.
  package var apiKey: String?
  /// Further settings, of a type that the wire module defines.
  package var protocolSettings: (any Sendable)?
  /// The client negotiates TLS itself, so the ``Dialer`` starts no handshake.
  let negotiatesTLS: Bool

  /// Validates and applies the address's options and environment variables.
  /// - Parameter password: applies if neither the address nor the system's own variable has one.
  /// - Throws: `usage` for an option or variable that is invalid or not supported.
  init(
    _ address: ServerAddress, of system: WireProtocol, _ network: any Network,
    password: String? = nil
  ) throws(EngineError) {
    self.address = address
    negotiatesTLS = system.tlsNegotiation != nil
    var options = AddressOptions(address.options, network)
    self.address.user = try options.text("user", "username") ?? address.user
    self.address.password = try options.text("password") ?? address.password
    try system.readOptions(&self, &options)
    self.address.password =
      self.address.password ?? system.passwordVariable.flatMap(network.variable) ?? password
    encryption = try Encryption(scheme: address.scheme, of: system, &options, request: tlsRequest)
    timeoutMilliseconds =
      try options.timeout(seconds: ["connect_timeout"], milliseconds: ["connecttimeoutms"])
      ?? timeoutMilliseconds
    retryMilliseconds = try options.duration(seconds: ["retry_timeout"]) ?? retryMilliseconds
    ignoredOptions += try options.finish(ignoring: system.harmlessOptions)
  }
}
