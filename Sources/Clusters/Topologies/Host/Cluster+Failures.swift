import EngineAPI
import Simulation

/// How `\stop` ends a node.
package enum StopMode: String, Sendable {
  /// A shutdown. The node syncs its files, and hands over its roles if the real system does.
  case clean
  /// The process is killed. Its connections close, and the page cache survives.
  case kill
  /// The machine loses power. Unsynced writes are lost, and its connections just fall silent.
  case power
}

/// The faults of whole machines, and the roles that name them.
extension Cluster {
  package static let roleNames = ["primary", "leader", "replica"]

  /// Whether a node is down, or a fault affects a link, a clock or a disk. A restart of the cluster
  /// would end these faults.
  package var hasFaults: Bool {
    network.hasFaults
      || present.contains { node in
        !isRunning(node.id) || !node.isReachable || network.unplugged.contains(node.id)
          || node.disk.capacityBytes != nil || node.disk.didSync != nil
      }
  }

  /// The running nodes that a node can exchange messages with, itself included.
  package func reachable(from node: Int) -> [Int] {
    guard isRunning(node) else { return [] }
    return present.map(\.id).filter { isRunning($0) && network.areLinked(node, $0) }
  }

  /// Whether a Raft group has a leader with a majority, whose followers have its whole log.
  package func isSettled(_ group: ProtocolGroup<RaftNode>) -> Bool {
    let running = group.nodes.filter { group.state(of: $0) == .running }
    return running.contains { leader in
      guard group[leader].isLeader else { return false }
      let voters = group[leader].membership.voters
      let peers = running.filter { voters.contains($0) && network.areLinked(leader, $0) }
      return 2 * peers.count > voters.count
        && peers.allSatisfy {
          group[$0].leader == leader && group[$0].commitIndex == group[leader].log.lastIndex
        }
    }
  }

  /// Passes the leadership of a Raft group to another voter, if a node has it.
  package func handOver(_ group: RaftGroup, from node: Int) {
    for other in reachable(from: node)
    where other != node && group[other] != nil && group.leader == node {
      group.transferLeadership(from: node, to: other)
      wait(atMost: Ticks.second) { group.isReadyLeader(other) }
    }
  }

  /// Replaces a role with the name of the node that has it, and leaves any other word unchanged.
  package func resolvingRole(_ word: String) throws(EngineError) -> String {
    guard Self.roleNames.contains(word), let model else { return word }
    let boxes = model.sketch.boxes.filter { network.state(of: $0.key) != .stopped }
    let logs = boxes.values.flatMap(\.logs)
    // A deposed leader that is cut off still claims its role, but in an older term.
    var found = boxes.filter { _, box in
      logs.isEmpty
        ? box.isLeader && capabilities.hasReplicas
        : box.logs.contains { own in
          own.isLeader && !logs.contains { $0.id == own.id && $0.isLeader && $0.term > own.term }
        }
    }.keys.sorted()
    if let primary = capabilities.primary?.primaryNode, boxes[primary] != nil {
      found = [primary]
    }
    if word == "replica" {
      let others = model.memberNodes.filter { isRunning($0) && !found.contains($0) }
      found = capabilities.hasReplicas ? Array(others.prefix(1)) : []
    }
    guard found.count != 1 else { return nodes[found[0]].name }
    let names = found.map { nodes[$0].name }.joined(separator: ", ")
    throw .cluster(
      found.isEmpty ? "no running node is a \(word)" : "there are several \(word) nodes: \(names)",
      hint: "Name a node instead. \\nodes lists them.")
  }

  func stop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    guard mode != .clean || network.state(of: node) != .paused else {
      throw .cluster("\(nodes[node].name) is paused, so it cannot shut down cleanly")
    }
    if mode == .power {
      nodes[node].hasPower = false
      network.unplugged.insert(node)
    }
    guard network.state(of: node) != .stopped else { return }
    attempt(on: node) { () throws(EngineError) in try capabilities.faults.prepareToStop(node, mode)
    }
    keepsPageCache = mode != .power
    defer { keepsPageCache = false }
    try apply(.stop(node))
  }

  /// Advances time until a condition holds, and returns whether it does.
  @discardableResult
  func advance(atMost limit: Tick, until isDone: () -> Bool) -> Bool {
    let start = network.now
    while !isDone() {
      let spent = network.now - start
      guard spent < limit else { return false }
      // The condition looks at the whole cluster, which is too slow to do after every event.
      let step = min(250, max(2, spent / Ticks.millisecond)) * Ticks.millisecond
      run(until: network.now + min(step, limit - spent))
    }
    return true
  }

  /// Kills a node, lets the others take over, and starts it again.
  func failOver(from node: Int) throws(EngineError) {
    guard let model else { return }
    network.unplugged.remove(node)
    try stop(node, .kill)
    try capabilities.primary?.failOverManually(from: node)
    advance(atMost: ClusterCommand.settleLimit) {
      present.count == 1 || model.isSettled
        || capabilities.primary?.primaryNode ?? node != node
    }
    try apply(.start(node))
    advance(atMost: ClusterCommand.settleLimit) { model.isSettled }
  }
}
