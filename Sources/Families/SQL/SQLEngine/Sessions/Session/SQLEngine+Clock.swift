import EngineAPI
import SQLSyntax

extension SQLEngine {
  /// The time at which a statement begins, in microseconds since 2000. It is never before a value
  /// that `clock_timestamp()` has returned.
  var statementTime: Int64 {
    max(environment.time.nowMicroseconds - DateTimeText.epochMicroseconds, lastClockReading)
  }

  /// A new value for `clock_timestamp()`. The clock counts milliseconds, so each reading adds a
  /// microsecond: a loop that waits for a time then ends even under a virtual clock.
  /// - Parameter isUnique: never repeats a value, even if it has to run ahead of the real time.
  /// - Parameter slept: the milliseconds of sleep that the clock does not show yet.
  func readClock(isUnique: Bool, after slept: Int64 = 0) -> Int64 {
    let time = environment.time
    let elapsed = time.readElapsedMilliseconds()
    let now =
      time.nowMicroseconds + ((elapsed ?? 0) + slept) * 1000 - DateTimeText.epochMicroseconds
    // Rapid readings must not run ahead of a real-time clock.
    let isAtLimit = !isUnique && elapsed != nil && lastClockReading >= now + 999
    if !isAtLimit { lastClockReading = max(now, lastClockReading + 1) }
    return lastClockReading
  }
}

extension SessionAccess {
  func readClock(isUnique: Bool) -> Int64? {
    session.run.map { session.engine.readClock(isUnique: isUnique, after: $0.sleptMilliseconds) }
  }
}

extension SQLSession {
  /// The year 2500, at which the workbench's clock ends.
  private static let lastMilliseconds: Int64 = 16_725_225_600_000

  /// A driver's statement waits for the clock. Any other continues at once, as if the time had
  /// passed, and the workbench then moves the clock.
  /// - Throws: 57014 if `statement_timeout` expires first.
  func sleep(milliseconds: Int64) throws(EngineError) {
    guard let run else { return }
    let now = engine.environment.time.nowMilliseconds
    if isDriver {
      // Counted from the last value of clock_timestamp(), rounded up.
      let end = (engine.statementTime + DateTimeText.epochMicroseconds + 999) / 1000 + milliseconds
      if now < end { try wait(for: .time(milliseconds: end)) }
      return
    }
    let start = now + run.sleptMilliseconds
    let timeout =
      run.timeoutMilliseconds > 0 ? run.startMilliseconds + run.timeoutMilliseconds : .max
    let end = max(start, min(start + milliseconds, timeout))
    guard end <= Self.lastMilliseconds else {
      throw .sql(.featureNotSupported, "pg_sleep cannot advance the clock past the year 2500")
    }
    run.sleptMilliseconds = end - now
    // Each replica that runs the statement reports the same sleep.
    let budget = engine.environment.budget
    budget.sleptMilliseconds = max(budget.sleptMilliseconds, run.sleptMilliseconds)
    _ = engine.readClock(isUnique: false, after: run.sleptMilliseconds)
    guard end >= timeout else { return }
    run.timeoutMilliseconds = 0
    throw .statementTimeout
  }
}
