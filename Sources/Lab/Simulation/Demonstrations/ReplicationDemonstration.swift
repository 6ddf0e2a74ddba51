import EngineAPI

extension Demonstration {
  static let replicationDemonstration = Demonstration(
    name: "replication", summary: "the leader dies: which acknowledged writes are gone"
  ) { ReplicationExperiment($0).report() }
}

/// A leader with two followers that get its log after some delay. It is killed in the middle of
/// writes, and the followers elect another one.
private struct ReplicationExperiment {
  private struct Outcome {
    /// Of acknowledged writes, for each run.
    var lostCounts: [Double] = []
    /// In milliseconds.
    var waits: [Double] = []
    /// Acknowledged while one follower is down, of all runs.
    var withoutFollowerCount = 0
    /// Runs in which nobody was elected, before the crash or behind it: they show nothing.
    var leaderlessCount = 0
  }

  /// How long a write lies in the leader's buffers.
  private static let delay = 40 * Ticks.millisecond
  /// Between two writes of the client.
  private static let pause = 4 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func play(_ acknowledgement: RaftOptions.Acknowledgement, count: Int) -> Outcome {
    var options = RaftOptions()
    (options.acknowledgement, options.reads) = (acknowledgement, .local)
    (options.shippingDelay, options.entryCountPerSnapshot) = (Self.delay, .max)
    var outcome = Outcome()
    var random = settings.random(for: "crashes")
    for _ in 0..<count {
      let seed = random.next()
      let crash = Ticks.second + random.below(100 * Ticks.millisecond)
      run(options, seed, crash, &outcome)
    }
    return outcome
  }

  private func run(
    _ options: RaftOptions, _ seed: UInt64, _ crash: Tick, _ outcome: inout Outcome
  ) {
    let voters = NodeSet(count: 3)
    var world = World(
      (0..<3).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .constant(Ticks.millisecond), seed: seed)
    world.start()
    guard let leader = world.runToLeader(until: Ticks.second) else {
      outcome.leaderlessCount += 1
      return
    }
    world.run(until: Ticks.second)
    var workload = Workload(clientCount: 20)
    (workload.place, workload.writeShare, workload.swapShare) = (.node(leader), 1, 0)
    // Twenty clients, each of which writes every twentieth time, at moments of their own.
    workload.pause = .uniform(0, 2 * Self.pause * workload.clientCount)
    var trial = SimulationRun(world, workload, [.init(crash + Ticks.second / 5, .stop(leader))])
    trial.start()
    _ = trial.run(until: crash + 2 * Ticks.second)
    let acknowledged = trial.history.operations.filter(\.hasSucceeded)
    outcome.waits += acknowledged.map { Ticks.inMilliseconds(($0.endTime ?? 0) - $0.callTime) }
    guard let new = trial.world.leader else {
      outcome.leaderlessCount += 1
      return
    }
    let kept = Set(trial.world.members[new].node.log.entries.map(\.command))
    outcome.lostCounts.append(Double(acknowledged.count { !kept.contains($0.command) }))

    var lonely = world
    lonely.stop((leader + 1) % 3)
    _ = lonely.ask(leader, for: .write(key: 0, value: 1))
    lonely.run(until: lonely.now + Ticks.second)
    outcome.withoutFollowerCount += lonely.takeReplies().count
  }

  func report() -> DemonstrationReport {
    let count = settings.count(200, quick: 20)
    let (late, some, all) = (
      play(.leader, count: count), play(.followers(1), count: count), play(.everybody, count: count)
    )
    let expected = Double(Self.delay) / Double(Self.pause)
    let leaderlessCount = [late, some, all].reduce(0) { $0 + $1.leaderlessCount }
    let rows = [("asynchronous", late), ("semi-synchronous", some), ("synchronous", all)].map {
      name, outcome in
      FigureTable.Row([
        name, Math.format(outcome.lostCounts.mean, decimals: 1),
        Math.format(outcome.waits.mean, decimals: 1) + " ms",
        outcome.withoutFollowerCount > 0 ? "yes" : "no",
      ])
    }
    return DemonstrationReport(
      "A leader with two followers; its log reaches them \(Ticks.text(Self.delay)) late. It is "
        + "killed \(count) times.",
      figures: [
        .table(
          FigureTable(
            [
              .init("a write is acknowledged"), .init("lost", alignsRight: true),
              .init("a client waits", alignsRight: true), .init("writes with a follower down"),
            ], rows: rows))
      ],
      verdicts: [
        Verdict("runs without a new leader", leaderlessCount, expected: 0),
        Verdict(
          "asynchronous: lost, rate × delay", late.lostCounts.mean, expected: expected,
          within: expected * (settings.isQuick ? 0.2 : 0.07), decimals: 1),
        Verdict("asynchronous: nothing is lost", holds: late.lostCounts.mean == 0, expected: false),
        Verdict("semi-synchronous: nothing is lost", holds: some.lostCounts.mean == 0),
        Verdict("synchronous: nothing is lost", holds: all.lostCounts.mean == 0),
        Verdict(
          "synchronous: goes on without a follower", holds: all.withoutFollowerCount > 0,
          expected: false),
      ],
      conclusion: "an asynchronous leader takes \(Math.format(late.lostCounts.mean, decimals: 0)) "
        + "acknowledged writes with it; one follower that has to have them costs "
        + "\(Math.format(some.waits.mean, decimals: 0)) ms a write, and saves all")
  }
}
