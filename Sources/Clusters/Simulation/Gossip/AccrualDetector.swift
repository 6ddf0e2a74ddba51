import EngineAPI

/// A phi accrual failure detector. It computes a suspicion level from the time since the last
/// heartbeat and the history of heartbeat intervals.
///
///     phi = -log10 P(the next heartbeat takes at least this long)
///
/// Declaring a node down is wrong 1 time in 10 at phi 1, and 1 time in 10^8 at phi 8. The detector
/// adapts: it waits longer when the network has become slow.
///
/// **Source:** N. Hayashibara et al., "The φ Accrual Failure Detector", 2004. Intervals are assumed
/// to be exponentially distributed, as in Cassandra.
struct AccrualDetector: Equatable, Sendable {
  /// The size of the sliding window of heartbeat intervals.
  static let intervalCountMax = 1000

  private var intervals: [Tick]
  private var next = 0
  private var sum: Tick
  private(set) var lastHeartbeat: Tick

  /// Starts as if `count` heartbeats had arrived at the expected interval.
  init(interval: Tick, count: Int = 1, now: Tick) {
    (intervals, sum, lastHeartbeat) = (
      Array(repeating: interval, count: count), interval * count, now
    )
  }

  /// Restarts the wait for the next heartbeat without recording an interval.
  mutating func skip(to now: Tick) { lastHeartbeat = now }

  var meanInterval: Double { Double(sum) / Double(intervals.count) }

  /// Records the arrival of a heartbeat.
  mutating func recordHeartbeat(at now: Tick) {
    let interval = now - lastHeartbeat
    lastHeartbeat = now
    sum += interval
    guard intervals.count == Self.intervalCountMax else { return intervals.append(interval) }
    sum -= intervals[next]
    intervals[next] = interval
    next = (next + 1) % Self.intervalCountMax
  }

  func phi(at now: Tick) -> Double {
    Double(now - lastHeartbeat) / max(1, meanInterval) / Math.log(10)
  }
}
