import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 3, in: 3...7, "cluster size")
private let lag = Demonstration.Parameter.duration(
  "lag", milliseconds: 40, in: 10...80, "replication lag")

extension Demonstration {
  static let replicationDemonstration = Demonstration(
    name: "replication", summary: "failover: which acknowledged writes a leader's crash loses",
    parameters: [nodes, lag]
  ) { ReplicationExperiment($0).report() }
}

/// A leader whose followers receive its log after a delay. It crashes while clients write, and the
/// followers elect a new one.
private struct ReplicationExperiment {
  private struct Outcome {
    /// The number of acknowledged writes that each run lost.
    var lostCounts: [Double] = []
    /// Write latencies in milliseconds.
    var waits: [Double] = []
    /// The number of writes acknowledged while one follower was down, summed over all runs.
    var withoutFollowerCount = 0
    /// Runs with no leader before or after the crash, which show nothing.
    var leaderlessCount = 0
  }

  /// The mean interval between writes.
  private static let writeInterval = 4 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ acknowledgement: RaftOptions.Acknowledgement, seed: UInt64)
    -> World<RaftNode>
  {
    var options = RaftOptions()
    (options.acknowledgement, options.reads) = (acknowledgement, .local)
    (options.shippingDelay, options.entryCountPerSnapshot) = (settings[lag], .max)
    let voters = NodeSet(count: settings[nodes])
    var world = World(
      (0..<settings[nodes]).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .constant(Ticks.millisecond), seed: seed)
    world.start()
    return world
  }

  private func play(_ acknowledgement: RaftOptions.Acknowledgement, count: Int) -> Outcome {
    var outcome = Outcome()
    var random = settings.random(for: "crashes")
    for _ in 0..<count {
      let seed = random.next()
      let crash = Ticks.second + random.below(100 * Ticks.millisecond)
      run(world(acknowledgement, seed: seed), crash, &outcome)
    }
    return outcome
  }

  private func run(_ start: World<RaftNode>, _ crash: Tick, _ outcome: inout Outcome) {
    var world = start
    guard let leader = world.runToLeader(until: Ticks.second) else {
      outcome.leaderlessCount += 1
      return
    }
    world.run(until: Ticks.second)
    var workload = Workload(clientCount: 20)
    (workload.routing, workload.writeShare, workload.swapShare) = (.node(leader), 1, 0)
    // Scale each client's random pause by the number of clients, to keep the total write rate.
    workload.pause = .uniform(0, 2 * Self.writeInterval * workload.clientCount)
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
    lonely.stop((leader + 1) % settings[nodes])
    _ = lonely.submit(leader, for: .write(key: 0, value: 1))
    lonely.run(until: lonely.now + Ticks.second)
    outcome.withoutFollowerCount += lonely.takeReplies().count
  }

  /// Three writes, a crash before the followers have them all, and a read from the new leader.
  private func frames(_ title: String, _ acknowledgement: RaftOptions.Acknowledgement)
    -> [Playback.Frame]
  {
    var world = world(acknowledgement, seed: settings.seed)
    world.run(until: Ticks.second)
    guard let old = world.leader else { return [] }
    var recorder = Recorder(title, &world) { $0.logDescription }
    for value in 1...3 {
      recorder.ask(old, for: .write(key: 0, value: value), client: "c\(value)", in: &world)
      recorder.run(&world, until: world.now + settings[lag] * 2 / 3)
    }
    recorder.apply(.stop(old), to: &world)
    recorder.run(&world, until: world.now + 2 * Ticks.second) { $0.leader != nil }
    recorder.run(&world, until: world.now + 3 * settings[lag])
    recorder.ask(world.leader ?? old, for: .read(key: 0), client: "c1", in: &world)
    recorder.run(&world, until: world.now + Ticks.millisecond)
    return recorder.recording.frames(limit: 30)
  }

  func report() -> DemonstrationReport {
    let count = settings.count(200, quick: 20)
    let (late, some, all) = (
      play(.leader, count: count), play(.followers(1), count: count), play(.all, count: count)
    )
    let expected = Double(settings[lag]) / Double(Self.writeInterval)
    let leaderlessCount = [late, some, all].reduce(0) { $0 + $1.leaderlessCount }
    let names = ["asynchronous", "semi-synchronous", "synchronous"]
    let rows = zip(names, [late, some, all]).map { name, outcome -> [FigureText] in
      let lost = outcome.lostCounts.mean
      return [
        "\(name)", FigureText(Math.format(lost, decimals: 1), lost == 0 ? .good : .bad),
        "\(Math.format(outcome.waits.mean, decimals: 1)) ms",
        outcome.withoutFollowerCount > 0 ? "\("succeed", .good)" : "\("block", .bad)",
      ]
    }
    let titles = ["replication", "lost per crash", "write latency", "writes, 1 follower down"]
    return DemonstrationReport(
      "A leader has \(settings[nodes] - 1) followers that lag by \(Ticks.text(settings[lag])). It "
        + "crashes \(count) times while clients write.",
      figures: [.results(titles, rows)],
      verdicts: [
        Verdict("runs without a new leader", leaderlessCount, expected: 0),
        Verdict(
          "asynchronous: lost writes, rate × lag", late.lostCounts.mean, expected: expected,
          within: 4 * (expected / Double(count)).squareRoot() + 0.03 * expected, decimals: 1),
        Verdict("asynchronous: no lost write", holds: late.lostCounts.mean == 0, expected: false),
        // In a larger cluster, a majority can elect a leader without the one follower.
        Verdict("semi-synchronous: no lost write", holds: some.lostCounts.mean == 0)
          .only(if: settings[nodes] <= 4),
        Verdict("synchronous: no lost write", holds: all.lostCounts.mean == 0),
        Verdict(
          "synchronous: tolerates a follower crash", holds: all.withoutFollowerCount > 0,
          expected: false),
      ],
      conclusion: "asynchronous failover loses \(Math.format(late.lostCounts.mean, decimals: 0)) "
        + "acknowledged writes per crash; waiting for one follower costs "
        + "\(Math.format(some.waits.mean, decimals: 0)) ms per write and loses "
        + Math.format(some.lostCounts.mean, decimals: 0),
      frames: frames(names[0], .leader) + frames(names[1], .followers(1)))
  }
}
