import ConsistencyCheckers
import EngineAPI

private let lag = Demonstration.Parameter.duration(
  "lag", milliseconds: 50, in: 0...80, "replication lag of both followers")
private let delay = Demonstration.Parameter.duration(
  "delay", milliseconds: 80, in: 0...100, "additional network delay of one follower")

extension Demonstration {
  static let sessionDemonstration = Demonstration(
    name: "session", summary: "session guarantees: read-your-writes and monotonic reads",
    parameters: [lag, delay]
  ) { SessionExperiment($0).report() }
}

/// Clients write to the leader, and read from a random follower or from the leader.
private struct SessionExperiment {
  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private struct Outcome {
    var readCount = 0
    /// Reads that missed the client's own write.
    var lostCount = 0
    /// Reads that returned an older value than the same client's previous read.
    var backwardCount = 0
    var recording: Recording?
  }

  private func play(isSticky: Bool, isRecorded: Bool = false) -> Outcome {
    var options = RaftOptions()
    (options.acknowledgement, options.reads) = (.leader, .local)
    (options.shippingDelay, options.entryCountPerSnapshot) = (settings[lag], .max)
    let voters = NodeSet(count: 3)
    var world = World(
      (0..<3).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .uniform(Ticks.millisecond, 5 * Ticks.millisecond), seed: settings.seed)
    world.start()
    guard let leader = world.runToLeader(until: Ticks.second) else { return Outcome() }
    world.run(until: Ticks.second)
    // Slow down one follower, so that the followers lag by different amounts.
    world.apply(.slow((leader + 1) % 3, by: settings[delay]))
    let count = isRecorded ? 40 : settings.count(4000, quick: 600)
    var workload = Workload(clientCount: isRecorded ? 3 : 10)
    (workload.swapShare, workload.keyCount, workload.operationCountMax) = (
      0, isRecorded ? 1 : 10, count
    )
    workload.routing = isSticky ? .node(leader) : .writesAt(leader)
    workload.pause = .uniform(5 * Ticks.millisecond, 50 * Ticks.millisecond)
    var trial = SimulationRun(world, workload)
    trial.start()
    if isRecorded {
      trial.record("reads from followers") { "\($0.roleDescription), k0=\($0.registers[0] ?? 0)" }
    }
    _ = trial.run(until: world.now + count * 40 / workload.clientCount * Ticks.millisecond)
    guard let sessions = trial.history.sessions else { return Outcome() }
    return Outcome(
      readCount: trial.history.operations.count { $0.command.isRead && $0.hasSucceeded },
      lostCount: sessions.missedOwnWriteCount, backwardCount: sessions.backwardReadCount,
      recording: trial.recording)
  }

  func report() -> DemonstrationReport {
    let (free, sticky) = (play(isSticky: false), play(isSticky: true))
    let rows = [("any follower", free), ("the leader", sticky)].map { name, run -> [FigureText] in
      ["\(name)", "\(run.readCount)", .problems(run.lostCount), .problems(run.backwardCount)]
    }
    let readCount = min(free.readCount, sticky.readCount)
    // Violations are certain only if a follower lags by more than the time until a client's next
    // request.
    let thinkTime = 50 * Ticks.millisecond
    return DemonstrationReport(
      "A leader has two followers that are \(Ticks.text(settings[lag])) and "
        + "\(Ticks.text(settings[lag] + settings[delay])) behind. Ten clients write and read.",
      figures: [.results(["reads go to", "reads", "missed own write", "went back in time"], rows)],
      verdicts: [
        Verdict("reads in each run", "\(readCount)", rule: "> 300", isAsExpected: readCount > 300),
        Verdict("followers: read-your-writes", holds: free.lostCount == 0, expected: false)
          .only(if: settings[lag] + settings[delay] >= thinkTime),
        Verdict("followers: monotonic reads", holds: free.backwardCount == 0, expected: false)
          .only(if: settings[delay] >= thinkTime),
        Verdict("leader: read-your-writes", holds: sticky.lostCount == 0),
        Verdict("leader: monotonic reads", holds: sticky.backwardCount == 0),
      ],
      conclusion: "\(free.lostCount) of \(free.readCount) reads from followers missed the client's "
        + "own write, and \(sticky.lostCount) of \(sticky.readCount) reads from the leader did",
      frames: play(isSticky: false, isRecorded: true).recording?
        .frames(limit: 60) ?? [])
  }
}
