import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 2, in: 2...4, "number of participants")
private let latency = Demonstration.Parameter.duration(
  "latency", milliseconds: 5, in: 1...20, "one-way network latency")

extension Demonstration {
  static let paxosCommitDemonstration = Demonstration(
    name: "paxoscommit", summary: "Paxos Commit: a transaction survives its coordinator's crash",
    parameters: [nodes, latency]
  ) { PaxosCommitExperiment($0).report() }
}

/// The transaction of the `2pc` demo, with votes that three acceptors store.
private struct PaxosCommitExperiment {
  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private var nodeCount: Int { settings[nodes] + PaxosCommitNode.acceptorCount + 2 }
  private var leader: Int { nodeCount - 2 }

  private func world(_ latency: Latency, seed: UInt64) -> World<PaxosCommitNode> {
    var world = World(
      (0..<nodeCount).map {
        PaxosCommitNode(id: $0, participantCount: settings[nodes])
      }, latency: latency, seed: seed)
    world.start()
    return world
  }

  /// - Parameter leaderCrashes: whether the leader crashes after the votes and before it sends the
  ///   decision.
  /// - Returns: the number of messages, how long the rows were locked, and the outcome.
  private func play(leaderCrashes: Bool) -> (messageCount: Int, locked: Tick, outcome: Bool?) {
    var world = world(.constant(settings[latency]), seed: settings.seed)
    _ = world.submit(leader, for: .nothing)
    var (start, end): (Tick?, Tick?)
    while world.next(until: 5 * Ticks.second) != nil {
      if leaderCrashes, world.now >= 3 * settings[latency], world.members[leader].state == .running
      {
        world.stop(leader)
      }
      let isLocked = world.members.contains { $0.node.isPrepared }
      if isLocked, start == nil { start = world.now }
      if !isLocked, start != nil, end == nil { end = world.now }
    }
    return (world.messageCount, (end ?? world.now) - (start ?? 0), world.members[0].node.outcome)
  }

  /// A random node crashes at a random time, and may stay down.
  /// - Returns: the number of runs in which participants reached different outcomes, and in which
  ///   they reached none.
  private func violationCounts(count: Int) -> (halves: Int, stuck: Int) {
    var random = settings.random(for: "restarts")
    var (nonAtomic, stuck) = (0, 0)
    for _ in 0..<count {
      var world = world(.uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      _ = world.submit(leader, for: .nothing)
      let node = random.below(nodeCount)
      world.wake(at: (1 + random.below(120)) * Ticks.millisecond, with: 0)
      // Participants restart, because no other node has their rows.
      if node < settings[nodes] { world.wake(at: Ticks.second, with: 1) }
      while let happening = world.next(until: 4 * Ticks.second) {
        if happening == .wake(0) { world.stop(node) }
        if happening == .wake(1) { world.start(node) }
      }
      let outcomes = Set(world.members.compactMap(\.node.outcome))
      if outcomes.count > 1 { nonAtomic += 1 }
      if world.members.contains(where: { $0.node.isPrepared }) { stuck += 1 }
    }
    return (nonAtomic, stuck)
  }

  private func frames() -> [Playback.Frame] {
    var world = world(.constant(settings[latency]), seed: settings.seed)
    var recorder = Recorder("the leader crashes", &world) { [leader] node in
      let role =
        node.id < node.participantCount ? "participant" : node.id < leader ? "acceptor" : "leader"
      if node.isPrepared { return "\(role), \("prepared, row locked", .warning)" }
      guard let outcome = node.outcome else { return "\(role)" }
      return "\(role), \(outcome ? "committed" : "aborted", outcome ? .good : .bad)"
    }
    recorder.ask(leader, for: .nothing, label: "COMMIT", in: &world)
    recorder.run(&world, until: 3 * settings[latency] - 1)
    recorder.apply(.stop(leader), to: &world)
    recorder.run(&world, until: 5 * Ticks.second)
    return recorder.recording.frames()
  }

  func report() -> DemonstrationReport {
    let (quiet, orphaned) = (play(leaderCrashes: false), play(leaderCrashes: true))
    let count = settings.count(2000, quick: 500)
    let broken = violationCounts(count: count)
    let (n, a) = (settings[nodes], PaxosCommitNode.acceptorCount)
    // After the participants' timeout, recovery through the second leader takes six messages.
    let expected = Ticks.inMilliseconds(PaxosCommitNode.timeout + 6 * settings[latency])
    let names = ["no crash", "the leader crashes permanently"]
    let rows = zip(names, [quiet, orphaned]).map { name, run -> [FigureText] in
      ["\(name)", "\(Ticks.text(run.locked))", run.outcome == true ? "committed" : "rolled back"]
    }
    return DemonstrationReport(
      "A transaction updates one row on each of \(n) participants. Three acceptors store their "
        + "votes, so a second leader can replace the first as the coordinator.",
      figures: [.results(["run", "rows locked for", "outcome"], rows)],
      verdicts: [
        Verdict("messages, 2n + a(n + 1)", quiet.messageCount, expected: 2 * n + a * (n + 1)),
        Verdict(
          "leader crash: rows locked for", Ticks.inMilliseconds(orphaned.locked),
          expected: expected, within: 1, decimals: 0, unit: " ms"),
        Verdict("leader crash: the transaction commits", holds: orphaned.outcome == true),
        Verdict("atomic in \(count) runs with a crash", holds: broken.halves == 0),
        Verdict("every lock is released", holds: broken.stuck == 0),
      ],
      conclusion: "the locks are released after \(Ticks.text(orphaned.locked)) although the leader "
        + "never returns; two-phase commit would block, but it needs \(4 * n) messages instead of "
        + "\(quiet.messageCount)",
      frames: frames())
  }
}
