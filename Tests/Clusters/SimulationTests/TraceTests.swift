import EngineAPI
import TestKit
import Testing

@testable import Simulation

/// Steps manually through scenarios from the papers: Raft's figures 7 and 8, split votes, Paxos's
/// competing proposers, and Dynamo's hints and siblings.
@Suite struct TraceTests {
  private func check(_ holds: Bool, _ what: @autoclosure () -> String) {
    if !holds { Issue.record(Comment(rawValue: what())) }
  }

  private func options(_ change: (inout RaftOptions) -> Void = { _ in }) -> RaftOptions {
    var options = RaftOptions()
    (options.usesPreVote, options.checksQuorum) = (false, false)
    change(&options)
    return options
  }

  private func entries(_ terms: [Int]) -> [Entry] {
    terms.enumerated().map { Entry(term: $1, command: .write(key: 0, value: $0 + $1 * 100)) }
  }

  // MARK: - Raft

  @Test func `an election and a write each take two messages per peer`() {
    var table = ManualRaftCluster(nodeCount: 3, options())
    table.act(0) { $0.handleElectionTimeout(&$1) }
    table.send(from: 0)
    for node in [1, 2] { table.deliver(to: node) }
    for node in [1, 2] { table.send(from: node) }
    table.deliver(to: 0)
    check(table.takeDelivered().count == 4 && table.nodes[0].isLeader, "the election")
    table.stabilize()
    check(table.nodes[0].commitIndex == 1, "its first entry is committed")
    _ = table.takeDelivered()
    let request = table.submit(0, .write(key: 0, value: 1))
    table.stabilize()
    check(table.takeDelivered().count == 4, "the write")
    check(table.replies.contains { $0.request == request && $0.result == .done }, "its answer")
  }

  @Test func `a leader finds where logs part one entry after the other (figure 7)`() {
    let logs = [
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], [1, 1, 1, 4, 4, 5, 5, 6, 6], [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4], [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ]
    var table = ManualRaftCluster(
      options { $0.sendsConflictHints = false },
      disks: logs.map { [.hardState(term: 7, vote: nil), .entries(from: 1, entries($0))] })
    table.act(0) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    check(table.nodes[0].isLeader && table.nodes[0].currentTerm == 8, "n1 leads term 8")
    let refusals = table.takeDelivered().filter {
      if case .appendRejected = $0.message.content { true } else { false }
    }
    let counts = (1..<7).map { node in refusals.count { $0.sender == node } }
    check(counts == [1, 6, 0, 0, 5, 7], "entries were refused \(counts) times")
    check(table.nodes.allSatisfy { $0.log == table.nodes[0].log }, "all logs are the leader's")
  }

  /// Plays figure 8 of the Raft paper: n1 and n5 alternate as leader of five nodes, and entry 2
  /// reaches a majority.
  private func figure8(_ defect: RaftOptions.Defect?) -> (
    table: ManualRaftCluster, commitIndex: Int
  ) {
    var table = ManualRaftCluster(
      nodeCount: 5,
      options { ($0.defect, $0.entryCountPerMessageMax) = (defect, 1) })
    func elect(_ node: Int, by voters: [Int]) {
      table.isPartitioned = { _, _ in false }
      table.drop(to: Array(0..<5))
      table.act(node) { $0.startElection(isTransfer: true, &$1) }
      table.send(from: node)
      for voter in voters { table.deliver(to: voter) }
      table.drop(to: Array(0..<5))
      for voter in voters { table.send(from: voter) }
      table.deliver(to: node)
    }
    elect(0, by: [1, 2, 3, 4])
    table.stabilize()
    elect(0, by: [1, 2, 3, 4])
    // n1's entry 2 reaches only n2.
    table.isPartitioned = { $0 + $1 != 1 }
    table.stabilize()
    elect(4, by: [2, 3])
    table.isPartitioned = { _, _ in true }
    table.stabilize()
    elect(0, by: [1, 2, 3])
    elect(0, by: [1, 2, 3])
    // n2 receives all entries. n3 receives entry 2 but not yet the later ones.
    table.isPartitioned = { one, other in !(one == 0 && other < 3) && !(other == 0 && one < 3) }
    for _ in 0..<2 {
      table.send(from: 0)
      for node in [1, 2] {
        table.deliver(to: node)
        table.send(from: node)
      }
      table.deliver(to: 0)
    }
    let commitIndex = table.nodes[0].commitIndex
    elect(4, by: [1, 2, 3])
    elect(4, by: [1, 2, 3])
    table.stabilize()
    return (table, commitIndex)
  }

  @Test func `an entry of an earlier term is not committed by counting (figure 8)`() {
    let (right, commitIndex) = figure8(nil)
    check(commitIndex == 1, "committed up to \(commitIndex)")
    check(right.violation == nil, right.violation ?? "")
    check(right.nodes[4].isLeader, "n5 may be elected yet")
    let wrong = figure8(.countsOldTerms)
    check(wrong.table.violation != nil, "nobody noticed that a committed entry was replaced")
  }

  @Test func `forgetting a vote allows two leaders in one term`() {
    for defect in [nil, RaftOptions.Defect.forgetsVote] {
      var table = ManualRaftCluster(nodeCount: 3, options { $0.defect = defect })
      table.isPartitioned = { $0 + $1 == 1 }
      table.act(0) { $0.handleElectionTimeout(&$1) }
      table.send(from: 0)
      table.deliver(to: 2)
      table.send(from: 2)
      table.start(2)
      // n1 becomes leader, but no other node knows it yet.
      table.deliver(to: 0)
      table.act(1) { $0.handleElectionTimeout(&$1) }
      table.stabilize([1, 2])
      check(
        (table.violation != nil) == (defect != nil), "\(table.violation ?? "nothing is broken")")
    }
  }

  @Test func `a split vote elects no leader, and the next term does`() {
    var table = ManualRaftCluster(nodeCount: 4, options())
    table.isPartitioned = { one, other in (one == 0 && other == 3) || (one == 1 && other == 2) }
    for node in [0, 1] { table.act(node) { $0.handleElectionTimeout(&$1) } }
    table.stabilize()
    check(table.nodes.allSatisfy { !$0.isLeader }, "two of four are no majority")
    table.isPartitioned = { _, _ in false }
    table.act(1) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    check(table.nodes[1].isLeader && table.nodes[1].currentTerm == 2, "the next term")
  }

  @Test func `a partitioned leader serves no reads, and its write never commits`() {
    var table = ManualRaftCluster(nodeCount: 5, options())
    table.act(0) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    table.isPartitioned = { ($0 < 2) != ($1 < 2) }
    let read = table.submit(0, .read(key: 0))
    let write = table.submit(0, .write(key: 0, value: 1))
    table.stabilize()
    table.act(2) { $0.handleElectionTimeout(&$1) }
    table.stabilize()
    check(table.nodes[2].isLeader, "the larger side elects a leader")
    table.isPartitioned = { _, _ in false }
    table.act(2) { $0.broadcastHeartbeat(&$1) }
    table.stabilize()
    check(table.replies.allSatisfy { $0.request != read && $0.request != write }, "an answer came")
    check(table.nodes.allSatisfy { $0.registers[0] == nil }, "the write has happened")
    check(table.violation == nil, table.violation ?? "")
  }

  // MARK: - Paxos

  /// Runs two competing proposers. n1 can reach only n1 and n2, and n3 only n2 and n3.
  private func competition(forgets: Bool) -> PaxosAgreement {
    var options = PaxosNode.Options()
    options.forgetsPromises = forgets
    var agreement = PaxosAgreement(nodeCount: 3)
    var table = ManualCluster(
      (0..<3).map { PaxosNode(id: $0, nodeCount: 3, options: options) },
      disks: [[], [], []]
    ) { node, records in
      agreement.record(records, by: node.id)
      return nil
    }
    table.isPartitioned = { $0 != $1 && $0 + $1 == 2 }
    func exchange(with proposer: Int) {
      table.send(from: proposer)
      for node in 0..<3 { table.deliver(to: node) { $0.sender == proposer } }
      for node in 0..<3 { table.send(from: node) }
    }
    table.submit(0, .write(key: 0, value: 1))
    exchange(with: 0)
    table.submit(2, .write(key: 0, value: 2))
    exchange(with: 2)
    if forgets { table.start(1) }
    table.deliver(to: 0)
    exchange(with: 0)
    table.deliver(to: 2)
    exchange(with: 2)
    table.stabilize()
    return agreement
  }

  @Test func `a proposer that finds an accepted value proposes it`() {
    check(competition(forgets: false).chosen == [2], "n3's value is chosen, by both")
    check(!competition(forgets: true).holds, "a forgotten promise should choose two values")
  }

  // MARK: - Dynamo

  @Test func `a fallback node stores a hinted write and hands it off`() {
    var options = RingOptions()
    options.usesSloppyQuorum = true
    var world = World(
      (0..<5).map { RingNode(id: $0, nodeCount: 5, options: options) },
      latency: .constant(Ticks.millisecond), seed: 1)
    world.start()
    let order = world.members[0].node.preferenceList(of: 0)
    world.stop(order[2])
    _ = world.submit(order[0], for: .write(key: 0, value: 7))
    world.run(until: 90 * Ticks.millisecond)
    check(world.takeReplies().map(\.result) == [.done], "two of three have it")
    check(world.members[order[3]].node.hints.count == 1, "the next one keeps it")
    check(world.members[order[3]].node.cell(of: 0) == nil, "not as its own")
    world.start(order[2])
    world.run(until: Ticks.second)
    let cells = order.prefix(3).map { world.members[$0].node.cell(of: 0) }
    check(cells[0] != nil && cells.allSatisfy { $0 == cells[0] }, "all three have it")
    check(world.members.allSatisfy(\.node.hints.isEmpty), "no hints are left")
  }

  @Test func `concurrent writes remain siblings until a later write supersedes both`() {
    let first = Cell.written(.write(key: 0, value: 1), over: nil, by: 0, at: 0, .siblings)
    let second = Cell.written(.write(key: 0, value: 2), over: first, by: 0, at: 0, .siblings)
    let other = Cell.written(.write(key: 0, value: 3), over: first, by: 1, at: 0, .siblings)
    guard let second, let other else { return check(false, "no cells") }
    let both = second.merged(with: other)
    check(both.readResult == .siblings([2, 3]), "\(both)")
    let last = Cell.written(.write(key: 0, value: 4), over: both, by: 0, at: 0, .siblings)
    check(last?.merged(with: both).readResult == .value(4), "\(String(describing: last))")
  }

  @Test func `merging cells is commutative, associative and idempotent`() {
    forAll(seeds: 300) { random in
      let merging = Cell.Merging.allCases[random.below(4)]
      func cell() -> Cell? {
        var cell: Cell?
        for _ in 0..<1 + random.below(4) {
          let (node, value) = (random.below(3), random.below(9) - 4)
          let command: Command =
            merging == .counter || merging == .set
            ? .add(key: 0, value: value) : .write(key: 0, value: value)
          // Timestamps are random, since node clocks are not synchronized.
          cell = Cell.written(command, over: cell, by: node, at: random.below(1 << 30), merging)
        }
        return cell
      }
      guard let a = cell(), let b = cell(), let c = cell() else { return "no cell" }
      let isRight =
        a.merged(with: b) == b.merged(with: a)
        && a.merged(with: b).merged(with: c) == a.merged(with: b.merged(with: c))
      return isRight && a.merged(with: a) == a ? nil : "\(merging): \(a), \(b), \(c)"
    }
  }

  @Test func `jump consistent hashing matches the reference implementation`() {
    // These cases come from the reference implementation's tests.
    let expected: [(key: UInt64, nodeCount: Int, node: Int)] = [
      (10_863_919_174_838_991, 11, 6), (2_016_238_256_797_177_309, 11, 3), (2, 100_001, 80_343),
    ]
    for row in expected {
      check(KeyPlacement.jump(row.key, nodeCount: row.nodeCount) == row.node, "\(row)")
    }
  }
}
