import EngineAPI
import Simulation

/// A client of a ``Cluster``. A name such as `B@n2` connects it to one node.
final class NativeClusterSession: Session {
  /// How long a served driver's statement may move the cluster ahead of the wall clock.
  private static let driverTimeout = 10 * Ticks.millisecond
  /// After a statement at the prompt, its remaining messages get this long to arrive.
  private static let settlingTime = 5 * Ticks.millisecond

  let name: String
  private let engine: NativeClusterEngine
  private let client: ClusterClient
  private let connection: any ClusterConnection
  private var cluster: Cluster { engine.cluster }

  init(_ name: String, of engine: NativeClusterEngine) throws(EngineError) {
    (self.name, self.engine) = (name, engine)
    let parts = name.split(separator: "@", omittingEmptySubsequences: false)
    let node = parts.count == 2 ? try engine.cluster.node(named: parts[1]).id : nil
    client = ClusterClient(name: name, node: node)
    connection = try engine.model.connect(client)
  }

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
  func submit(_ statement: ClientStatement, done: @escaping Completion<Outcome>)
    -> PendingStatement
  {
    let pending = PendingStatement(statement, of: client)
    pending.done = done
    cluster.pending.removeAll(where: \.isFinished)
    cluster.pending.append(pending)
    cluster.uninterrupted {
      do throws(EngineError) { try connection.execute(pending) } catch { pending.fail(error) }
      cluster.collectEvents()
    }
    return pending
  }

  private func execute(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    let (network, activity) = (cluster.network, Activity())
    let isLive = client.isDriver && network.followsClock
    let start = network.now
    var result: Result<Outcome, EngineError>?
    network.activity = activity
    let pending = submit(statement) { result = $0 }
    network.activity = nil
    engine.lastStatement = (start, activity)
    if result == nil {
      let timeout = isLive ? min(pending.timeout, Self.driverTimeout) : pending.timeout
      cluster.wait(atMost: timeout) { result != nil || pending.timeout == 0 }
    }
    if !isLive { cluster.wait(atMost: Self.settlingTime) { activity.inFlightCount == 0 } }
    if let result { return try result.get() }
    pending.done = { [unowned cluster, name] in
      cluster.events.append(FinishedWait(session: name, result: $0))
    }
    return .blocked(waitsFor: pending.waitsFor)
  }

  func cancelWait() {
    cluster.uninterrupted {
      for pending in cluster.pending where pending.client.name == name { pending.cancel() }
      cluster.collectEvents()
    }
  }

  func close() {
    cancelWait()
    cluster.uninterrupted {
      connection.close()
      cluster.collectEvents()
    }
  }

  var restoreStatements: [String]? { connection.local.restoreStatements }
  var savedState: [UInt8] { connection.local.savedState }
  func restore(_ savedState: [UInt8]) throws(EngineError) {
    try connection.local.restore(savedState)
  }
  func why() -> (any ViewModel)? {
    guard let why = connection.why() else { return nil }
    let hasLeader = engine.model.status.nodes.values.contains(where: \.isLeader)
    return hasLeader ? why : ReplicatedExplanation(why, hasQuorum: false) ?? why
  }
  func takeNotices() -> [String] { connection.takeNotices() }
  func whyRefused() -> (any ViewModel)? { connection.local.whyRefused() }
  var promptSupport: (any PromptSupport)? { connection.local.promptSupport }
  /// Import only turns files into statements, which this session then runs like any others.
  var importExport: (any ImportExportSupport)? { connection.local.importExport }
  var statementPreparer: (any StatementPreparer)? { connection.local.statementPreparer }
}
