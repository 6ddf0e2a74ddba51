import EngineAPI
import Simulation

extension Demonstration {
  static let poolDemonstration = Demonstration(
    name: "pool", summary: "a pool of connections, and how long clients wait for one"
  ) { PoolExperiment($0).report() }
}

/// Eighty requests a second that take a tenth of a second each: eight connections are busy all the
/// time, if there are no more.
private struct PoolExperiment {
  private static let (requestsPerSecond, secondsPerRequest) = (80.0, 0.1)
  private static var load: Double { requestsPerSecond * secondsPerRequest }

  private struct Outcome {
    var size: Int
    var meanWaitSeconds = 0.0
    var waitingShare = 0.0
    var slowWaitSeconds = 0.0
    /// How many wait, second by second.
    var queue: [Int] = []
  }

  let settings: Demonstration.Settings

  init(_ settings: Demonstration.Settings) { self.settings = settings }

  /// Whoever comes first is served first.
  private func play(size: Int) -> Outcome {
    var random = settings.random(for: "requests")
    func duration(_ mean: Double) -> Double {
      -mean * Math.log((Double(random.below(1 << 30)) + 1) / Double(1 << 30))
    }
    var free = Array(repeating: 0.0, count: size)
    var (now, waits) = (0.0, [Double]())
    var (starts, startedCount, queue) = ([Double](), 0, [Int]())
    for _ in 0..<settings.count(400_000, quick: 60_000) {
      now += duration(1 / Self.requestsPerSecond)
      // They start in the order in which they came.
      while Double(queue.count) < now {
        let second = Double(queue.count)
        startedCount += starts[startedCount...].prefix { $0 <= second }.count
        queue.append(starts.count - startedCount)
      }
      let next = free.indices.min { free[$0] < free[$1] } ?? 0
      let start = max(now, free[next])
      waits.append(start - now)
      starts.append(start)
      free[next] = start + duration(Self.secondsPerRequest)
    }
    return Outcome(
      size: size, meanWaitSeconds: waits.reduce(0, +) / Double(waits.count),
      waitingShare: Double(waits.count { $0 > 0 }) / Double(waits.count),
      slowWaitSeconds: waits.sorted()[waits.count * 99 / 100], queue: queue)
  }

  /// The queue when it is longest, and how it got there.
  private func figure(of found: Outcome) -> Figure {
    let longest = found.queue.max() ?? 0
    let peak = found.queue.firstIndex(of: longest) ?? 0
    let seconds = max(0, peak - 6)..<min(found.queue.count, peak + 4)
    return .stack([
      .text(""), .text("The longest queue for \(found.size) connections, second by second:"),
      .bars(
        seconds.map { second in
          Bar(
            "\(second) s", fraction: Double(found.queue[second]) / Double(max(1, longest)),
            text: "\(found.queue[second]) wait")
        }),
    ])
  }

  /// **Source:** A. K. Erlang, 1917: the chance to find all of them busy.
  private func busyChance(size: Int) -> Double {
    var (term, sum) = (1.0, 1.0)
    for count in 1..<size {
      term *= Self.load / Double(count)
      sum += term
    }
    let last = term * Self.load / (Double(size) - Self.load)
    return last / (sum + last)
  }

  func report() -> DemonstrationReport {
    let outcomes = [9, 10, 12, 16].map { play(size: $0) }
    func milliseconds(_ seconds: Double) -> String { "\(Int((seconds * 1000).rounded())) ms" }
    let rows = outcomes.map { found in
      FigureTable.Row([
        "\(found.size)", "\(Int((found.waitingShare * 100).rounded())) %",
        milliseconds(found.meanWaitSeconds), milliseconds(found.slowWaitSeconds),
        "\(found.queue.max() ?? 0)",
      ])
    }
    let verdicts = outcomes.dropFirst().flatMap { found -> [Verdict] in
      let chance = busyChance(size: found.size)
      let wait = 1000 * chance * Self.secondsPerRequest / (Double(found.size) - Self.load)
      return [
        Verdict(
          "\(found.size) connections: share that waits", found.waitingShare, expected: chance,
          within: settings.isQuick ? 0.05 : 0.02),
        Verdict(
          "\(found.size) connections: mean wait in ms", 1000 * found.meanWaitSeconds,
          expected: wait, within: max(0.5, wait * (settings.isQuick ? 0.3 : 0.12)), decimals: 1),
      ]
    }
    return DemonstrationReport(
      "80 requests a second take 100 ms each, so 8 connections would always be busy. A client that "
        + "finds none free waits in a queue.",
      figures: [
        .table(
          FigureTable(
            ["connections", "wait", "on average", "1 in 100 over", "longest queue"].map {
              .init($0, alignsRight: true)
            }, rows: rows)), figure(of: outcomes[0]),
      ], verdicts: verdicts,
      conclusion: "one connection more than needed and clients wait "
        + "\(milliseconds(outcomes[0].meanWaitSeconds)); four more and it is "
        + "\(milliseconds(outcomes[2].meanWaitSeconds))")
  }
}
