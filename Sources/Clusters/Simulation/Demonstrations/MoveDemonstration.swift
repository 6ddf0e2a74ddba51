import EngineAPI

private let latency = Demonstration.Parameter.duration(
  "latency", milliseconds: 5, in: 1...8, "one-way network latency")
private let copying = Demonstration.Parameter.duration(
  "copy", milliseconds: 100, in: 20...200, "time to transfer the snapshot")

extension Demonstration {
  static let moveDemonstration = Demonstration(
    name: "migrate", summary: "live shard migration: copy, catch up, fence and cut over",
    parameters: [latency, copying]
  ) { MoveExperiment($0).report() }
}

/// A migration without faults, with a crash after each of its steps, and without fencing.
private struct MoveExperiment {
  private struct Tally {
    var runCount = 0
    var lostCount = 0
    var disputedCount = 0
    var unorderedCount = 0
    var openCount = 0
    var witness: String?

    mutating func record(_ result: MoveSimulation.Result) {
      runCount += 1
      lostCount += result.lostCount
      if result.splitBrainEpochCount > 0 { disputedCount += 1 }
      if let unordered = result.linearizabilityViolation {
        unorderedCount += 1
        witness = witness ?? unordered
      }
      if !result.isMoved { openCount += 1 }
    }
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private func simulation(seed: UInt64, fences: Bool = true, crash: MoveSimulation.Crash? = nil)
    -> MoveSimulation
  {
    MoveSimulation(
      seed: seed, fences: fences, crash: crash, latency: settings[latency],
      copyingTime: settings[copying])
  }

  /// Crashes the source, the target and the directory in turn, after every step.
  private func crashes(_ steps: [Tick], stride: Int) -> Tally {
    var tally = Tally()
    for index in Swift.stride(from: 0, to: steps.count, by: stride) {
      for node in [MoveNode.source, MoveNode.target, MoveNode.directory] {
        let crash = MoveSimulation.Crash(node: node, time: steps[index] + 1)
        tally.record(simulation(seed: settings.seed, crash: crash).run())
      }
    }
    return tally
  }

  func report() -> DemonstrationReport {
    let quiet = simulation(seed: settings.seed).run()
    let crashed = crashes(quiet.steps, stride: settings.count(1, quick: 6))
    var unfenced = Tally()
    for seed in 0..<UInt64(settings.count(50, quick: 15)) {
      unfenced.record(simulation(seed: settings.seed &+ seed, fences: false).run())
    }
    let whole = Double(quiet.copyDuration + quiet.pause)
    let phases = [
      ("copy and catch up", quiet.copyDuration), ("cutover, no shard serves", quiet.pause),
    ]
    let bars = phases.map { Bar($0, fraction: Double($1) / whole, text: Ticks.text($1)) }
    let witness =
      unfenced.witness.map { [Figure.text("Without fencing, the checker finds \($0)")] } ?? []
    return DemonstrationReport(
      "A shard moves its keys to another while four clients read and write. The source, the "
        + "target and the directory each crash after the migration's \(quiet.steps.count) steps.",
      figures: [.stack([.bars(bars)] + witness)],
      verdicts: [
        Verdict(
          "cutover takes two message delays", Ticks.inMilliseconds(quiet.pause),
          expected: 2 * Ticks.inMilliseconds(settings[latency]), within: 0.01, unit: " ms"),
        Verdict("lost writes in \(crashed.runCount) crashes", crashed.lostCount, expected: 0),
        Verdict("each key is linearizable", holds: crashed.unorderedCount == 0),
        Verdict("one owner per epoch", holds: crashed.disputedCount == 0),
        Verdict("the migration finishes after any crash", holds: crashed.openCount == 0),
        Verdict(
          "no fencing: one owner per epoch", holds: unfenced.disputedCount == 0, expected: false),
        Verdict("no fencing: linearizable", holds: unfenced.unorderedCount == 0, expected: false),
      ],
      conclusion: "the copy took \(Ticks.text(quiet.copyDuration)) and the cutover "
        + "\(Ticks.text(quiet.pause)); without fencing, the old shard kept accepting writes in "
        + "\(unfenced.disputedCount) of \(unfenced.runCount) migrations and lost "
        + counted(unfenced.lostCount, "acknowledged write"),
      frames: simulation(seed: settings.seed).run(isRecorded: true).recording?
        .frames() ?? [])
  }
}
