import TestKit
import Testing

@testable import Simulation

/// Tests two-phase commit one message at a time.
@Suite struct CommitTests {
  private static let coordinator = 2

  /// Returns a cluster of two participants and a coordinator.
  private func table(_ termination: CommitNode.TerminationProtocol) -> ManualCluster<CommitNode> {
    ManualCluster(
      (0..<3).map { CommitNode(id: $0, participantCount: 2, termination: termination) },
      disks: [[], [], []]
    ) { _, _ in nil }
  }

  private func check(_ holds: Bool, _ what: @autoclosure () -> String) {
    if !holds { Issue.record(Comment(rawValue: what())) }
  }

  /// Returns a cluster in which all participants have voted yes, but only the first has received
  /// the decision.
  private func halfDecided(_ termination: CommitNode.TerminationProtocol) -> (
    ManualCluster<CommitNode>, transaction: Int
  ) {
    var table = table(termination)
    let transaction = table.submit(Self.coordinator, .write(key: 0, value: 0))
    table.send(from: Self.coordinator)
    for node in 0..<2 {
      table.deliver(to: node)
      table.send(from: node)
    }
    table.deliver(to: Self.coordinator)
    table.send(from: Self.coordinator)
    table.deliver(to: 0)
    return (table, transaction)
  }

  @Test func `a prepared participant learns the outcome from its peer`() {
    var (table, transaction) = halfDecided(.cooperative)
    table.drop(to: [1, Self.coordinator])
    check(table.nodes[1].lockHolder?.transaction == transaction, "its row is locked")
    table.tick(1, by: CommitNode.timeout)
    table.send(from: 1)
    table.deliver(to: 0)
    table.send(from: 0)
    table.deliver(to: 1)
    check(table.nodes[1].outcomes[transaction] == .committed, "it has committed, too")
    check(table.nodes[1].lockHolder == nil, "its row is free")
  }

  @Test func `a restarted participant queries the coordinator for the outcome`() {
    var (table, transaction) = halfDecided(.blocking)
    table.drop(to: [1])
    table.start(1)
    check(table.nodes[1].lockHolder?.transaction == transaction, "its row is locked again")
    table.tick(1, by: CommitNode.timeout)
    table.stabilize()
    check(table.nodes[1].outcomes[transaction] == .committed, "it has committed")
  }

  @Test func `a coordinator that restarts before deciding aborts`() {
    var table = table(.blocking)
    let transaction = table.submit(Self.coordinator, .write(key: 0, value: 0))
    table.send(from: Self.coordinator)
    for node in 0..<2 { table.deliver(to: node) }
    table.start(Self.coordinator)
    table.stabilize()
    check(table.nodes.allSatisfy { $0.outcomes.isEmpty }, "nothing is decided")
    for node in 0..<2 { table.tick(node, by: CommitNode.timeout) }
    table.stabilize()
    check(
      table.nodes.allSatisfy { $0.outcomes[transaction] == .aborted && $0.lockHolder == nil },
      "all have aborted")
  }

  /// Three shards take part in a transaction, and one of them coordinates it.
  @Test func `the commit is atomic whichever shard crashes after whichever step`() {
    func world() -> World<CommitNode> {
      var world = World(
        (0..<3).map { CommitNode(shard: $0) },
        latency: .uniform(Ticks.millisecond, 3 * Ticks.millisecond), seed: 1)
      world.start()
      world.step(0) { node, effects in node.begin(7, among: NodeSet(count: 3), &effects) }
      return world
    }
    var (stepCount, committedCount) = (0, 0)
    var quiet = world()
    while quiet.next(until: Ticks.second) != nil { stepCount += 1 }
    for step in 0...stepCount {
      for node in 0..<3 {
        var world = world()
        for _ in 0..<step { _ = world.next(until: Ticks.second) }
        world.stop(node)
        world.run(until: 2 * Ticks.second)
        world.start(node)
        world.run(until: 4 * Ticks.second)
        let members = world.members.map(\.node)
        let (context, outcome) = ("n\(node + 1) down behind step \(step)", members[0].outcomes[7])
        check(CommitAgreement(world).holds, "\(context): one commits, and another one aborts")
        check(members.allSatisfy { $0.inDoubt.isEmpty }, "\(context): locks stay")
        if outcome == .committed { committedCount += 1 }
      }
    }
    check(committedCount > 0 && committedCount < 3 * stepCount, "both ends have come up")
  }

  @Test func `a transaction waits for a locked row`() {
    var table = table(.blocking)
    let first = table.submit(Self.coordinator, .write(key: 0, value: 0))
    let second = table.submit(Self.coordinator, .write(key: 0, value: 0))
    table.stabilize()
    check(
      table.takeReplies().map(\.request) == [first, second], "both are through, one by one")
  }

  /// **Source:** Stateright's example of the same model has 288 states for three participants.
  @Test func `the model's state count matches Stateright's`() {
    let counts = (1...4).map { CommitModel(participantCount: $0).explore() }
    check(counts.map(\.stateCount) == [12, 56, 288, 1568], "\(counts)")
    check(counts.allSatisfy(\.isAtomic), "in none of them half of it happened")
  }
}
