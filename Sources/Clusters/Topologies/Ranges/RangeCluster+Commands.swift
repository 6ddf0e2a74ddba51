import EngineAPI
import Simulation

/// `\split`, `\lead`, `\stop … when`, and changes of the cluster's nodes.
extension RangeCluster: CommandHandling {
  package func run(_ command: ClusterCommand) throws(EngineError) -> Outcome? {
    switch command {
    case .split(let table, let key):
      guard let key else { throw .cluster("usage: \\split TABLE at KEY") }
      return .tag(try split(table, at: key), notices: [])
    case .lead(let table, let key, let node):
      return .tag(try lead(table, at: key, on: try cluster.node(named: node).id), notices: [])
    case .merge: throw .cluster("the spanner topology does not merge ranges")
    case .stopDuringCommit(let node, let phase):
      trap = CommitTrap(node: try cluster.node(named: node).id, phase: phase)
      cluster.changes += 1
      return trap?.confirmation
    default: return nil
    }
  }

  private func locate(_ name: String, at text: String?) throws(EngineError)
    -> (relation: Int, span: KeySpan)
  {
    guard let database else { throw .abandoned }
    let relation = try database.relation(named: name)
    var span = KeySpan.all
    if let text { span = KeySpan(key: try database.key(parsing: text, in: relation)) }
    cluster.changes += 1
    try createRange(of: relation, from: defaultNode)
    return (relation, span)
  }

  func needsSplit(of relation: Int, at key: [UInt8]) -> Bool {
    directory.ranges(of: relation, in: KeySpan(key: key)).contains { $0.span.start != key }
  }

  private func split(_ name: String, at text: String) throws(EngineError) -> String {
    let (relation, span) = try locate(name, at: text)
    var range: ReplicatedRange? { directory.ranges(of: relation, in: span).first }
    guard let parent = range, needsSplit(of: relation, at: span.start) else {
      return "a range of \(name) already starts at \(text)"
    }
    balancer.requestedSplits.append((relation, span.start))
    balancer.wake()
    guard awaitsCommands else { return "" }
    wait { range?.span.start == span.start && range?.leader?.isServing == true }
    balancer.requestedSplits = []
    guard let child = range, child.span.start == span.start else {
      throw timeout("the split of \(parent.name), which may still happen, did not finish")
    }
    awaitBalancer()
    return "split \(parent.name): the keys of \(name) from \(text) on are now in \(child.name)"
  }

  private func lead(_ name: String, at text: String?, on node: Int) throws(EngineError) -> String {
    guard cluster.isRunning(node) else {
      throw .cluster("n\(node + 1) is not running", hint: "Use \\start n\(node + 1) first.")
    }
    let (relation, span) = try locate(name, at: text)
    var ranges: ArraySlice<ReplicatedRange> { directory.ranges(of: relation, in: span) }
    let before = ranges.map { ($0, exchange(&$0.preferredLeader, with: node)) }
    func revert() { for (range, old) in before { range.preferredLeader = old } }
    try directory.save(orRevert: revert)
    balancer.wake()
    guard awaitsCommands else { return "" }
    let hasMoved = wait {
      ranges.allSatisfy { $0.leader.map { $0.node == node && $0.isServing } ?? false }
    }
    let names = ranges.map(\.name).inProse
    guard hasMoved else {
      revert()
      try directory.save()
      throw timeout("n\(node + 1) did not become the leader of \(names)")
    }
    awaitBalancer()
    return "\(cluster.label(of: node)) leads \(names)"
  }

  /// Lets the resulting moves end, so that they do not delay the next statement.
  private func awaitBalancer() {
    if !cluster.hasFaults { wait { isBalanced } }
  }

  private var isBalanced: Bool {
    directory.all.allSatisfy { $0.leader?.isServing == true } && RangePlan(balancer).steps.isEmpty
  }

  private func timeout(_ text: String) -> EngineError {
    EngineError(
      "timeout", .conflict, "\(text) within \(Ticks.text(settings.requestTimeout))",
      hint: "A range needs a majority of its replicas. \\nodes shows which nodes are reachable.")
  }

  package var isSettled: Bool {
    directory.all.allSatisfy { range in
      guard let leader = range.leader, hasMajority(leader.voters, from: leader.node) else {
        return false
      }
      // A load always has commits in flight.
      return cluster.load?.isRunning == true
        || leader.holders.allSatisfy { $0.stage == .active && transactions[$0.id] != nil }
          && cluster.isSettled(range.group.nodes)
    } && isBalanced
  }

  // MARK: - Nodes

  package func didApply(_ fault: Fault) {
    if let trap, fault == .start(trap.node) { self.trap = nil }
    balancer.wake()
  }

  /// A clean stop transfers the node's leases, so no range has to wait for one to expire.
  package func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    guard mode == .clean else { return }
    balancer.stopping = node
    defer { balancer.stopping = nil }
    balancer.wake()
    let ranges = directory.all.filter { $0.leader?.node == node }
    wait {
      ranges.allSatisfy { range in
        guard let leader = range.leader else { return !hasMajority(range.hosts, from: node) }
        return leader.node == node ? successors(of: leader).isEmpty : leader.isServing
      }
    }
  }

  /// The balancer gives the node replicas once it runs.
  package func prepareToJoin(_ node: Int) {}

  package func prepareToLeave(_ node: Int) throws(EngineError) {
    balancer.leaving = node
    defer {
      if awaitsCommands { balancer.leaving = nil }
      balancer.wake()
    }
    balancer.wake()
    var remaining: ReplicatedRange? {
      directory.all.first { $0.hosts.union($0.voters).contains(node) }
    }
    if awaitsCommands { wait { remaining == nil } }
    if let remaining { throw timeout("\(remaining.name) did not move off n\(node + 1)") }
  }
}
