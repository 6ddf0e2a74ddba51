import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Runs the shells of a cluster's clients, and sends their commands to the nodes.
final class ShellHost {
  /// The clients' clock, which no `\skew` affects.
  private final class Clock: TimeSource {
    private let network: ClusterNetwork
    private weak var stopwatch: (any TimeSource)?

    init(_ network: ClusterNetwork, stopwatch: any TimeSource) {
      (self.network, self.stopwatch) = (network, stopwatch)
    }

    var nowMilliseconds: Int64 { network.microseconds / 1000 }
    var monotonicNanoseconds: UInt64 { stopwatch?.monotonicNanoseconds ?? 0 }
  }

  /// Lets the engine call the host without retaining it.
  private final class Link { weak var host: ShellHost? }

  unowned let model: any DocumentServers
  let clients: ClientEngine
  /// The statement whose script is running.
  var statement: ShellStatement?
  private var sessions: [String: DriverSession] = [:]
  private var identifiers: IdentifierSource

  init(_ model: any DocumentServers, salt: UInt64) throws(EngineError) {
    let base = model.cluster.environment(of: 0, disk: MemoryDisk())
    let clock = Clock(model.cluster.network, stopwatch: base.time)
    let (seed, link) = (StableHash.hash(salt, seed: base.seed), Link())
    clients = try ClientEngine(
      Environment(
        time: clock, disk: base.disk, budget: base.budget, seed: seed,
        callDepthMax: base.callDepthMax),
      interceptor: { (command) throws(EngineError) in
        guard let host = link.host else { throw .cluster("the cluster has been shut down") }
        return try host.intercept(command)
      }, didClose: { link.host?.close($0) })
    self.model = model
    identifiers = IdentifierSource(SeededRandom(seed: seed))
    link.host = self
  }

  private func session(named name: String) -> DriverSession {
    let session = sessions[name] ?? DriverSession(name, &identifiers)
    sessions[name] = session
    return session
  }

  /// Releases a session's or a connection's transactions and cursors on all nodes.
  func close(_ name: String) {
    sessions[name] = nil
    for store in model.stores { store.close(name) }
  }

  /// Continues the commands that waited for a closed session. No script may be running.
  func resumeWaiters() {
    for name in clients.disconnectedSessions {
      guard sessions[name]?.transaction != nil else { continue }
      for store in model.stores { store.noteDisconnect(of: name) }
    }
    model.resumeWaiters()
  }

  private func intercept(_ command: InterceptedCommand) throws(EngineError) -> BSONDocument {
    guard command.name == "getMore" || command.name == "killCursors" else {
      if let statement { return try statement.intercept(command) }
      // Tab completion reads between statements, when simulated time must not advance.
      guard command.document.isReadCommand, let store = model.store(of: model.defaultNode) else {
        throw .hostUnreachable(model.defaultNode)
      }
      var response = MemberResponse(
        .success(
          try store.run(command.document, in: command.database, for: .session(command.clientName))))
      response.node = model.defaultNode
      session(named: command.clientName).observe(response, to: command.document)
      return try response.result.get()
    }
    let response = continueCursor(command)
    let isDriver = statement?.isFromDriver == true
    return try (isDriver ? response.wireReply(to: command.document) : response.shellReply).get()
  }

  /// A result is read after its statement has ended, so a cursor is continued without messages.
  private func continueCursor(_ command: InterceptedCommand) -> MemberResponse {
    let session = session(named: command.clientName)
    guard let node = session.cursorNode(for: command.document) else {
      var local = command
      if model.isSharded { local.document = command.document.outsideTransaction }
      return MemberResponse(Result { () throws(EngineError) in try local.runLocally() })
    }
    if let id = command["getMore"]?.integer, let error = session.cursorChecks[id]?() {
      return MemberResponse(.failure(error))
    }
    var response = MemberResponse(.failure(.hostUnreachable(node)))
    // A router reads from its shards, wherever the client is.
    let isReached = model.isSharded || ClientPosition(in: model.cluster).reaches(node)
    if isReached, model.cluster.isRunning(node) {
      let document = session.addingSessionFields(command.document, isCausal: false)
      model.run(session.request(document, in: command.database), on: node) { response = $0 }
    }
    session.observe(response, to: command.document)
    return response
  }

  // MARK: - Sending commands

  /// Sends a statement's command with its session's fields.
  func dispatch(
    _ original: InterceptedCommand, of statement: ShellStatement,
    done: @escaping (Result<BSONDocument, EngineError>) -> Void
  ) {
    let (session, isDriver) = (session(named: original.clientName), statement.isFromDriver)
    var command = original
    if !isDriver {
      command.document = session.addingSessionFields(command.document, isCausal: command.isCausal)
    }
    let (document, connection) = (command.document, statement.connection)
    func finish(_ response: MemberResponse) {
      session.observe(response, to: document)
      if let node = response.node { connection.explanation = .member(node, session: session.name) }
      done(isDriver ? response.wireReply(to: document) : response.shellReply)
    }
    var request = session.request(document, in: command.database)
    request.pending = statement.pending
    do throws(EngineError) {
      try model.route(request, command, session, of: statement, done: finish)
    } catch { finish(MemberResponse(.failure(error))) }
  }
}
