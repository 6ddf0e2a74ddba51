import EngineAPI
import Experiments
import Simulation

/// The totals of a family's loads, and their last two minutes. Its size is bounded.
struct LoadStatistics: Sendable {
  static let intervalLength = 250 * Ticks.millisecond
  private static let intervalCountMax = 480
  private static let markCountMax = 64

  /// The time for which loads have run.
  private(set) var now: Tick = 0
  private(set) var total = RequestTally()
  /// The requests since the last time that no load was sending; nil if there were none before.
  private(set) var latest: RequestTally?
  /// The number of such times.
  private(set) var generation = 0
  /// The attempts that the database has refused, by ``LoadViewModel/Refusal/Kind``.
  private(set) var refusalCounts: [LoadViewModel.Refusal.Kind: Int] = [:]
  /// By ``LoadAttempt/Kind``.
  private(set) var tallies = LoadAttempt.Kind.allCases.map { _ in RequestTally() }
  private(set) var (lost, retryCount) = (0, 0)
  /// The lost writes of all intervals that have any.
  private(set) var losses: [Int: Int] = [:]
  /// The requests that found all clients of their pool busy.
  var pooledCount = 0
  /// How often the engine has been reopened, which takes no time.
  var restartCount = 0
  var isLostExact = true
  /// The last kind of write whose loss the ledger cannot detect.
  var untracked: String?
  private(set) var longestGap: Tick = 0
  private(set) var lastError: String?
  private(set) var intervals = [LoadViewModel.Interval()]
  /// The number of the first of the ``intervals``.
  private(set) var firstInterval = 0
  private(set) var marks: [LoadViewModel.Mark] = []
  private var lastAcknowledgment: Tick = 0

  static func interval(of time: Tick) -> Int { max(0, time - 1) / intervalLength }

  var waiting: Int { total.waiting }
  var currentInterval: Int { firstInterval + intervals.count - 1 }

  mutating func pass(_ duration: Tick) {
    guard duration > 0 else { return }
    now += duration
    longestGap = max(longestGap, now - lastAcknowledgment)
    intervals[intervals.count - 1].waiting = waiting
    while currentInterval < (now - 1) / Self.intervalLength {
      intervals.append(.init(waiting: waiting))
    }
    guard intervals.count > Self.intervalCountMax else { return }
    firstInterval += intervals.count - Self.intervalCountMax
    intervals = intervals.suffix(Self.intervalCountMax)
  }

  mutating func arrive(_ kind: LoadAttempt.Kind) {
    total.arrive(at: now)
    latest?.arrive(at: now)
    tallies[kind.rawValue].arrive(at: now)
  }

  mutating func acknowledge(_ attempt: LoadAttempt, after latency: Tick) {
    total.acknowledge(after: latency, at: now)
    if attempt.generation == generation { latest?.acknowledge(after: latency, at: now) }
    tallies[attempt.kind.rawValue].acknowledge(after: latency, at: now)
    lastAcknowledgment = now
    let (microseconds, last) = (latency / Ticks.microsecond, intervals.count - 1)
    intervals[last].acknowledged += 1
    intervals[last].slowestMicroseconds = max(intervals[last].slowestMicroseconds, microseconds)
  }

  mutating func fail(_ attempt: LoadAttempt, _ message: String) {
    if attempt.generation == generation { latest?.fail() }
    fail(attempt.kind, message)
  }

  /// Fails all requests that have no result, but these.
  mutating func failWaiting(except queued: [LoadAttempt], _ message: String) {
    for kind in LoadAttempt.Kind.allCases {
      let count = tallies[kind.rawValue].waiting - queued.count { $0.kind == kind }
      for _ in 0..<count { fail(kind, message) }
    }
    let count = queued.count { $0.generation == generation }
    while latest?.waiting ?? 0 > count { latest?.fail() }
  }

  mutating func addRefusal(of result: RecordedResult) {
    guard case .refused(let cause) = result.disposition else { return }
    refusalCounts[
      result.isDeadlock ? .deadlock : cause == .conflict ? .conflict : .rejection, default: 0] += 1
  }

  private mutating func fail(_ kind: LoadAttempt.Kind, _ message: String) {
    total.fail()
    tallies[kind.rawValue].fail()
    lastError = message
    intervals[intervals.count - 1].failed += 1
  }

  /// Ends the earlier loads. Their remaining requests count only in the totals.
  mutating func endLoads() {
    generation += 1
    if total.sent > 0 { latest = RequestTally() }
    guard waiting == 0 else { return }
    total.endGap(at: now)
    for index in tallies.indices { tallies[index].endGap(at: now) }
  }

  mutating func addRetry(after message: String) {
    (retryCount, lastError) = (retryCount + 1, message)
    intervals[intervals.count - 1].retried += 1
  }

  mutating func addStaleRead() { intervals[intervals.count - 1].stale += 1 }

  mutating func addLost(_ count: Int, in interval: Int) {
    lost += count
    let total = losses[interval, default: 0] + count
    losses[interval] = total > 0 ? total : nil
    if interval >= firstInterval { intervals[interval - firstInterval].lost += count }
  }

  mutating func mark(_ kind: LoadViewModel.Mark.Kind, _ text: String) {
    let mark = LoadViewModel.Mark(milliseconds: now / Ticks.millisecond, kind: kind, text: text)
    if !marks.contains(mark) { marks = (marks + [mark]).suffix(Self.markCountMax) }
  }
}
