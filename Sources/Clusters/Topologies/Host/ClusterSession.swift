import EngineAPI
import Experiments
import Simulation

/// A client of a ``Cluster``.
final class ClusterSession: Session {
  /// How long a served driver's statement may move the cluster ahead of the wall clock.
  private static let driverTimeout = 10 * Ticks.millisecond

  var name: String { client.name }
  private let engine: ClusterEngine
  private let client: ClientIdentity
  private let connection: any ClusterConnection
  private var position: ClientPosition
  private var cluster: Cluster { engine.cluster }
  /// The record of the last statement; nil for a driver.
  private(set) var lastTrip: StatementTrip?
  private var waitNotice: String?
  /// The statement that the next one has to wait for, unless it has finished.
  private var lastOrdered: PendingStatement?
  private var lastSubmitted: PendingStatement?
  private var statementCount = 0

  init(_ client: ClientIdentity, of engine: ClusterEngine) throws(EngineError) {
    self.client = client
    self.engine = engine
    position = ClientPosition(of: client, in: engine.cluster)
    if let node = client.node {
      let typed = client.name.drop { $0 != "@" }.dropFirst()
      _ = try engine.cluster.node(named: node < 0 ? typed : "n\(node + 1)")
    }
    connection = try engine.model.connect(client)
  }

  /// Sends all later statements, which must be reads, along a route.
  func routeReads(to route: ReadRoute) { position.route = route }

  /// The first statement has no earlier session to lose.
  var isOnNewSession: Bool { statementCount > 1 && lastSubmitted?.hasReconnected == true }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    connection.local.extent(of: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    try execute(ClientStatement(statement.withUnsafeBufferPointer { Array($0) }, parameters))
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try execute(ClientStatement(words: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    try execute(ClientStatement(request: request))
  }

  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    try connection.peek(ClientStatement(words: words))
  }

  func peek(request: any Request) throws(EngineError) -> Outcome? {
    try connection.peek(ClientStatement(request: request))
  }

  /// Starts a statement and returns at once. The caller runs the network.
  @discardableResult
  func submit(
    _ statement: ClientStatement, isConcurrent: Bool = true, done: @escaping Completion<Outcome>
  )
    -> PendingStatement
  {
    position.isPooled = isConcurrent && !cluster.runsSchedule
    let pending = PendingStatement(statement, of: client, at: position)
    lastSubmitted = pending
    statementCount += 1
    pending.done = done
    pending.isConcurrent = isConcurrent
    pending.start = cluster.network.now
    pending.receipt = cluster.ledger.nextReceipt.take() ?? cluster.makeReceipt()
    pending.ledger = cluster.ledger
    cluster.network.history.noteStatement(at: pending.start)
    cluster.pending.removeAll { $0.done == nil && $0.isFinished }
    prepareTiming(of: pending)
    cluster.pending.append(pending)
    if cluster.nodes.contains(where: { $0.disk.didSync != nil }) { awaitSlowSync(of: pending) }
    let isOrdered = connection.waitsForEarlierStatements(statement)
    let earlier = isOrdered ? exchange(&lastOrdered, with: pending) : nil
    cluster.uninterrupted {
      cluster.start(pending, on: connection, after: earlier)
      cluster.collectEvents()
    }
    return pending
  }

  private func prepareTiming(of pending: PendingStatement) {
    if pending.isConcurrent {
      cluster.typedTrip?.isOverlapped = true
    } else {
      pending.trip = lastTrip
      lastTrip?.isOverlapped = cluster.pending.contains(where: \.isConcurrent)
    }
    guard !cluster.deployment.regions.isEmpty else { return }
    pending.afterReturn = { [unowned cluster, isTyped = pending.trip != nil] delay, work in
      // The prompt waits for a condition, even if another statement has unblocked this one.
      guard isTyped else { return cluster.after(delay, work) }
      cluster.when({ false }, within: delay) { _ in work() }
    }
  }

  /// Holds a result back until a sync that began on its node during the statement has ended.
  private func awaitSlowSync(of pending: PendingStatement) {
    let network = cluster.network
    let counts = (0..<Cluster.nodeCountMax).map { network.sync(on: $0).count }
    pending.postpone = { [node = client.node ?? engine.model.defaultNode] pending, result in
      let node = pending.node ?? node
      let sync = network.sync(on: node)
      guard sync.count > counts[node], sync.end > network.now else { return false }
      pending.trip?.diskWait = (node, sync.end - network.now)
      network.at(sync.end, on: nil) { pending.finish(result) }
      return true
    }
  }

  private func execute(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    lastTrip = nil
    waitNotice = nil
    if !client.isDriver, cluster.hasNodePorts, let command = nodeCommand(for: statement) {
      return try FaultConsole(engine).run(command)
    }
    let result = Result { () throws(EngineError) in try perform(statement) }
    guard let (node, mode) = cluster.requestedStop.take() else { return try result.get() }
    let nodes = try FaultConsole(engine).run(.stop(Fault.name(of: node), mode))
    if client.isDriver { throw cluster.family.replication.errors.lostConnection(to: node) }
    return nodes
  }

  /// The cluster command that has the effect of one of the real system's tools.
  private func nodeCommand(for statement: ClientStatement) -> ClusterCommand? {
    guard let text = statement.text, text.count < 64 else { return nil }
    let words = String(decoding: text, as: UTF8.self).split { $0.isWhitespace || $0 == ";" }
    var node: Int { client.node ?? engine.model.defaultNode }
    switch cluster.family.replication.nodeCommands[words.joined(separator: " ")] {
    case .shutDown: return .stop(Fault.name(of: node), .clean)
    case .start: return .fault(.start(node))
    case nil: return nil
    }
  }

  private func perform(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    let (network, activity) = (cluster.network, Activity())
    let isLive = client.isDriver && network.followsClock && cluster.pacing.blocksDrivers
    let start = network.now
    var result: Result<Outcome, EngineError>?
    network.activity = cluster.pacing.listsAllMessages ? nil : activity
    network.observer = cluster.pacing.listsAllMessages ? activity : nil
    lastTrip = client.isDriver ? nil : StatementTrip(from: client.node, activity, on: cluster)
    cluster.typedTrip = lastTrip
    defer {
      network.observer = nil
      cluster.typedTrip = nil
    }
    // An idle node responds at once, because some steps of a wire protocol cannot block.
    let driverTimeout = Self.driverTimeout + cluster.deployment.serviceTime
    let pending = submit(statement, isConcurrent: false) { result = $0 }
    network.activity = nil
    engine.lastStatement = (start, activity)
    while result == nil {
      let timeout = isLive ? min(pending.timeout, driverTimeout) : pending.timeout
      let count = pending.progressCount
      func hasProgressed() -> Bool { !isLive && pending.progressCount != count }
      cluster.wait(atMost: timeout) { result != nil || pending.timeout == 0 || hasProgressed() }
      guard hasProgressed() else { break }
    }
    cluster.awaitConditions()
    if !isLive {
      cluster.wait(atMost: cluster.pacing.afterStatement) { activity.inFlightCount == 0 }
    }
    if let trip = lastTrip {
      trip.conclude(session: name)
      waitNotice = trip.reason.map { "waited \(Ticks.text(trip.duration)) \($0)" }
    }
    if let result { return try result.get() }
    // Without a timeout, the statement waits inside an engine, whose outcome names the cause.
    if pending.timeout > 0, pending.waitsFor == nil {
      waitNotice = lastTrip?.reasonWhileWaiting(for: pending.waitReason).map { "waiting \($0)" }
    }
    pending.done = { [unowned cluster, name] in
      cluster.events.append(FinishedWait(session: name, result: $0))
    }
    return .blocked(waitsFor: pending.waitsFor)
  }

  func cancelWait() {
    cancelStatements()
    cluster.awaitConditions()
  }

  private func cancelStatements() {
    cluster.uninterrupted {
      for pending in cluster.pending where pending.client.name == name { pending.cancel() }
      cluster.collectEvents()
    }
  }

  func close() {
    disconnect()
    cluster.awaitConditions()
  }

  /// Closes the connection without waiting for the statements that this unblocks.
  func disconnect() {
    cancelStatements()
    cluster.uninterrupted {
      connection.close()
      cluster.collectEvents()
    }
  }

  var transactionStatus: TransactionStatus { connection.transactionStatus }
  var settingStatements: [String] { connection.local.settingStatements }
  var restoreStatements: [String]? { connection.restoreStatements }
  var savedState: [UInt8] { connection.savedState }
  func restore(_ savedState: [UInt8]) throws(EngineError) { try connection.restore(savedState) }
  func why() -> (any ViewModel)? {
    guard let why = connection.why() else { return nil }
    guard cluster.capabilities.replication?.hasLeader == false else { return why }
    return ReplicatedExplanation(why, hasQuorum: false) ?? why
  }
  func takeNotices() -> [String] {
    connection.takeNotices() + (waitNotice.take().map { [$0] } ?? [])
  }
  func whyRefused() -> (any ViewModel)? { connection.whyRefused() }
  func facts(of submission: Submission) -> StatementFacts? {
    connection.local.facts(of: submission)
  }
  func mayHoldCredential(_ text: String) -> Bool { connection.local.mayHoldCredential(text) }
  var localSession: any Session { connection.local }
  var promptSupport: (any PromptSupport)? { connection.local.promptSupport }
  /// Import only turns files into statements, which this session then runs like any others.
  var importExport: (any ImportExportSupport)? { connection.local.importExport }
  var statementPreparer: (any StatementPreparer)? { connection.statementPreparer }
}

extension Session {
  /// Whether a cluster gave the last statement a new session, as it does after a failover.
  package var hasReconnected: Bool { (self as? ClusterSession)?.isOnNewSession == true }
}
