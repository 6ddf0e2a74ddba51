import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// A client of a ``RedisDeployment``.
///
/// A client that names a node gets that node's replies. Any other client acts like a driver: it
/// queries the sentinels for the primary or follows redirects, and waits during a failover.
final class RedisConnection: ClusterConnection {
  /// How long the implicit WAIT of `semi`, `majority` and `sync` lasts.
  private static let acknowledgmentTimeout = 2 * Ticks.second
  private static let retryDelay = 250 * Ticks.millisecond
  /// The redirect limit, as in most cluster clients.
  private static let redirectCountMax = 16

  /// The routing state of a pending statement.
  struct Attempt {
    let pending: PendingStatement
    let command: CommandDescription
    let deadline: Tick
    var redirectCount = 0
    var isAsking = false
  }

  private let client: ClientIdentity
  unowned let deployment: RedisDeployment
  private let moving: MovingSession
  /// The server that has the session. It may have stopped.
  private(set) var server: RedisServer
  /// The server's offset after the client's last write, which WAIT waits for.
  private var lastOffset: Int?
  private var followedDatabase = 0
  private(set) var isClosed = false

  init(_ client: ClientIdentity, at server: RedisServer) throws(EngineError) {
    (self.client, deployment, self.server) = (client, server.deployment, server)
    moving = try MovingSession(client, in: server.node.engine, of: server.cluster)
  }

  private var cluster: Cluster { deployment.cluster }
  private var network: ClusterNetwork { deployment.network }
  var local: any Session { moving.session }
  var session: (any ClusterNodeSession)? { moving.session as? any ClusterNodeSession }

  func takeNotices() -> [String] { moving.session.takeNotices() }

  func close() {
    moving.close()
    isClosed = true
  }

  /// Published messages reach every node, so a subscriber can continue on any of them.
  func resubscribe() {
    guard !isClosed, server.isStopped, session?.isSubscriber == true,
      let target = deployment.newestView(
        among: deployment.responding(to: ClientPosition(in: cluster)))
    else { return }
    try? move(to: target, for: nil)
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    guard let session else { throw .cluster("this engine cannot be replicated") }
    let statement = pending.statement
    let command =
      statement.text.map(session.describe(text:)) ?? session.describe(words: statement.allWords)
    let timeout = server.bus.map { 2 * $0.nodeTimeout } ?? deployment.options.downAfter
    let attempt = Attempt(
      pending: pending, command: command, deadline: network.now + timeout + 10 * Ticks.second)
    if let node = client.node { return run(attempt, on: node) }
    // A blocked session stays on its server, which refuses further commands.
    if session.isBlocked, !server.isStopped { return run(attempt, on: server.id) }
    pending.timeout += timeout
    if let reply = try replyFromAllNodes(to: command, from: pending.position) {
      return pending.finish(.reply(reply))
    }
    route(attempt)
  }

  // MARK: - Routing

  /// Whether the session has state that must not move to another server.
  private var isBound: Bool {
    guard let session, !server.isStopped else { return false }
    guard let queued = session.queuedCommands, !session.isTransactionBound else {
      return session.isTransactionBound
    }
    return server.bus == nil || queued.contains { !session.describe(words: $0).keys.isEmpty }
  }

  private func route(_ attempt: Attempt) {
    guard !attempt.pending.isFinished else { return }
    let command = RedisCommand(attempt.command.words)
    if command[0] == "wait", lastOffset != nil, session?.queuedCommands == nil {
      return run(attempt, on: server.id)
    }
    if isBound { return run(attempt, on: server.id) }
    let slot = Self.slot(of: command, keys: attempt.command.keys)
    let needsPrimary = server.bus == nil ? command[0] != "sentinel" : slot != nil
    let position = attempt.pending.position
    let sources = deployment.responding(to: position)
    guard let fallback = deployment.newestView(among: sources)?.id else {
      return attempt.pending.fail(ReplicationErrors.down(deployment.defaultNode))
    }
    guard needsPrimary, let primary = deployment.primary(ofSlot: slot ?? 0, among: sources) else {
      return run(attempt, on: position.getsResponse(from: server.id) ? server.id : fallback)
    }
    if position.readsFromReplicas, !attempt.command.isWrite,
      let replica = position.choose(among: sources.filter { $0.primary == primary }.map(\.id))
    {
      return run(attempt, on: replica)
    }
    // The client cannot see the state of a primary beyond a partition.
    if !position.reaches(primary)
      || sources.contains(where: { $0.id == primary && $0.primary == nil })
    {
      return run(attempt, on: primary)
    }
    guard !retryLater(attempt) else { return }
    guard server.bus == nil else { return run(attempt, on: fallback, followsRedirects: false) }
    let state = cluster.isRunning(primary) ? "has become a replica" : "is down"
    attempt.pending.fail(
      EngineError(
        "no-leader", .conflict,
        "the primary, n\(primary + 1), \(state) and was not replaced in time",
        hint: "A failover needs a majority of the sentinels. See \\nodes, \\heal and \\start."))
  }

  /// The slot whose owner should run a command; nil if any node can.
  private static func slot(of command: RedisCommand, keys: [[UInt8]]) -> Int? {
    if command[0] == "cluster",
      ["countkeysinslot", "getkeysinslot", "moveslots"].contains(command[1])
    {
      return Int(command[2]).flatMap { (0..<SlotMap.slotCount).contains($0) ? $0 : nil }
    }
    guard command[0] == "migrate", command.count >= 6 else { return keys.first.map(SlotMap.slot) }
    return SlotMap.slot(of: command.words[command.words[3].isEmpty ? command.count - 1 : 3])
  }

  /// - Returns: false if the statement's deadline has passed.
  private func retryLater(_ attempt: Attempt) -> Bool {
    guard network.now < attempt.deadline else { return false }
    var attempt = attempt
    (attempt.redirectCount, attempt.isAsking) = (0, false)
    network.after(Self.retryDelay, on: nil) { [self, attempt] in route(attempt) }
    return true
  }

  /// Follows a redirect, or retries while the cluster is down.
  /// - Returns: false if the client gets the error.
  private func recover(from error: EngineError, _ attempt: Attempt) -> Bool {
    guard client.node == nil, local.restoreStatements != nil, attempt.command.name != "exec" else {
      return false
    }
    // A script that gets such an error may already have written.
    guard error.reason != .failedInScript else { return false }
    if error.code == "CLUSTERDOWN" { return retryLater(attempt) }
    guard error.code == "MOVED" || error.code == "ASK",
      let endpoint = error.message.split(separator: " ").last,
      let target = cluster.present.first(where: {
        let address = cluster.address(of: $0.id)
        return endpoint == "\(address.host):\(address.port)"
      })
    else { return false }
    let isKnownDown = attempt.pending.position.reaches(target.id) && !cluster.isRunning(target.id)
    guard attempt.redirectCount < Self.redirectCountMax, !isKnownDown else {
      return retryLater(attempt)
    }
    network.detail("\(error.code) redirects the client to \(target.name)", at: server.id)
    var attempt = attempt
    (attempt.redirectCount, attempt.isAsking) = (attempt.redirectCount + 1, error.code == "ASK")
    run(attempt, on: target.id)
    return true
  }

  // MARK: - Execution

  private func run(_ attempt: Attempt, on node: Int, followsRedirects: Bool = true) {
    cluster.deliver(attempt.pending, to: node) { [self] () throws(EngineError) in
      guard let target = deployment.servers[node] else { throw ReplicationErrors.down(node) }
      let command = RedisCommand(attempt.command.words)
      let hadWritten = lastOffset != nil && target !== server
      try move(to: target, for: attempt.pending)
      // WAIT on a new connection would not cover this client's earlier writes.
      if hadWritten, command[0] == "wait" { throw deployment.lostConnection(to: node) }
      let work = { [self] in
        guard !attempt.pending.isFinished, target === server else { return }
        do throws(EngineError) {
          guard try !runInServer(command, attempt) else { return }
          runInEngine(attempt, followsRedirects: followsRedirects)
        } catch { attempt.pending.fail(error) }
      }
      let mayWrite =
        attempt.command.isWrite
        || ["exec", "eval", "evalsha", "fcall", "migrate"].contains(command[0])
      if mayWrite { target.whenWritable(work) } else { work() }
    }
  }

  /// Moves the session. A transaction that has used no key yet moves with it.
  private func move(to target: RedisServer, for pending: PendingStatement?) throws(EngineError) {
    guard target !== server else { return }
    let queued = server.isStopped || isBound ? nil : session?.queuedCommands
    if queued != nil { _ = try local.execute("DISCARD") }
    (server, lastOffset) = (target, nil)
    if queued == nil { pending?.hasReconnected = true }
    let moved = try moving.session(in: target.node.engine)
    if target.bus != nil, pending?.position.readsFromReplicas == true {
      _ = try moved.execute("READONLY")
    }
    guard let queued else { return }
    for words in [[Array("MULTI".utf8)]] + queued { _ = try moved.execute(words: words) }
  }

  /// Starts a command that waits for other servers.
  /// - Returns: false for other commands.
  private func runInServer(_ command: RedisCommand, _ attempt: Attempt) throws(EngineError) -> Bool
  {
    guard session?.queuedCommands == nil, session?.isSubscriber == false else { return false }
    let (pending, server) = (attempt.pending, server)
    let finish: Completion<Reply> = { pending.finish($0.map(Outcome.reply)) }
    switch command[0] {
    case "wait" where command.count == 3:
      let (count, timeout) = try server.waitArguments(command)
      let id = server.wait(for: count, offset: lastOffset ?? 0, timeout: timeout) {
        finish($0.map(Reply.number))
      }
      guard !pending.isFinished else { return true }
      pending.onCancel = { server.waits.removeAll { $0.id == id } }
      pending.timeout = min(pending.timeout, (timeout ?? 0) + Ticks.second)
    case "migrate":
      guard let bus = server.bus else { return false }
      try bus.migrate(command, done: finish)
    case "cluster" where command[1] == "moveslots":
      guard let bus = server.bus else { return false }
      try bus.moveSlots(command, done: finish)
      cluster.changes += 1
    default: return false
    }
    return true
  }

  private func runInEngine(_ attempt: Attempt, followsRedirects: Bool) {
    let (pending, server) = (attempt.pending, server)
    let writeCount = server.writeCount
    session?.requireAdmission()
    followSelectedDatabase()
    if attempt.isAsking { _ = try? local.execute("ASKING") }
    cluster.execute(pending, in: local, of: server.node.engine) { [self] result in
      guard !pending.isFinished else { return }
      if case .failure(let error) = result, followsRedirects, recover(from: error, attempt) {
        return
      }
      if client.node == nil, !client.isDriver {
        deployment.selectedDatabases[client.name] = session?.databaseIndex
      }
      guard server.writeCount != writeCount else { return pending.finish(result) }
      lastOffset = server.history.offset
      if let receipt = pending.receipt { server.noteWrite(for: receipt) }
      let count = deployment.options.awaitedCount(of: deployment.replicaCount(of: server))
      guard count > 0, server.primary == nil else { return pending.finish(result) }
      server.wait(for: count, offset: server.history.offset, timeout: Self.acknowledgmentTimeout) {
        pending.finish(
          $0.flatMap { $0 >= count ? result : .failure(Self.unacknowledged($0, of: count)) })
      }
    }
  }

  /// At the prompt, SELECT also applies to the client's sessions at named nodes.
  private func followSelectedDatabase() {
    guard client.node != nil, session?.queuedCommands == nil,
      let database = deployment.selectedDatabases[client.owner],
      database != followedDatabase
    else { return }
    followedDatabase = database
    _ = try? local.execute("SELECT \(database)")
  }

  private static func unacknowledged(_ count: Int, of needed: Int) -> EngineError {
    .redis(
      "NOREPLICAS only \(count) of \(counted(needed, "replica")) acknowledged the write in time",
      .conflict,
      hint: "The primary has applied the write and does not roll it back. This error is "
        + "Loupe's own: the mode runs WAIT after each write and checks its result.")
  }
}
