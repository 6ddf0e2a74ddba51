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
  private func ask(_ world: inout World<RaftNode>, _ command: Command) -> Answer? {
    guard let leader = world.leader else { return nil }
    _ = world.takeReplies()
    let request = world.ask(leader, for: command)
    world.run(until: world.now + Ticks.second)
    return world.takeReplies().first { $0.request == request }?.answer
  }

  @Test func `a node whose disk is lost leaves, and comes back as a new one`() {
    var world = world()
    for value in 0..<50 { _ = ask(&world, .write(key: 0, value: value)) }
    guard let leader = world.leader else { return check(false, "nobody leads") }
    let broken = (leader + 1) % 3
    world.stop(broken)
    check(ask(&world, .change(.init(removed: NodeSet([broken])))) == .done, "it is out")
    check(!world.members[leader].node.membership.members.contains(broken), "the leader knows")
    world.members[broken].disk.erase()
    world.start(broken)
    check(ask(&world, .change(.init(voters: NodeSet([broken])))) == .done, "it is in again")
    world.run(until: world.now + Ticks.second)
    check(world.members[broken].node.registers[0] == 49, "it has everything")
    check(world.members[broken].node.membership.isVoter(broken), "it knows that it takes part")
  }

  @Test func `a leader that leaves goes on until another one takes over`() {
    var world = world()
    guard let old = world.leader else { return check(false, "nobody leads") }
    let change = MembershipChange(removed: NodeSet([old]), voters: NodeSet([3, 4]))
    check(ask(&world, .change(change)) == .done, "the change")
    world.run(until: world.now + Ticks.second)
    check(world.leader != nil && world.leader != old, "\(String(describing: world.leader)) leads")
    check(ask(&world, .write(key: 0, value: 7)) == .done, "the others go on")
    for node in 0..<5 where node != old {
      let membership = "\(world.members[node].node.membership)"
      let due = "voters=(" + (0..<5).filter { $0 != old }.map { "\($0 + 1)" }.joined(separator: " ")
      check(membership == due + ")", "n\(node + 1): \(membership)")
      check(world.members[node].node.registers[0] == 7, "n\(node + 1) lacks the write")
    }
  }

  @Test func `a change that comes twice is not refused when it has happened`() {
    var table = RaftTable(nodeCount: 3, RaftOptions())
    table.act(0) { $0.startElection(isTransfer: true, &$1) }
    table.settle()
    _ = table.takeReplies()
    // n2 forwards the change and the network duplicates it. The leader is about to step down when
    // the duplicate arrives.
    table.ask(1, .change(.init(removed: NodeSet([0]))))
    table.send(from: 1)
    guard let letter = table.letters.last else { return check(false, "it was not handed on") }
    table.settle()
    table.act(0) { $0.receive(letter.message, from: letter.sender, &$1) }
    table.settle()
    let answers = table.takeReplies().map(\.answer)
    check(answers == [.done], "\(answers)")
  }

  @Test func `what can't be done is refused, and nothing has changed`() {
    var world = world()
    let due: [(MembershipChange, String)] = [
      (.init(removed: NodeSet(count: 3)), "removed all voters"), (.init(), "the change is empty"),
    ]
    for (change, reason) in due {
      let answer = ask(&world, .change(change))
      check(answer == .refused(reason), "\(String(describing: answer)), not \(reason)")
    }
    guard let leader = world.leader else { return check(false, "nobody leads") }
    _ = world.takeReplies()
    let requests = [3, 4].map { world.ask(leader, for: .change(.init(learners: NodeSet([$0])))) }
    world.run(until: world.now + Ticks.second)
    let replies = world.takeReplies()
    let answers = requests.map { number in replies.first { $0.request == number }?.answer }
    check(answers.contains(.done), "\(answers)")
    check(answers.contains(.refused("another membership change is in progress")), "\(answers)")
  }

  /// In the log strings, `c` begins a membership change, `e` ends one and `w` is a write.
  @Test func `a log tells which changes are committed`() {
    let due: [(log: String, index: Int)] = [
      ("", 0), ("www", 0), ("wcw", 0), ("wcwe", 2), ("wcwec", 4), ("wcwcw", 2), ("wcwee", 2),
    ]
    for (text, index) in due {
      var log = RaftLog()
      for letter in text {
        let command: Command =
          letter == "c" ? .change(MembershipChange()) : letter == "e" ? .endChange : .nothing
        log.append(Entry(term: 1, command: command))
      }
      check(log.indexOfCommittedChange == index, "\(text): \(log.indexOfCommittedChange)")
    }
  }

  @Test func `one of those that have a write votes for every new leader`() {
    // Two of five nodes have the write. The other three are a majority, but must not be enough to
    // elect a leader.
    var options = RaftOptions()
    (options.usesPreVote, options.checksQuorum) = (false, false)
    options.acknowledgement = .followers(1)
    var table = RaftTable(nodeCount: 5, options)
    table.act(0) { $0.handleElectionTimeout(&$1) }
    table.settle()
    table.isCut = { $0 + $1 != 1 }
    let request = table.ask(0, .write(key: 0, value: 1))
    table.settle()
    check(table.replies.contains { $0.request == request && $0.answer == .done }, "two have it")
    table.isCut = { $0 < 2 || $1 < 2 }
    table.act(2) { $0.handleElectionTimeout(&$1) }
    table.settle()
    check(!table.nodes[2].isLeader, "three that lack the write have elected a leader")
    table.isCut = { $0 == 0 || $1 == 0 }
    // A second timeout reaches a term in which the other nodes have not voted yet.
    for _ in 0..<2 {
      table.act(1) { $0.handleElectionTimeout(&$1) }
      table.settle()
    }
    check(table.nodes[1].isLeader, "four are enough")
  }
}
