import EngineAPI

private let nodes = Demonstration.Parameter.count("nodes", 3, in: 2...7, "number of shards")
private let epsilon = Demonstration.Parameter.duration(
  "epsilon", milliseconds: 7, in: 1...500, "clock error that every node assumes")
private let skew = Demonstration.Parameter.duration(
  "skew", milliseconds: 5, in: 0...1000, "largest actual clock error")
private let latency = Demonstration.Parameter.duration(
  "latency", milliseconds: 1, in: 1...200, "mean one-way message delay")

extension Demonstration {
  static let commitWaitDemonstration = Demonstration(
    name: "truetime",
    summary: "TrueTime: commit wait gives external consistency despite clock skew",
    parameters: [nodes, epsilon, skew, latency]
  ) { TrueTimeExperiment(settings: $0).report() }
}

/// Runs the same clients without commit wait, with it, and with a clock that breaks its bound.
struct TrueTimeExperiment: Sendable {
  private enum Scenario: CaseIterable {
    case noWait, commitWait, faultyClock

    var title: String {
      switch self {
      case .noWait: "no commit wait"
      case .commitWait: "commit wait"
      case .faultyClock: "commit wait, a clock 4ε behind"
      }
    }
  }

  private struct Result {
    var scenario: Scenario
    var inversionCount: Int
    var anomalies: [String]?
    var writeLatency: Tick
  }

  private static let transactionCount = 240

  let settings: Demonstration.Settings
  /// Modifies the options of every run. Tests use it to break the mechanism.
  var adjust: @Sendable (inout TrueTimeCluster.Options) -> Void = { _ in }

  private func options(_ scenario: Scenario) -> TrueTimeCluster.Options {
    var options = TrueTimeCluster.Options(
      shardCount: settings[nodes], epsilon: settings[epsilon], skew: settings[skew],
      latency: settings[latency], usesCommitWait: scenario != .noWait,
      faultyClockLag: scenario == .faultyClock ? 4 * settings[epsilon] : nil)
    adjust(&options)
    return options
  }

  private func run(_ scenario: Scenario) -> Result {
    var cluster = TrueTimeCluster(options(scenario), seed: settings.seed)
    cluster.run(transactionCount: Self.transactionCount)
    let history = cluster.history
    return Result(
      scenario: scenario, inversionCount: history.inversions.count, anomalies: history.anomalies,
      writeLatency: history.writeLatency)
  }

  private func frames() -> [Playback.Frame] {
    Scenario.allCases.flatMap { scenario in
      let title = scenario.title.prefix(1).uppercased() + scenario.title.dropFirst()
      return TrueTimeEpisode(options(scenario), title: title, seed: settings.seed).frames
    }
  }

  func report() -> DemonstrationReport {
    let (hasty, waiting, faulty) = (run(.noWait), run(.commitWait), run(.faultyClock))
    let (bound, error, delay) = (settings[epsilon], settings[skew], settings[latency])
    return DemonstrationReport(
      "Clocks are up to \(Ticks.text(error)) off, and each node assumes an error of at most "
        + "ε = \(Ticks.text(bound)). Two clients run \(Self.transactionCount) writes and snapshot "
        + "reads. External consistency requires a transaction that starts after a write was "
        + "acknowledged to get a higher timestamp.",
      figures: [table([hasty, waiting, faulty])],
      verdicts: [
        // Between one timestamp and the next are two messages, which hide a smaller skew.
        Verdict(
          "no wait: external consistency", holds: hasty.inversionCount == 0, expected: error == 0
        ).only(if: error == 0 || error >= 2 * delay),
        Verdict("commit wait: external consistency", holds: waiting.inversionCount == 0),
        Verdict("commit wait: strict serializability", holds: waiting.anomalies == []),
        Verdict(
          "latency added by commit wait (2ε)",
          Ticks.inMilliseconds(waiting.writeLatency - hasty.writeLatency),
          expected: 2 * Ticks.inMilliseconds(bound),
          within: 0.1 + Ticks.inMilliseconds(delay) / 4, decimals: 1, unit: " ms"),
        Verdict(
          "clock beyond ε: external consistency", holds: faulty.inversionCount == 0,
          expected: false
        ).only(if: 2 * bound + error >= 4 * delay),
      ],
      conclusion: "\(hasty.inversionCount) of \(Self.transactionCount) transactions got a "
        + "timestamp out of order without commit wait, and \(waiting.inversionCount) with it"
        + (error > bound && waiting.inversionCount > 0
          ? ", because the skew exceeds ε"
          : "; a write then takes \(Ticks.text(waiting.writeLatency)) instead of "
            + Ticks.text(hasty.writeLatency)),
      frames: frames())
  }

  private func table(_ results: [Result]) -> Figure {
    let rows = results.map { result in
      let anomalies: FigureText =
        switch result.anomalies {
        case nil: FigureText("undecided", .warning)
        case []?: FigureText("yes", .good)
        case _?: FigureText("no", .bad)
        }
      return FigureTable.Row(
        styled: [
          FigureText(result.scenario.title), FigureText(Ticks.text(result.writeLatency)),
          FigureText("\(result.inversionCount)", result.inversionCount == 0 ? .good : .bad),
          anomalies,
        ], explanation: result.anomalies?.first.map { "The checker found the anomaly \($0)." })
    }
    let headings: [FigureTable.Heading] = [
      .init("protocol"), .init("write", alignsRight: true, meaning: "the mean latency of a write"),
      .init(
        "out of order", alignsRight: true,
        meaning: "transactions with a lower timestamp than a write that ended before they began"),
      .init("strictly serializable", meaning: "judged from the values read, without timestamps"),
    ]
    return .table(FigureTable(headings, rows: rows))
  }
}
