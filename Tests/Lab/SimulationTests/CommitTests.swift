import TestKit
import Testing

@testable import Simulation

/// Tests two-phase commit one message at a time.
@Suite struct CommitTests {
  private static let coordinator = 2

  /// Returns a cluster of two participants and a coordinator.
  private func table(_ termination: CommitNode.TerminationProtocol) -> HandTable<CommitNode> {
    HandTable(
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
    HandTable<CommitNode>, transaction: Int
  ) {
    var table = table(termination)
    let transaction = table.ask(Self.coordinator, .write(key: 0, value: 0))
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

  @Test func `who has said yes hears from the other one what became of it`() {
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

  @Test func `a participant that was down asks when it is back`() {
    var (table, transaction) = halfDecided(.blocking)
    table.drop(to: [1])
    table.start(1)
    check(table.nodes[1].lockHolder?.transaction == transaction, "its row is locked again")
    table.tick(1, by: CommitNode.timeout)
    table.settle()
    check(table.nodes[1].outcomes[transaction] == .committed, "it has committed")
  }

  @Test func `a coordinator that forgot aborts`() {
    var table = table(.blocking)
    let transaction = table.ask(Self.coordinator, .write(key: 0, value: 0))
    table.send(from: Self.coordinator)
    for node in 0..<2 { table.deliver(to: node) }
    table.start(Self.coordinator)
    table.settle()
    check(table.nodes.allSatisfy { $0.outcomes.isEmpty }, "nothing is decided")
    for node in 0..<2 { table.tick(node, by: CommitNode.timeout) }
    table.settle()
    check(
      table.nodes.allSatisfy { $0.outcomes[transaction] == .aborted && $0.lockHolder == nil },
      "all have aborted")
  }

  /// Three shards take part in a transaction, and one of them coordinates it.
  @Test func `all commit or none, whichever shard goes down behind whichever step`() {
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
        let (place, outcome) = ("n\(node + 1) down behind step \(step)", members[0].outcomes[7])
        check(CommitAgreement(world).holds, "\(place): one commits, and another one aborts")
        check(members.allSatisfy { $0.inDoubt.isEmpty }, "\(place): locks stay")
        if outcome == .committed { committedCount += 1 }
      }
    }
    check(committedCount > 0 && committedCount < 3 * stepCount, "both ends have come up")
  }

  @Test func `a row that is locked is waited for`() {
    var table = table(.blocking)
    let first = table.ask(Self.coordinator, .write(key: 0, value: 0))
    let second = table.ask(Self.coordinator, .write(key: 0, value: 0))
    table.settle()
    check(
      table.takeReplies().map(\.request) == [first, second], "both are through, one by one")
  }

  /// **Source:** Stateright's example of the same model has 288 states for three participants.
  @Test func `it has as many states as others count`() {
    let counts = (1...4).map { CommitModel(participantCount: $0).explore() }
    check(counts.map(\.stateCount) == [12, 56, 288, 1568], "\(counts)")
    check(counts.allSatisfy(\.isAtomic), "in none of them half of it happened")
  }
}
