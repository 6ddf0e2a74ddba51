import EngineAPI
import TLS
import Workbench

/// Opens the connections of one session. A driver's updates to the address, such as the selected
/// database and discovered nodes, also apply to the next connection.
package final class Dialer {
  /// The limit on queued notices, so that a server that sends endless warnings cannot exhaust
  /// memory.
  private static let noticeCountMax = 10_000

  package var address: ServerAddress
  package var settings: ConnectionSettings
  package let network: any Network
  package let budget: StatementBudget
  /// The driver's warnings that the session has not shown yet.
  package var notices: [Notice] = []
  /// Nil if no person can be asked.
  var askPassword: PasswordPrompt?
  /// When the current request stops retrying. It outlasts a reconnect.
  var retryDeadlineMilliseconds: Int64 = 0
  /// Loading certificates is slow, so the session's connections share them.
  private var tlsContext: TLSContext?

  init(_ settings: ConnectionSettings, _ network: any Network, _ budget: StatementBudget) {
    (self.address, self.settings) = (settings.address, settings)
    (self.network, self.budget) = (network, budget)
  }

  package var encryption: Encryption { settings.encryption }

  package var timeoutMilliseconds: Int { settings.timeoutMilliseconds }

  /// Tries the address's endpoints in order and returns the first connection that succeeds.
  /// - Parameter begin: performs the login.
  /// - Throws: the last endpoint's connection error, or the error with which a server rejected the
  ///   login.
  package func dial(login begin: (Wire) throws(EngineError) -> Void) throws(EngineError) -> Wire {
    var failure = EngineError.connection("the address has no host name")
    for endpoint in address.endpoints {
      do throws(EngineError) { return try dial(endpoint, login: begin) } catch {
        guard error.category == .device else { throw error }
        failure = error
      }
    }
    guard address.isAmbiguous else { throw failure }
    throw EngineError(
      failure.code, .device, "cannot connect to the host of the address",
      hint: "In a password, write `/` as %2F and `?` as %3F.")
  }

  package func dial(
    _ endpoint: ServerAddress.ServerEndpoint, login begin: (Wire) throws(EngineError) -> Void
  )
    throws(EngineError) -> Wire
  {
    let link = try network.open(
      endpoint.networkAddress ?? endpoint.host, port: endpoint.port,
      timeoutMilliseconds: timeoutMilliseconds
    )
    let wire = Wire(link, to: endpoint, budget)
    wire.waitLimitMilliseconds = timeoutMilliseconds
    if !settings.negotiatesTLS, encryption.level != .none { try encrypt(wire) }
    try begin(wire)
    wire.waitLimitMilliseconds = settings.responseTimeoutMilliseconds
    return wire
  }

  /// Performs the TLS handshake.
  package func encrypt(_ wire: Wire) throws(EngineError) {
    let context =
      if let tlsContext { tlsContext } else {
        try TLSContext(verifies: encryption.checksAuthority, files: encryption.files)
      }
    tlsContext = context
    try wire.encrypt(
      try TLSSession(
        context, host: encryption.serverName ?? wire.endpoint.host,
        checksHost: encryption.level == .verified))
  }

  /// Adds nodes of a cluster to the hosts that later connections may use.
  package func discover(_ endpoints: [ServerAddress.ServerEndpoint]) {
    for endpoint in endpoints where !address.endpoints.contains(endpoint) {
      address.endpoints.append(endpoint)
    }
  }

  /// Makes later connections try a host last.
  package func demote(_ endpoint: ServerAddress.ServerEndpoint) {
    address.endpoints = address.endpoints.filter { $0 != endpoint } + [endpoint]
  }

  /// Queues a notice for the user. Retries and result pages repeat a warning; it is shown once.
  package func notify(_ notice: Notice) {
    guard notices.count < Self.noticeCountMax, !notices.suffix(20).contains(notice) else { return }
    notices.append(notice)
  }

  package func warn(_ message: String) { notify(.warning(message)) }

  /// The password for the login.
  /// - Throws: if neither the address nor an environment variable supplies one.
  package func password() throws(EngineError) -> String {
    guard let password = address.password else { throw missingPassword }
    return password
  }

  /// For a client that has tried to log in without a password, and was refused.
  /// - Throws: if the user can be asked for one.
  package func requestPassword() throws(EngineError) {
    if address.password == nil, canAskForPassword { throw missingPassword }
  }

  package var canAskForPassword: Bool { askPassword != nil }

  private var missingPassword: EngineError {
    EngineError(
      "password", .usage, "the server requires a password",
      hint: "Use \(address.scheme)://USER:PASSWORD@HOST, or set LOUPE_PASSWORD and run "
        + "`loupe ADDRESS`.")
  }

  /// Runs a login. If it needs a password, asks for one and runs it again, on a new connection,
  /// because a server does not wait long.
  package func askingForPassword<Result>(_ logIn: () throws(EngineError) -> Result)
    throws(EngineError) -> Result
  {
    do throws(EngineError) { return try logIn() } catch {
      guard error == missingPassword, let ask = askPassword.take() else { throw error }
      defer { askPassword = ask }
      let user = address.user.map { "\($0) at " } ?? ""
      address.password = ask("Password for \(user)\(address.endpoints[0]): ")
      if budget.interrupt.isSet { throw .interrupted() }
      do throws(EngineError) { return try logIn() } catch {
        address.password = nil
        throw error
      }
    }
  }
}
