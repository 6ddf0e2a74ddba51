import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 3, in: 3...7, "number of acceptors")
private let backOff = Demonstration.Parameter.duration(
  "backoff", milliseconds: 40, in: 0...200, "longest random delay before a proposer retries")

extension Demonstration {
  static let paxosDemonstration = Demonstration(
    name: "paxos", summary: "Paxos: dueling proposers, and why at most one value is chosen",
    parameters: [nodes, backOff]
  ) { PaxosExperiment($0).report() }
}

/// Single-decree Paxos with one proposer, with two dueling proposers, and with acceptors that do
/// not persist their promises.
private struct PaxosExperiment {
  private static let latency = 5 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func world(_ options: PaxosNode.Options, _ latency: Latency, seed: UInt64)
    -> World<PaxosNode>
  {
    var world = World(
      (0..<settings[nodes]).map { PaxosNode(id: $0, nodeCount: settings[nodes], options: options) },
      latency: latency,
      seed: seed)
    world.start()
    return world
  }

  /// Messages and round trips of a single proposer.
  private func singleProposerCost() -> (messageCount: Int, roundTrips: Double) {
    var world = world(.init(), .constant(Self.latency), seed: settings.seed)
    _ = world.submit(0, for: .write(key: 0, value: 1))
    while world.replies.isEmpty, world.next(until: Ticks.second) != nil {}
    let roundTrips = Double(world.now) / Double(2 * Self.latency)
    world.run(until: Ticks.second)
    return (world.messageCount, roundTrips)
  }

  /// Dueling proposers: the second starts just when the first has received its promises.
  /// - Returns: the number of ballots started within one second, and whether a value was chosen.
  private func duel(backOffMax: Tick) -> (ballotCount: Int, isOver: Bool) {
    var options = PaxosNode.Options()
    (options.backOffMax, options.proposalDelay) = (backOffMax, 2 * Self.latency)
    var world = world(options, .constant(Self.latency), seed: settings.seed)
    _ = world.submit(0, for: .write(key: 0, value: 1))
    world.run(until: 3 * Self.latency)
    _ = world.submit(1, for: .write(key: 0, value: 2))
    while world.replies.isEmpty, world.next(until: Ticks.second) != nil {}
    return (world.members.reduce(0) { $0 + $1.node.ballotCount }, !world.replies.isEmpty)
  }

  /// Runs two proposers while nodes restart at random times.
  /// - Returns: the number of runs in which two different values were chosen.
  private func violationCount(forgets: Bool, count: Int) -> Int {
    var options = PaxosNode.Options()
    (options.forgetsPromises, options.backOffMax) = (forgets, 40 * Ticks.millisecond)
    var random = settings.random(for: "restarts")
    var violationCount = 0
    for _ in 0..<count {
      var world = world(
        options, .uniform(Ticks.millisecond, 30 * Ticks.millisecond), seed: random.next())
      var agreement = PaxosAgreement(nodeCount: settings[nodes])
      for node in 0..<2 { _ = world.submit(node, for: .write(key: 0, value: node + 1)) }
      for number in 0..<8 {
        world.wake(at: Ticks.millisecond * (1 + random.below(120)), with: number % settings[nodes])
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
      if !agreement.holds { violationCount += 1 }
    }
    return violationCount
  }

  private func frames(_ title: String, backOffMax: Tick, duration: Tick) -> [Playback.Frame] {
    let options = PaxosNode.Options(backOffMax: backOffMax, proposalDelay: 2 * Self.latency)
    var world = world(options, .constant(Self.latency), seed: settings.seed)
    var recorder = Recorder(title, &world) { node in
      let accepted = node.accepted.map { ", accepted \($0.value) in ballot \($0.ballot)" }
      return "promised ballot \(node.promised)\(accepted ?? "", .good)"
    }
    recorder.ask(0, for: .write(key: 0, value: 1), label: "propose 1", client: "c1", in: &world)
    recorder.run(&world, until: 3 * Self.latency)
    recorder.ask(1, for: .write(key: 0, value: 2), label: "propose 2", client: "c2", in: &world)
    recorder.awaitResponses(in: &world, until: duration)
    return recorder.recording.frames()
  }

  func report() -> DemonstrationReport {
    let alone = singleProposerCost()
    let (eager, patient) = (duel(backOffMax: 0), duel(backOffMax: settings[backOff]))
    let count = settings.count(5000, quick: 1000)
    let (right, broken) = (
      violationCount(forgets: false, count: count), violationCount(forgets: true, count: count)
    )
    let names = ["retry immediately", "back off for up to \(Ticks.text(settings[backOff]))"]
    let rows = zip(names, [eager, patient]).map { name, duel -> [FigureText] in
      ["\(name)", "\(duel.ballotCount)", duel.isOver ? "\("yes", .good)" : "\("no", .bad)"]
    }
    return DemonstrationReport(
      "\(settings[nodes]) nodes choose one value, and two of them propose. In the safety runs, "
        + "nodes also restart at random.",
      figures: [.results(["two proposers, for 1 s", "ballots", "value chosen"], rows)],
      verdicts: [
        Verdict("one proposer: messages, 4n", alone.messageCount, expected: 4 * settings[nodes]),
        Verdict("one proposer: round trips", alone.roundTrips, expected: 2, within: 0, decimals: 0),
        Verdict("immediate retries: the duel ends", holds: eager.isOver, expected: false),
        Verdict("random backoff: the duel ends", holds: patient.isOver)
          .only(if: settings[backOff] >= 8 * Self.latency),
        Verdict("at most one value, \(count) runs", holds: right == 0),
        // With more acceptors, several must forget at once, which is too rare to expect.
        Verdict("at most one value, promises not on disk", holds: broken == 0, expected: false)
          .only(if: settings[nodes] == 3),
      ],
      conclusion: "acceptors must persist their promises: without that, two values were chosen in "
        + "\(broken) of \(count) runs",
      frames: frames("immediate retries", backOffMax: 0, duration: 20 * Self.latency)
        + frames("random backoff", backOffMax: settings[backOff], duration: Ticks.second))
  }
}
