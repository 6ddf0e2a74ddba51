import EngineAPI
import Simulation

/// Splits large ranges, and spreads replicas and leaders over the regions and nodes.
///
/// It sees the whole cluster without messages, but changes a range only through the range's leader
/// and log. It sleeps while there is nothing to do.
final class RangeBalancer {
  enum Action {
    case begin(RangeLeader.Maintenance.Goal)
    /// A new replica is a learner until it has caught up.
    case add(Int)
    case change(MembershipChange)
    /// Stops the replicas that have left the Raft group.
    case retire
    case drop
    /// An earlier step is still running.
    case wait
  }

  unowned let store: RangeCluster
  /// The node that `\leave` is emptying.
  var leaving: Int?
  /// The node that is shutting down. It gives up its leases, but keeps its replicas.
  var stopping: Int?
  /// The keys at which `\split` has asked for a split.
  var requestedSplits: [(relation: Int, key: [UInt8])] = []
  /// By range: the node that was last chosen to lead it.
  private var candidates: [Int: Int] = [:]
  private var nextRun: Tick?
  private var idleDelay: Tick = 0

  init(_ store: RangeCluster) { self.store = store }

  var ranges: [ReplicatedRange] { store.directory.all }
  var eligibleNodes: [Int] { store.memberNodes.filter { $0 != leaving } }

  func wake() {
    idleDelay = 2 * Ticks.millisecond
    schedule()
  }

  private func schedule() {
    let (network, due) = (store.network, store.network.now + idleDelay)
    guard due < nextRun ?? .max else { return }
    nextRun = due
    let outer = network.activity.take()
    network.at(due, on: nil) { [self] in
      guard nextRun == due else { return }
      nextRun = nil
      run()
    }
    network.activity = outer
  }

  private func run() {
    requestedSplits.removeAll { !store.needsSplit(of: $0.relation, at: $0.key) }
    let plan = RangePlan(self)
    for (leader, action) in plan.steps where leader.isActive {
      store.cluster.attempt(on: leader.node) { () throws(EngineError) in
        try perform(action, at: leader)
      }
    }
    guard !plan.steps.isEmpty || plan.isIncomplete else { return }
    idleDelay = min(2 * idleDelay, store.settings.tick)
    schedule()
  }

  private func perform(_ action: Action, at leader: RangeLeader) throws(EngineError) {
    let range = leader.range
    switch action {
    case .wait: break
    case .begin(let goal): leader.begin(goal)
    case .add(let node):
      try store.setHosts(of: range, to: range.hosts.union(NodeSet([node])))
      try perform(.change(MembershipChange(learners: NodeSet([node]))), at: leader)
    case .change(let change):
      leader.isChangingMembers = true
      range.group.propose(change, at: leader.node, timeout: store.settings.lease) { [self] in
        leader.isChangingMembers = false
        if $0 != .refused { wake() }
      }
    case .retire: try store.setHosts(of: range, to: leader.voters)
    case .drop: try store.removeRanges(of: range.relation)
    }
  }

  func isOversized(_ leader: RangeLeader) -> Bool {
    leader.replica.state.rows.liveCount > store.settings.splitRowCount
      && leader.range.relation != RangeCluster.systemRelation
      && ranges.count < RangeSettings.rangeCountMax
  }

  // MARK: - New ranges

  /// By node.
  var replicaCounts: [Int] {
    var counts = [Int](repeating: 0, count: Cluster.nodeCountMax)
    for range in ranges { for node in range.hosts.nodes { counts[node] += 1 } }
    return counts
  }

  /// How many of some other nodes are in a node's region; 0 without regions.
  func neighborCount(of node: Int, among nodes: [Int]) -> Int {
    let count = store.cluster.deployment.regions.count
    return count == 0 ? 0 : nodes.count { $0 != node && $0 % count == node % count }
  }

  func chooseNodes(preferring isPreferred: (Int) -> Bool = { _ in true }) -> NodeSet {
    let counts = replicaCounts
    var chosen: [Int] = []
    while chosen.count < store.settings.replicaCount {
      let ranks = eligibleNodes.filter { !chosen.contains($0) }.map {
        (isPreferred($0) ? 0 : 1, neighborCount(of: $0, among: chosen), counts[$0], $0)
      }
      guard let best = ranks.min(by: <) else { break }
      chosen.append(best.3)
    }
    return NodeSet(chosen)
  }

  /// Chooses the node that leads the fewest ranges of the relation, and then the fewest in all.
  func chooseLeader(of range: ReplicatedRange, among nodes: [Int]) -> Int? {
    var ranks = nodes.map { ($0 == range.preferredLeader ? 0 : 1, 0, 0, $0) }
    for other in ranges where other !== range && other.relation != RangeCluster.systemRelation {
      guard let node = other.leader?.node ?? candidates[other.id],
        let index = nodes.firstIndex(of: node)
      else { continue }
      if other.relation == range.relation { ranks[index].1 += 1 }
      ranks[index].2 += 1
    }
    candidates[range.id] = ranks.min(by: <)?.3
    return candidates[range.id]
  }
}
