import EngineAPI

extension Demonstration {
  static let fleetDemonstration = Demonstration(
    name: "orchestrator",
    summary: "a machine dies: who takes its place, how soon, and how many spare"
  ) { FleetExperiment($0).report() }
}

/// A leader that dies again and again, with successors that have more or less of its data; and
/// fleets with spare machines.
private struct FleetExperiment {
  private struct Successor {
    var name: String
    var missingSizeBytes: Int
    var startingTime: Tick = 0
  }

  /// Data of a shard, and what is written in two seconds.
  private static let (wholeSizeBytes, tailSizeBytes) = (2000 << 20, 20 << 20)
  private static let latency = 5 * Ticks.millisecond

  private static let successors = [
    Successor(name: "a replica: it has every write", missingSizeBytes: 0),
    Successor(name: "a hot copy, 2 s behind", missingSizeBytes: tailSizeBytes),
    Successor(name: "a server without data", missingSizeBytes: 0, startingTime: 2 * Ticks.second),
    Successor(name: "an idle machine", missingSizeBytes: wholeSizeBytes),
  ]

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// How long nobody serves, on average.
  /// - Parameter killsOrchestrator: at the same moment.
  private func failover(_ successor: Successor, killsOrchestrator: Bool = false, count: Int) -> Tick
  {
    var random = settings.random(for: "crashes")
    var sum = 0
    for _ in 0..<count {
      var world = World(
        (0..<4).map {
          FleetNode(
            id: $0, missingSizeBytes: successor.missingSizeBytes,
            startingTime: successor.startingTime)
        }, latency: .constant(Self.latency), seed: random.next())
      world.start()
      let crash = Ticks.second + random.below(FleetNode.heartbeatInterval)
      world.run(until: crash)
      world.stop(FleetNode.firstLeader)
      if killsOrchestrator { world.stop(FleetNode.orchestrator) }
      while !world.members[FleetNode.successor].node.isServing,
        world.next(until: crash + 60 * Ticks.second) != nil
      {}
      sum += world.now - crash
    }
    return sum / count
  }

  /// What becomes of machines that arrive one by one.
  private func arrivals() -> (rows: [FigureTable.Row], isEveryShardWhole: Bool) {
    var plan = FleetPlan(shardCount: 3, missingCount: 1, normallyDownCount: 1)
    var (rows, isWhole) = ([FigureTable.Row](), true)
    for arrived in [1, 2, 2, 1, 3] {
      let before = plan
      plan.add(arrived)
      let isFounding = plan.shardCount > before.shardCount
      // Who founds a shard must have left nobody without what it needs.
      if isFounding, plan.missingCount > 0 || plan.idleCount < plan.idleCountNeeded {
        isWhole = false
      }
      rows.append(
        .init([
          "\(arrived)", "\(plan.missingCount)", "\(plan.idleCount)", "\(plan.shardCount)",
          "\(plan.lentCount)",
        ]))
    }
    return (rows, isWhole)
  }

  /// A disk that fills by 2 % a week, measured with noise for ten weeks: when it is 70 % full.
  private func weeksLeft() -> Double {
    var random = settings.random(for: "disk")
    let measured = (0..<10).map { 30 + 2 * Double($0) + random.unit() - 0.5 }
    return CapacityTrend(measured).time(until: 70) ?? 0
  }

  func report() -> DemonstrationReport {
    let count = settings.count(100, quick: 40)
    let times = Self.successors.map { Ticks.inMilliseconds(failover($0, count: count)) }
    let (rows, isWhole) = arrivals()
    return DemonstrationReport(
      "An orchestrator hears of each machine every 100 ms, and holds one for dead after 500 ms of "
        + "silence. Machines that arrive mend shards first, then 1.5 times as many as are normally "
        + "down stay idle, then three make a new shard.",
      figures: [
        .table(
          FigureTable(
            [
              .init("arrive", alignsRight: true), .init("still missing", alignsRight: true),
              .init("idle", alignsRight: true), .init("shards", alignsRight: true),
              .init("lent as replicas", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: failovers(times, count: count) + [
        Verdict("no new shard while one lacks a replica", holds: isWhole)
      ] + spares() + [
        Verdict(
          "a disk that grows 2 % a week is 70 % full in week", weeksLeft(), expected: 20,
          within: 1.5, decimals: 1)
      ],
      conclusion: "a replica takes over in \(Int(times[0])) ms, an idle machine after "
        + "\(Int(times[3] / 1000)) s, when it has all data: idle machines mend, replicas serve")
  }

  private func failovers(_ times: [Double], count: Int) -> [Verdict] {
    let both = Ticks.inMilliseconds(
      failover(Self.successors[0], killsOrchestrator: true, count: count))
    // Silence counts from the last heartbeat, and that was half an interval ago.
    let detection = Ticks.inMilliseconds(
      FleetNode.silenceMax - FleetNode.heartbeatInterval / 2 + 2 * Self.latency)
    return zip(Self.successors, times).map { successor, time in
      let added =
        Ticks.inMilliseconds(successor.startingTime)
        + 1000 * Double(successor.missingSizeBytes) / Double(FleetNode.bandwidth)
      return Verdict(
        "\(successor.name): nobody serves, ms", time, expected: detection + added,
        within: settings.isQuick ? 20 : 8, decimals: 0)
    } + [
      Verdict(
        "the orchestrator dies, too: its hot copy, ms", "\(Int(both))", rule: "below 1000",
        isAsExpected: both < 1000)
    ]
  }

  /// How often a machine that fails finds a spare one.
  private func spares() -> [Verdict] {
    var random = settings.random(for: "years")
    let failures = settings.count(100_000, quick: 10_000)
    return [(2.0, 3), (20, 30)].map { down, spare in
      let years = FleetYears(normallyDownCount: down, spareCount: spare)
      return Verdict(
        "\(Int(down)) normally down, \(spare) idle: replaced at once",
        years.run(failureCount: failures, &random).replaced, expected: years.expectedShare,
        within: settings.isQuick ? 0.03 : 0.01, decimals: 3)
    }
  }
}
