/// Decides whether the server keeps polling after a response, instead of sleeping at once.
///
/// Waking a core takes as long as a short statement, so polling pays when the next request follows
/// within microseconds. For a slower client it only burns processor time. Each failure therefore
/// doubles the number of waits that go without it.
struct Lingering {
  static let nanosecondsMax: UInt64 = 30_000
  private static let skipCountMax = 256

  private var skipCount = 0
  private var nextSkipCount = 0

  /// Called once for each wait.
  mutating func isWorthTrying() -> Bool {
    guard skipCount > 0 else { return true }
    skipCount -= 1
    return false
  }

  mutating func note(foundRequest: Bool) {
    skipCount = foundRequest ? 0 : nextSkipCount
    nextSkipCount = foundRequest ? 0 : min(2 * nextSkipCount + 1, Self.skipCountMax)
  }
}
