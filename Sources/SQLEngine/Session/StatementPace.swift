/// Tells a program that asks in a loop from one that somebody may be watching. Counting the rows of
/// each plan's nodes for `\why` is worth its time only for the second.
struct StatementPace {
  private static let pauseMicrosecondsMin: Int64 = 10_000
  private static let hurriedCountMax = 1_000

  private var lastMicroseconds: Int64 = 0
  /// Statements since the last pause. None counts while the clock stands still.
  private var hurriedCount = 0

  var isRelentless: Bool { hurriedCount > Self.hurriedCountMax }

  mutating func note(atMicroseconds now: Int64) {
    guard now != lastMicroseconds else { return }
    hurriedCount = now - lastMicroseconds < Self.pauseMicrosecondsMin ? hurriedCount + 1 : 0
    lastMicroseconds = now
  }
}
