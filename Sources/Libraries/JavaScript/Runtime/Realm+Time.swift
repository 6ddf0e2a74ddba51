import EngineAPI

/// Time within a statement.
///
/// With a real clock, time advances, and each reading is recorded so that a replay gets the same
/// values. With a virtual clock, only ``sleep(milliseconds:)`` advances it, until the statement
/// ends.
extension Realm {
  /// The longest wait between two checks for an interrupt.
  private static let waitMillisecondsMax: Int64 = 20

  /// The current time, in milliseconds since 1970.
  public var nowMilliseconds: Int64 {
    time.nowMilliseconds + (readElapsed() ?? sleptMilliseconds)
  }

  private func readElapsed() -> Int64? {
    guard let elapsed = time.readElapsedMilliseconds() else { return nil }
    noteElapsed?(elapsed)
    return elapsed
  }

  public func sleep(milliseconds: Double) throws(ScriptError) {
    // As in Node.js, a delay beyond 32 bits counts as 1.
    let delay = milliseconds >= 0 && milliseconds <= 2_147_483_647 ? Int64(milliseconds) : 1
    guard let start = readElapsed() else {
      sleptMilliseconds = min(sleptMilliseconds + delay, 1 << 50)
      return
    }
    let (end, clock) = (start + delay, (time as? StatementClock)?.stopwatch as? any WaitingClock)
    while let elapsed = readElapsed(), elapsed < end {
      try poll(taking: 0)
      // In a replay the end has passed, and the recorded readings follow without waiting.
      guard let clock, clock.nowMilliseconds < time.nowMilliseconds + end else { continue }
      clock.wait(milliseconds: min(end - elapsed, Self.waitMillisecondsMax))
    }
  }
}
