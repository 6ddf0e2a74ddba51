import EngineAPI

extension Demonstration {
  static let paxosDemonstration = Demonstration(
    name: "paxos", summary: "two proposers duel, and still one value is chosen at most"
  ) { PaxosExperiment($0).report() }
}

/// One value, chosen by three nodes: by one proposer, by two that interrupt each other, and by
/// nodes that forget what they promised.
private struct PaxosExperiment {
  private static let latency = 5 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: PaxosNode.Options, _ latency: Latency, seed: UInt64)
    -> World<PaxosNode>
  {
    var world = World(
      (0..<3).map { PaxosNode(id: $0, nodeCount: 3, options: options) }, latency: latency,
      seed: seed)
    world.start()
    return world
  }

  /// Messages and round trips of a proposer that is alone.
  private func alone() -> (messageCount: Int, roundTrips: Double) {
    var world = world(.init(), .constant(Self.latency), seed: settings.seed)
    _ = world.ask(0, for: .write(key: 0, value: 1))
    while world.replies.isEmpty, world.next(until: Ticks.second) != nil {}
    let roundTrips = Double(world.now) / Double(2 * Self.latency)
    world.run(until: Ticks.second)
    return (world.messageCount, roundTrips)
  }

  /// Two proposers, the second of which begins when the first has its promises.
  /// - Returns: how many ballots were begun within a second, and whether one was won.
  private func duel(backOffMax: Tick) -> (ballotCount: Int, isOver: Bool) {
    var options = PaxosNode.Options()
    (options.backOffMax, options.proposalDelay) = (backOffMax, 2 * Self.latency)
    var world = world(options, .constant(Self.latency), seed: settings.seed)
    _ = world.ask(0, for: .write(key: 0, value: 1))
    world.run(until: 3 * Self.latency)
    _ = world.ask(1, for: .write(key: 0, value: 2))
    while world.replies.isEmpty, world.next(until: Ticks.second) != nil {}
    return (world.members.reduce(0) { $0 + $1.node.ballotCount }, !world.replies.isEmpty)
  }

  /// Two proposers, and nodes that restart at any moment.
  /// - Returns: in how many of the runs two values were chosen.
  private func brokenCount(forgets: Bool, count: Int) -> Int {
    var options = PaxosNode.Options()
    (options.forgetsPromises, options.backOffMax) = (forgets, 40 * Ticks.millisecond)
    var random = settings.random(for: "restarts")
    var brokenCount = 0
    for _ in 0..<count {
      var world = world(
        options, .uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      var agreement = PaxosAgreement(nodeCount: 3)
      for node in 0..<2 { _ = world.ask(node, for: .write(key: 0, value: node + 1)) }
      for number in 0..<8 {
        world.wake(at: Ticks.millisecond * (1 + random.below(120)), with: number % 3)
      }
      while let happening = world.next(until: Ticks.second) {
        switch happening {
        case .step(let node): agreement.record(world.effects.records, by: node)
        case .wake(let node):
          world.stop(node)
          world.start(node)
        case .reply, .nothing: break
        }
      }
      if !agreement.holds { brokenCount += 1 }
    }
    return brokenCount
  }

  func report() -> DemonstrationReport {
    let alone = alone()
    let (stubborn, polite) = (duel(backOffMax: 0), duel(backOffMax: 40 * Ticks.millisecond))
    let count = settings.count(5000, quick: 1000)
    let (right, broken) = (
      brokenCount(forgets: false, count: count), brokenCount(forgets: true, count: count)
    )
    return DemonstrationReport(
      "Three nodes choose one value. Two of them propose, and nodes restart in the middle of it.",
      figures: [
        .table(
          FigureTable(
            [
              .init("two proposers, for one second"), .init("ballots", alignsRight: true),
              .init("a value is chosen"),
            ],
            rows: [
              .init([
                "try again at once", "\(stubborn.ballotCount)", stubborn.isOver ? "yes" : "no",
              ]),
              .init([
                "wait for a while first", "\(polite.ballotCount)", polite.isOver ? "yes" : "no",
              ]),
            ]))
      ],
      verdicts: [
        Verdict("messages of a proposer that is alone, 4n", alone.messageCount, expected: 12),
        Verdict("its round trips", alone.roundTrips, expected: 2, within: 0, decimals: 0),
        Verdict("a duel ends if both try again at once", holds: stubborn.isOver, expected: false),
        Verdict("a duel ends if both wait a while", holds: polite.isOver),
        Verdict("one value at most, \(count) runs", holds: right == 0),
        Verdict("the same, if promises are forgotten", holds: broken == 0, expected: false),
      ],
      conclusion: "a promise that is not on the disk is none: in \(broken) of \(count) runs two "
        + "values were chosen")
  }
}
