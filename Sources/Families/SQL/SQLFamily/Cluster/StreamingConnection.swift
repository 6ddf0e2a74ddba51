import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// A client of a ``StreamingCluster``. Unless it is pinned to a node, it connects to the primary,
/// as libpq does with `target_session_attrs=read-write`, and waits out an automatic failover.
/// The route `replicas` corresponds to `prefer-standby`, with a new choice for each transaction.
final class StreamingConnection: ClusterConnection {
  private static let retryInterval = 250 * Ticks.millisecond
  private static let cancelWarning =
    Notice.warning(
      "canceling wait for synchronous replication due to user request", detail: localCommitDetail)
  private static let terminationWarning =
    Notice.warning(
      "canceling the wait for synchronous replication and terminating connection due to "
        + "administrator command", detail: localCommitDetail)
  private static let localCommitDetail =
    "The transaction has already committed locally, but might not have been replicated to the "
    + "standby."

  private let client: ClientIdentity
  private unowned let model: StreamingCluster
  /// The engine of ``local``. Its server may have stopped.
  private var database: ReplicatedDatabase
  private(set) var local: any Session
  /// The running statement.
  private var current: PendingStatement?
  /// Ends the current statement's wait for standbys, and returns its result with a warning.
  private var cancelCommitWait: (() -> Result<Outcome, EngineError>)?

  init(_ client: ClientIdentity, to model: StreamingCluster) throws(EngineError) {
    let database: ReplicatedDatabase
    if let server = model.servers[client.node ?? model.defaultNode] {
      database = server.database
    } else {
      database = try ReplicatedDatabase(
        model.cluster.environment(of: 0, disk: MemoryDisk()), node: 0, isStandby: false)
    }
    (self.client, self.model, self.database) = (client, model, database)
    local = try database.engine.openSession(named: client.name)
  }

  private var cluster: Cluster { model.cluster }
  private var server: StreamingServer? { model.servers.values.first { $0.database === database } }

  private var isInTransaction: Bool { local.transactionStatus.isOpen }

  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    statement.request == nil ? try local.peek(words: statement.allWords) : nil
  }

  func close() {
    local.close()
    if let server, cluster.isRunning(server.id) { server.didRunStatement() }
  }

  /// A cancel request arrives on a connection of its own.
  func waitsForEarlierStatements(_ statement: ClientStatement) -> Bool {
    statement.text != nil || statement.words != DriverRequest.cancelWords
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    guard waitsForEarlierStatements(pending.statement) else {
      guard let current, !current.isFinished, let cancel = cancelCommitWait.take() else {
        return pending.finish(try local.execute(request: DriverRequest.cancel))
      }
      pending.finish(.tag("CANCEL", notices: []))
      return current.finish(cancel())
    }
    (current, cancelCommitWait) = (pending, nil)
    let leaseTime = model.store?.leaseTime ?? 0
    route(pending, deadline: cluster.network.now + leaseTime + 10 * Ticks.second)
  }

  // MARK: - Finding a node

  private func target(from position: ClientPosition) -> Int? {
    if let node = client.node { return node }
    let current = server
    if let current, isInTransaction { return current.id }
    if position.readsFromReplicas,
      let standby = position.choose(among: model.sortedServers.filter(\.isStandby).map(\.id))
    {
      return standby
    }
    if let current, model.store == nil, !current.isStandby, position.getsResponse(from: current.id)
    {
      return current.id
    }
    let primary = model.primary(among: model.sortedServers.filter { position.reaches($0.id) })
    // Without automatic failover, a client can only wait for a paused primary.
    return primary.flatMap { cluster.isRunning($0.id) || model.store == nil ? $0.id : nil }
  }

  /// The primary beyond a partition that the reachable standbys follow.
  private func unreachablePrimary(from position: ClientPosition) -> Int? {
    position.leader { node in
      guard let standby = model.servers[node], standby.isStandby else { return nil }
      return standby.receiver.upstream.map { ($0, standby.history.current) }
    }
  }

  private func route(_ pending: PendingStatement, deadline: Tick) {
    guard !pending.isFinished else { return }
    let awaitsFailover = model.store != nil && cluster.network.now < deadline
    let position = pending.position
    if let node = target(from: position)
      ?? (awaitsFailover ? nil : unreachablePrimary(from: position))
    {
      if Self.isBookkeeping(pending.statement), let server, server.id == node {
        return run(pending, on: server)
      }
      return cluster.deliver(pending, to: node) { [self] () throws(EngineError) in
        guard let server = model.servers[node] else { throw ReplicationErrors.down(node) }
        if server.database !== database { pending.hasReconnected = true }
        try move(to: server)
        run(pending, on: server)
      }
    }
    guard awaitsFailover else {
      return pending.fail(
        EngineError(
          .sqlclientUnableToEstablishSqlconnection, .conflict,
          "could not connect: no primary is available",
          hint: model.store == nil
            ? "Start the primary with \\start, or promote a standby from \\nodes, as in "
              + "`sql@n2 SELECT pg_promote();`."
            : "No standby could be promoted. \\nodes shows why."))
    }
    pending.timeout = max(pending.timeout, deadline - cluster.network.now + Ticks.second)
    cluster.network.after(Self.retryInterval, on: nil) { [self] in
      route(pending, deadline: deadline)
    }
  }

  /// The protocol handler does not wait for these requests, so they run even on a paused node.
  static func isBookkeeping(_ statement: ClientStatement) -> Bool {
    guard statement.text == nil,
      let request = statement.request as? DriverRequest ?? DriverRequest(statement.allWords)
    else { return false }
    switch request {
    case .connect, .end: return false
    default: return true
    }
  }

  /// Reconnects if the client's session is in another engine.
  private func move(to server: StreamingServer) throws(EngineError) {
    guard server.database !== database else { return }
    let (hadTransaction, moved) = (isInTransaction, server.database.openSession(continuing: local))
    local.close()
    (local, database) = (moved, server.database)
    if hadTransaction { throw ReplicationSupport.postgres.errors.lostTransaction() }
  }

  // MARK: - Running

  private func run(_ pending: PendingStatement, on server: StreamingServer) {
    let changeCount = database.engine.changeCount
    let wasPaused = database.isReplayPaused
    let lastCommit = pending.receipt == nil ? nil : server.lastCommit?.lsn
    cluster.execute(pending, in: local, of: database.engine) { [self] result in
      if database.engine.changeCount != changeCount || database.isReplayPaused != wasPaused {
        cluster.changes += 1
      }
      if let receipt = pending.receipt { server.noteCommit(for: receipt, since: lastCommit) }
      if let wait = database.takeCommitWait(of: local), !server.isConfirmed(wait) {
        hold(result, of: pending, until: wait, on: server)
      } else {
        pending.finish(result)
      }
      if cluster.isRunning(server.id) { server.didRunStatement() }
    }
  }

  /// Delays a result until the synchronous standbys have confirmed its commit. There is no timeout.
  private func hold(
    _ result: Result<Outcome, EngineError>, of pending: PendingStatement, until wait: CommitWait,
    on server: StreamingServer
  ) {
    (pending.waitsFor, pending.waitReason) = (
      nil, "for a synchronous standby to confirm the commit"
    )
    database.setAwaitingStandbys(true, in: local)
    let done: () -> Void = { [weak self] in
      if let self { database.setAwaitingStandbys(false, in: local) }
      self?.cancelCommitWait = nil
      pending.finish(result)
    }
    server.commitWaits.append(
      WaitingCommit(wait: wait, session: client.name, done: done) { [weak self] error in
        guard let self, let warned = cancelCommitWait.take()?() else { return }
        cluster.changes += 1
        guard var error else { return pending.finish(warned) }
        error.notices.append(Self.terminationWarning)
        pending.fail(error)
      })
    cancelCommitWait = { [unowned self, weak server] in
      database.setAwaitingStandbys(false, in: local)
      server?.cancel(wait)
      return result.map { self.warning($0) }
    }
    pending.onCancel = { [weak self] in
      guard let self, let cancel = self.cancelCommitWait.take() else { return }
      let result = cancel()
      guard !client.isDriver else { return }
      cluster.events.append(FinishedWait(session: client.name, result: result))
    }
  }

  private func warning(_ outcome: Outcome) -> Outcome {
    if case .tag(let tag, let notices) = outcome {
      return .tag(tag, notices: notices + [Self.cancelWarning])
    }
    guard case .rows(let source) = outcome, let rows = try? FetchedRows(source, cluster.budget)
    else { return outcome }
    rows.notices.append(Self.cancelWarning)
    return .rows(rows)
  }
}
