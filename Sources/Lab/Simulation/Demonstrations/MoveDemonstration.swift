import EngineAPI

extension Demonstration {
  static let moveDemonstration = Demonstration(
    name: "migrate", summary: "keys move to another shard while clients write, and power fails"
  ) { MoveExperiment($0).report() }
}

/// A move that nothing disturbs, the same with a crash behind each of its steps, and one whose
/// programmer has forgotten to fence the old shard.
private struct MoveExperiment {
  private struct Tally {
    var runCount = 0
    var lostCount = 0
    var disputedCount = 0
    var unorderedCount = 0
    var openCount = 0
    var witness: String?

    mutating func note(_ result: MoveSimulation.Result) {
      runCount += 1
      lostCount += result.lostCount
      if result.disputedCount > 0 { disputedCount += 1 }
      if let unordered = result.unordered {
        unorderedCount += 1
        witness = witness ?? unordered
      }
      if !result.isMoved { openCount += 1 }
    }
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// Power fails behind every step, at each of the nodes that have a part in the move.
  private func crashes(_ steps: [Tick], stride: Int) -> Tally {
    var tally = Tally()
    for place in Swift.stride(from: 0, to: steps.count, by: stride) {
      for node in [MoveNode.source, MoveNode.target, MoveNode.directory] {
        let crash = MoveSimulation.Crash(node: node, time: steps[place] + 1)
        tally.note(MoveSimulation(seed: settings.seed, crash: crash).run())
      }
    }
    return tally
  }

  func report() -> DemonstrationReport {
    let quiet = MoveSimulation(seed: settings.seed).run()
    let crashed = crashes(quiet.steps, stride: settings.count(1, quick: 6))
    var careless = Tally()
    for seed in 0..<UInt64(settings.count(50, quick: 5)) {
      careless.note(MoveSimulation(seed: settings.seed &+ seed, fences: false).run())
    }
    let whole = Double(quiet.copying + quiet.pause)
    let bars = [
      ("staging: the copy, and what is written meanwhile", quiet.copying),
      ("cut-over: the end of the log", quiet.pause),
    ]
    return DemonstrationReport(
      "A shard gives its keys to another one. Four clients write and read all the time, and power "
        + "fails behind each of the \(quiet.steps.count) steps at each of three nodes.",
      figures: [
        .bars(bars.map { Bar($0, fraction: Double($1) / whole, text: Ticks.text($1)) })
      ] + (careless.witness.map { [.text("without a fence: \($0)")] } ?? []),
      verdicts: [
        Verdict(
          "clients wait for two messages, ms", Ticks.inMilliseconds(quiet.pause),
          expected: 2 * Ticks.inMilliseconds(MoveSimulation.latency), within: 0.01),
        Verdict(
          "nothing acknowledged is lost, \(crashed.runCount) crashes", crashed.lostCount,
          expected: 0),
        Verdict("linearizable, key by key", holds: crashed.unorderedCount == 0),
        Verdict("one owner in each epoch", holds: crashed.disputedCount == 0),
        Verdict("it comes to its end, whoever crashed", holds: crashed.openCount == 0),
        Verdict(
          "one owner in each epoch, without a fence", holds: careless.disputedCount == 0,
          expected: false),
        Verdict(
          "linearizable, without a fence", holds: careless.unorderedCount == 0, expected: false),
      ],
      conclusion: "the copy took \(Ticks.text(quiet.copying)), and clients waited "
        + "\(Ticks.text(quiet.pause)) of it; without a fence the old shard went on in "
        + "\(careless.disputedCount) of \(careless.runCount) moves, and \(careless.lostCount) "
        + "acknowledged writes were lost")
  }
}
