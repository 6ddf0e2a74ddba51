import EngineAPI
import EngineHost
import Topologies

/// The running engines of a workbench. Its other parts reach an engine only through this type.
///
///     Engines ─┬─ kv ──┬─ main   EngineHost: engine, disk, clock, sessions, undo history
///              │       └─ try    a fork: a second EngineHost of the same family
///              ├─ sql ─── …      opened on first use
///              ├─ copies         of a family's data, for some external clients
///              └─ servers        real servers opened by `\connect`, one EngineHost each
///
/// Invariants:
/// 1. There is one slot for each family. A family that is never used opens nothing.
/// 2. ``openHosts`` has the current host of each slot that is open.
/// 3. A host that leaves the slots loses its sessions, because they and the host retain each other.
/// 4. Without a ``scheduler``, no statement is ever paused, so no method waits.
package final class Engines {
  let factory: HostFactory
  let store: DataStore
  let servers: ServerConnections
  let current: PromptContext
  let notices = NoticeQueue()
  /// Pauses long statements; nil unless clients are served.
  package internal(set) var scheduler: FiberScheduler?
  private(set) var slots: [FamilySlot] { didSet { openHosts = slots.compactMap(\.current) } }
  /// The current host of each open family, in family order.
  package private(set) var openHosts: [EngineHost] = []
  /// The hosts of the copies that ``ClientHub`` has made.
  var copyHosts: [EngineHost] = []
  /// The steps that concern two forks, by lineage: a switch, or a command for another fork's flow.
  var forkLinks: [(step: UInt64, lineages: [Int])] = []
  private var isClosed = false

  var families: [Family] { factory.families }
  var clock: WorkbenchClock { factory.clock }
  var budget: StatementBudget { factory.budget }
  var steps: StepNumbers { factory.steps }

  init(_ factory: HostFactory, disks: DiskProvider, folderPath: String?) {
    self.factory = factory
    store = DataStore(factory, disks: disks, folderPath: folderPath)
    current = PromptContext(factory.families)
    servers = ServerConnections(factory, current, notices)
    slots = factory.families.map { _ in FamilySlot() }
  }

  deinit {
    guard !isClosed else { return }
    for host in allHosts + copyHosts { host.dropSessions() }
  }

  /// Closes the engines. In-memory data is left for process exit to free, which is faster.
  func close() throws(EngineError) {
    isClosed = true
    guard !store.isInMemory else { return }
    try slots.flatMap(\.savedHosts).forEachDespiteErrors { (host) throws(EngineError) in
      try host.closeEngine()
    }
  }

  // Finding a host.

  subscript(familyIndex: Int) -> FamilySlot { slots[familyIndex] }

  package func isOpen(_ familyIndex: Int) -> Bool { slots[familyIndex].current != nil }

  /// The local engine that a family's commands act on, opened if necessary.
  /// - Throws: `unsupported` while the family is connected to a real server.
  package func host(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    try servers.expectLocalEngine(familyIndex)
    return try localHost(familyIndex)
  }

  /// The host that receives a family's statements: a real server's, or the local engine's.
  package func activeHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    let server = servers.chosen(of: familyIndex)
    let host = if let server { server.host } else { try openedHost(familyIndex) }
    guard !host.areSessionsReadable else { return host }
    try waitUntilFree(host)
    return try activeHost(familyIndex)
  }

  /// The family's current engine in this process, once none of its statements is paused.
  package func localHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    while scheduler != nil, let host = slots[familyIndex].current, host.isBusy {
      try waitUntilFree(host)
    }
    return try openedHost(familyIndex)
  }

  func localHost(named family: String) throws(EngineError) -> EngineHost {
    try localHost(families.requireIndex(named: family))
  }

  /// The host whose views a family shows: a real server's, or the local engine's.
  package func viewedHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    guard let server = servers.chosen(of: familyIndex) else { return try localHost(familyIndex) }
    return server.host
  }

  /// The family's current engine in this process, opened if need be. It may be busy.
  func openedHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    if let host = slots[familyIndex].current { return host }
    slots[familyIndex] = try store.openOnFirstUse(families[familyIndex])
    return try openedHost(familyIndex)
  }

  /// Opens a family if the folder has a cluster for it, so that ``isReplicated(_:)`` and
  /// ``forks(of:)`` know about the cluster.
  package func openSavedCluster(_ familyIndex: Int) throws(EngineError) {
    guard !isOpen(familyIndex), store.clusters(of: families[familyIndex])?.exists == true
    else { return }
    _ = try localHost(familyIndex)
  }

  func host(ofLineage lineage: Int) -> EngineHost? {
    slots.lazy.compactMap { $0.hosts[lineage] }.first
  }

  /// The host of the current family in this process; nil if it is not open.
  var currentHost: EngineHost? { slots.isEmpty ? nil : slots[current.familyIndex].current }

  /// The engine of the current family; nil if it is not open.
  package var currentEngine: (any Engine)? { currentHost?.engine }

  /// The open local hosts, followed by the hosts of connected servers.
  package var activeHosts: [EngineHost] {
    servers.connected.isEmpty ? openHosts : openHosts + servers.connected.map(\.host)
  }

  /// Every local host that may have pending work or events.
  var liveHosts: [EngineHost] { copyHosts.isEmpty ? openHosts : openHosts + copyHosts }

  /// The hosts of all forks and clusters, including those that are suspended, in no order.
  var allHosts: [EngineHost] { slots.flatMap(\.hosts.values) }

  // Forks and clusters.

  /// The name of a family's current fork, and the names of all of its forks.
  package func forks(of familyIndex: Int) -> (current: String, names: [String]) {
    (slots[familyIndex].currentName, slots[familyIndex].forks.map(\.name))
  }

  package var hasForks: Bool { slots.contains { $0.layout.forks.count > 1 } }

  /// Whether a family is open and runs on several nodes now.
  package func isReplicated(_ familyIndex: Int) -> Bool {
    slots[familyIndex].current.map { Topology.isReplicated($0.engine) } ?? false
  }

  /// The names of the nodes of a family's cluster; none if it runs on one node.
  package func nodeNames(of familyIndex: Int) -> [String] {
    guard let host = slots[familyIndex].current, !host.isBusy else { return [] }
    return NodeViews.nodeNames(of: host.engine)
  }

  /// Changes the forks of one family.
  @discardableResult
  func update<Value>(_ familyIndex: Int, _ change: (inout FamilySlot) -> Value) -> Value {
    change(&slots[familyIndex])
  }

  /// Replaces the slots of all families, and discards the hosts that they do not keep.
  func replaceSlots(with new: [FamilySlot]) {
    assert(new.count == families.count, "there is one slot for each family")
    discard(exchange(&slots, with: new))
  }

  /// Ends the sessions of the hosts in some slots, except for hosts that are in use.
  func discard(_ unused: [FamilySlot]) {
    for host in unused.flatMap(\.hosts.values) where host !== self.host(ofLineage: host.lineage) {
      host.dropSessions()
    }
  }

  // Sessions.

  /// Switches back to an earlier session. If it was on a node of a cluster that no longer exists,
  /// the family's main session is used instead.
  package func returnTo(family familyIndex: Int, session: String) {
    let isGone = session.contains("@") && !isReplicated(familyIndex)
    current.switchTo(family: familyIndex, session: isGone ? HostedSession.mainName : session)
  }

  /// Moves the prompt to the hosts that have replaced the current ones.
  func reattachPrompt() {
    current.forgetEngines()
    returnTo(family: current.familyIndex, session: current.sessionName)
  }

  /// A client's session, opened as soon as the engine allows it.
  func hostedSession(for client: ClientIdentity, at host: EngineHost) throws(EngineError)
    -> HostedSession
  {
    if host.isBusy, host.existingSession(named: client.name) == nil {
      try scheduler?.admit({ .open }, to: host, in: nil)
    }
    if !host.areSessionsReadable { try waitUntilFree(host) }
    return try host.hostedSession(for: client)
  }

  /// Cancels a session's blocked statement.
  package func cancelWait(of hosted: HostedSession) {
    prepareToCancelWait(of: hosted)
    if hosted.isOpen { hosted.host.cancelWait(of: hosted) }
  }

  /// Waits until the engine can cancel a wait. A statement that has continued is interrupted.
  func prepareToCancelWait(of hosted: HostedSession) {
    if hosted.isContinuing, hosted.pausedMilliseconds != nil { hosted.isStopRequested = true }
    scheduler?.admitUninterrupted(.cancelWait(hosted.session), in: hosted)
  }

  /// Closes a session, which rolls back its transaction, unsubscribes it and frees its name.
  package func closeHostedSession(_ hosted: HostedSession) {
    if hosted.pausedMilliseconds != nil, hosted.listener != nil { hosted.isStopRequested = true }
    scheduler?.admitUninterrupted(.close(hosted.session), in: hosted)
    if hosted.isOpen { hosted.host.close(hosted) }
  }

  // Paused statements.

  package var hasPausedStatements: Bool { scheduler?.pausedCount ?? 0 > 0 }

  /// Waits until no statement of any family is paused.
  package func waitForStatements() throws(EngineError) {
    guard hasPausedStatements else { return }
    let entries = liveHosts.map { (host: $0, entry: $0.enqueue(.exclusive)) }
    defer { for (host, entry) in entries { host.dequeue(entry) } }
    try scheduler?.wait {
      for (_, entry) in entries { entry.wasRefused = true }
      return !hasPausedStatements
    }
  }

  /// Waits until none of a host's statements is paused.
  func waitUntilFree(_ host: EngineHost) throws(EngineError) {
    if host.isBusy { try scheduler?.admit({ .exclusive }, to: host, in: nil) }
  }

  /// Runs a statement, or computes rows of its result, so that it can be paused.
  func pausable<Result>(
    _ hosted: HostedSession, for client: Client? = nil, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard let scheduler, !steps.isHeld, hosted.host.allowsPauses else { return try work() }
    scheduler.beginPausable(hosted, for: client)
    defer { scheduler.endPausable(hosted) }
    return try work()
  }

  // Buffers.

  /// Writes the engines' buffers to their disks before waiting for input.
  package func flushBuffers() throws(EngineError) {
    try liveHosts.forEachDespiteErrors { (host) throws(EngineError) in try host.flushBuffers() }
  }

  /// Writes the logs of the engines that have changed, before their results leave the process.
  /// - Throws: if a change that those results may report is not on the disk.
  package func flushChanges() throws(EngineError) {
    try liveHosts.forEachDespiteErrors { (host) throws(EngineError) in
      if host.hasBufferedChanges { try host.flushBuffers() }
    }
  }
}

extension EngineHost {
  /// Nil for a standalone engine.
  var cluster: Cluster? { (engine as? ClusterEngine)?.cluster }
}

extension [EngineHost] {
  /// Runs `work` on every host, even if it fails on some.
  /// - Throws: the first error.
  func forEachDespiteErrors(_ work: (EngineHost) throws(EngineError) -> Void) throws(EngineError) {
    var failure: EngineError?
    for host in self {
      do throws(EngineError) { try work(host) } catch { failure = failure ?? error }
    }
    if let failure { throw failure }
  }
}
