/// A requested change of the cluster configuration.
package struct MembershipChange: Hashable, Sendable {
  var removed: NodeSet
  var voters: NodeSet
  /// The nodes that become learners, which receive the log but do not vote.
  var learners: NodeSet
  /// Whether the cluster stays in joint consensus until a client explicitly ends the change.
  var waitsForEnd = false

  package init(
    removed: NodeSet = NodeSet(), voters: NodeSet = NodeSet(), learners: NodeSet = NodeSet()
  ) {
    (self.removed, self.voters, self.learners) = (removed, voters, learners)
  }

  func includes(_ node: Int) -> Bool {
    removed.contains(node) || voters.contains(node) || learners.contains(node)
  }

  var steps: [MembershipStep] {
    removed.nodes.map { .remove($0) } + voters.nodes.map { .addVoter($0) }
      + learners.nodes.map { .addLearner($0) }
  }
}

/// A configuration change for a single node.
enum MembershipStep: Equatable, Sendable {
  case addVoter(Int)
  case addLearner(Int)
  case remove(Int)
}

/// A cluster configuration, with the leader's replication progress for each member.
///
///     voters       the nodes whose majority decides; C-new during joint consensus
///     outgoing     C-old during joint consensus, whose majority must also agree
///     learners     non-voting members, which only receive the log (thesis §4.2.1)
///
/// Invariants:
/// 1. A node has a ``Progress`` if and only if it is a member.
/// 2. No voter is a learner. An outgoing voter that will become one waits in `learnersNext`.
///
/// **Source:** D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter 4. As in etcd's
/// raft, a change takes effect when it is applied.
package struct Membership: Equatable, Sendable {
  /// The error for an invalid configuration change.
  struct ChangeError: Error, Equatable {
    var reason: String

    init(_ reason: String) { self.reason = reason }
  }

  package private(set) var voters = NodeSet()
  private(set) var outgoing = NodeSet()
  package private(set) var learners = NodeSet()
  private(set) var learnersNext = NodeSet()
  /// Whether the leader leaves the joint configuration without being asked.
  private(set) var autoLeave = false
  /// The replication progress, indexed by node; nil for non-members.
  var progress: [Progress?] = []

  init() {}

  init(voters: NodeSet, learners: NodeSet = NodeSet()) {
    (self.voters, self.learners) = (voters, learners)
    for node in voters.nodes { set(node, Progress(nextIndex: 1)) }
    for node in learners.nodes { set(node, Progress(nextIndex: 1, isLearner: true)) }
  }

  var isJoint: Bool { !outgoing.isEmpty }
  package var members: NodeSet {
    voters.union(outgoing).union(learners).union(learnersNext)
  }

  func isVoter(_ node: Int) -> Bool { voters.contains(node) || outgoing.contains(node) }

  /// Whether `node` forms a quorum by itself.
  func isMajority(_ node: Int) -> Bool {
    result { $0 == node } == .won
  }

  /// The highest index that a majority has reached. In joint consensus, both majorities must have
  /// reached it.
  package func committed(_ reached: (Progress) -> Int) -> Int {
    let incoming = Quorum.committed(by: voters) { self[$0].map(reached) ?? 0 }
    if outgoing.isEmpty { return incoming }
    return min(incoming, Quorum.committed(by: outgoing) { self[$0].map(reached) ?? 0 })
  }

  func result(_ votes: (Int) -> Bool?) -> Quorum.Result {
    let incoming = Quorum.result(of: voters, votes)
    let other = Quorum.result(of: outgoing, votes)
    if incoming == other { return incoming }
    return incoming == .lost || other == .lost ? .lost : .pending
  }

  package subscript(node: Int) -> Progress? { node < progress.count ? progress[node] : nil }

  private mutating func set(_ node: Int, _ value: Progress?) {
    while progress.count <= node { progress.append(nil) }
    progress[node] = value
  }

  // Configuration changes.

  /// Adds or removes at most one voter, so that old and new majorities overlap (thesis §4.1).
  /// - Parameter next: the initial `nextIndex` of a new member.
  func simpleChange(by steps: [MembershipStep], next: Int) throws(ChangeError) -> Membership {
    guard !isJoint else { throw ChangeError("can't apply simple config change in joint config") }
    let changed = try applying(steps, next: next)
    guard voters.distance(to: changed.voters) <= 1 else {
      throw ChangeError("more than one voter changed without entering joint config")
    }
    return changed
  }

  /// Enters joint consensus, in which decisions need both majorities (thesis §4.3).
  func enteringJoint(with steps: [MembershipStep], next: Int, autoLeave: Bool) throws(ChangeError)
    -> Membership
  {
    guard !isJoint else { throw ChangeError("config is already joint") }
    guard !voters.isEmpty else { throw ChangeError("can't make a zero-voter config joint") }
    var joint = self
    joint.outgoing = voters
    joint = try joint.applying(steps, next: next)
    joint.autoLeave = autoLeave
    return joint
  }

  /// Leaves joint consensus for the new configuration (thesis §4.3).
  func leavingJoint() throws(ChangeError) -> Membership {
    guard isJoint else { throw ChangeError("can't leave a non-joint config") }
    var ended = self
    for node in learnersNext.nodes {
      ended.learners.insert(node)
      ended.progress[node]?.isLearner = true
    }
    (ended.learnersNext, ended.outgoing, ended.autoLeave) = (NodeSet(), NodeSet(), false)
    for node in outgoing.nodes
    where !ended.voters.contains(node) && !ended.learners.contains(node) {
      ended.set(node, nil)
    }
    ended.assertInvariants()
    return ended
  }

  private func assertInvariants() {
    assert(
      members == NodeSet(progress.indices.filter { progress[$0] != nil }),
      "progress is tracked for exactly the members")
    assert(!learners.nodes.contains(where: isVoter), "no voter is a learner")
    assert(learnersNext.nodes.allSatisfy(outgoing.contains), "future learners are outgoing voters")
  }

  private func applying(_ steps: [MembershipStep], next: Int) throws(ChangeError) -> Membership {
    var changed = self
    for step in steps {
      switch step {
      case .addVoter(let node): changed.addVoter(node, next: next)
      case .addLearner(let node): changed.addLearner(node, next: next)
      case .remove(let node): changed.remove(node)
      }
    }
    guard !changed.voters.isEmpty else { throw ChangeError("removed all voters") }
    changed.assertInvariants()
    return changed
  }

  private mutating func addVoter(_ node: Int, next: Int) {
    if self[node] == nil { set(node, Progress(nextIndex: next)) }
    progress[node]?.isLearner = false
    learners.remove(node)
    learnersNext.remove(node)
    voters.insert(node)
  }

  private mutating func addLearner(_ node: Int, next: Int) {
    guard let known = self[node] else {
      set(node, Progress(nextIndex: next, isLearner: true))
      learners.insert(node)
      return
    }
    guard !known.isLearner else { return }
    remove(node)
    set(node, known)
    if outgoing.contains(node) {
      learnersNext.insert(node)
    } else {
      progress[node]?.isLearner = true
      learners.insert(node)
    }
  }

  private mutating func remove(_ node: Int) {
    guard self[node] != nil else { return }
    voters.remove(node)
    learners.remove(node)
    learnersNext.remove(node)
    if !outgoing.contains(node) { set(node, nil) }
  }
}

extension Membership: CustomStringConvertible {
  /// The configuration in etcd's format, such as `voters=(1 2 3)&&(1) learners=(4)`. Nodes are
  /// numbered from 1.
  package var description: String {
    func list(_ nodes: NodeSet) -> String {
      "(" + nodes.nodes.map { "\($0 + 1)" }.joined(separator: " ") + ")"
    }
    var text = "voters=\(list(voters))"
    if isJoint { text += "&&\(list(outgoing))" }
    if !learners.isEmpty { text += " learners=\(list(learners))" }
    if !learnersNext.isEmpty { text += " learners_next=\(list(learnersNext))" }
    return autoLeave ? text + " autoleave" : text
  }
}
