import EngineAPI
import SQLEngine
import Topologies

/// What a client learns about its statement besides the result.
final class StatementReport {
  let client: ShardClient
  var notices: [Notice] = []
  var hasSearched = false

  init(_ client: ShardClient) { self.client = client }

  var allNotices: [Notice] {
    guard hasSearched, let cost = client.route.notice else { return notices }
    return notices + [Notice(cost)]
  }
}

/// A sharded cluster as the router's engine sees it.
final class ClusterHost: ShardHost {
  unowned let cluster: ShardedCluster
  unowned var router: RouterEngine?
  /// The report of the running statement.
  var report: StatementReport?

  init(_ cluster: ShardedCluster) { self.cluster = cluster }

  var shards: [Int] { cluster.serving }
  var nextTransactionName: String { cluster.nextTransactionName }

  func engine(of shard: Int) -> (any Engine)? { cluster.engine(of: shard) }

  func requireReachable(_ shard: Int) throws(EngineError) { _ = try cluster.running(at: shard) }

  func shard(ofKey text: String?, isRequest: Bool) -> Int {
    let key = ShardKey(text)
    let node = cluster.map.shard(of: key)
    if isRequest { cluster.load.record(key, at: cluster.map.point(of: key), on: node) }
    return node
  }

  func shards(beyond key: String?, isUpperBound: Bool) -> [Int]? {
    let point = ShardKey(key).point
    return cluster.map.shards(from: isUpperBound ? nil : point, through: isUpperBound ? point : nil)
  }

  func command(by keys: [String]) -> String { cluster.command(by: keys) }

  func commitPrepared(on shards: [Int], for session: any Session) -> CommitDecision {
    sendRequests(of: session, isCommitting: true)
    do throws(EngineError) {
      return .committed(try cluster.commitPrepared(on: shards, for: session.name))
    } catch { return cluster.isLastTransactionAborted ? .aborted(error) : .inDoubt(error) }
  }

  /// Adds the requests that a statement has made so far to its route, and lets their time pass.
  /// - Parameter isCommitting: whether the last round prepares a two-phase commit.
  func sendRequests(of session: any Session, isCommitting: Bool = false) {
    guard let traffic = router?.takeTraffic(of: session), let report else { return }
    let client = report.client
    // The rows of a statement's only request go to the client as they are.
    let isForwarded = traffic.rounds.map { $0.shards.count * $0.count } == [1]
    for round in traffic.rounds {
      // A request that returns no partial result stands for the statement itself.
      let isWhole =
        client.route.nodes.isEmpty && (isForwarded || round.movedCounts == nil) && round.count == 1
        && !(isCommitting && round == traffic.rounds.last)
      cluster.send(
        isWhole ? client.route.statement : round.words, to: round.shards, count: round.count,
        for: client)
      guard let counts = round.movedCounts, !isForwarded else { continue }
      for node in round.shards { client.route.recordMovedRows(counts[node] ?? 0, from: node) }
    }
    if client.route.reason.isEmpty { client.route.reason = traffic.reason }
    client.route.advice = client.route.advice ?? traffic.advice
    report.notices += traffic.notices
    report.hasSearched = report.hasSearched || traffic.hasSearched
  }
}
