import EngineAPI
import Experiments
import GraphEngine
import Simulation
import Topologies

/// A client of a ``GraphCluster``.
///
///     choose a server ─► wait for the bookmark ─► run ─► replicate the commit ─► result
///
/// A client that names no node routes as a `neo4j://` driver does: to the leader in write mode, and
/// to the other servers in turn in read mode. A transaction stays on the server where it began.
final class GraphConnection: ClusterConnection {
  private let client: ClientIdentity
  private unowned let model: GraphCluster
  private var session: ReplicaSession
  /// The node that ran the last statement.
  private var node: Int?
  /// Whether a load has inherited the read mode. It then applies only to the load's reads.
  private var hasPooledReadMode = false

  init(_ client: ClientIdentity, on replica: GraphReplica, of model: GraphCluster) {
    (self.client, self.model) = (client, model)
    session = ReplicaSession(name: client.name, on: replica)
  }

  var local: any Session { session.session }

  func peek(_ statement: ClientStatement) -> Outcome? {
    guard statement.request == nil, statement.allWords == Bookmark.request else { return nil }
    return .value(.int64(Int64(session.transactionID)))
  }

  func close() {
    session.close()
    if let node, model.cluster.isRunning(node) { model.servers[node]?.resumeWaits() }
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    let statement = pending.statement
    if let text = statement.text, ReplicaSession.isClientCommand(text) {
      let result = interruptibly { Self.result(of: statement, in: local) }
      if pending.position.isPooled, session.isInReadMode {
        hasPooledReadMode = true
        _ = try local.execute(":access-mode write")
      }
      return pending.finish(result)
    }
    // A driver sends its bookmarks with each transaction. The prompt uses the session's bookmark.
    var (isReading, required) = (session.isInReadMode, client.isDriver ? 0 : session.transactionID)
    if statement.text == nil {
      let options =
        if let request = statement.request as? CypherRequest { request.options } else {
          try CypherRequest(storedWords: statement.allWords).options
        }
      (isReading, required) = (options.isReadOnly, options.requiredTransactionID)
    }
    if let route = pending.position.route ?? inheritedRoute(of: statement) {
      // The requests of a pool are separate sessions, which share no bookmark.
      (isReading, required) = (route == .replicas, 0)
    }
    pending.timeout = 2 * model.settings.failoverTimeout + 2 * GraphClusterSettings.bookmarkTimeout
    route(pending, RoutingRequirement(isReading: isReading, transactionID: required))
  }

  // MARK: - Routing

  /// The access mode and bookmark that a server must satisfy to run a statement.
  private struct RoutingRequirement {
    let isReading: Bool
    let transactionID: Int
  }

  /// A transaction may write later, so only a single query that reads can go to a follower.
  private func inheritedRoute(of statement: ClientStatement) -> ReadRoute? {
    guard hasPooledReadMode, let text = statement.text, !ReplicaSession.isTransactionCommand(text),
      statement.withSubmission({ local.facts(of: $0) })?.isDisjoint(with: .unknown) == true
    else { return nil }
    return .replicas
  }

  private func route(
    _ pending: PendingStatement, _ requirement: RoutingRequirement, waited: Tick = 0
  ) {
    guard !pending.isFinished else { return }
    if session.isInTransaction, node.flatMap({ model.servers[$0] })?.replica !== session.replica {
      return endLostTransaction(pending)
    }
    let fixed = client.node ?? (session.isInTransaction ? node : nil)
    let position = pending.position
    let target =
      fixed
      ?? (requirement.isReading ? nextReader(from: position) : model.writer(knownAt: position))
    guard let target else {
      let (timeout, delay) = (model.settings.failoverTimeout, model.settings.heartbeatInterval / 10)
      guard waited < timeout else {
        return pending.fail(.noServer(forWriting: !requirement.isReading))
      }
      return model.network.after(delay, on: nil) {
        self.route(pending, requirement, waited: waited + delay)
      }
    }
    model.cluster.deliver(pending, to: target) { [self] in
      if let server = model.servers[target] { awaitBookmark(pending, requirement, on: server) }
    }
  }

  /// A routing table omits the servers that have lost contact with the server that it comes from.
  private func nextReader(from position: ClientPosition) -> Int? {
    let writer = model.writer(knownAt: position)
    let source = writer.flatMap { position.reaches($0) ? $0 : nil }
    let readers = model.memberNodes.filter {
      $0 != writer && position.reaches($0) && model.isReachable($0, from: source ?? $0)
    }
    if position.isPooled { return position.choose(among: readers) ?? writer }
    return readers.first { $0 > node ?? -1 } ?? readers.first ?? writer
  }

  /// Fails a transaction whose server has crashed or has replaced its database with a store copy.
  private func endLostTransaction(_ pending: PendingStatement) {
    session.close()
    fail(
      pending,
      unlessRollback: client.isDriver
        ? .storeReplaced() : ReplicationSupport.neo4j.errors.lostTransaction())
  }

  private func fail(_ pending: PendingStatement, unlessRollback error: EngineError) {
    let isRollback = pending.statement.text.map(ReplicaSession.isRollback) ?? false
    pending.finish(isRollback ? .success(.tag("ROLLBACK", notices: [])) : .failure(error))
  }

  // MARK: - On the server

  private func awaitBookmark(
    _ pending: PendingStatement, _ requirement: RoutingRequirement, on server: GraphServer
  ) {
    let id = requirement.transactionID
    guard server.replica.transactionID < id, !session.isInTransaction else {
      return run(pending, on: server)
    }
    model.network.detail("waits for bookmark \(Bookmark(transactionID: id))", at: server.node)
    let error: (GraphServer) -> EngineError = {
      .bookmarkTimeout(required: id, applied: $0.replica.transactionID)
    }
    server.suspend(
      pending, until: { $0.replica.transactionID >= id },
      timeout: (GraphClusterSettings.bookmarkTimeout, error)
    ) { [unowned server] in self.run(pending, on: server) }
  }

  private func run(
    _ pending: PendingStatement, on server: GraphServer, servers: [ServerStatus]? = nil
  ) {
    guard !pending.isFinished else { return }
    if session.replica !== server.replica {
      guard !session.isInTransaction else { return endLostTransaction(pending) }
      session = ReplicaSession(name: client.name, on: server.replica, replacing: session)
      pending.hasReconnected = true
    }
    node = server.node
    guard !session.takeAbort() else { return fail(pending, unlessRollback: .leaseExpired()) }
    let changeCount = session.projectionChangeCount
    let step = interruptibly {
      session.run(writeRefusal: server.writeRefusal, servers: servers, pending.statement.run)
    }
    if session.projectionChangeCount != changeCount { model.cluster.changes += 1 }
    switch step {
    case .needsServers:
      server.collectStatus { [unowned server] in self.run(pending, on: server, servers: $0) }
    case .needsWriteLock(let holder): awaitWriteLock(pending, heldBy: holder, on: server)
    case .finished(let result, let commit):
      model.network.detail("runs the statement as \(server.role)", at: server.node)
      session.transactionID = max(session.transactionID, server.replica.transactionID)
      guard let commit else {
        pending.finish(result)
        return server.resumeWaits()
      }
      server.replicate(commit, of: client.name) { [self] error in
        if let error { return pending.fail(error) }
        session.transactionID = max(session.transactionID, commit.lastID)
        pending.finish(result)
      }
    }
  }

  private func awaitWriteLock(
    _ pending: PendingStatement, heldBy holder: String, on server: GraphServer
  ) {
    // Only its client can end an open transaction, so the prompt does not advance the clock.
    if server.replica.hasWriter { (pending.timeout, pending.waitsFor) = (0, holder) }
    let error: (GraphServer) -> EngineError = { _ in CypherRequest.lockTimeout }
    server.suspend(
      pending, until: { !$0.replica.hasWriter && $0.replica.committer == nil },
      timeout: client.isDriver ? (CypherRequest.lockTimeoutSeconds * Ticks.second, error) : nil
    ) { [unowned server] in self.run(pending, on: server) }
  }

  private static func result(of statement: ClientStatement, in session: any Session)
    -> Result<Outcome, EngineError>
  { Result { () throws(EngineError) in try statement.run(in: session) } }

  /// Lets Ctrl-C and timeouts stop a client's own statement.
  private func interruptibly<Value>(_ work: () -> Value) -> Value {
    let interrupt = model.cluster.budget.interrupt
    let wasDeferred = interrupt.setDeferred(false)
    defer { _ = interrupt.setDeferred(wasDeferred) }
    return work()
  }
}
