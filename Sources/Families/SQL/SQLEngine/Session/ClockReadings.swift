import EngineAPI

/// The values of `clock_timestamp()` within one statement.
///
/// A statement that waits is rerun from the start and must read the same values. Most readings are
/// one microsecond after the previous one, so only the other readings are stored.
struct ClockReadings {
  /// Run-length encoding of the readings: each run's first index and value, and its increment.
  private var runs: [(index: Int, microseconds: Int64, step: Int64)] = []
  private var count = 0
  private var next = 0
  private var nextRun = 0

  /// Returns to the first reading, for a rerun of the statement.
  mutating func rewind() { (next, nextRun) = (0, 0) }

  /// Replays the next reading from an earlier run, or takes a new one.
  mutating func read(_ clock: () -> Int64) -> Int64 {
    defer { next += 1 }
    if next == count {
      count += 1
      append(clock())
    }
    if nextRun < runs.count, runs[nextRun].index == next { nextRun += 1 }
    let run = runs[nextRun - 1]
    return run.microseconds + Int64(next - run.index) * run.step
  }

  private mutating func append(_ now: Int64) {
    guard let last = runs.last else { return runs.append((next, now, 0)) }
    if next == last.index + 1 {
      runs[runs.count - 1].step = now - last.microseconds
    } else if now != last.microseconds + Int64(next - last.index) * last.step {
      runs.append((next, now, 0))
    }
  }
}

extension SQLEngine {
  /// The time at which a statement begins, in microseconds since 2000. It is never before a value
  /// that `clock_timestamp()` has returned.
  var statementTime: Int64 {
    max(environment.time.nowMicroseconds - SQLSession.epochMicroseconds, lastClockReading)
  }

  /// A new value for `clock_timestamp()`. The clock counts milliseconds, so each reading adds a
  /// microsecond: a loop that waits for a time then ends even under a virtual clock.
  /// - Parameter isUnique: never repeats a value, even if it has to run ahead of the real time.
  func readClock(isUnique: Bool) -> Int64 {
    let time = environment.time
    let elapsed = time.readElapsedMilliseconds()
    let now = time.nowMicroseconds + (elapsed ?? 0) * 1000 - SQLSession.epochMicroseconds
    // Rapid readings must not run ahead of a real-time clock.
    let isAtLimit = !isUnique && elapsed != nil && lastClockReading >= now + 999
    if !isAtLimit { lastClockReading = max(now, lastClockReading + 1) }
    return lastClockReading
  }
}

extension EvaluationContext {
  /// The value of `clock_timestamp()`, in microseconds since 2000.
  func readClock(isUnique: Bool = false) -> Int64 {
    guard let session = (catalog as? SessionAccess)?.session, let run = session.run else {
      return statementTime
    }
    return run.clock.read { session.engine.readClock(isUnique: isUnique) }
  }
}
