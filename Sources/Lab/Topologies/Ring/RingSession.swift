import EngineAPI
import Simulation

/// A client of a ring. A name such as `B@n2` selects its coordinator.
package final class RingSession: Session {
  private static let tracedEventCountMax = 40

  package let name: String
  private let cluster: RingCluster
  private let node: Int?
  private let connection: any RingConnection
  /// The session's last statement, if it contacted replicas.
  private var lastRun: StatementRun?

  init(_ name: String, of cluster: RingCluster) throws(EngineError) {
    (self.name, self.cluster) = (name, cluster)
    let parts = name.split(separator: "@", omittingEmptySubsequences: false)
    node = parts.count == 2 ? try cluster.member(named: parts[1]).id : nil
    connection = try cluster.database.connect(named: name, to: cluster)
  }

  package func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    connection.local.extent(of: text, isAtEnd: isAtEnd)
  }

  package func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError)
    -> Outcome
  {
    try execute(ClientStatement(statement.withUnsafeBufferPointer { Array($0) }, parameters))
  }

  package func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try execute(ClientStatement(words: words))
  }

  package func execute(request: any Request) throws(EngineError) -> Outcome {
    try execute(ClientStatement(request: request))
  }

  private func execute(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    lastRun = nil
    let run = try cluster.begin(
      statement.label, at: node ?? cluster.defaultCoordinator, isBlocking: true)
    var isTraced = false
    let result = Result { () throws(EngineError) in try attempt(statement, run, &isTraced) }
    cluster.finish(run)
    cluster.settle(run.activity)
    if !run.operations.isEmpty { lastRun = run }
    return isTraced ? Self.adding(trace(of: run), to: try result.get()) : try result.get()
  }

  /// Starts a statement and returns at once, so that several clients can be active together. The
  /// caller runs the network. `done` is never called if the coordinator crashes.
  package func submit(_ statement: ClientStatement, done: @escaping Completion<Outcome>) {
    do throws(EngineError) {
      let run = try cluster.begin(
        statement.label, at: node ?? cluster.defaultCoordinator, isBlocking: false)
      run.waiter.run { [self] (_) throws(EngineError) in
        var isTraced = false
        return try attempt(statement, run, &isTraced)
      } done: { [self] result in
        cluster.finish(run)
        done(result)
      }
    } catch { done(.failure(error)) }
  }

  /// Reads all rows now, because fetching them advances the cluster, and `\undo` must replay that.
  private func attempt(_ statement: ClientStatement, _ run: StatementRun, _ isTraced: inout Bool)
    throws(EngineError) -> Outcome
  {
    let outer = cluster.network.activity
    cluster.network.activity = run.activity
    defer {
      isTraced = connection.finish(run)
      cluster.network.activity = outer
    }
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

  private static func adding(_ lines: [String], to outcome: Outcome) -> Outcome {
    switch outcome {
    case .tag(let text, let notices): return .tag(text, notices: notices + lines)
    case .rows(let rows as FetchedRows): rows.notices += lines
    default: break
    }
    return outcome
  }

  package func close() { connection.close() }

  package var restoreStatements: [String]? { connection.local.restoreStatements }
  package var savedState: [UInt8] { connection.local.savedState }
  package func restore(_ savedState: [UInt8]) throws(EngineError) {
    try connection.local.restore(savedState)
  }
  package func why() -> (any ViewModel)? {
    guard let lastRun else { return connection.local.why() }
    return QuorumViewModel(lastRun, in: cluster)
  }
  package func whyRefused() -> (any ViewModel)? {
    lastRun?.operations.last?.isSuccessful == false ? why() : connection.local.whyRefused()
  }
  package var promptSupport: (any PromptSupport)? { connection.local.promptSupport }
  /// Import only turns files into statements, which this session then runs like any others.
  package var importExport: (any ImportExportSupport)? { connection.local.importExport }
  package var statementPreparer: (any StatementPreparer)? { connection.local.statementPreparer }
}
