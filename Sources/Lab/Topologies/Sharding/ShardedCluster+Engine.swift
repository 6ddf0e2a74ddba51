import EngineAPI
import Simulation

/// The `Engine` conformance.
extension ShardedCluster {
  package func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return FaultConsole(self) }
    return try ShardedSession(name, of: self)
  }

  package var events: EventQueue {
    get {
      gatherEvents()
      return gatheredEvents
    }
    set { gatheredEvents = newValue }
  }

  package func advance() throws(EngineError) {
    if let passed = wallClock.takeElapsedTime(on: environment.time) {
      drive(until: world.now + passed) { false }
      world.trace.clearLines()
    }
    for node in serving where shards[node].running != nil {
      try running(at: node).engine.advance()
    }
  }

  package var nextDeadlineMilliseconds: Int64? {
    let own = serving.compactMap { shards[$0].running?.engine.nextDeadlineMilliseconds }.min()
      .map { $0.subtractingReportingOverflow(leadMilliseconds).partialValue }
    return [own, wallClock.nextDeadlineMilliseconds].compactMap { $0 }.min()
  }

  package func flushBuffers() throws(EngineError) { for node in serving { try flush(node) } }

  package var unsyncedWrites: UnsyncedWrites {
    serving.compactMap { shards[$0].running?.engine.unsyncedWrites }.reduce(
      into: UnsyncedWrites.none
    ) {
      $0.recordCount += $1.recordCount
      $0.sizeBytes += $1.sizeBytes
    }
  }

  package func close() throws(EngineError) {
    finishSplit()
    for node in serving { try shards[node].running?.engine.close() }
    // Save again, in case an earlier attempt failed with a disk error.
    try saveState()
  }

  package var recovery: any ViewModel { nodes }
  /// Statements cannot restore network faults, so the undo journal starts when the cluster does.
  package var restoreStatements: [String]? { nil }
  package var changeCount: Int? { changes }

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

  var nodes: any ViewModel { ShardsViewModel(self) }

  package var topics: [Topic] {
    let name = family.name
    let own = [
      Topic("\(name).nodes", "each shard's state, keys, row count and load"),
      Topic("\(name).shards", "each shard's state, keys and load, without counting rows", pane: 1),
      Topic("\(name).splits", "the progress of shard splits and merges"),
      Topic("\(name).messages", "the messages to the shards for the last statement", pane: 2),
    ]
    let commits =
      router.hasTransactions
      ? [Topic("\(name).transactions", "two-phase commits and their locks", pane: 3)] : []
    let first = serving.lazy.compactMap { self.shards[$0].running }.first
    return own + commits + NodeViews.topics(of: first?.engine)
  }

  package func arguments(of topic: String, after words: [String]) -> [String] {
    serving.lazy.compactMap { self.shards[$0].running }.first?.engine
      .arguments(of: topic, after: words) ?? []
  }

  package func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    var arguments = arguments
    let (name, node) = (family.name, try takeNode(from: &arguments))
    switch topic {
    case "\(name).nodes": return nodes
    case "\(name).shards": return ShardsViewModel(self, countsRows: false)
    case "\(name).splits": return SplitsViewModel(self)
    case "\(name).messages": return MessagesViewModel(name, messageTrace)
    // If a node is given, show that engine's view of the same name instead.
    case "\(name).transactions" where node == nil: return CommitsViewModel(self)
    default: return try viewedNode(node).engine.viewModel(of: topic, arguments: arguments)
    }
  }
}

extension ShardedCluster: NodeViewProvider {
  var members: [Int] { serving }

  /// By default, views show the first shard that runs.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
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
      sessions: Array(running.sessions.values) + shard.branches.compactMap(\.session),
      disk: shard.folder)
  }
}
