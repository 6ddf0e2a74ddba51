import EngineAPI
import EngineHost
import Topologies

/// Owns the engines of all families in one process, with their sessions, forks and clock.
///
///     Workbench ─┬─ kv ──┬─ main   EngineHost: engine, disk, clock, sessions, undo history
///                │       └─ try    a fork: a second EngineHost of the same family
///                ├─ sql ─── …      opened on first use
///                ├─ servers        remote servers opened by `\connect`, one EngineHost each
///                ├─ clients        external programs connected to `loupe serve`
///                └─ current: kv/main
///
/// The workbench runs statements and returns values. The shell formats those values for the
/// terminal, and the server encodes them for drivers.
///
/// Invariants:
/// 1. An engine is opened on first use. A family that is never used opens nothing.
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
  package internal(set) var options: Options
  package var callDepthMax: Int { options.callDepthMax }
  let routing: RoutingTable
  package internal(set) var steps = StepNumbers()
  /// The number of undo and rewind operations so far.
  var undoCount: UInt64 = 0
  var clockMoves = ClockMoves()
  var disks: DiskProvider
  /// The data folder's path as the user specified it; nil if the data is in memory.
  public internal(set) var folderPath: String?
  /// Called when `\save` or `\open` has changed the data folder.
  public var didChangeFolder: (() -> Void)?
  /// Called after a command that may have changed a cluster, so that a server can update its ports.
  public var didChangeCluster: (() -> Void)?
  var slots: [FamilySlot] { didSet { openHosts = slots.compactMap(\.current) } }
  /// The family for lines without a family prefix.
  package private(set) var currentFamilyIndex: Int
  package private(set) var currentSessionName = Workbench.mainSession
  /// A cache of the current session; cleared by a switch of session or fork.
  var cachedSession: HostedSession?
  /// The session that ran the last statement, and the statement's failure, if any.
  var lastSession: HostedSession?
  /// The statement of the prompt or a script, while it runs.
  var executing: Submission?
  var lastFailure: FailureViewModel?
  /// The view that `\prove` tests.
  package var lastView: ShownView?
  /// The views that experiments have published.
  package let reports = PublishedViews()
  /// The running flows, which propagate table changes to other families.
  package internal(set) var flows: [LiveFlow] = []
  var flowHistory = FlowHistory()
  /// What the running command has discarded or restarted. The shell shows and removes them.
  package var notices: [Notice] = []
  /// The number of times that `\open` has run.
  var openCount: UInt64 = 0
  var hasHadSample = false
  /// The steps that concern two forks, by lineage: a switch, or a command for another fork's flow.
  var forkLinks: [(step: UInt64, lineages: [Int])] = []
  private var isClosed = false
  /// External clients, in the order in which they connected.
  public internal(set) var clients: [Client] = []
  package internal(set) var hasHadClients = false
  /// Records the clients' requests; nil unless it has been started.
  var monitor: RequestMonitor?
  /// Receives each client statement while a script is being recorded. The line is nil if the
  /// request has no text form.
  package var recordClient: ((_ label: String, _ line: String?) -> Void)?
  /// The faults that those clients meet, and the search that chooses them.
  package private(set) lazy var injection = FaultInjection(self)
  /// The ``LogReplicating/epochs`` of each family's earlier clusters, if there have been clients.
  var clusterEpochs: [Int: [Int]] = [:]
  /// Pauses long statements; nil unless clients are served.
  public internal(set) var fiberScheduler: FiberScheduler?
  /// The last ``servedCluster(of:)`` of each family, reused while one of its statements is paused.
  var servedClusters: [Int: ServedCluster] = [:]
  /// The copies of a family's data that some clients use.
  var copies: [ClientCopy] = []
  /// The states that `\baseline save` has stored, by name.
  var baselines: [String: Baseline] = [:]
  /// The real servers that families are connected to.
  package internal(set) var servers: [ConnectedServer] = []
  /// Returns the family for a server address; nil if there is no network.
  public var findServer: ((_ address: String) throws(EngineError) -> Family)?
  /// Asks for a password that a server requires; nil without a terminal.
  public var askPassword: PasswordPrompt?
  /// Keeps the servers' loads and views running.
  public private(set) lazy var serverBackground = ServerBackground(self)
  /// Notifies the user of damage that opening has found. After a repair, the engine has a
  /// `FAMILY.repair` topic.
  public var reportDamage: ((Notice) -> Void)?
  /// The error from the last failure to open a family. It ends a script with a distinct exit
  /// status.
  public private(set) var openingError: EngineError?

  public init(
    families: [Family], disks: DiskProvider, folderPath: String? = nil, clock: WorkbenchClock,
    budget: StatementBudget, options: Options = Options()
  ) {
    self.families = families
    self.disks = disks
    self.folderPath = folderPath
    self.clock = clock
    self.budget = budget
    self.options = options
    // With capitals (`SQL`), a family's own name counts as an alias.
    routing = RoutingTable(
      familyNames: families.map(\.name), aliases: families.map { $0.names.aliases + [$0.name] })
    slots = families.map { _ in FamilySlot() }
    currentFamilyIndex = 0
  }

  public convenience init(
    families: [Family], disks: DiskProvider, clock: WorkbenchClock, interrupt: InterruptFlag,
    options: Options = Options()
  ) {
    self.init(
      families: families, disks: disks, clock: clock,
      budget: StatementBudget(interrupt: interrupt), options: options)
  }

  /// A host and its sessions retain each other.
  deinit {
    guard !isClosed else { return }
    for host in slots.flatMap(\.hosts.values) + copies.map(\.host) { host.dropSessions() }
  }

  public var interrupt: InterruptFlag { budget.interrupt }

  public var familyNames: [String] { families.map(\.name) }

  // Families and their engines.

  /// Looks up a family by name.
  /// - Parameter name: a family's name or alias, in any case.
  /// - Throws: a `reference` error that suggests the nearest name.
  public func familyIndex(named name: String) throws(EngineError) -> Int {
    guard let index = families.index(named: name) else {
      throw .unknownFamily(name, among: families)
    }
    return index
  }

  public var currentFamily: Family? {
    families.isEmpty ? nil : families[currentFamilyIndex]
  }

  package func isOpen(_ familyIndex: Int) -> Bool { slots[familyIndex].current != nil }

  /// The local engine that a family's commands act on, opened if necessary.
  /// - Throws: `unsupported` while the family is connected to a real server.
  package func host(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    try expectLocalEngine(familyIndex)
    return try localHost(familyIndex)
  }

  /// The host that receives a family's statements: a real server's, or the local engine's.
  package func activeHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    let host =
      if let server = chosenServer(of: familyIndex) { server.host } else {
        try openedHost(familyIndex)
      }
    guard !host.areSessionsReadable else { return host }
    try waitForSessions(of: host)
    return try activeHost(familyIndex)
  }

  /// The family's current engine in this process, once none of its statements is paused.
  package func localHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    while fiberScheduler != nil, let host = slots[familyIndex].current, host.isBusy {
      try waitUntilFree(host)
    }
    return try openedHost(familyIndex)
  }

  /// The family's current engine in this process, opened if need be. It may be busy.
  func openedHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    if let host = slots[familyIndex].current { return host }
    let family = families[familyIndex]
    do throws(EngineError) {
      slots[familyIndex] = try openSlot(of: family, on: disks)
    } catch {
      openingError = error
      throw error
    }
    if let engine = slots[familyIndex].main?.engine,
      engine.topics.contains(where: { $0.name == family.name + ".repair" })
    {
      reportDamage?(Notice(engine.recovery.claim?.words ?? ""))
    }
    return try openedHost(familyIndex)
  }

  func hostConfiguration(for family: Family, on disks: DiskProvider) -> EngineHost.Configuration {
    var configuration = EngineHost.Configuration(
      family: family, clock: clock, budget: budget,
      seed: StableHash.hash(family.name, seed: options.seed), steps: steps,
      hasCheapImages: disks.isInMemory,
      journalDisabledReason: options.keepsJournal ? nil : "this mode has no undo history",
      callDepthMax: options.callDepthMax)
    configuration.resumesWaits = options.servesClients
    configuration.keepsTrail = options.expectsGoingBack && options.keepsJournal
    configuration.realStopwatch = options.realStopwatch
    configuration.systemMemory = options.systemMemory
    configuration.makeLoad = { [budget, seed = options.seed] engine, clock in
      LoadRunner(engine, of: family, clock: clock, budget: budget, seed: seed)
    }
    return configuration
  }

  /// The current host of each open family, in family order.
  package private(set) var openHosts: [EngineHost] = []

  /// The open local hosts, followed by the hosts of connected servers.
  package var activeHosts: [EngineHost] {
    servers.isEmpty ? openHosts : openHosts + servers.map(\.host)
  }

  var openHostsByFamily: [(familyIndex: Int, host: EngineHost)] {
    slots.enumerated().compactMap { index, slot in slot.current.map { (index, $0) } }
  }

  /// The name of a family's current fork, and the names of all of its forks.
  package func forks(of familyIndex: Int) -> (current: String, names: [String]) {
    (slots[familyIndex].currentName, slots[familyIndex].forks.map(\.name))
  }

  // Session management.

  /// Returns a family's session by name, opening it if necessary.
  public func hostedSession(family familyIndex: Int, session: String) throws(EngineError)
    -> HostedSession
  {
    let host = try activeHost(familyIndex)
    var client = ClientIdentity(parsing: session)
    if client.node == -1, let cluster = (host.engine as? ClusterEngine)?.cluster {
      let owner = session.prefix { $0 != "@" }
      let node = try cluster.resolvingRole(String(session.dropFirst(owner.count + 1)))
      client = ClientIdentity(parsing: "\(owner)@\(node)")
    }
    return try hostedSession(for: client, at: host)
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
    guard let server = chosenServer(of: currentFamilyIndex) else { return try? currentSession() }
    return try? currentSessionIfOpen ?? server.host.hostedSession(named: Self.mainSession)
  }

  /// The session that receives lines without a family prefix.
  public func currentSession() throws(EngineError) -> HostedSession {
    if let found = cachedSession, found.isOpen, !found.host.isBusy { return found }
    guard !families.isEmpty else { throw .noFamilies() }
    let found = try hostedSession(family: currentFamilyIndex, session: currentSessionName)
    cachedSession = found
    return found
  }

  /// The current session if it is already open. The prompt uses this to avoid opening one.
  public var currentSessionIfOpen: HostedSession? {
    guard !families.isEmpty else { return nil }
    let host = chosenServer(of: currentFamilyIndex)?.host ?? slots[currentFamilyIndex].current
    guard let host, host.areSessionsReadable else { return nil }
    return host.existingSession(named: currentSessionName)
  }

  /// Makes a session the default target for lines without a route prefix.
  public func switchTo(family familyIndex: Int, session: String = Workbench.mainSession) {
    currentFamilyIndex = familyIndex
    currentSessionName = session
    cachedSession = nil
  }

  /// Switches back to an earlier session. If it was on a node of a cluster that no longer exists,
  /// the family's main session is used instead.
  package func returnTo(family familyIndex: Int, session: String) {
    let isGone = session.contains("@") && !isReplicated(familyIndex)
    switchTo(family: familyIndex, session: isGone ? Self.mainSession : session)
  }

  /// Clears cached references into an engine that is no longer current.
  func clearCachedState() {
    (cachedSession, lastSession, lastFailure, lastView) = (nil, nil, nil, nil)
  }

  // Running statements.

  /// Runs a statement of the prompt, a script or the pipe protocol.
  public func execute(_ submission: Submission, in hosted: HostedSession) throws(EngineError)
    -> Outcome
  {
    (lastSession, executing) = (hosted, submission)
    defer { executing = nil }
    if case .some = lastFailure { lastFailure = nil }
    if !flows.isEmpty { advanceFlows(before: hosted.host) }
    defer { if options.servesClients { continueShellStatements(at: hosted.host) } }
    if !hosted.client.isDriver { budget.sleptMilliseconds = 0 }
    defer { if budget.sleptMilliseconds > 0, !hosted.client.isDriver { passSleptTime() } }
    defer {
      if hasHadSample, hosted.hasChangedData { forgetSamples(removedBy: submission, in: hosted) }
    }
    do throws(EngineError) {
      if hosted.host.isContended,
        let outcome = try admit(submission.makePendingWork()(hosted.session), in: hosted)
      {
        return outcome
      }
      return try pausable(hosted) { () throws(EngineError) in
        try hosted.host.execute(submission, in: hosted)
      }
    } catch {
      if case .text(let text, _) = submission {
        lastFailure = FailureViewModel(Array(text), error, in: hosted.session)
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

  /// The explanation of the last statement; nil if there was none.
  package func why() -> (any ViewModel)? {
    guard let lastSession, lastSession.isOpen, !lastSession.host.isBusy else { return lastFailure }
    let session = lastSession.session
    let why = lastFailure == nil ? session.why() : session.whyRefused() ?? lastFailure
    return why.map { StatementPathViewModel($0, of: session) ?? $0 }
  }

  /// The host that ran the last statement, if its session is still open.
  package var lastHost: EngineHost? { lastSession.flatMap { $0.isOpen ? $0.host : nil } }

  /// The events of all families, in order within each family.
  public func takeEvents() -> [HostEvent] { activeHosts.flatMap { $0.takeEvents() } }

  /// Cancels a session's blocked statement.
  public func cancelWait(of hosted: HostedSession) {
    prepareToCancelWait(of: hosted)
    if hosted.isOpen { hosted.host.cancelWait(of: hosted) }
  }

  /// Waits until the engine can cancel a wait. A statement that has continued is interrupted.
  func prepareToCancelWait(of hosted: HostedSession) {
    if hosted.isContinuing, hosted.pausedMilliseconds != nil {
      hosted.isStopRequested = true
    }
    admitUninterrupted(.cancelWait(hosted.session), in: hosted)
  }

  /// Closes a session, which rolls back its transaction, unsubscribes it and frees its name.
  package func closeHostedSession(_ hosted: HostedSession) {
    if hosted.pausedMilliseconds != nil, hosted.listener != nil {
      hosted.isStopRequested = true
    }
    admitUninterrupted(.close(hosted.session), in: hosted)
    if hosted.isOpen { hosted.host.close(hosted) }
  }

  /// Closes the engines. In-memory data is left for process exit to free, which is faster.
  public func close() throws(EngineError) {
    var failure = servers.compactMap { disconnect($0.familyIndex) }.first.map {
      EngineError.usage($0)
    }
    isClosed = true
    for host in disks.isInMemory ? [] : slots.flatMap(\.savedHosts) {
      do throws(EngineError) { try host.closeEngine() } catch { failure = failure ?? error }
    }
    if let failure { throw failure }
  }
}
