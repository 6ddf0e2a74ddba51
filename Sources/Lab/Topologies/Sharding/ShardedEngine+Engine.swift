import EngineAPI
import Simulation

/// What an engine has to have.
extension ShardedEngine {
  package func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return ClusterSession(self) }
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
    for node in serving where shards[node].running != nil {
      try running(at: node).engine.advance()
    }
  }

  package var nextDeadlineMilliseconds: Int64? {
    serving.compactMap { shards[$0].running?.engine.nextDeadlineMilliseconds }.min()
      .map { $0.subtractingReportingOverflow(leadMilliseconds).partialValue }
  }

  package func settle() throws(EngineError) { for node in serving { try settle(node) } }

  package var exposure: Exposure {
    serving.compactMap { shards[$0].running?.engine.exposure }.reduce(into: Exposure.none) {
      $0.recordCount += $1.recordCount
      $0.sizeBytes += $1.sizeBytes
    }
  }

  package func close() throws(EngineError) {
    for node in serving { try shards[node].running?.engine.close() }
  }

  package var recovery: any Snapshot { nodes }
  /// No list of statements tells who is cut off from whom: the journal begins where the cluster
  /// does.
  package var preamble: [String]? { nil }
  package var changeCount: Int? { changes }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    var outcome: Outcome?
    for node in serving where shards[node].running != nil {
      outcome = try running(at: node).engine.perform(task)
      try settle(node)
    }
    guard let outcome else { throw ReplicationErrors.down(0) }
    return outcome
  }

  // Views.

  var nodes: any Snapshot { ShardsSnapshot(self) }

  package var topics: [Topic] {
    let name = family.name
    let own = [
      Topic("\(name).nodes", "the shards: what each of them has, and how much it is asked for"),
      Topic("\(name).splits", "shards that give rows to another one, phase by phase"),
      Topic("\(name).messages", "what was asked of the shards for the last statement"),
    ]
    let commits =
      router.hasTransactions
      ? [Topic("\(name).transactions", "transactions over several shards, and their locks")] : []
    let first = serving.lazy.compactMap { self.shards[$0].running }.first
    return own + commits + (first?.engine.topics ?? [])
  }

  package func arguments(of topic: String, after words: [String]) -> [String] {
    serving.lazy.compactMap { self.shards[$0].running }.first?.engine
      .arguments(of: topic, after: words) ?? []
  }

  /// What engines show is shown of the first shard, or of the one that stands behind it: `@n2`.
  package func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    let name = family.name
    switch topic {
    case "\(name).nodes": return nodes
    case "\(name).splits": return SplitsSnapshot(self)
    case "\(name).messages": return MessagesSnapshot(name, talk)
    case "\(name).transactions": return CommitsSnapshot(self)
    default:
      var (arguments, node) = (arguments, try home())
      if let last = arguments.last, last.hasPrefix("@") {
        node = try Fault.node(last.dropFirst(), nodeCount: nodeCount)
        arguments.removeLast()
      }
      return try running(at: node).engine.snapshot(of: topic, arguments: arguments)
    }
  }
}
