import EngineAPI
import Workbench

/// An engine that forwards statements to a real server.
///
///     statement ─► ServerSession ─► local engine ─► sendRequest ─► ProtocolClient ─► Wire
///
/// Each session has its own connection, and an empty local engine of the same family. That parses
/// statements and formats responses, so local and remote results look the same.
final class ServerEngine: RemoteEngine {
  /// The polling interval while unsolicited messages are expected.
  private static let pollIntervalMilliseconds: Int64 = 50

  let system: WireProtocol
  private(set) var settings: ConnectionSettings
  let family: Family
  let network: any Network & Sendable
  let environment: Environment
  private(set) var sessions: [ServerSession] = []
  var events = EventQueue()
  let recovery: any ViewModel
  var notices: [Notice] = []
  /// Details of the most recently opened connection.
  var connection = RemoteConnection()
  private var lastPollMilliseconds: Int64 = 0
  /// The number of statements so far.
  var useCount = 0
  var askPassword: PasswordPrompt?
  /// Whether a session has left the address's database or user, so that prompts must name theirs.
  private(set) var hasSwitchedLogin = false
  private lazy var inspector = ServerInspector(
    family.support(ServerViews.self) ?? ServerViews([]), of: self)

  init(
    _ system: WireProtocol, _ settings: ConnectionSettings, _ family: Family,
    _ network: any Network & Sendable,
    _ environment: Environment
  ) throws(EngineError) {
    (self.system, self.settings, self.family) = (system, settings, family)
    (self.network, self.environment) = (network, environment)
    recovery = try Self.emptyEngine(family, environment, environment.budget, network).recovery
    notices = settings.ignoredOptions.map {
      "the option '\($0)' of the address is not used"
    }
  }

  /// Opens an empty engine of the same family.
  func emptyEngine(_ budget: StatementBudget? = nil) throws(EngineError) -> any Engine {
    try Self.emptyEngine(family, environment, budget ?? environment.budget, network)
  }

  /// Another engine for the same kind of server, whose sessions this one does not see.
  func sibling(_ settings: ConnectionSettings) throws(EngineError) -> ServerEngine {
    try ServerEngine(system, settings, family, network, environment)
  }

  func makeTask(_ budget: StatementBudget) -> BackgroundTask {
    BackgroundTask(over: network, budget, callDepthMax: environment.callDepthMax)
  }

  var nowMilliseconds: Int64 { network.nowMilliseconds }

  func pause() { network.sleep(milliseconds: 1) }

  /// The most recently used session comes first.
  var sessionsByUse: [ServerSession] { sessions.sorted { $0.lastUse > $1.lastUse } }

  /// The settings with the database and the login of the session that was used last.
  var currentSettings: ConnectionSettings {
    guard let dialer = sessionsByUse.first?.dialer else { return settings }
    var current = dialer.settings
    current.address = dialer.address
    return current
  }

  /// Lets later sessions connect even if the hosts of the address have failed.
  func discover(_ endpoints: [ServerAddress.ServerEndpoint]) {
    settings.address.endpoints += endpoints.filter { !settings.address.endpoints.contains($0) }
  }

  /// After `\connect DATABASE` in the main session, new sessions must not start in the old one.
  func noteNewLogin(of session: ServerSession) {
    hasSwitchedLogin = true
    if session.name == Workbench.mainSession { settings.address = session.dialer.address }
  }

  /// Keeps a password that the user has typed, for the other sessions.
  func notePassword(of address: ServerAddress) {
    guard settings.address.password == nil, address.user == settings.address.user else { return }
    settings.address.password = address.password
  }

  /// Sleeps for a moment, after a turn of the loads and panes.
  func wait() {
    environment.budget.backgroundWork?.step()
    pause()
  }

  private static func emptyEngine(
    _ family: Family, _ environment: Environment, _ budget: StatementBudget, _ network: any Network
  ) throws(EngineError) -> any Engine {
    // IDs that the doc shell generates must be unique on the server, regardless of this run's seed.
    let seed = StableHash.hash(network.nonce(), seed: environment.seed)
    return try family.open(
      Environment(
        time: environment.time, disk: MemoryDisk(), budget: budget, seed: seed,
        callDepthMax: environment.callDepthMax))
  }

  func openSession(named name: String) throws(EngineError) -> any Session {
    let session = try ServerSession(name, of: self, environment.budget)
    sessions.append(session)
    return session
  }

  func comparable(_ lines: [String]) -> [String] { system.comparable(lines) }

  func background(like session: any Session) throws(EngineError) -> any BackgroundServer {
    guard let rules = system.loadRules, let model = session as? ServerSession else {
      throw .builtInOnly("a load in this family", hint: "`\\load there` works in sql, doc and kv.")
    }
    return try BackgroundEngine(like: model, rules)
  }

  /// Random hexadecimal digits for a name on the server. They do not depend on the seed.
  func uniqueWord() -> String { String(StableHash.hash(network.nonce()) >> 24, radix: 16) }

  func makeScratchDatabase() throws(EngineError) -> any ScratchDatabase {
    guard let rules = system.scratchRules else {
      throw .builtInOnly("a race in \(family.name)", hint: "`\\race there` needs PostgreSQL.")
    }
    return try ServerScratchDatabase(rules, on: self)
  }

  func remove(_ session: ServerSession) {
    notices += session.dialer.notices
    sessions.removeAll { $0 === session }
  }

  func advance() {
    lastPollMilliseconds = environment.time.nowMilliseconds
    for session in sessions where session.expectsEvents { session.takeEvents() }
    inspector.advance()
  }

  var nextDeadlineMilliseconds: Int64? {
    if inspector.isBusy { return lastPollMilliseconds + 2 }
    return sessions.contains(where: \.expectsEvents)
      ? lastPollMilliseconds + Self.pollIntervalMilliseconds : nil
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try inspector.read(topic, arguments: arguments)
  }

  func latestViewModel(of topic: String, arguments: [String]) throws(EngineError)
    -> (any ViewModel)?
  { try inspector.latest(topic, arguments: arguments) }

  var isReadingViews: Bool { inspector.isBusy }

  func advanceViews() { inspector.advance() }

  func releaseViewConnection() { inspector.releaseConnection() }

  var topics: [Topic] { inspector.views.all.map(\.topic) }

  func close() {
    inspector.close()
    for session in sessions { session.close() }
  }

  func takeNotices() -> [Notice] {
    for session in sessions {
      notices += session.dialer.notices
      session.dialer.notices = []
    }
    defer { notices = [] }
    return notices
  }
}
