/// Tells a program that asks in a loop from one that somebody may be watching. Counting the rows of
/// each plan's nodes for `\why` is worth its time only for the second.
struct StatementPace {
  private static let pauseMicrosecondsMin: Int64 = 10_000
  private static let hurriedCountMax = 1_000

  private var lastMicroseconds: Int64?
  /// Statements since the last pause.
  private var hurriedCount = 0
  /// Under a clock that stands still nothing is a hurry.
  private var hasTimePassed = false

  var isRelentless: Bool { hasTimePassed && hurriedCount > Self.hurriedCountMax }

  mutating func note(atMicroseconds now: Int64) {
    if let lastMicroseconds, (0..<Self.pauseMicrosecondsMin).contains(now - lastMicroseconds) {
      hurriedCount += 1
      if now != lastMicroseconds { hasTimePassed = true }
    } else {
      (hurriedCount, hasTimePassed) = (0, false)
    }
    lastMicroseconds = now
  }
}
