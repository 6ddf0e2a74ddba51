import EngineAPI
import Simulation

/// The shards' engines and views.
extension ShardedCluster {
  package var memberNodes: [Int] { serving }
  package var defaultNode: Int { (try? homeShard()) ?? 0 }

  package func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    let connection = try ShardConnection(client, to: self)
    guard client.name == CaptureCommand.sessionName else { return connection }
    return CaptureConnection(connection, to: self)
  }

  package func engine(of node: Int) -> (any Engine)? { shards[node].running?.engine }

  package func advanceEngines(of node: Int) throws(EngineError) {
    if !isExecuting, shards[node].running != nil { try running(at: node).engine.advance() }
    if !isExecuting, node == defaultNode { try transactional?.advance() }
  }

  package var ownDeadlineMilliseconds: Int64? {
    transactional?.engine?.nextDeadlineMilliseconds.map {
      $0 &- (nowMilliseconds - environment.time.nowMilliseconds)
    }
  }

  package func flushBuffers() throws(EngineError) { for node in serving { try flush(node) } }

  package func close() throws(EngineError) {
    finishSplit()
    for node in serving { try shards[node].running?.engine.close() }
    // Save again, in case an earlier attempt failed with a disk error.
    try saveState()
  }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    var outcome: Outcome?
    for node in serving where shards[node].running != nil {
      outcome = try viewedNode(node).engine.perform(task)
      try flush(node)
    }
    guard let outcome else { throw ReplicationErrors.down(0) }
    let stopped = serving.filter { shards[$0].running == nil }.map { "n\($0 + 1)" }
    guard !stopped.isEmpty, case .tag(let text, let notices) = outcome else { return outcome }
    return .tag(
      text, notices: notices + ["skipped stopped shards: \(stopped.joined(separator: " "))"])
  }

  // MARK: - Views

  package var nodesView: any ViewModel { ShardsViewModel(self) }

  package var topics: [Topic] {
    let name = family.name
    let own = [
      Topic("\(name).nodes", "each shard's state, keys, row count and load"),
      Topic("\(name).shards", "each shard's state, keys and load, without counting rows", pane: 2),
      Topic("\(name).splits", "the progress of shard splits and merges"),
      Topic("\(name).messages", "the messages to the shards for the last statement"),
    ]
    let commits =
      transactional != nil
      ? [Topic("\(name).transactions", "two-phase commits and their locks", pane: 3)] : []
    return own + commits
  }

  package func viewModel(of topic: String, arguments: [String], at node: Int?) throws(EngineError)
    -> (any ViewModel)?
  {
    let name = family.name
    switch topic {
    case "\(name).shards": return ShardsViewModel(self, countsRows: false)
    case "\(name).splits": return SplitsViewModel(self)
    // If a node is given, show that engine's view of the same name instead.
    case "\(name).transactions" where node == nil: return CommitsViewModel(self)
    default:
      guard node == nil, let transactional, transactional.topics.contains(topic) else { return nil }
      return try transactional.engine?.viewModel(of: topic, arguments: arguments)
    }
  }

  /// By default, views show the first shard that runs.
  package func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    let node = if let node { node } else { try homeShard() }
    let shard = shards[node]
    guard shard.status != .staging else {
      throw .cluster(
        "n\(node + 1) is still receiving its rows", hint: "`\\advance 1s` lets the split continue.")
    }
    // A paused shard serves no requests, but its state can be shown.
    let running = if let running = shard.running { running } else { try running(at: node) }
    set(running.clock, of: node)
    return ViewedNode(
      engine: running.engine, clock: running.clock,
      sessions: Array(running.sessions.values)
    ) { [machine = cluster.nodes[node]] () throws(EngineError) in
      try machine.filesAfterCrash(withPrefix: "")
    }
  }
}
