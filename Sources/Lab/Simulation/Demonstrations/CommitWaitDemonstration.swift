import EngineAPI

extension Demonstration {
  static let commitWaitDemonstration = Demonstration(
    name: "truetime", summary: "clocks that differ order what happened, if who commits waits"
  ) { CommitWaitExperiment($0).report() }
}

/// A transaction commits at one node, and its client at once begins another one elsewhere. By their
/// time stamps the second has to come after the first.
///
/// **Source:** J. C. Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012.
private struct CommitWaitExperiment {
  /// How far a clock is from the true time at most, and what every node knows of it.
  private static let error = 7 * Ticks.millisecond

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private struct Outcome {
    var wrongShare: Double
    var wait: Tick
  }

  private static func clock(_ random: inout SeededRandom) -> NodeClock {
    var clock = NodeClock()
    clock.jump(by: random.below(2 * error + 1) - error)
    return clock
  }

  /// - Parameter gap: from the end of the first transaction to the beginning of the second.
  private func play(gap: Tick, waits: Bool, count: Int) -> Outcome {
    var random = settings.random(for: "clocks")
    var (wrongCount, waited) = (0, 0)
    for _ in 0..<count {
      let (first, second) = (Self.clock(&random), Self.clock(&random))
      var now = Ticks.second
      // The latest moment that it may be.
      let stamp = first.reading(at: now) + Self.error
      if waits {
        // Until that has passed by every clock.
        let wait = stamp - (first.reading(at: now) - Self.error)
        now += wait
        waited += wait
      }
      now += gap
      if second.reading(at: now) + Self.error < stamp { wrongCount += 1 }
    }
    return Outcome(wrongShare: Double(wrongCount) / Double(count), wait: waited / count)
  }

  func report() -> DemonstrationReport {
    let count = settings.count(200_000, quick: 20_000)
    let parts = [0, 0.5, 1, 1.5]
    let hasty = parts.map { part in
      play(gap: Int(part * Double(Self.error)), waits: false, count: count)
    }
    let patient = play(gap: 0, waits: true, count: count)
    let rows = zip(parts, hasty).map { part, outcome in
      FigureTable.Row([
        Ticks.text(Int(part * Double(Self.error))),
        Math.format(outcome.wrongShare * 100, decimals: 1) + " %",
      ])
    }
    return DemonstrationReport(
      "Clocks are up to \(Ticks.text(Self.error)) off. A client commits at one node and goes on at "
        + "another one.",
      figures: [
        .table(
          FigureTable(
            [
              .init("time between the two", alignsRight: true),
              .init("stamped the wrong way round", alignsRight: true),
            ], rows: rows))
      ],
      verdicts: zip(parts, hasty).map { part, outcome in
        // Two errors, each as likely as any other, differ by more than the gap.
        Verdict(
          "wrong, with \(Math.format(part, decimals: 1)) errors in between", outcome.wrongShare,
          expected: (2 - part) * (2 - part) / 8, within: settings.isQuick ? 0.012 : 0.004,
          decimals: 3)
      } + [
        Verdict(
          "who waits: for how long, ms", Ticks.inMilliseconds(patient.wait),
          expected: 2 * Ticks.inMilliseconds(Self.error), within: 0.01),
        Verdict("and then time stamps tell what came first", holds: patient.wrongShare == 0),
      ],
      conclusion:
        "\(hasty[0].wrongShare.percent) of transactions that follow each other at once are "
        + "stamped the wrong way round; none is if the first waits \(Ticks.text(patient.wait)) "
        + "before it says that it is done")
  }
}
