/// Decides whether the server busy-polls after a response instead of sleeping immediately.
///
/// Waking a core takes as long as a short statement, so busy polling helps when the next request
/// follows within microseconds. For a slower client it only wastes CPU time, so each miss doubles
/// the number of waits that skip polling.
struct BusyPollPolicy {
  static let nanosecondsMax: UInt64 = 30_000
  private static let skipCountMax = 256

  private var skipCount = 0
  private var nextSkipCount = 0

  /// Whether to busy-poll before this wait. Must be called exactly once per wait.
  mutating func shouldPoll() -> Bool {
    guard skipCount > 0 else { return true }
    skipCount -= 1
    return false
  }

  mutating func record(foundRequest: Bool) {
    skipCount = foundRequest ? 0 : nextSkipCount
    nextSkipCount = foundRequest ? 0 : min(2 * nextSkipCount + 1, Self.skipCountMax)
  }
}
