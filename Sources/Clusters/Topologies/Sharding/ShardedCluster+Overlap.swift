import EngineAPI
import Simulation

/// The requests of a load. The router runs one statement at a time, so it does a statement's work
/// at once, and holds back the result while the time of its requests passes beside that of others.
extension ShardedCluster {
  /// Requests that are sent at the same time, after a delay.
  struct Round {
    var delay: Tick = 0
    var nodes: [Int] = []
  }

  func dispatchAtOnce<Value>(
    _ nodes: [Int], _ words: String, for client: ShardClient,
    _ work: (Int) throws(EngineError) -> Value
  ) -> ShardResults<Value> {
    var round = Round(nodes: nodes.filter(routerPosition.reaches))
    if round.nodes != nodes || nodes.contains(where: { network.state(of: $0) == .paused }) {
      round.delay = Self.clientTimeout
    } else if let last = pastSplits.last, nodes.contains(where: last.involves), let end = last.end {
      round.delay = max(0, end - network.now)
    }
    client.rounds.append(round)
    defer {
      if let delay = nodes.map(syncDelay).max(), delay > 0 {
        client.rounds.append(Round(delay: delay))
      }
    }
    return nodes.sorted().map { node in
      load.recordRequest(to: node)
      client.route.visits.append(.init(node: node, words: words))
      return (node, Result { () throws(EngineError) in try work(node) })
    }
  }

  /// Ends a prepared transaction as two-phase commit does if no fault begins during it.
  func commitAtOnce(_ number: Int, on nodes: [Int], for client: ShardClient) throws(EngineError) {
    let missing = nodes.filter { !cluster.isRunning($0) || !network.areLinked($0, nodes[0]) }
    let slowest = nodes.dropFirst().map { latency(from: nodes[0], to: $0) }.max() ?? 0
    let oneWay = slowest + network.links.delays[nodes[0]]
    let isCommitted = missing.isEmpty && 2 * oneWay < CommitNode.timeout
    let outcome: CommitNode.Outcome = isCommitted ? .committed : .aborted
    let unfinished = shards.flatMap(\.prepared)
    directOutcomes = directOutcomes.filter { unfinished.contains($0.key) }
    (directOutcomes[number], commitFailure) = (outcome, nil)
    for node in nodes { shards[node].prepared.append(number) }
    for node in nodes { finish(number, at: node, with: outcome) }
    // The three messages are the prepare request, the vote and the decision.
    client.rounds.append(Round(delay: isCommitted ? 3 * oneWay : CommitNode.timeout))
    guard isCommitted else { throw replication.errors.aborted(missing: missing) }
    try throwCommitFailure()
  }

  /// Delivers a result once the time of its requests has passed.
  func finish(
    _ pending: PendingStatement, with result: Result<Outcome, EngineError>,
    after rounds: ArraySlice<Round>
  ) {
    guard let round = rounds.first, !pending.isFinished else { return pending.finish(result) }
    cluster.after(round.delay) { [self] in
      cluster.chargeRequests(of: pending, to: round.nodes) { [self] node in
        latency(from: pending.client.node, to: node)
      } done: { [self] sent in
        finish(pending, with: sent.flatMap { result }, after: rounds.dropFirst())
      }
    }
  }

  package func release() { arrivals = [] }
}
