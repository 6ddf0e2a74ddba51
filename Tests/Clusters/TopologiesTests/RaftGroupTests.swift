import EngineAPI
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// A ``RaftGroup`` with its logs on disks, under random faults.
@Suite struct RaftGroupTests {
  /// A state machine whose state is the list of applied one-byte entries.
  private final class Machine: RaftStateMachine {
    var entries: [UInt8] = []
    var restoreCount = 0

    func apply(_ payload: [UInt8], at index: Int) { entries += payload }
    func snapshot() -> [UInt8] { entries }
    func leadershipChanged() {}
    func fail(_ error: EngineError) { Issue.record("\(error)") }

    func restore(_ snapshot: [UInt8], at index: Int) {
      entries = snapshot
      restoreCount += 1
    }
  }

  private final class Bench {
    static let timeout = 150 * Ticks.millisecond

    let network: ClusterNetwork
    let group: RaftGroup
    let disks = (0..<4).map { _ in FolderDisk("n-", of: MemoryDisk()) }
    var machines: [Int: Machine] = [:]
    /// The verdict for each proposed entry.
    var verdicts: [UInt8: RaftGroup.Verdict] = [:]

    init(voterCount: Int, seed: UInt64 = 1) throws {
      network = ClusterNetwork(time: VirtualClock(), seed: seed)
      group = RaftGroup(
        "test", on: network, voters: NodeSet(count: voterCount),
        electionTimeout: Self.timeout...2 * Self.timeout, heartbeatInterval: Self.timeout / 3)
      group.logSizeBytesMin = 64
      for node in disks.indices { try start(node) }
      group.campaign(0)
      pass(10)
    }

    deinit { network.shutDown() }

    func pass(_ milliseconds: Int) {
      network.run(until: network.now + milliseconds * Ticks.millisecond)
    }

    func start(_ node: Int) throws {
      guard machines[node] == nil else { return }
      let machine = Machine()
      machines[node] = machine
      network.apply(.start(node))
      try group.start(node, machine: machine, storage: try NodeLog("raft", on: disks[node]))
    }

    func stop(_ node: Int) throws {
      network.apply(.stop(node))
      group.stop(node)
      machines[node] = nil
      try disks[node].crash()
    }

    func propose(_ entry: UInt8, at node: Int) {
      group.propose([entry], at: node, timeout: Ticks.second) { [unowned self] in
        verdicts[entry] = $0
      }
    }

    func change(_ change: MembershipChange) {
      group.propose(change, at: group.leader ?? 0, timeout: Ticks.second) { _ in }
    }

    func injectFault(_ random: inout SeededRandom) throws {
      let node = random.below(disks.count)
      switch random.below(9) {
      case 0: try stop(random.chance(1, in: 2) ? group.leader ?? node : node)
      case 1, 2: for node in disks.indices { try start(node) }
      case 3: network.apply(.partition([[node], disks.indices.filter { $0 != node }]))
      case 4: network.apply(random.chance(1, in: 2) ? .lose(percent: 20) : .duplicate(percent: 20))
      case 5: change(MembershipChange(voters: NodeSet([node])))
      case 6: change(MembershipChange(removed: NodeSet([node])))
      default: network.apply(.heal)
      }
    }
  }

  @Test func `a snapshot that directly follows another one is stored`() throws {
    let bench = try Bench(voterCount: 3)
    for round: UInt8 in 0..<2 {
      bench.network.apply(.partition([[0, 1], [2]]))
      for entry in round * 10..<round * 10 + 10 { bench.propose(entry, at: 0) }
      bench.pass(10)
      let state = try #require(bench.machines[0]).entries
      bench.group.nodes.step(0) { $0.takeSnapshot(of: state, &$1) }
      let snapshot = try #require(bench.group[0]?.snapshot)
      bench.group.nodes.step(2) { $0.handleInstallSnapshot(snapshot, from: 0, &$1) }
    }
    try bench.stop(2)
    try bench.start(2)
    #expect(bench.machines[2]?.entries == Array(0..<20))
  }

  @Test func `all members apply the same entries, and each verdict is correct`() {
    forAll(seeds: 4) { random in
      let bench = try Bench(voterCount: 3, seed: random.next())
      var longest: [UInt8] = []
      for entry in UInt8(0)..<120 {
        if entry % 4 == 0 { try bench.injectFault(&random) }
        bench.propose(
          entry, at: random.chance(1, in: 4) ? random.below(4) : bench.group.leader ?? 0)
        bench.pass(random.chance(1, in: 8) ? 400 : random.below(3))
        for entries in bench.machines.values.map(\.entries) {
          if entries.starts(with: longest) { longest = entries }
          guard longest.starts(with: entries) else { return "\(entries) differs from \(longest)" }
        }
      }
      bench.network.apply(.heal)
      for node in 0..<4 { try bench.start(node) }
      bench.pass(3000)
      guard let leader = bench.group.leader, let final = bench.machines[leader]?.entries,
        let voters = bench.group[leader]?.membership.voters.nodes
      else { return "no leader was elected" }
      guard final.starts(with: longest), Set(final).count == final.count,
        voters.allSatisfy({ bench.machines[$0]?.entries == final })
      else { return "the members did not converge on \(final)" }
      let wrong = bench.verdicts.filter {
        $0.value != .unknown && final.contains($0.key) == ($0.value == .refused)
      }
      return wrong.isEmpty ? nil : "wrong verdicts: \(wrong)"
    }
  }

  @Test func `a member that missed a compaction installs a snapshot and stores it`() throws {
    let bench = try Bench(voterCount: 3)
    try bench.stop(2)
    for entry in UInt8(0)..<40 {
      bench.propose(entry, at: 0)
      bench.pass(5)
    }
    for _ in 0..<2 {
      try bench.start(2)
      bench.pass(500)
      #expect(bench.machines[2]?.entries == Array(0..<40))
      #expect(bench.machines[2]?.restoreCount == 1)
      try bench.stop(2)
    }
  }

  @Test func `the last member remembers after a crash that the other one was removed`() throws {
    let bench = try Bench(voterCount: 2)
    bench.change(MembershipChange(removed: NodeSet([1])))
    bench.pass(10)
    for node in 0..<2 { try bench.stop(node) }
    try bench.start(0)
    bench.pass(1000)
    #expect(bench.group.isReadyLeader(0))
  }
}
