/// Distinguishes a program that runs statements in a tight loop from an interactive user. Per-node
/// row counts for `\why` are only worth collecting for the latter.
struct StatementPace {
  private static let pauseMicrosecondsMin: Int64 = 10_000
  private static let burstCountMax = 1_000

  private var lastMicroseconds: Int64?
  /// The number of statements since the last pause.
  private var burstCount = 0
  /// Whether the clock has advanced. Under a frozen clock, statements never count as a burst.
  private var hasTimePassed = false
  private var pauseCount = 0

  /// Identifies the current burst, if there is one.
  var burst: Int? { hasTimePassed ? pauseCount : nil }

  /// A driver's burst counts sooner, because applications pause often and rarely ask for a plan.
  func isTightLoop(ofDriver: Bool) -> Bool {
    hasTimePassed && burstCount > (ofDriver ? 20 : Self.burstCountMax)
  }

  mutating func record(atMicroseconds now: Int64) {
    if let lastMicroseconds, (0..<Self.pauseMicrosecondsMin).contains(now - lastMicroseconds) {
      burstCount += 1
      if now != lastMicroseconds { hasTimePassed = true }
    } else {
      (burstCount, hasTimePassed, pauseCount) = (0, false, pauseCount + 1)
    }
    lastMicroseconds = now
  }
}
