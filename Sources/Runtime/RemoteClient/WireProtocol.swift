import EngineAPI
import Server
import Workbench

/// Describes one wire protocol: the service that `loupe serve` offers, and the client that
/// `\connect` uses. Each wire module exports one such value.
public struct WireProtocol: Sendable {
  /// The server side.
  public let service: Service
  /// The URL schemes of its addresses. Hints show the first one.
  let schemes: [String]
  let makeClient: @Sendable (Dialer) throws(EngineError) -> any ProtocolClient
  /// Reads the address options that only this protocol has.
  let readOptions: ConnectionSettings.Reader

  // Address parsing.

  /// The default port of each scheme that does not use the service's port.
  package var schemePorts: [String: Int] = [:]
  /// The characters that separate the options of an address.
  package var optionSeparators = "&"
  /// Whether `host=db dbname=shop` is an address of this system.
  package var readsKeywordAddresses = false
  /// The environment variable in which the system's own client looks for a password.
  package var passwordVariable: String?
  /// Common driver options that affect neither TLS, the target nor write safety. They are ignored
  /// with a notice.
  package var harmlessOptions: [String] = []
  /// The schemes that require TLS.
  package var tlsSchemes: [String] = []
  /// The schemes that require TLS and accept any certificate.
  package var unverifiedTLSSchemes: [String] = []
  /// Set if the client negotiates TLS inside the protocol instead of starting with a handshake.
  package var tlsNegotiation: Encryption.Negotiation?

  // Session handling.

  /// Whether a request ends a transaction, and how.
  package var ending: @Sendable ([[UInt8]]) -> SessionState.Ending? = { _ in nil }
  /// Whether a request replaces the session, so that lost state no longer matters.
  package var startsNewSession: @Sendable ([[UInt8]]) -> Bool = { _ in false }
  /// The statement that ends a transaction whose connection was lost.
  package var rollbackCommand = "ROLLBACK"
  /// A connection holds no state, so reconnecting is not reported.
  package var isStateless = false
  /// What the server keeps for a connection that Loupe cannot restore, such as "subscriptions". If
  /// it is set, the loss of a connection stops a script.
  package var unrestoredState: String?
  /// Whether a statement can change such state without the client's knowledge. If not, a connection
  /// that Loupe itself has closed, as after Ctrl-C, is simply opened again.
  package var hidesSessionState = false
  /// The statement that selects the address's database in the local session, if one is needed.
  package var localSessionSetup: @Sendable (_ database: String) -> String? = { _ in nil }
  /// Normalizes output for comparison; see ``RemoteEngine/comparable(_:)``.
  package var comparable: @Sendable ([String]) -> [String] = { $0 }
  /// The server does not say that a request waits for a lock, so a slow write counts as blocked
  /// while another session has a transaction.
  package var hidesLockWaits = false
  /// Set if `\race there` works with this system.
  package var scratchRules: ScratchRules?
  /// Set if `\load there` works with this system.
  package var loadRules: (any LoadRules)?

  // Completion and files.

  /// The queries that fill the ``CatalogMirror``.
  package var catalog: [CatalogQuery] = []
  /// The statement that selects the current database in the filled mirror, if it needs one.
  package var mirrorSetup: @Sendable (_ database: String) -> String? = { _ in nil }
  /// The family imports a file in a transaction, so an invalid file removes no data on the server.
  package var importsFiles = false
  /// Planning an import needs the server's catalog.
  package var importNeedsCatalog = false
  /// A file that a statement names is read by the server, not by this process.
  package var readsFilesOnServer = false

  package init(
    service: Service, schemes: [String],
    makeClient: @escaping @Sendable (Dialer) throws(EngineError) -> any ProtocolClient,
    readOptions: @escaping ConnectionSettings.Reader
  ) {
    (self.service, self.schemes) = (service, schemes)
    (self.makeClient, self.readOptions) = (makeClient, readOptions)
  }

  /// Parses an address that has one of this protocol's schemes.
  func address(_ text: String) throws(EngineError) -> ServerAddress {
    guard !KeywordAddress.isOne(text) else {
      var address = try ServerAddress(schemes[0] + "://", defaultPort: service.port)
      address.options = try KeywordAddress.options(in: text)
      return address
    }
    return try ServerAddress(
      text, defaultPort: schemePorts[ServerAddress.scheme(of: text)] ?? service.port,
      optionSeparators: optionSeparators)
  }
}

extension [WireProtocol] {
  /// Returns a family that sends its statements to the server at an address. Nothing is sent yet.
  /// - Parameters:
  ///   - families: includes the address's family, which parses the statements.
  ///   - password: applies if neither the address nor the system's own variable has one.
  /// - Throws: `usage` for an invalid address or an unsupported option.
  public func family(
    at text: String, among families: [Family], over network: any Network & Sendable,
    password: String? = nil
  ) throws(EngineError) -> Family {
    let (scheme, hasKeywords) = (ServerAddress.scheme(of: text), KeywordAddress.isOne(text))
    guard
      let system = first(where: {
        hasKeywords ? $0.readsKeywordAddresses : $0.schemes.contains(scheme)
      }),
      let own = families.first(where: { $0.name == system.service.family })
    else {
      throw EngineError(
        "usage", .usage, "unsupported address scheme",
        hint: "An address begins with one of "
          + map { $0.schemes[0] + "://" }.joined(separator: ", ") + ".")
    }
    let settings = try ConnectionSettings(
      try system.address(text), of: system, network, password: password)
    var family = own
    family.open = { (environment) throws(EngineError) in
      try ServerEngine(system, settings, own, network, environment)
    }
    return family
  }
}
