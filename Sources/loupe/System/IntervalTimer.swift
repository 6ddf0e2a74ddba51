import EngineAPI

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Interrupts a statement when its timeout expires.
///
/// The timer uses a signal that nothing else in Loupe uses. On systems without POSIX per-process
/// timers, a CPU-time timer is used instead, since a running statement consumes CPU time at about
/// wall-clock rate.
final class IntervalTimer: StatementTimer {
  #if canImport(Glibc)
    /// A process's first timer may have ID 0, which Swift reads as nil, so `isCreated` tracks its
    /// existence.
    private var timer: timer_t?
    private var isCreated = false
  #endif

  func start(milliseconds: Int64) {
    let whole = Int(milliseconds / 1000)
    let rest = Int(milliseconds % 1000)
    #if canImport(Glibc)
      if !isCreated {
        var event = sigevent()
        event.sigev_notify = Int32(SIGEV_SIGNAL)
        event.sigev_signo = SIGVTALRM
        guard timer_create(CLOCK_MONOTONIC, &event, &timer) == 0 else { return }
        isCreated = true
      }
      set(
        itimerspec(
          it_interval: timespec(), it_value: timespec(tv_sec: whole, tv_nsec: rest * 1_000_000)))
    #else
      var value = itimerval(
        it_interval: timeval(), it_value: timeval(tv_sec: whole, tv_usec: suseconds_t(rest * 1000)))
      setitimer(ITIMER_VIRTUAL, &value, nil)
    #endif
  }

  /// Stops the timer.
  /// - Returns: the milliseconds that were left; nil if it was not running.
  func suspend() -> Int64? {
    #if canImport(Glibc)
      var left = itimerspec()
      guard isCreated, timer_gettime(timer, &left) == 0 else { return nil }
      let nanoseconds = Int64(left.it_value.tv_sec) * 1_000_000_000 + Int64(left.it_value.tv_nsec)
    #else
      var left = itimerval()
      getitimer(ITIMER_VIRTUAL, &left)
      let nanoseconds =
        Int64(left.it_value.tv_sec) * 1_000_000_000 + Int64(left.it_value.tv_usec) * 1_000
    #endif
    guard nanoseconds > 0 else { return nil }
    stop()
    return (nanoseconds + 999_999) / 1_000_000
  }

  func stop() {
    #if canImport(Glibc)
      set(itimerspec())
    #else
      var value = itimerval()
      setitimer(ITIMER_VIRTUAL, &value, nil)
    #endif
  }

  #if canImport(Glibc)
    private func set(_ value: itimerspec) {
      guard isCreated else { return }
      var value = value
      timer_settime(timer, 0, &value, nil)
    }
  #endif
}
