import EngineAPI

extension Demonstration {
  static let partitionDemonstration = Demonstration(
    name: "cap", summary: "a network that falls apart: answer everybody, or answer rightly"
  ) { PartitionExperiment($0).report() }
}

/// Five nodes, the network cut between two and three of them for ten seconds, a client at each
/// node; once with a log that a majority agrees on, once without a leader.
private struct PartitionExperiment {
  private static let cut = 2 * Ticks.second
  private static let mended = 12 * Ticks.second
  private static let sides = [[0, 1], [2, 3, 4]]

  private struct Side {
    var answered: [(succeeded: Int, all: Int)]
    var history: ClientHistory
  }

  let settings: Demonstration.Settings
  private let workload: Workload

  init(_ settings: Demonstration.Settings) {
    self.settings = settings
    var workload = Workload(clientCount: 5)
    (workload.keyCount, workload.swapShare) = (20, 0)
    workload.pause = .uniform(40 * Ticks.millisecond, 80 * Ticks.millisecond)
    workload.patience = 600 * Ticks.millisecond
    workload.operationCountMax = 2000
    self.workload = workload
  }

  private func play<Node: NodeLogic>(_ nodes: [Node]) -> SimulationRun<Node> {
    let world = World(
      nodes, latency: .uniform(Ticks.millisecond, 10 * Ticks.millisecond), seed: settings.seed)
    var trial = SimulationRun(
      world, workload,
      [.init(Self.cut, .partition(Self.sides)), .init(Self.mended, .heal)])
    trial.lastCall = Self.mended + Ticks.second
    trial.start(clientsAfter: Ticks.second)
    _ = trial.run(until: Self.mended + 10 * Ticks.second)
    return trial
  }

  /// What part of the requests each side answered, from a second behind the cut on: by then a new
  /// leader is elected where one can be.
  private func side(_ history: ClientHistory) -> Side {
    let time = Self.cut + Ticks.second..<Self.mended
    return Side(
      answered: Self.sides.map { history.share(at: $0, calledIn: time) }, history: history)
  }

  func report() -> DemonstrationReport {
    let raft = play(
      (0..<5).map { RaftNode(id: $0, voters: NodeSet(count: 5)) })
    var options = RingOptions()
    (options.readCount, options.writeCount, options.usesSloppyQuorum) = (1, 1, true)
    options.antiEntropyInterval = 500 * Ticks.millisecond
    let ring = play((0..<5).map { RingNode(id: $0, nodeCount: 5, options: options) })
    let (strict, open) = (side(raft.history), side(ring.history))
    let unordered = raft.history.unorderedRead
    let stale = ring.history.staleRead
    let shares = (strict.answered + open.answered).map { Double($0.succeeded) / Double($0.all) }
    return DemonstrationReport(
      "Five nodes, each with a client. For ten seconds n1 n2 can't reach n3 n4 n5.",
      figures: [table(strict, open)] + (stale.map { [.text("witness: \($0)")] } ?? []),
      verdicts: [
        Verdict("Raft: linearizable", holds: unordered == nil),
        Verdict(
          "Raft: answered by the two", shares[0].percent, rule: "0 %",
          isAsExpected: shares[0] == 0),
        Verdict(
          "Raft: answered by the three", shares[1].percent, rule: "> 95 %",
          isAsExpected: shares[1] > 0.95),
        Verdict("R=W=1: linearizable", holds: stale == nil, expected: false),
        Verdict(
          "R=W=1: answered by both sides", min(shares[2], shares[3]).percent, rule: "100 %",
          isAsExpected: shares[2] == 1 && shares[3] == 1),
        Verdict(
          "R=W=1: all replicas equal afterwards",
          holds: RingSimulation.difference(in: ring.world) == nil
        ),
      ],
      conclusion: "while the network is cut, either the smaller side refuses "
        + "(\(shares[0].percent) answered), or somebody reads what is no longer true")
  }

  private func table(_ strict: Side, _ open: Side) -> Figure {
    func row(_ name: String, _ place: Int) -> FigureTable.Row {
      .init(
        [name]
          + [strict, open].map { side in
            let (succeeded, all) = side.answered[place]
            return "\(succeeded) of \(all)"
          })
    }
    return .table(
      FigureTable(
        [
          .init("answered from 1 s behind the cut on"), .init("Raft", alignsRight: true),
          .init("no leader, R=W=1", alignsRight: true),
        ], rows: [row("n1 n2", 0), row("n3 n4 n5", 1)]))
  }
}
