import EngineAPI
import EngineHost
import Topologies

/// The engines of all families in one process. It routes statements to their sessions, changes
/// forks and topologies, and connects the parts that do everything else.
///
///     Workbench     routing, `execute`, forks, topologies, copies of itself
///     ─────────────────────────────────────────────────────────────────────
///     ViewCatalog   Baselines   EventStepper   DataFolders
///     ClientHub     TimeTravel  StepTimeline   Snapshots
///     Flows         Timekeeper  SampleTracker  ClusterControl   Loads
///     ─────────────────────────────────────────────────────────────────────
///     Engines       with DataStore, ServerConnections and PromptContext
///
/// The workbench runs statements and returns values. The shell formats those values for the
/// terminal, and the server encodes them for drivers.
///
/// Invariants:
/// 1. No part refers to the workbench, or to a part in a higher row. Each piece of state has one
///    owner, which is a class. The parts that are structs have no state.
/// 2. An engine's clock does not advance while a statement runs, and only the engine reads it.
/// 3. This module imports no engine: families are passed in as values.
public final class Workbench {
  public static let mainSession = HostedSession.mainName
  public static let mainFork = "main"

  /// The configuration of a workbench.
  public struct Options {
    public var seed: UInt64
    /// Whether to keep the journal for `\undo`, `\rewind` and `\fork`. It costs bounded memory and,
    /// with a real folder, copies of its files.
    public var keepsJournal: Bool
    /// The call depth limit; see ``Environment/callDepthMax``.
    public var callDepthMax: Int
    /// Whether external clients may connect; see ``ResumingEngine``.
    public var servesClients: Bool
    /// Whether the user can go back at any time, so that a cluster keeps a trailing copy.
    public var expectsGoingBack = false
    /// Times that copy if the clock is virtual.
    public var realStopwatch: (any TimeSource)?
    /// Measures the memory without the user's own limit.
    public var systemMemory: (any MemoryGauge)?

    public init(
      seed: UInt64 = 0, keepsJournal: Bool = true,
      callDepthMax: Int = Environment.smallCallDepthMax, servesClients: Bool = false
    ) {
      self.servesClients = servesClients
      self.seed = seed
      self.callDepthMax = callDepthMax
      self.keepsJournal = keepsJournal
    }
  }

  public let families: [Family]
  public let clock: WorkbenchClock
  /// The resource limits for each statement, in every family.
  public let budget: StatementBudget
  package let steps: StepNumbers
  package let notices: NoticeQueue
  package let current: PromptContext
  package let engines: Engines
  package let store: DataStore
  package let servers: ServerConnections
  package let flows: Flows
  package let samples: SampleTracker
  package let timekeeper: Timekeeper
  package let time: TimeTravel
  package let hub: ClientHub
  package let baselines: Baselines
  package let views: ViewCatalog
  let snapshots: Snapshots
  let routing: RoutingTable
  /// A copy of that option, for the path of a statement.
  private let servesClients: Bool
  /// The statement of the prompt or a script, while it runs.
  private var executing: Submission?

  package var clusters: ClusterControl { ClusterControl(engines: engines) }
  package var loads: Loads { Loads(engines: engines) }
  package var passwords: PasswordDetector { PasswordDetector(engines: engines) }
  package var folders: DataFolders { DataFolders(engines: engines, flows: flows) }
  package var timeline: StepTimeline { StepTimeline(engines: engines, timekeeper: timekeeper) }
  package var events: EventStepper {
    EventStepper(time: time, timeline: timeline, clusters: clusters, hub: hub)
  }

  init(
    _ factory: HostFactory, disks: DiskProvider = .memory, folderPath: String? = nil,
    baselines saved: [String: Baseline] = [:]
  ) {
    families = factory.families
    clock = factory.clock
    budget = factory.budget
    steps = factory.steps
    servesClients = factory.options.servesClients
    // With capitals (`SQL`), a family's own name counts as an alias.
    routing = RoutingTable(
      familyNames: families.map(\.name), aliases: families.map { $0.names.aliases + [$0.name] })
    engines = Engines(factory, disks: disks, folderPath: folderPath)
    notices = engines.notices
    current = engines.current
    store = engines.store
    servers = engines.servers
    flows = Flows(engines)
    samples = SampleTracker(engines)
    timekeeper = Timekeeper(engines)
    snapshots = Snapshots(engines: engines, flows: flows, timekeeper: timekeeper)
    time = TimeTravel(snapshots)
    hub = ClientHub(engines, flows, samples)
    baselines = Baselines(saved, snapshots, hub)
    views = ViewCatalog(engines, hub)
  }

  public convenience init(
    families: [Family], disks: DiskProvider, folderPath: String? = nil, clock: WorkbenchClock,
    budget: StatementBudget, options: Options = Options()
  ) {
    self.init(HostFactory(families, clock, budget, options), disks: disks, folderPath: folderPath)
  }

  public convenience init(
    families: [Family], disks: DiskProvider, clock: WorkbenchClock, interrupt: InterruptFlag,
    options: Options = Options()
  ) {
    self.init(
      families: families, disks: disks, clock: clock,
      budget: StatementBudget(interrupt: interrupt), options: options)
  }

  package var options: Options { engines.factory.options }

  package var callDepthMax: Int { options.callDepthMax }

  public var interrupt: InterruptFlag { budget.interrupt }

  public var familyNames: [String] { families.map(\.name) }

  // Sessions.

  /// Returns a family's session by name, opening it if necessary.
  public func hostedSession(family familyIndex: Int, session: String) throws(EngineError)
    -> HostedSession
  {
    let host = try engines.activeHost(familyIndex)
    var client = ClientIdentity(parsing: session)
    if client.node == -1, let cluster = host.cluster {
      let owner = session.prefix { $0 != "@" }
      let node = try cluster.resolvingRole(String(session.dropFirst(owner.count + 1)))
      client = ClientIdentity(parsing: "\(owner)@\(node)")
    }
    return try engines.hostedSession(for: client, at: host)
  }

  /// A session that can read the text after a route. Typing a name must not open that session, so
  /// until it exists, the main one stands in.
  package func reader(at route: RoutingTable.Route, in line: [UInt8]) -> HostedSession? {
    let main = try? hostedSession(family: route.familyIndex, session: Self.mainSession)
    guard route.node == nil, let name = route.session else { return main }
    return main?.host.existingSession(named: String(decoding: line[name], as: UTF8.self)) ?? main
  }

  /// Like ``reader(at:in:)``, for text without a route.
  package var currentReader: HostedSession? {
    guard let server = servers.chosen(of: current.familyIndex) else { return try? currentSession() }
    return try? currentSessionIfOpen ?? server.host.hostedSession(named: Self.mainSession)
  }

  /// The session that receives lines without a family prefix.
  public func currentSession() throws(EngineError) -> HostedSession {
    if let found = current.cachedSession, found.isOpen, !found.host.isBusy { return found }
    guard !families.isEmpty else { throw .noFamilies() }
    let found = try hostedSession(family: current.familyIndex, session: current.sessionName)
    current.cachedSession = found
    return found
  }

  /// The current session if it is already open. The prompt uses this to avoid opening one.
  public var currentSessionIfOpen: HostedSession? {
    guard !families.isEmpty else { return nil }
    let host = servers.chosen(of: current.familyIndex)?.host ?? engines.currentHost
    guard let host, host.areSessionsReadable else { return nil }
    return host.existingSession(named: current.sessionName)
  }

  /// The current session's database and user on a real server; nil if it names neither.
  public var loginSummary: String? {
    let summary = (currentSessionIfOpen?.session as? any RemoteSession)?.loginSummary
    return summary?.isEmpty == true ? nil : summary
  }

  // Running statements.

  /// Runs a statement of the prompt, a script or the pipe protocol.
  public func execute(_ submission: Submission, in hosted: HostedSession) throws(EngineError)
    -> Outcome
  {
    current.lastSession = hosted
    executing = submission
    if case .some = current.lastFailure { current.lastFailure = nil }
    if !flows.running.isEmpty { flows.advance(before: hosted.host) }
    if !hosted.client.isDriver { budget.sleptMilliseconds = 0 }
    defer {
      if samples.mayHaveAny, hosted.hasChangedData {
        samples.forget(removedBy: submission, in: hosted)
      }
      if budget.sleptMilliseconds > 0, !hosted.client.isDriver { timekeeper.passSleptTime() }
      if servesClients { hub.continueShellStatements(at: hosted.host) }
      executing = nil
    }
    do throws(EngineError) {
      if hosted.host.isContended,
        let outcome = try engines.scheduler?.admit(
          submission.makePendingWork()(hosted.session), in: hosted)
      {
        return outcome
      }
      return try engines.pausable(hosted) { () throws(EngineError) in
        try hosted.host.execute(submission, in: hosted)
      }
    } catch {
      if case .text(let text, _) = submission {
        current.lastFailure = FailureViewModel(Array(text), error, in: hosted.session)
      }
      throw error
    }
  }

  /// Submits a statement as typed.
  public func execute(
    _ statement: Span<UInt8>, parameters: Parameters = .none, in hosted: HostedSession
  ) throws(EngineError) -> Outcome {
    try statement.withUnsafeBufferPointer { (text) throws(EngineError) in
      try execute(.text(text, parameters), in: hosted)
    }
  }

  /// Whether a statement is running that adds data, in a family without a limit of its own.
  public var isAddingData: Bool {
    guard let executing, let hosted = current.lastSession else { return false }
    return hosted.host.family.support(OwnMemoryLimit.self) == nil && hosted.addsData(executing)
  }

  /// The events of all families, in order within each family.
  public func takeEvents() -> [HostEvent] { engines.activeHosts.flatMap { $0.takeEvents() } }

  /// Disconnects from the servers, and closes the engines.
  /// - Throws: the first failure.
  public func close() throws(EngineError) {
    let leftover = servers.connected.compactMap { servers.disconnect($0.familyIndex) }.first
    do throws(EngineError) { try engines.close() } catch { if leftover == nil { throw error } }
    if let leftover { throw .usage(leftover) }
  }
}
