import EngineAPI
import Simulation

/// Shard crashes and restarts.
extension ShardedCluster {
  package func start(_ node: Int) throws(EngineError) {
    didApply(.start(node))
    commitNodes.start(node, seed: environment.seed)
    guard shards[node].status == .serving else { return }
    try openEngine(of: node)
    try recoverBranches(at: node)
    try removeMovedRows(from: node)
    try resumeSessions(at: node)
  }

  /// Deletes rows that have moved to another shard, which reappear if a crash lost their deletion.
  func removeMovedRows(from node: Int) throws(EngineError) {
    guard map.epoch > 1 || movingTo != nil else { return }
    try router.removeForeignRows(at: node, of: self)
    try flush(node)
  }

  package func run(_ command: ClusterCommand) throws(EngineError) -> Outcome? {
    func node(_ name: String) throws(EngineError) -> Int { try cluster.node(named: name).id }
    switch command {
    case .split(let name, let key):
      guard key?.contains(" ") != true else { throw .cluster("usage: \\split NODE [at KEY]") }
      try beginSplit(of: try node(name), at: key)
    case .merge(let source, let target):
      try beginMerge(of: try node(source), into: try node(target))
    case .stopDuringCommit(let name, let phase):
      trap = CommitTrap(node: try node(name), phase: phase)
      changes += 1
      return trap?.confirmation
    default: return nil
    }
    return .view(name: "splits", SplitsViewModel(self))
  }

  package var isSettled: Bool {
    split == nil && !shards.contains { $0.status == .staging }
      && serving.allSatisfy { cluster.isRunning($0) && commitNodes[$0].inDoubt.isEmpty }
  }

  /// `\start` also cancels a crash that has not happened yet.
  package func didApply(_ fault: Fault) { if fault == .start(trap?.node ?? -1) { trap = nil } }

  package func stop(_ node: Int) {
    commitNodes.stop(node)
    guard let running = shards[node].running else { return }
    cluster.ledger.stop(node, keepsPageCache: cluster.keepsPageCache)
    deliverEvents()
    holdSessions(of: node, for: node)
    shards[node].running = nil
    // Abort the split, because the copy may contain writes that the crash lost.
    if let split, split.involves(node) {
      abortSplit("n\(node + 1) went down")
    }
    for name in running.waiting.sorted() {
      cancelWaits(of: name)
      clients[name]?.blocked.take()?.fail(ReplicationErrors.lostWait())
    }
    for name in transactional?.didStop(node, ReplicationErrors.lostWait()) ?? [] {
      clients[name]?.hasLostTransaction = true
    }
    for client in clients.values where client.queue?.node == node {
      client.queue = nil
      client.hasLostTransaction = true
    }
    _ = shards[node].disk.takeOperations()
  }

  /// A shard has no replica, so its rows are gone for good. It keeps the definitions and the
  /// unsharded tables, which an operator would restore.
  package func wipe(_ node: Int) throws(EngineError) {
    guard shards[node].status == .serving else { return }
    guard shards[node].prepared.isEmpty else {
      throw .cluster(
        "n\(node + 1) is stopped but not wiped, because it has a prepared transaction",
        hint: "Use \\start and \\settle to end the transaction first.")
    }
    try cluster.start(node)
    let original = map
    map.moveAll(of: node, to: Self.shardSlotCount)
    let removal = Result { () throws(EngineError) in
      try router.removeForeignRows(at: node, of: self)
    }
    map = original
    try cluster.stop(node, .kill)
    _ = try removal.get()
  }

  /// How long a shard's disk still needs for a sync, which delays the shard's responses.
  func syncDelay(of node: Int) -> Tick { max(0, network.sync(on: node).end - network.now) }

  /// Adds a shard by splitting the busiest one.
  package func join() throws(EngineError) {
    let source = serving.max { (load.count(of: $0), $1) < (load.count(of: $1), $0) } ?? 0
    try beginSplit(of: source, at: nil)
  }

  /// Removes a shard by merging it into its neighbor.
  package func leave(_ node: Int) throws(EngineError) {
    guard let neighbor = map.neighbor(of: node) ?? serving.last(where: { $0 < node }) else {
      throw .cluster("n\(node + 1) is the only shard")
    }
    try beginMerge(of: node, into: neighbor)
  }
}
