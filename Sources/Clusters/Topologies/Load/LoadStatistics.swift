import EngineAPI
import Simulation

/// The totals of a family's loads, and their last two minutes. Its size is bounded.
struct LoadStatistics: Sendable {
  static let intervalLength = 250 * Ticks.millisecond
  private static let intervalCountMax = 480
  private static let markCountMax = 64

  /// The time for which loads have run.
  private(set) var now: Tick = 0
  var sent = 0
  private(set) var (acknowledged, failed, lost) = (0, 0, 0)
  var isLostExact = true
  /// The last kind of write whose loss the ledger cannot detect.
  var untracked: String?
  private(set) var longestGap: Tick = 0
  private(set) var lastError: String?
  private(set) var intervals = [LoadViewModel.Interval()]
  /// The number of the first of the ``intervals``.
  private(set) var firstInterval = 0
  private(set) var marks: [LoadViewModel.Mark] = []
  /// The number of requests by their latency in microseconds, cut to three digits.
  private var latencies: [Int: Int] = [:]
  private var lastAcknowledgment: Tick = 0

  var waiting: Int { sent - acknowledged - failed }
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

  mutating func acknowledge(after latency: Tick) {
    (acknowledged, lastAcknowledgment) = (acknowledged + 1, now)
    let (microseconds, last) = (latency / Ticks.microsecond, intervals.count - 1)
    var unit = 1
    while microseconds / unit >= 1000 { unit *= 10 }
    latencies[microseconds / unit * unit, default: 0] += 1
    intervals[last].acknowledged += 1
    intervals[last].slowestMicroseconds = max(intervals[last].slowestMicroseconds, microseconds)
  }

  mutating func fail(_ message: String) {
    (failed, lastError) = (failed + 1, message)
    intervals[intervals.count - 1].failed += 1
  }

  mutating func addLost(_ count: Int, in interval: Int) {
    lost += count
    if interval >= firstInterval { intervals[interval - firstInterval].lost += count }
  }

  mutating func mark(_ kind: LoadViewModel.Mark.Kind, _ text: String) {
    let mark = LoadViewModel.Mark(milliseconds: now / Ticks.millisecond, kind: kind, text: text)
    if !marks.contains(mark) { marks = (marks + [mark]).suffix(Self.markCountMax) }
  }

  /// The latencies of acknowledged requests at some percentiles, in milliseconds.
  func latencies(at percentiles: [Int]) -> [Double] {
    let sorted = latencies.sorted { $0.key < $1.key }
    return percentiles.map { percentile in
      var rank = (acknowledged * percentile + 99) / 100
      for (microseconds, count) in sorted {
        rank -= count
        if rank <= 0 { return Double(microseconds) / 1000 }
      }
      return 0
    }
  }
}
