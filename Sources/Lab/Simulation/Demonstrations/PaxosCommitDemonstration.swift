import EngineAPI

extension Demonstration {
  static let paxosCommitDemonstration = Demonstration(
    name: "paxoscommit", summary: "who sees a transaction through dies, and nobody waits for it"
  ) { PaxosCommitExperiment($0).report() }
}

/// The transaction of `2pc` once more, with votes that three acceptors keep.
private struct PaxosCommitExperiment {
  private static let participantCount = 2
  private static let latency = 5 * Ticks.millisecond
  private static let nodeCount = participantCount + PaxosCommitNode.acceptorCount + 2
  private static let leader = nodeCount - 2

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ latency: Latency, seed: UInt64) -> World<PaxosCommitNode> {
    var world = World(
      (0..<Self.nodeCount).map {
        PaxosCommitNode(id: $0, participantCount: Self.participantCount)
      }, latency: latency, seed: seed)
    world.start()
    return world
  }

  /// - Parameter dies: the leader, when all have voted and it has told nobody.
  /// - Returns: messages, and how long the rows were locked.
  private func play(dies: Bool) -> (messageCount: Int, locked: Tick, outcome: Bool?) {
    var world = world(.constant(Self.latency), seed: settings.seed)
    _ = world.ask(Self.leader, for: .nothing)
    var (start, end): (Tick?, Tick?)
    while world.next(until: 5 * Ticks.second) != nil {
      if dies, world.now >= 3 * Self.latency, world.members[Self.leader].state == .running {
        world.stop(Self.leader)
      }
      let isLocked = world.members.contains { $0.node.isPrepared }
      if isLocked, start == nil { start = world.now }
      if !isLocked, start != nil, end == nil { end = world.now }
    }
    return (world.messageCount, (end ?? world.now) - (start ?? 0), world.members[0].node.outcome)
  }

  /// Any node loses power at any moment, and may stay away.
  /// - Returns: runs in which participants came to different ends, or to none.
  private func brokenCounts(count: Int) -> (halves: Int, stuck: Int) {
    var random = settings.random(for: "restarts")
    var (halves, stuck) = (0, 0)
    for _ in 0..<count {
      var world = world(.uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      _ = world.ask(Self.leader, for: .nothing)
      let node = random.below(Self.nodeCount)
      world.wake(at: (1 + random.below(120)) * Ticks.millisecond, with: 0)
      // Participants come back: nobody else has their rows.
      if node < Self.participantCount { world.wake(at: Ticks.second, with: 1) }
      while let happening = world.next(until: 4 * Ticks.second) {
        if happening == .wake(0) { world.stop(node) }
        if happening == .wake(1) { world.start(node) }
      }
      let outcomes = Set(world.members.compactMap(\.node.outcome))
      if outcomes.count > 1 { halves += 1 }
      if world.members.contains(where: { $0.node.isPrepared }) { stuck += 1 }
    }
    return (halves, stuck)
  }

  func report() -> DemonstrationReport {
    let (quiet, orphaned) = (play(dies: false), play(dies: true))
    let count = settings.count(2000, quick: 500)
    let broken = brokenCounts(count: count)
    let (n, a) = (Self.participantCount, PaxosCommitNode.acceptorCount)
    // Asked after their patience, by way of the other leader: six messages.
    let expected = Ticks.inMilliseconds(PaxosCommitNode.timeout + 6 * Self.latency)
    let rows = [("nobody dies", quiet), ("the leader dies for good", orphaned)].map { name, run in
      FigureTable.Row([
        name, Ticks.text(run.locked), run.outcome == true ? "committed" : "rolled back",
      ])
    }
    return DemonstrationReport(
      "Two nodes have a row each. Three acceptors keep their votes, so who counts them can be "
        + "replaced.",
      figures: [
        .table(
          FigureTable(
            [.init(""), .init("rows locked for", alignsRight: true), .init("it was")], rows: rows))
      ],
      verdicts: [
        Verdict("messages, 2n + a(n + 1)", quiet.messageCount, expected: 2 * n + a * (n + 1)),
        Verdict(
          "the leader dies: rows are locked, ms", Ticks.inMilliseconds(orphaned.locked),
          expected: expected, within: 1, decimals: 0),
        Verdict("it is committed all the same", holds: orphaned.outcome == true),
        Verdict("all or nothing, \(count) runs with a crash", holds: broken.halves == 0),
        Verdict("no row stays locked", holds: broken.stuck == 0),
      ],
      conclusion: "with the leader gone for good the rows are free after "
        + "\(Ticks.text(orphaned.locked)); two-phase commit keeps them until it is back, and needs "
        + "\(4 * n) messages, not \(quiet.messageCount)")
  }
}
