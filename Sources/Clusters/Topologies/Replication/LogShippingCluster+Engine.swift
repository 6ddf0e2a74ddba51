import EngineAPI
import Experiments
import Simulation

/// The nodes' engines and views.
extension LogShippingCluster {
  var defaultNode: Int { raft.leader ?? memberNodes[0] }
  var readRoutes: [ReadRoute] {
    readsOnFollowers && memberNodes.count > 1 ? [.leader, .replicas] : [.leader]
  }
  var unsyncedWrites: UnsyncedWrites { .none }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    try LogShippingConnection(client, to: self)
  }

  func engine(of node: Int) -> (any Engine)? { machines[node].running?.engine }

  /// A follower's engine only reads.
  func engines(of node: Int) -> [any Engine] {
    machines[node].running.flatMap { $0.term == nil ? nil : [$0.engine] } ?? []
  }

  func advanceEngines(of node: Int) throws(EngineError) {
    admitNodes(at: node)
    if machines[node].running?.term != nil { try running(on: node).engine.advance() }
  }

  func flushBuffers() throws(EngineError) {
    if let failure = persisted.failure { throw .device(failure) }
  }

  func close() throws(EngineError) { try ensurePersisted() }

  /// The leader does the work, and the followers receive the files that it writes.
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    let leader = try waitForLeader()
    let outcome = try running(on: leader).engine.perform(task)
    var isConfirmed: Result<Bool, EngineError>?
    try replicate("\(task)", from: leader) { isConfirmed = $0 }
    cluster.awaitConditions()
    guard try isConfirmed?.get() == true else {
      throw replication.errors.uncertainRead()
    }
    return outcome
  }

  // MARK: - Views

  var topics: [Topic] {
    let (name, isRaft) = (family.name, !readsOnFollowers)
    return [
      Topic(
        "\(name).nodes", "each node's state, role and log position"),
      Topic(
        "\(name).raft", RaftStateViewModel.summary,
        pane: isRaft ? 2 : nil),
      Topic("\(name).replication", "the logs of all nodes, entry by entry", pane: isRaft ? 3 : 2),
      Topic(
        "\(name).messages", "the messages that the last statement caused"),
    ] + initialTopics
  }

  func viewModel(of topic: String, arguments: [String], at node: Int?) -> (any ViewModel)? {
    topic == "\(family.name).replication" ? LogsViewModel(self) : nil
  }

  var isSettled: Bool { cluster.isSettled(raft) }
  var raftGroups: [ProtocolGroup<RaftNode>]? { [raft] }

  var nodesView: any ViewModel {
    var view = NodesViewModel(raft, in: cluster)
    guard defaultWriteConcern == .allNodes else { return view }
    view.awaited = memberNodes.filter {
      !cluster.isRunning($0) || !network.areLinked(raft.leader ?? $0, $0)
    }.map { "n\($0 + 1)" }
    return view
  }

  /// By default, views show the leader.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode {
    guard let node = node ?? raft.leader else { throw ReplicationErrors.noLeader() }
    _ = try cluster.presentNode(node)
    guard raft.state(of: node) != .stopped else { throw ReplicationErrors.down(node) }
    let running = try machines[node].running == nil ? viewingEngine(of: node) : running(on: node)
    return ViewedNode(
      engine: running.engine, clock: running.clock, sessions: Array(running.sessions.values))
  }

  /// An engine for a node that has none open. Statements never use it, because a view must not
  /// affect them. It is reused until the node's log changes, so that a pane is cheap to redraw.
  private func viewingEngine(of node: Int) throws(EngineError) -> ReplicaMachine.Running {
    let (machine, raft) = (machines[node], self.raft[node])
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
