import EngineAPI
import Simulation

/// The next steps of the ``RangeBalancer``. Computing them changes nothing.
///
/// Splits and repairs run in parallel. A move that only improves the balance starts when no other
/// step is left, and strictly reduces the imbalance, so replicas and leaders do not oscillate.
struct RangePlan {
  typealias Action = RangeBalancer.Action

  private(set) var steps: [(leader: RangeLeader, action: Action)] = []
  /// Whether a step may become possible without any event that wakes the balancer.
  private(set) var isIncomplete = false
  private let balancer: RangeBalancer
  private let store: RangeCluster
  private let eligible: [Int]
  private let replicaCounts: [Int]
  /// How many more automatic splits may start.
  private var room: Int

  init(_ balancer: RangeBalancer) {
    (self.balancer, store) = (balancer, balancer.store)
    (eligible, replicaCounts) = (balancer.eligibleNodes, balancer.replicaCounts)
    let leaders = balancer.ranges.compactMap(\.leader)
    room =
      RangeSettings.rangeCountMax - balancer.ranges.count - leaders.count { $0.maintenance != nil }
    var serving: [RangeLeader] = []
    for leader in leaders where store.hasMajority(leader.voters, from: leader.node) {
      if !leader.isServing || leader.maintenance != nil || leader.isChangingMembers {
        steps.append((leader, .wait))
      } else if let action = requiredAction(for: leader) {
        steps.append((leader, action))
      } else if !leader.replica.state.isDropped {
        serving.append(leader)
      }
    }
    // The counts are wrong while a range that can elect a leader has none.
    let isElecting = balancer.ranges.contains { range in
      range.leader == nil && range.hosts.nodes.contains { store.hasMajority(range.hosts, from: $0) }
    }
    guard steps.isEmpty, !isElecting else { return }
    if let step = replicaMove(among: serving) ?? leaderMove(among: serving) { steps = [step] }
  }

  private mutating func requiredAction(for leader: RangeLeader) -> Action? {
    let range = leader.range
    if leader.node == balancer.stopping, case let others = successors(of: leader), !others.isEmpty {
      return transfer(leader, to: others[range.id % others.count], isForced: true)
    }
    if leader.replica.state.isDropped {
      let isIdle = store.directory.ranges(of: range.relation).allSatisfy {
        guard let other = $0.leader, other.isServing else { return false }
        return other.replica.state.isDropped && other.holders.isEmpty && other.announcements.isEmpty
      }
      if isIdle { return .drop }
      isIncomplete = true
      return membershipAction(for: leader)
    }
    if let action = membershipAction(for: leader) { return action }
    for (relation, key) in balancer.requestedSplits
    where relation == range.relation && key != range.span.start
      && range.span.contains(KeySpan(key: key))
    {
      return .begin(.split(at: key))
    }
    if let node = range.preferredLeader, successors(of: leader).contains(node) {
      return transfer(leader, to: node, isForced: true)
    }
    guard room > 0, balancer.isOversized(leader) else { return nil }
    room -= 1
    return .begin(.split(at: nil))
  }

  // MARK: - Replicas

  /// The nodes that could get a replica, the best one first.
  private func newcomers(for leader: RangeLeader) -> [Int] {
    let voters = leader.voters.nodes.filter(eligible.contains)
    return eligible.filter { !voters.contains($0) && store.reaches($0, from: leader.node) }
      .map { (balancer.neighborCount(of: $0, among: voters), replicaCounts[$0], $0) }
      .sorted(by: <).map(\.2)
  }

  private mutating func membershipAction(for leader: RangeLeader) -> Action? {
    let (range, voters) = (leader.range, leader.voters.nodes)
    func remove(_ node: Int) -> Action { .change(MembershipChange(removed: NodeSet([node]))) }
    if let node = range.group[leader.node]?.membership.learners.nodes.first {
      guard range.hosts.contains(node), eligible.contains(node),
        store.reaches(node, from: leader.node)
      else { return remove(node) }
      return hasCaughtUp(node, leader) ? .change(MembershipChange(voters: NodeSet([node]))) : .wait
    }
    if let wiped = voters.first(where: { !range.hosts.contains($0) }) { return remove(wiped) }
    let wanted = min(store.settings.replicaCount, eligible.count)
    let newcomers = newcomers(for: leader)
    if let node = range.preferredLeader, newcomers.contains(node) { return .add(node) }
    if voters.count(where: eligible.contains) < wanted { return newcomers.first.map(Action.add) }
    if voters.count > wanted, let node = surplus(among: voters, of: leader) {
      guard node == leader.node else {
        let remaining = NodeSet(voters.filter { $0 != node })
        return store.hasMajority(remaining, from: leader.node) ? remove(node) : nil
      }
      let others = successors(of: leader)
      let preferred = others.first { $0 == range.preferredLeader }
      guard let successor = preferred ?? others.first else { return nil }
      return transfer(leader, to: successor, isForced: preferred != nil || !eligible.contains(node))
    }
    guard range.hosts != leader.voters else { return nil }
    // A voter that has not learned of a removal may still need the removed node's vote.
    let unaware = voters.filter { range.group[$0]?.membership.members != leader.voters }
    if unaware.isEmpty { return .retire }
    return unaware.allSatisfy { store.reaches($0, from: leader.node) } ? .wait : nil
  }

  /// Under a load, a follower always lacks the entries that are in flight.
  private func hasCaughtUp(_ node: Int, _ leader: RangeLeader) -> Bool {
    guard let own = leader.range.group[node], let leading = leader.range.group[leader.node] else {
      return false
    }
    return own.leader == leader.node && own.log.lastIndex >= leading.commitIndex
  }

  /// The voter that a range needs least.
  private func surplus(among voters: [Int], of leader: RangeLeader) -> Int? {
    voters.map { node -> (Int, Int, Int, Int, Int) in
      let priority = !eligible.contains(node) ? 2 : node == leader.range.preferredLeader ? 0 : 1
      return (
        priority, balancer.neighborCount(of: node, among: voters), replicaCounts[node],
        node == leader.node ? 0 : 1, node
      )
    }.max(by: <)?.4
  }

  private func replicaMove(among leaders: [RangeLeader]) -> (RangeLeader, Action)? {
    for leader in leaders where leader.voters.count == store.settings.replicaCount {
      let voters = leader.voters.nodes
      guard voters.allSatisfy({ store.reaches($0, from: leader.node) }) else { continue }
      for node in newcomers(for: leader) {
        let all = voters + [node]
        guard let old = surplus(among: all, of: leader) else { continue }
        let before = (balancer.neighborCount(of: old, among: all), replicaCounts[old])
        let after = (balancer.neighborCount(of: node, among: all), replicaCounts[node] + 1)
        if after < before { return (leader, .add(node)) }
      }
    }
    return nil
  }

  // MARK: - Leaders

  private func successors(of leader: RangeLeader) -> [Int] {
    store.successors(of: leader).filter { eligible.contains($0) && $0 != balancer.stopping }
  }

  private mutating func transfer(_ leader: RangeLeader, to node: Int, isForced: Bool) -> Action? {
    // After a clock has jumped back, the range's highest timestamp does not pass soon.
    guard isForced || !leader.hasLongTransaction,
      leader.bound <= leader.readLimit + store.settings.retryInterval
    else {
      isIncomplete = true
      return nil
    }
    return hasCaughtUp(node, leader) ? .begin(.transfer(to: node, isForced: isForced)) : .wait
  }

  private mutating func leaderMove(among all: [RangeLeader]) -> (RangeLeader, Action)? {
    let leaders = all.filter { $0.range.relation != RangeCluster.systemRelation }
    let none = [Int](repeating: 0, count: Cluster.nodeCountMax)
    var (totals, byRelation) = (none, [Int: [Int]]())
    for leader in leaders {
      totals[leader.node] += 1
      byRelation[leader.range.relation, default: none][leader.node] += 1
    }
    for leader in leaders.reversed() where leader.range.preferredLeader != leader.node {
      let counts = byRelation[leader.range.relation] ?? none
      func load(_ node: Int, adding extra: Int = 0) -> (Int, Int) {
        (counts[node] + extra, totals[node] + extra)
      }
      func isBetter(_ node: Int) -> Bool { load(node, adding: 1) < load(leader.node) }
      guard leader.voters.nodes.contains(where: isBetter),
        let node = successors(of: leader).filter(isBetter).min(by: { load($0) < load($1) }),
        let action = transfer(leader, to: node, isForced: false)
      else { continue }
      return (leader, action)
    }
    return nil
  }
}

extension RangeCluster {
  func reaches(_ node: Int, from other: Int) -> Bool {
    cluster.isRunning(node) && network.areLinked(node, other)
  }

  func hasMajority(_ voters: NodeSet, from node: Int) -> Bool {
    cluster.isRunning(node)
      && voters.nodes.count { reaches($0, from: node) } >= Quorum.size(of: voters.count)
  }

  /// The voters that could take over from a leader.
  func successors(of leader: RangeLeader) -> [Int] {
    leader.voters.intersection(leader.range.hosts).nodes.filter {
      $0 != leader.node && reaches($0, from: leader.node) && hasMajority(leader.voters, from: $0)
    }
  }
}
