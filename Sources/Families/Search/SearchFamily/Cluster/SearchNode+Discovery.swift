import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// Finding or electing a master, joining it, and detecting failed nodes.
extension SearchNode {
  var voters: NodeSet { model.raft[id]?.membership.voters ?? NodeSet() }

  /// The elected master; nil while this node blocks writes.
  var master: Int? {
    guard isMember, leader == id ? hasQuorum : leaderHasQuorum else { return nil }
    return leader
  }

  /// On the leader, returns whether a node has responded recently.
  func isResponsive(_ node: Int) -> Bool {
    node == id
      || masterState.lastResponseAt[node].map { network.now - $0 < model.faultTimeout } ?? false
  }

  var hasQuorum: Bool {
    let voters = voters.nodes
    return 2 * voters.count(where: isResponsive) > voters.count
  }

  private var peers: [Int] { cluster.present.map(\.id).filter { $0 != id } }

  /// If no leader is known, polls the other nodes for one. Starts an election if a majority has no
  /// leader and would vote for this node.
  func discover() {
    guard leader == nil else { return join() }
    let term = model.raft[id]?.currentTerm
    var supporters = NodeSet([id])
    var isScheduled = false
    func count() {
      guard !isScheduled, 2 * supporters.intersection(voters).count > voters.count else { return }
      isScheduled = true
      network.after((1 + network.random.below(100)) * Ticks.millisecond, on: id) { [self] in
        if leader == nil, model.raft[id]?.currentTerm == term { model.raft.campaign(id) }
      }
    }
    count()
    let logEnd = model.logEnd(of: id)
    for peer in peers {
      network.request(
        ("heartbeat request_peers", "heartbeat request_peers response"), from: id, to: peer,
        handle: { [self] () -> (leader: Int?, supports: Bool)? in
          model.nodes[peer].map { ($0.leader, model.logEnd(of: peer) <= logEnd) }
        },
        receive: { [self] (response: (leader: Int?, supports: Bool)) in
          if response.leader == peer { return join(peer) }
          guard response.leader == nil || response.leader == id, response.supports else { return }
          supporters.insert(peer)
          count()
        })
    }
  }

  /// - Parameter found: a leader that has not contacted this node yet.
  func join(_ found: Int? = nil) {
    guard !isMember, !isStopped, let leader = found ?? leader, !state.retired.contains(id) else {
      return
    }
    guard network.now >= nextJoinAt else { return }
    nextJoinAt = network.now + Ticks.second / 2
    network.send("join", from: id, to: leader) { [self] in
      model.nodes[leader]?.admit(id, incarnation: incarnation)
    }
  }

  /// Joins that arrive together are published together, so that a restart moves no primary.
  private func admit(_ node: Int, incarnation: Int) {
    guard leader == id else { return }
    masterState.lastResponseAt[node] = network.now
    masterState.tasks.append(MasterTask(editState: { $0.join(node, incarnation: incarnation) }))
    masterState.heldUntil = network.now + 2 * Ticks.millisecond
    network.after(3 * Ticks.millisecond, on: id) { [self] in runTasks() }
  }

  func checkFollowers() {
    let hasQuorum = hasQuorum
    for peer in peers {
      guard !isRefused(by: peer) else {
        masterState.lastResponseAt[peer] = nil
        continue
      }
      network.request(
        ("heartbeat follower_check", "heartbeat follower_check response"), from: id, to: peer,
        handle: { [self] () -> Bool? in
          guard let follower = model.nodes[peer], follower.leader ?? id == id else { return nil }
          follower.leaderHasQuorum = hasQuorum
          follower.wakeWaiters()
          return true
        },
        receive: { [self] (_: Bool) in masterState.lastResponseAt[peer] = network.now })
    }
  }

  /// A closed connection reveals a failure without any timeout.
  func disconnected(from node: Int) {
    if leader == id {
      masterState.lastResponseAt[node] = nil
      submit(MasterTask())
    } else if leader == node {
      model.raft.suspectLeader(at: id, electionAfter: model.faultTimeout)
      network.after(2 * Ticks.millisecond, on: id) { [self] in discover() }
    }
  }
}
