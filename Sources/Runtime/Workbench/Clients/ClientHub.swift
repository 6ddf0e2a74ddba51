import EngineAPI
import EngineHost
import Simulation
import Topologies

/// A copy of a family's data, taken when the first client requested it.
struct ClientCopy {
  var name: String
  var familyIndex: Int
  var host: EngineHost
  var clientCount: Int
}

/// The external programs that are connected to a workbench, with their copies of the data, their
/// faults, and the clusters as they see them.
///
/// Invariants:
/// 1. A client is listed from its connection until ``Client/leave()``.
/// 2. A copy exists exactly as long as a client that has used it is connected.
/// 3. A new cluster's terms and IDs exceed all that clients have seen.
package final class ClientHub {
  package let engines: Engines
  let flows: Flows
  let samples: SampleTracker
  /// In the order in which they connected.
  package private(set) var clients: [Client] = []
  package private(set) var hasHadClients = false
  /// Records the clients' requests; nil unless it has been started.
  private(set) var monitor: RequestMonitor?
  /// Receives each client statement while a script is being recorded. The line is nil if the
  /// request has no text form.
  package var recordClient: ((_ label: String, _ line: String?) -> Void)?
  /// Called after a command that may have changed a cluster, so that a server can update its ports.
  package var didChangeCluster: (() -> Void)?
  /// The faults that the clients meet, and the search that chooses them.
  package private(set) lazy var injection = FaultInjection(self)
  private(set) var copies: [ClientCopy] = [] { didSet { engines.copyHosts = copies.map(\.host) } }
  /// The ``LogReplicating/epochs`` of each family's earlier clusters, if there have been clients.
  private(set) var clusterEpochs: [Int: [Int]] = [:]
  /// The last ``servedCluster(of:)`` of each family, reused while one of its statements is paused.
  private var servedClusters: [Int: ServedCluster] = [:]

  init(_ engines: Engines, _ flows: Flows, _ samples: SampleTracker) {
    self.engines = engines
    self.flows = flows
    self.samples = samples
  }

  func add(_ client: Client) {
    assert(!clients.contains { $0 === client }, "a client connects once")
    clients.append(client)
    hasHadClients = true
  }

  func remove(_ client: Client) { clients.removeAll { $0 === client } }

  /// Ends all connections, as a restart of a real server would.
  func loseClients() {
    for client in clients {
      client.isLost = true
      client.resume()
    }
  }

  // Copies of the data.

  /// Adds a client to a copy, creating the copy if necessary.
  func joinCopy(named name: String, of familyIndex: Int) throws(EngineError) {
    if let index = copyIndex(name, familyIndex) { return copies[index].clientCount += 1 }
    guard engines[familyIndex].current?.isBusy != true else {
      _ = try engines.localHost(familyIndex)
      // Another client may have made the copy during that wait.
      return try joinCopy(named: name, of: familyIndex)
    }
    let host = try engines.factory.start(try engines.localHost(familyIndex).snapshotOfData())
    host.closeSessions()
    copies.append(ClientCopy(name: name, familyIndex: familyIndex, host: host, clientCount: 1))
  }

  /// Removes a client from a copy, and discards the copy when its last client leaves.
  func leaveCopy(named name: String, of familyIndex: Int) {
    guard let index = copyIndex(name, familyIndex) else { return }
    assert(copies[index].clientCount > 0, "a copy exists only while it has clients")
    copies[index].clientCount -= 1
    if copies[index].clientCount == 0 { copies.remove(at: index).host.dropSessions() }
  }

  private func copyIndex(_ name: String, _ familyIndex: Int) -> Int? {
    copies.firstIndex { $0.name == name && $0.familyIndex == familyIndex }
  }

  /// The host of the named copy, or the family's current host if there is none.
  func host(of familyIndex: Int, copy name: String?) throws(EngineError) -> EngineHost {
    if let name, let index = copyIndex(name, familyIndex) { return copies[index].host }
    return try engines.openedHost(familyIndex)
  }

  // Events and sessions.

  /// Delivers the clients' events.
  package func notifyClients() { for host in engines.liveHosts { host.notifyListeners() } }

  /// Returns the sessions that `\undo` or `\fork` has restored to their clients, and closes those
  /// whose client has disconnected. They would otherwise keep their locks and exclusive queues,
  /// swallow messages, and continue blocked statements that no client is waiting for.
  package func closeAbandonedSessions() {
    guard hasHadClients else { return }
    for client in clients { client.refreshSessions() }
    for host in engines.liveHosts where !host.isBusy {
      for hosted in host.hostedSessions where hosted.listener == nil && hosted.client.isDriver {
        host.close(hosted)
      }
    }
  }

  /// Runs code that may restore a baseline. Idle connections stay open if their protocol can give
  /// them new sessions, so that a connection pool does not notice the restore.
  package func keepingIdleConnections<Value>(_ body: () throws(EngineError) -> Value)
    throws(EngineError) -> Value
  {
    try engines.waitForStatements()
    let idle = clients.filter {
      !$0.isLost && !$0.hasLeft && $0.copyName == nil && !engines.isReplicated($0.familyIndex)
    }
    let resumptions = idle.map { $0.prepareForRestore() }
    let value = try body()
    for (client, resume) in zip(idle, resumptions) where client.isLost {
      guard let resume else { continue }
      for session in client.sessions { client.close(session) }
      client.isLost = false
      resume()
    }
    return value
  }

  // Work that one session causes for another. It runs on behalf of the session that it belongs to,
  // so only that session's client can cancel it, and the other one does not have to wait for it.

  /// Continues unblocked statements.
  /// - Returns: whether there was such work.
  @discardableResult
  package func runDeferredWork() -> Bool {
    var hasRun = false
    for host in engines.liveHosts where runDeferredWork(at: host) { hasRun = true }
    return hasRun
  }

  func runDeferredWork(at host: EngineHost) -> Bool {
    var hasRun = false
    // An error means that the process is ending.
    do throws(EngineError) {
      while let hosted = host.nextUnblocked(where: { _ in true }) {
        try continueStatement(of: hosted)
        hasRun = true
      }
    } catch { return false }
    return hasRun
  }

  /// Continues the unblocked statements of the shell's sessions, so that their results follow that
  /// of the statement that unblocked them.
  func continueShellStatements(at host: EngineHost) {
    while !host.isContended, let hosted = host.nextUnblocked(where: { $0.listener == nil }) {
      do throws(EngineError) { try continueStatement(of: hosted) } catch { return }
    }
  }

  private func continueStatement(of hosted: HostedSession) throws(EngineError) {
    let host = hosted.host
    hosted.isContinuing = true
    defer { hosted.isContinuing = false }
    if host.isContended {
      try engines.scheduler?.admit({ .unblock(hosted.session) }, to: host, in: hosted)
    }
    guard hosted.isOpen else { return }
    defer { hosted.interrupt.end() }
    let number = engines.scheduler == nil ? nil : hosted.client.driverNumber
    let client = number.flatMap { number in clients.first { $0.number == number } }
    try engines.pausable(hosted, for: client) { host.continueStatement(of: hosted) }
  }

  // Clusters.

  /// The cluster that a family's clients reach, and its host; nil for a single node.
  package func servedCluster(of familyIndex: Int) -> (host: EngineHost, cluster: ServedCluster)? {
    // A cluster is never a family's only fork.
    guard engines[familyIndex].layout.forks.count > 1, let host = engines[familyIndex].current
    else {
      if !servedClusters.isEmpty { servedClusters[familyIndex] = nil }
      return nil
    }
    if !host.isBusy { servedClusters[familyIndex] = ServedCluster(host.engine) }
    return servedClusters[familyIndex].map { (host, $0) }
  }

  /// Gives a cluster its nodes' addresses, and lets its time follow the clock or not. The command
  /// joins the last step, so the timeline does not list it and `\undo` does not stop at it.
  package func announce(
    _ addresses: [NodeAddress], timeMode: ServedCluster.TimeMode, to host: EngineHost
  ) throws(EngineError) {
    guard !host.isBusy else { return }
    _ = try host.runClusterCommand(.serve(timeMode, addresses), continuesStep: true)
  }

  /// The family on a new cluster, whose terms and IDs exceed those that clients have seen.
  func clusterFamily(_ familyIndex: Int, on topology: Topology) throws(EngineError) -> Family {
    noteEpochs(of: familyIndex)
    return try topology.replicating(
      engines.families[familyIndex], among: engines.families,
      after: clusterEpochs[familyIndex] ?? [])
  }

  func noteEpochs(of familyIndex: Int) {
    let engine = engines[familyIndex].current?.engine as? ClusterEngine
    guard hasHadClients, let epochs = engine?.capabilities.replication?.epochs, !epochs.isEmpty
    else { return }
    clusterEpochs[familyIndex] = zip(epochs, clusterEpochs[familyIndex] ?? epochs).map(max)
  }

  // The request monitor.

  /// Records the requests of the clients that connect from now on.
  /// - Parameter clock: measures real time, even if the engines' clock is virtual.
  package func startRequestMonitor(clock: any TimeSource) {
    monitor = RequestMonitor(engines.families, clock: clock)
  }

  package var monitorsRequests: Bool { monitor != nil }

  package var hasMonitoredRequests: Bool { monitor?.folds.isEmpty == false }

  /// Whether `\view requests` changes with time alone, because it shows a rate or an age.
  package var hasRecentRequests: Bool {
    guard let monitor else { return false }
    let window = UInt64(RequestMonitor.bucketCount + 1) * RequestMonitor.second
    if let end = monitor.lastEnd, monitor.clock.monotonicNanoseconds < end + window { return true }
    return clients.lazy.flatMap(\.sessions).contains {
      $0.tracker?.isListed == true || $0.isIdleInTransaction
    }
  }
}
