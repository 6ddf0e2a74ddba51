import EngineAPI
import Simulation

private let rate = Demonstration.Parameter.count("rate", 80, in: 10...200, "requests per second")
private let time = Demonstration.Parameter.duration(
  "time", milliseconds: 100, in: 10...200, "mean time that a request holds its connection")

extension Demonstration {
  static let poolDemonstration = Demonstration(
    name: "pool", summary: "connection pools: how waiting time depends on the pool's size",
    source: .model, parameters: [rate, time]
  ) { PoolExperiment($0).report() }
}

/// Simulates an M/M/c queue, and compares it with the Erlang C formula.
private struct PoolExperiment {
  private struct Outcome {
    var size: Int
    var meanWaitSeconds = 0.0
    var waitingShare = 0.0
    var slowWaitSeconds = 0.0
    /// The queue length at each second.
    var queue: [Int] = []
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  private var secondsPerRequest: Double { Double(settings[time]) / Double(Ticks.second) }
  /// The mean number of busy connections.
  private var load: Double { Double(settings[rate] * settings[time]) / Double(Ticks.second) }

  /// Four sizes, from just above the load to twice the load.
  private var sizes: [Int] {
    [1.125, 1.25, 1.5, 2].reduce(into: []) { sizes, factor in
      sizes.append(max((sizes.last ?? 0) + 1, Int((load * factor).rounded(.up))))
    }
  }

  /// Requests are served in order of arrival.
  private func play(size: Int) -> Outcome {
    var random = settings.random(for: "requests")
    func duration(_ mean: Double) -> Double {
      -mean * Math.log((Double(random.below(1 << 30)) + 1) / Double(1 << 30))
    }
    var free = Array(repeating: 0.0, count: size)
    var (now, waits) = (0.0, [Double]())
    var (starts, startedCount, queue) = ([Double](), 0, [Int]())
    for _ in 0..<settings.count(400_000, quick: 60_000) {
      now += duration(1 / Double(settings[rate]))
      // Requests start in arrival order.
      while Double(queue.count) < now {
        let second = Double(queue.count)
        startedCount += starts[startedCount...].prefix { $0 <= second }.count
        queue.append(starts.count - startedCount)
      }
      let next = free.indices.min { free[$0] < free[$1] } ?? 0
      let start = max(now, free[next])
      waits.append(start - now)
      starts.append(start)
      free[next] = start + duration(secondsPerRequest)
    }
    return Outcome(
      size: size, meanWaitSeconds: waits.reduce(0, +) / Double(waits.count),
      waitingShare: Double(waits.count { $0 > 0 }) / Double(waits.count),
      slowWaitSeconds: waits.sorted()[waits.count * 99 / 100], queue: queue)
  }

  /// Draws the queue length in the seconds around its peak.
  private func figure(of found: Outcome) -> Figure {
    let longest = found.queue.max() ?? 0
    let peak = found.queue.firstIndex(of: longest) ?? 0
    let seconds = max(0, peak - 6)..<min(found.queue.count, peak + 4)
    return .stack([
      .text("The longest queue for \(found.size) connections, second by second:"),
      .bars(
        seconds.map { second in
          Bar(
            "\(second) s", fraction: Double(found.queue[second]) / Double(max(1, longest)),
            text: "\(found.queue[second]) waiting")
        }),
    ])
  }

  /// The Erlang C probability that an arriving request finds all connections busy (A. K. Erlang,
  /// 1917).
  private func waitProbability(size: Int) -> Double {
    var (term, sum) = (1.0, 1.0)
    for count in 1..<size {
      term *= load / Double(count)
      sum += term
    }
    let last = term * load / (Double(size) - load)
    return last / (sum + last)
  }

  func report() -> DemonstrationReport {
    let outcomes = sizes.map { play(size: $0) }
    func milliseconds(_ seconds: Double) -> String { "\(Int((seconds * 1000).rounded())) ms" }
    let rows = outcomes.map { found in
      FigureTable.Row([
        "\(found.size)", "\(Int((found.waitingShare * 100).rounded())) %",
        milliseconds(found.meanWaitSeconds), milliseconds(found.slowWaitSeconds),
        "\(found.queue.max() ?? 0)",
      ])
    }
    let verdicts = outcomes.dropFirst().flatMap { found -> [Verdict] in
      let chance = waitProbability(size: found.size)
      let wait = 1000 * chance * secondsPerRequest / (Double(found.size) - load)
      return [
        Verdict(
          "\(found.size) connections: share that waits", found.waitingShare, expected: chance,
          within: settings.isQuick ? 0.05 : 0.02),
        Verdict(
          "\(found.size) connections: mean wait", 1000 * found.meanWaitSeconds,
          expected: wait, within: max(0.5, wait * (settings.isQuick ? 0.3 : 0.12)), decimals: 1,
          unit: " ms"),
      ]
    }
    return DemonstrationReport(
      "\(settings[rate]) requests per second hold a connection for "
        + "\(milliseconds(secondsPerRequest)) on average, which keeps "
        + "\(Math.format(load, decimals: 1)) connections busy. A request waits if none is free. "
        + "The expected values come from the Erlang C formula.",
      figures: [
        .table(
          FigureTable(
            ["connections", "must wait", "mean wait", "p99 wait", "longest queue"].map {
              .init($0, alignsRight: true)
            }, rows: rows)), figure(of: outcomes[0]),
      ], verdicts: verdicts,
      conclusion: "with \(counted(outcomes[0].size, "connection")), requests wait "
        + "\(milliseconds(outcomes[0].meanWaitSeconds)) on average; with \(outcomes[2].size), they "
        + "wait \(milliseconds(outcomes[2].meanWaitSeconds))")
  }
}
