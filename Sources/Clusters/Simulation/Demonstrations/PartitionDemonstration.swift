import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 5, in: 3...9, "cluster size")
private let reads = Demonstration.Parameter.count(
  "r", 1, in: 1...3, "responses that a leaderless read needs")
private let writes = Demonstration.Parameter.count(
  "w", 1, in: 1...3, "responses that a leaderless write needs")
private let duration = Demonstration.Parameter.duration(
  "duration", milliseconds: 10_000, in: 4000...20_000, "length of the partition")

extension Demonstration {
  static let partitionDemonstration = Demonstration(
    name: "cap", summary: "CAP: during a partition, choose consistency or availability",
    parameters: [nodes, reads, writes, duration]
  ) { PartitionExperiment($0).report() }
}

/// Partitions a minority from a majority, with a client at each node: once under Raft, and once in
/// a leaderless cluster with sloppy quorums.
private struct PartitionExperiment {
  private static let partitionTime = 2 * Ticks.second

  let settings: Demonstration.Settings
  /// The minority and the majority.
  private let sides: [[Int]]
  private let healTime: Tick
  private let ringName: String

  init(_ settings: Demonstration.Settings) {
    self.settings = settings
    let minorityCount = (settings[nodes] - 1) / 2
    sides = [Array(0..<minorityCount), Array(minorityCount..<settings[nodes])]
    healTime = Self.partitionTime + settings[duration]
    ringName = "R=\(settings[reads]) W=\(settings[writes])"
  }

  private func play<Node: NodeLogic>(
    _ node: (Int) -> Node
  ) -> SimulationRun<Node> {
    var workload = Workload(clientCount: settings[nodes])
    (workload.keyCount, workload.swapShare) = (20, 0)
    workload.pause = .uniform(40 * Ticks.millisecond, 80 * Ticks.millisecond)
    (workload.timeout, workload.operationCountMax) = (600 * Ticks.millisecond, .max)
    let world = World(
      (0..<settings[nodes]).map(node), latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond),
      seed: settings.seed)
    var trial = SimulationRun(
      world, workload, [.init(Self.partitionTime, .partition(sides)), .init(healTime, .heal)])
    trial.lastCall = healTime + Ticks.second
    trial.start(clientsAfter: Ticks.second)
    _ = trial.run(until: healTime + 10 * Ticks.second)
    return trial
  }

  private func raft() -> SimulationRun<RaftNode> {
    play { RaftNode(id: $0, voters: NodeSet(count: settings[nodes])) }
  }

  private func ring() -> SimulationRun<RingNode> {
    var options = RingOptions()
    (options.readCount, options.writeCount) = (settings[reads], settings[writes])
    (options.usesSloppyQuorum, options.antiEntropyInterval) = (true, 500 * Ticks.millisecond)
    return play { RingNode(id: $0, nodeCount: settings[nodes], options: options) }
  }

  /// Each side's requests, from one second into the partition, when elections are over.
  private func counts(_ history: ClientHistory) -> [(succeeded: Int, all: Int)] {
    sides.map { history.share(at: $0, calledIn: Self.partitionTime + Ticks.second..<healTime) }
  }

  func report() -> DemonstrationReport {
    let (raft, ring) = (raft(), ring())
    let counts = counts(raft.history) + counts(ring.history)
    let shares = counts.map { Double($0.succeeded) / Double(max(1, $0.all)) }
    let cells = zip(counts, shares).map { count, share in
      FigureText(
        "\(count.succeeded) of \(count.all)", share > 0.95 ? .good : share > 0 ? .warning : .bad)
    }
    let names = sides.map { $0.map(World<RaftNode>.name).joined(separator: " ") }
    let table = Figure.results(
      ["successful requests", "Raft", "leaderless, \(ringName)"],
      [
        ["minority: \(names[0])", cells[0], cells[2]],
        ["majority: \(names[1])", cells[1], cells[3]],
      ]
    )
    let stale = ring.history.staleRead
    let (r, w) = (settings[reads], settings[writes])
    // One side can write while the other can read.
    let canDiverge = min(r, w) <= sides[0].count && max(r, w) <= sides[1].count
    return DemonstrationReport(
      "Each of \(settings[nodes]) nodes has a client. For \(Ticks.text(settings[duration])), "
        + "\(names[0]) cannot reach \(names[1]). Requests count from 1 s into the partition.",
      figures: [.stack([table] + (stale.map { [.text("witness: \($0)")] } ?? []))],
      verdicts: [
        Verdict("Raft: linearizable", holds: raft.history.linearizabilityViolation == nil),
        Verdict(
          "Raft: minority availability", shares[0].percent, rule: "0 %",
          isAsExpected: shares[0] == 0),
        Verdict(
          "Raft: majority availability", shares[1].percent, rule: "> 95 %",
          isAsExpected: shares[1] > 0.95),
        Verdict("\(ringName): linearizable", holds: stale == nil, expected: false)
          .only(if: canDiverge),
        ringAvailability("minority", shares[2], nodeCount: sides[0].count),
        ringAvailability("majority", shares[3], nodeCount: sides[1].count),
        Verdict(
          "\(ringName): replicas converge",
          holds: RingSimulation.difference(in: ring.world) == nil),
      ],
      conclusion: "during the partition, Raft's minority served \(shares[0].percent) of its "
        + "requests; with \(ringName) it served \(shares[2].percent), and clients saw "
        + (stale == nil ? "no stale read" : "stale reads"))
  }

  /// With a sloppy quorum, any reachable node can substitute for a replica.
  private func ringAvailability(_ side: String, _ share: Double, nodeCount: Int) -> Verdict {
    let possibleCount = [settings[reads], settings[writes]].count { $0 <= nodeCount }
    let (rule, holds) =
      switch possibleCount {
      case 0: ("0 %", share == 0)
      case 1: ("some requests", share > 0 && share < 1)
      default: ("100 %", share == 1)
      }
    return Verdict(
      "\(ringName): \(side) availability", share.percent, rule: rule, isAsExpected: holds)
  }
}
