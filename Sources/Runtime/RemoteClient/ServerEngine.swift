import EngineAPI
import Workbench

/// An engine that forwards statements to a real server.
///
///     statement ─► ServerSession ─► local engine ─► sendRequest ─► ProtocolClient ─► Wire
///
/// The local engine is an empty engine of the same family. It parses statements and formats
/// responses, so local and remote results look the same. Each session has its own connection.
final class ServerEngine: RemoteEngine {
  /// The polling interval while unsolicited messages are expected.
  private static let pollIntervalMilliseconds: Int64 = 50

  let system: WireProtocol
  private let settings: ConnectionSettings
  private let family: Family
  private let network: any Network
  private let environment: Environment
  private let localEngine: any Engine
  private(set) var sessions: [ServerSession] = []
  var events = EventQueue()
  var notices: [Notice] = []
  /// Details of the most recently opened connection.
  var connection = RemoteConnection()
  private var lastPollMilliseconds: Int64 = 0

  init(
    _ system: WireProtocol, _ settings: ConnectionSettings, _ family: Family,
    _ network: any Network,
    _ environment: Environment
  ) throws(EngineError) {
    (self.system, self.settings, self.family) = (system, settings, family)
    (self.network, self.environment) = (network, environment)
    localEngine = try Self.emptyEngine(family, environment, network)
    notices = settings.ignoredOptions.map {
      "the option '\($0)' of the address is not used"
    }
  }

  /// Opens an empty engine of the same family.
  func emptyEngine() throws(EngineError) -> any Engine {
    try Self.emptyEngine(family, environment, network)
  }

  private static func emptyEngine(
    _ family: Family, _ environment: Environment, _ network: any Network
  ) throws(EngineError) -> any Engine {
    // IDs that the doc shell generates must be unique on the server, regardless of this run's seed.
    let seed = StableHash.hash(network.nonce(), seed: environment.seed)
    return try family.open(
      Environment(
        time: environment.time, disk: MemoryDisk(), budget: environment.budget, seed: seed,
        callDepthMax: environment.callDepthMax))
  }

  func openSession(named name: String) throws(EngineError) -> any Session {
    let dialer = Dialer(settings, network, environment.budget)
    let session = try ServerSession(try localEngine.openSession(named: name), dialer, of: self)
    sessions.append(session)
    return session
  }

  func comparable(_ line: String) -> String { system.comparable(line) }

  func remove(_ session: ServerSession) {
    notices += session.dialer.notices
    sessions.removeAll { $0 === session }
  }

  func advance() {
    lastPollMilliseconds = environment.time.nowMilliseconds
    for session in sessions where session.expectsEvents { session.takeEvents() }
  }

  var nextDeadlineMilliseconds: Int64? {
    sessions.contains(where: \.expectsEvents)
      ? lastPollMilliseconds + Self.pollIntervalMilliseconds : nil
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    throw .builtInOnly("\\view")
  }

  var recovery: any ViewModel { localEngine.recovery }

  func close() { for session in sessions { session.close() } }

  func takeNotices() -> [Notice] {
    for session in sessions {
      notices += session.dialer.notices
      session.dialer.notices = []
    }
    defer { notices = [] }
    return notices
  }
}
