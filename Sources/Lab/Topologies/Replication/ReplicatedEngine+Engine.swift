import EngineAPI
import Simulation

/// What an engine has to have.
extension ReplicatedEngine {
  func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return ClusterSession(self) }
    return try ReplicatedSession(name, of: self)
  }

  var events: EventQueue {
    get {
      gatherEvents()
      return gatheredEvents
    }
    set { gatheredEvents = newValue }
  }

  var nextDeadlineMilliseconds: Int64? {
    presentEngine?.nextDeadlineMilliseconds.map { deadline in
      deadline.subtractingReportingOverflow(leadMilliseconds).partialValue
    }
  }

  var recovery: any Snapshot { nodes }

  /// No list of statements tells who is cut off from whom: the journal begins where the cluster
  /// does.
  var preamble: [String]? { nil }

  var changeCount: Int? { changes }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    let (leader, running) = try leadingEngine()
    let outcome = try running.engine.perform(task)
    guard try replicate("\(task)", from: leader) else {
      throw replication.errors.uncertainRead()
    }
    return outcome
  }

  // Views.

  var topics: [Topic] {
    [
      Topic("\(family.name).nodes", "the nodes of the cluster: who leads, how far each log goes"),
      Topic("\(family.name).replication", "the logs of all nodes, entry by entry"),
      Topic("\(family.name).messages", "what the nodes told each other for the last statement"),
    ] + (presentEngine?.topics ?? [])
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    presentEngine?.arguments(of: topic, after: words) ?? []
  }

  /// Looking changes nothing: a cluster without a leader goes on electing none meanwhile.
  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    switch topic {
    case "\(family.name).nodes": return nodes
    case "\(family.name).replication": return LogsSnapshot(self)
    case "\(family.name).messages": return MessagesSnapshot(family.name, talk)
    default:
      guard let leader = world.leader else { throw ReplicationErrors.noLeader() }
      return try engine(of: leader).engine.snapshot(of: topic, arguments: arguments)
    }
  }

  var nodes: any Snapshot { NodesSnapshot(self) }
}
