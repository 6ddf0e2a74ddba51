import EngineAPI
import Simulation

/// The `Engine` conformance.
extension LogShippingCluster {
  func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return FaultConsole(self) }
    return try LogShippingSession(name, of: self)
  }

  var events: EventQueue {
    get {
      gatherEvents()
      return gatheredEvents
    }
    set { gatheredEvents = newValue }
  }

  var nextDeadlineMilliseconds: Int64? {
    let own = availableEngine?.nextDeadlineMilliseconds.map { deadline in
      deadline.subtractingReportingOverflow(leadMilliseconds).partialValue
    }
    return [own, wallClock.nextDeadlineMilliseconds].compactMap { $0 }.min()
  }

  var recovery: any ViewModel { nodes }

  /// Statements cannot restore network faults, so the undo journal starts when the cluster does.
  var restoreStatements: [String]? { nil }

  var changeCount: Int? { changes }

  func flushBuffers() throws(EngineError) {
    if let failure = persisted.failure { throw .device(failure) }
  }

  func close() throws(EngineError) { try ensurePersisted() }

  /// The leader does the work, and the followers receive the files that it writes.
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    let (leader, running) = try leadingEngine()
    let outcome = try running.engine.perform(task)
    guard try replicate("\(task)", from: leader) else {
      throw replication.errors.uncertainRead()
    }
    return outcome
  }

  // MARK: - Views

  var topics: [Topic] {
    let (name, isRaft) = (family.name, topology.kind == .raft)
    return [
      Topic(
        "\(name).nodes", "each node's state, role and log position", pane: isRaft ? nil : 1),
      Topic(
        "\(name).raft", "roles, election timers, logs and messages in flight",
        pane: isRaft ? 1 : nil),
      Topic("\(name).replication", "the logs of all nodes, entry by entry", pane: 2),
      Topic(
        "\(name).messages", "the messages that the last statement caused", pane: isRaft ? nil : 3),
    ]
      + (availableEngine?.topics ?? initialTopics).map { topic in
        var topic = topic
        topic.pane = nil
        return topic
      }
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    availableEngine?.arguments(of: topic, after: words) ?? []
  }

  /// Views have no side effects: time does not advance, so a leaderless cluster stays leaderless.
  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    var arguments = arguments
    let node = try takeNode(from: &arguments)
    switch topic {
    case "\(family.name).nodes": return nodes
    case "\(family.name).raft": return RaftStateViewModel(self)
    case "\(family.name).replication": return LogsViewModel(self)
    case "\(family.name).messages": return MessagesViewModel(family.name, messageTrace)
    default: return try viewedNode(node).engine.viewModel(of: topic, arguments: arguments)
    }
  }

  var nodes: any ViewModel { NodesViewModel(self) }
}

extension LogShippingCluster: NodeViewProvider {
  var members: [Int] { present.nodes }

  /// By default, views show the leader.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    guard let node = node ?? world.leader else { throw ReplicationErrors.noLeader() }
    guard present.contains(node) else { throw .cluster("n\(node + 1) has left the cluster") }
    guard world.members[node].state != .stopped else { throw ReplicationErrors.down(node) }
    let running = try machines[node].running == nil ? viewingEngine(of: node) : engine(of: node)
    return ViewedNode(
      engine: running.engine, clock: running.clock, sessions: Array(running.sessions.values))
  }

  /// An engine for a node that has none open. Statements never use it, because a view must not
  /// affect them. It is reused until the node's log changes, so that a pane is cheap to redraw.
  private func viewingEngine(of node: Int) throws(EngineError) -> ReplicaMachine.Running {
    let (machine, raft) = (machines[node], world.members[node].node)
    let key = [raft.currentTerm, raft.isLeader ? raft.log.lastIndex : -1, machine.appliedIndex]
    if let (known, running) = machine.viewed, known == key {
      set(running.clock, of: node)
      try running.engine.advance()
      return running
    }
    let running = try openEngine(of: node)
    machine.viewed = (key, running)
    try running.engine.advance()
    return running
  }
}
