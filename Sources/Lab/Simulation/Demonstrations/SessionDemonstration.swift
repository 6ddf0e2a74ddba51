import ConsistencyCheckers
import EngineAPI

extension Demonstration {
  static let sessionDemonstration = Demonstration(
    name: "session", summary: "\"I have just saved it, and it is gone\": reads from followers"
  ) { SessionExperiment($0).report() }
}

/// Clients that write at the leader and read from whoever is free, or always from the leader.
private struct SessionExperiment {
  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private struct Outcome {
    var readCount = 0
    /// Without a write of the same client.
    var lostCount = 0
    /// Older than what the same client had read before.
    var backwardCount = 0
  }

  private func play(isSticky: Bool) -> Outcome {
    var options = RaftOptions()
    (options.acknowledgement, options.reads) = (.leader, .local)
    (options.shippingDelay, options.entryCountPerSnapshot) = (50 * Ticks.millisecond, .max)
    let voters = NodeSet(count: 3)
    var world = World(
      (0..<3).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .uniform(Ticks.millisecond, 5 * Ticks.millisecond), seed: settings.seed)
    world.start()
    guard let leader = world.runToLeader(until: Ticks.second) else { return Outcome() }
    world.run(until: Ticks.second)
    // One of them is further away.
    world.apply(.slow((leader + 1) % 3, by: 80 * Ticks.millisecond))
    let count = settings.count(4000, quick: 600)
    var workload = Workload(clientCount: 10)
    (workload.swapShare, workload.keyCount, workload.operationCountMax) = (0, 10, count)
    workload.place = isSticky ? .node(leader) : .writesAt(leader)
    workload.pause = .uniform(5 * Ticks.millisecond, 50 * Ticks.millisecond)
    var trial = SimulationRun(world, workload)
    trial.start()
    _ = trial.run(until: world.now + count * 4 * Ticks.millisecond)
    guard let sessions = trial.history.sessions else { return Outcome() }
    return Outcome(
      readCount: trial.history.operations.count { $0.command.isRead && $0.hasSucceeded },
      lostCount: sessions.lostOwnWriteCount, backwardCount: sessions.backwardReadCount)
  }

  func report() -> DemonstrationReport {
    let sessions = [play(isSticky: false), play(isSticky: true)]
    let names = ["from any follower", "from the leader"]
    let rows = names.indices.map { place in
      FigureTable.Row([
        names[place], "\(sessions[place].readCount)", "\(sessions[place].lostCount)",
        "\(sessions[place].backwardCount)",
      ])
    }
    let (free, sticky) = (sessions[0], sessions[1])
    return DemonstrationReport(
      "A leader and two followers, 50 and 130 ms behind. Ten clients write and read.",
      figures: [
        .table(
          FigureTable(
            [
              .init("they read"), .init("reads", alignsRight: true),
              .init("without their own write", alignsRight: true),
              .init("older than the last read", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: [
        Verdict(
          "reads in each of the two", "\(min(free.readCount, sticky.readCount))", rule: "> 300",
          isAsExpected: min(free.readCount, sticky.readCount) > 300),
        Verdict(
          "followers: clients read their own writes", holds: free.lostCount == 0, expected: false),
        Verdict(
          "followers: reads never go back", holds: free.backwardCount == 0, expected: false),
        Verdict("leader: clients read their own writes", holds: sticky.lostCount == 0),
        Verdict("leader: reads never go back", holds: sticky.backwardCount == 0),
      ],
      conclusion:
        "\(free.lostCount) of \(free.readCount) reads did not show what the same client had "
        + "saved before; who reads where it writes always sees it")
  }
}
