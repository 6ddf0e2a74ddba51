import EngineAPI

extension SQLEngine {
  /// The time at which a statement begins, in microseconds since 2000. It is never before a value
  /// that `clock_timestamp()` has returned.
  var statementTime: Int64 {
    max(environment.time.nowMicroseconds - DateTimeText.epochMicroseconds, lastClockReading)
  }

  /// A new value for `clock_timestamp()`. The clock counts milliseconds, so each reading adds a
  /// microsecond: a loop that waits for a time then ends even under a virtual clock.
  /// - Parameter isUnique: never repeats a value, even if it has to run ahead of the real time.
  func readClock(isUnique: Bool) -> Int64 {
    let time = environment.time
    let elapsed = time.readElapsedMilliseconds()
    let now = time.nowMicroseconds + (elapsed ?? 0) * 1000 - DateTimeText.epochMicroseconds
    // Rapid readings must not run ahead of a real-time clock.
    let isAtLimit = !isUnique && elapsed != nil && lastClockReading >= now + 999
    if !isAtLimit { lastClockReading = max(now, lastClockReading + 1) }
    return lastClockReading
  }
}

extension SessionAccess {
  func readClock(isUnique: Bool) -> Int64? {
    session.run == nil ? nil : session.engine.readClock(isUnique: isUnique)
  }
}
