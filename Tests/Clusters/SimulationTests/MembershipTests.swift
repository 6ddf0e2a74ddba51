import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Raft membership changes in a running cluster.
@Suite struct MembershipTests {
  private func check(_ holds: Bool, _ what: @autoclosure () -> String) {
    if !holds { Issue.record(Comment(rawValue: what())) }
  }

  /// Returns five nodes, of which the first three are voters.
  private func world() -> World<RaftNode> {
    var options = RaftOptions()
    options.entryCountPerSnapshot = 20
    var world = World(
      (0..<5).map { RaftNode(id: $0, voters: NodeSet(count: 3), options: options) },
      latency: .uniform(Ticks.millisecond, 5 * Ticks.millisecond), seed: 1)
    world.start()
    world.run(until: Ticks.second)
    return world
  }

  /// Submits a command to the current leader and returns its result.
  private func submit(_ world: inout World<RaftNode>, _ command: Command) -> CommandResult? {
    guard let leader = world.leader else { return nil }
    _ = world.takeReplies()
    let request = world.submit(leader, for: command)
    world.run(until: world.now + Ticks.second)
    return world.takeReplies().first { $0.request == request }?.result
  }

  @Test func `a node that lost its disk is removed and rejoins as a new member`() {
    var world = world()
    for value in 0..<50 { _ = submit(&world, .write(key: 0, value: value)) }
    guard let leader = world.leader else { return check(false, "nobody leads") }
    let broken = (leader + 1) % 3
    world.stop(broken)
    check(submit(&world, .change(.init(removed: NodeSet([broken])))) == .done, "it is out")
    check(!world.members[leader].node.membership.members.contains(broken), "the leader knows")
    world.members[broken].disk.erase()
    world.start(broken)
    check(submit(&world, .change(.init(voters: NodeSet([broken])))) == .done, "it is in again")
    world.run(until: world.now + Ticks.second)
    check(world.members[broken].node.registers[0] == 49, "it has everything")
    check(world.members[broken].node.membership.isVoter(broken), "it knows that it takes part")
  }

  @Test func `a removed leader keeps serving until another takes over`() {
    var world = world()
    guard let old = world.leader else { return check(false, "nobody leads") }
    let change = MembershipChange(removed: NodeSet([old]), voters: NodeSet([3, 4]))
    check(submit(&world, .change(change)) == .done, "the change")
    world.run(until: world.now + Ticks.second)
    check(world.leader != nil && world.leader != old, "\(String(describing: world.leader)) leads")
    check(submit(&world, .write(key: 0, value: 7)) == .done, "the others go on")
    for node in 0..<5 where node != old {
      let membership = "\(world.members[node].node.membership)"
      let expected =
        "voters=(" + (0..<5).filter { $0 != old }.map { "\($0 + 1)" }.joined(separator: " ")
      check(membership == expected + ")", "n\(node + 1): \(membership)")
      check(world.members[node].node.registers[0] == 7, "n\(node + 1) lacks the write")
    }
  }

  @Test func `a duplicate of an applied membership change is not rejected`() {
    var table = ManualRaftCluster(nodeCount: 3, RaftOptions())
    table.act(0) { $0.startElection(isTransfer: true, &$1) }
    table.stabilize()
    _ = table.takeReplies()
    // n2 forwards the change and the network duplicates it. The leader is about to step down when
    // the duplicate arrives.
    table.submit(1, .change(.init(removed: NodeSet([0]))))
    table.send(from: 1)
    guard let letter = table.inFlight.last else { return check(false, "it was not handed on") }
    table.stabilize()
    table.act(0) { $0.receive(letter.message, from: letter.sender, &$1) }
    table.stabilize()
    let results = table.takeReplies().map(\.result)
    check(results == [.done], "\(results)")
  }

  @Test func `an invalid membership change is rejected and has no effect`() {
    var world = world()
    let expected: [(MembershipChange, String)] = [
      (.init(removed: NodeSet(count: 3)), "removed all voters"), (.init(), "the change is empty"),
    ]
    for (change, reason) in expected {
      let result = submit(&world, .change(change))
      check(result == .refused(reason), "\(String(describing: result)), not \(reason)")
    }
    guard let leader = world.leader else { return check(false, "nobody leads") }
    _ = world.takeReplies()
    let requests = [3, 4].map { world.submit(leader, for: .change(.init(learners: NodeSet([$0])))) }
    world.run(until: world.now + Ticks.second)
    let replies = world.takeReplies()
    let results = requests.map { number in replies.first { $0.request == number }?.result }
    check(results.contains(.done), "\(results)")
    check(results.contains(.refused("another membership change is in progress")), "\(results)")
  }

  /// In the log strings, `c` begins a membership change, `e` ends one and `w` is a write.
  @Test func `the log alone determines which membership changes are committed`() {
    let expected: [(log: String, index: Int)] = [
      ("", 0), ("www", 0), ("wcw", 0), ("wcwe", 2), ("wcwec", 4), ("wcwcw", 2), ("wcwee", 2),
    ]
    for (text, index) in expected {
      var log = RaftLog()
      for letter in text {
        let command: Command =
          letter == "c" ? .change(MembershipChange()) : letter == "e" ? .endChange : .nothing
        log.append(Entry(term: 1, command: command))
      }
      check(log.indexOfCommittedChange == index, "\(text): \(log.indexOfCommittedChange)")
    }
  }

  @Test func `every election quorum includes a node that has each acknowledged write`() {
    // Two of five nodes have the write. The other three are a majority, but must not be enough to
    // elect a leader.
    var options = RaftOptions()
    (options.usesPreVote, options.checksQuorum) = (false, false)
    options.acknowledgement = .followers(1)
    var table = ManualRaftCluster(nodeCount: 5, options)
    table.act(0) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    table.isPartitioned = { $0 + $1 != 1 }
    let request = table.submit(0, .write(key: 0, value: 1))
    table.stabilize()
    check(table.replies.contains { $0.request == request && $0.result == .done }, "two have it")
    table.isPartitioned = { $0 < 2 || $1 < 2 }
    table.act(2) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    check(!table.nodes[2].isLeader, "three that lack the write have elected a leader")
    table.isPartitioned = { $0 == 0 || $1 == 0 }
    // A second timeout reaches a term in which the other nodes have not voted yet.
    for _ in 0..<2 {
      table.act(1) { $0.handleElectionTimeout(&$1) }
      table.stabilize()
    }
    check(table.nodes[1].isLeader, "four are enough")
  }
}
