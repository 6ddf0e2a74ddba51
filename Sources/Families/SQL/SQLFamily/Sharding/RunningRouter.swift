import EngineAPI
import SQLEngine
import SQLSyntax
import Topologies

/// Runs clients' statements in the router's engine, and suspends them while they wait there.
final class RunningRouter {
  let router: RouterEngine
  private let host: ClusterHost
  private var clock: StatementClock
  /// The clients that are suspended, and the results that they have yet to take.
  private var blocked: Set<String> = []
  private var results: [FinishedWait] = []
  private var changeCount: Int?

  private var cluster: ShardedCluster { host.cluster }

  init(_ cluster: ShardedCluster, _ keys: ShardKeyChoice) throws(EngineError) {
    (host, clock) = (ClusterHost(cluster), StatementClock())
    let image = try cluster.image(of: try cluster.homeShard())
    router = try RouterEngine(cluster.routerEnvironment(&clock, image), keys: keys, host: host)
    (host.router, changeCount) = (router, router.engine.changeCount)
  }

  func setClock() { clock.nowMilliseconds = cluster.nowMilliseconds }

  func execute(_ statement: ClientStatement, in session: any Session, for client: ShardClient)
    throws(EngineError) -> Outcome
  {
    setClock()
    if blocked.contains(client.name) {
      // A driver's cancel request goes to the statement, whose handler may catch it.
      guard statement.text != nil else { return try statement.run(in: session) }
      guard case .transaction(.rollback)? = statement.parsed else {
        throw EngineError(
          .objectNotInPrerequisiteState, .conflict, "another command is already in progress",
          hint: "It is waiting for a lock. ROLLBACK cancels it.")
      }
      client.cancelBlockedStatement()
    }
    _ = router.takeTraffic(of: session)
    let report = StatementReport(client)
    var result = try step(report, session) {
      Result { () throws(EngineError) in try statement.run(in: session) }
    }
    while case .success(.blocked) = result {
      try wait(client, session)
      result = try step(report, session) {
        if !results.contains(where: { $0.session == client.name }) {
          router.continueStatement(of: session)
          collectEvents()
        }
        let index = results.firstIndex { $0.session == client.name }
        return index.map { results.remove(at: $0).result } ?? .success(.blocked(waitsFor: nil))
      }
    }
    if client.route.reason.isEmpty { client.route.reason = "the statement uses no sharded rows" }
    let (outcome, notices) = (try result.get(), report.allNotices)
    return notices.isEmpty ? outcome : try outcome.materialized().addingNotices(notices)
  }

  /// Runs a statement until it ends or blocks, and then lets the time of its requests pass.
  private func step(
    _ report: StatementReport, _ session: any Session, _ run: () -> Result<Outcome, EngineError>
  ) throws(EngineError) -> Result<Outcome, EngineError> {
    setClock()
    host.report = report
    defer { host.report = nil }
    let result = run()
    host.sendRequests(of: session)
    if changeCount != router.engine.changeCount { cluster.changes += 1 }
    changeCount = router.engine.changeCount
    do throws(EngineError) { try cluster.flushBuffers() } catch {
      session.cancelWait()
      throw error
    }
    return result
  }

  private func wait(_ client: ShardClient, _ session: any Session) throws(EngineError) {
    blocked.insert(client.name)
    defer { blocked.remove(client.name) }
    let holder = router.blocker(of: session).map(ShardedCluster.displayName)
    do throws(EngineError) { try cluster.suspend(client, for: holder) } catch {
      if !cluster.cluster.isShutDown { session.cancelWait() }
      collectEvents()
      results.removeAll { $0.session == client.name }
      throw error
    }
  }

  func unblockedClients() -> [String] {
    let ready = blocked.isEmpty ? [] : router.unblockedSessions
    collectEvents()
    results.removeAll { !blocked.contains($0.session) }
    return results.map(\.session) + ready
  }

  private func collectEvents() {
    guard !router.engine.events.isEmpty else { return }
    for event in router.engine.events.take() {
      switch event {
      case .finished(let wait): results.append(wait)
      case .pushed(let push, let session): cluster.cluster.events.append(push, to: session)
      }
    }
  }
}
