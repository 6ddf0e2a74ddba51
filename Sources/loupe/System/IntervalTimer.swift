import EngineAPI
import POSIX

/// Interrupts a statement when its timeout expires, with a signal that nothing else in Loupe uses.
final class IntervalTimer: StatementTimer {
  private var timer = SignalTimer()

  func start(milliseconds: Int64) { timer.set(milliseconds: Int(milliseconds)) }

  /// Stops the timer.
  /// - Returns: the milliseconds that were left; nil if it was not running.
  func suspend() -> Int64? {
    let nanoseconds = Int64(timer.remainingNanoseconds)
    guard nanoseconds > 0 else { return nil }
    stop()
    return (nanoseconds + 999_999) / 1_000_000
  }

  func stop() { timer.set(milliseconds: 0) }
}
