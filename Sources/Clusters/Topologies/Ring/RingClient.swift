import EngineAPI
import Simulation

/// A client of a ring. Its node, if it names one, is its coordinator.
final class RingClient: ClusterConnection {
  private static let tracedEventCountMax = 40

  private let cluster: RingCluster
  private let connection: any RingConnection
  /// The client's last statement, if it contacted replicas.
  private var lastRun: StatementRun?

  init(_ connection: any RingConnection, of cluster: RingCluster) {
    (self.connection, self.cluster) = (connection, cluster)
  }

  var local: any Session { connection.local }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    lastRun = nil
    // A repair or a long scan can take longer than a minute. Each request has its own timeout.
    pending.timeout = 3600 * Ticks.second
    if let node = pending.client.node { return send(pending, to: node, mayRetry: false) }
    // If no node responds, the attempt on any of them gives the reason.
    let node = cluster.coordinator(for: pending.position) ?? cluster.defaultNode
    send(pending, to: node, mayRetry: pending.position.isPooled)
  }

  /// - Parameter mayRetry: like a driver, it tries one more coordinator after Unavailable.
  private func send(_ pending: PendingStatement, to node: Int, mayRetry: Bool) {
    cluster.cluster.carry(pending, to: node, isRouter: true) { [self] in
      guard !pending.isFinished else { return }
      do throws(EngineError) { try coordinate(pending, at: node, mayRetry: mayRetry) } catch {
        pending.fail(error)
      }
    }
  }

  private func coordinate(_ pending: PendingStatement, at node: Int, mayRetry: Bool)
    throws(EngineError)
  {
    let run = try cluster.begin(pending.statement.label, at: node)
    pending.trip?.activity = run.activity
    run.isLoad = pending.isLoad
    if pending.isConcurrent { pending.node = run.coordinator }
    var isTraced = false
    run.waiter.run(for: pending) { [self] () throws(EngineError) in
      try cluster.cluster.interruptibly { () throws(EngineError) in
        try execute(pending.statement, run, &isTraced)
      }.get()
    } done: { [self] result in
      cluster.network.afterEvent { [self] in
        cluster.finish(run)
        if mayRetry, run.operations.isEmpty, case .failure(let error) = result,
          error.hint?.hasSuffix(RingCluster.notSentNote) == true,
          let next = cluster.coordinator(for: pending.position, besides: node)
        {
          return send(pending, to: next, mayRetry: false)
        }
        if let receipt = pending.receipt { cluster.noteWrites(of: run, for: receipt) }
        if !pending.isConcurrent { cluster.settle(run.activity) }
        if let end = run.end { pending.trip?.exclude(cluster.network.now - end) }
        if !run.operations.isEmpty { lastRun = run }
        let notices = (isTraced ? trace(of: run) : []).map { Notice($0) }
        pending.finish(result.map { Self.adding(notices, to: $0) })
      }
    }
  }

  /// Reads all rows now, because fetching them advances the cluster, and `\undo` must replay that.
  private func execute(_ statement: ClientStatement, _ run: StatementRun, _ isTraced: inout Bool)
    throws(EngineError) -> Outcome
  {
    cluster.network.activity = run.activity
    defer { isTraced = connection.finish(run) }
    let outcome = try connection.execute(statement, run)
    guard case .rows(let rows) = outcome else { return outcome }
    return .rows(try FetchedRows(rows, cluster.environment.budget))
  }

  private func trace(of run: StatementRun) -> [String] {
    var lines = run.activity.events.prefix(Self.tracedEventCountMax).map(\.line).map {
      "Tracing: +\(Ticks.text($0.time - run.start)) \($0.location): \($0.words)"
    }
    let omittedCount = run.activity.events.count + run.activity.omittedCount - lines.count
    if omittedCount > 0 { lines.append("Tracing: \(counted(omittedCount, "more event"))") }
    guard !lines.isEmpty, let end = run.end else { return lines }
    let coordinator = cluster.members[run.coordinator].name
    return lines + ["Tracing: \(coordinator) responded after \(Ticks.text(end - run.start))"]
  }

  private static func adding(_ added: [Notice], to outcome: Outcome) -> Outcome {
    switch outcome {
    case .tag(let text, let notices): return .tag(text, notices: notices + added)
    case .rows(let rows as FetchedRows): rows.notices += added
    default: break
    }
    return outcome
  }

  func close() { connection.close() }

  func why() -> (any ViewModel)? {
    guard let lastRun else { return connection.local.why() }
    return QuorumViewModel(lastRun, in: cluster)
  }
  func whyRefused() -> (any ViewModel)? {
    lastRun?.operations.last?.isSuccessful == false ? why() : connection.local.whyRefused()
  }
}
