#if canImport(Glibc)
  /// A one-shot timer that raises `SIGVTALRM`.
  public struct SignalTimer {
    /// A process's first timer may have ID 0, which Swift reads as nil, so `isCreated` tracks its
    /// existence.
    private var timer: timer_t?
    private var isCreated = false

    public init() {}

    /// - Parameter milliseconds: 0 stops the timer.
    public mutating func set(milliseconds: Int) {
      if !isCreated {
        guard milliseconds > 0 else { return }
        var event = sigevent()
        event.sigev_notify = Int32(SIGEV_SIGNAL)
        event.sigev_signo = SIGVTALRM
        guard timer_create(CLOCK_MONOTONIC, &event, &timer) == 0 else { return }
        isCreated = true
      }
      var value = itimerspec()
      value.it_value.tv_sec = milliseconds / 1000
      value.it_value.tv_nsec = milliseconds % 1000 * 1_000_000
      timer_settime(timer, 0, &value, nil)
    }

    /// 0 if the timer is not running.
    public var remainingNanoseconds: Int {
      var left = itimerspec()
      guard isCreated, timer_gettime(timer, &left) == 0 else { return 0 }
      return left.it_value.tv_sec * 1_000_000_000 + left.it_value.tv_nsec
    }
  }
#else
  /// A one-shot timer that raises `SIGVTALRM`. Darwin has no POSIX per-process timers, so it counts
  /// CPU time, which a running statement consumes at about wall-clock rate.
  public struct SignalTimer {
    public init() {}

    /// - Parameter milliseconds: 0 stops the timer.
    public mutating func set(milliseconds: Int) {
      var value = itimerval()
      value.it_value.tv_sec = milliseconds / 1000
      value.it_value.tv_usec = suseconds_t(milliseconds % 1000 * 1000)
      setitimer(ITIMER_VIRTUAL, &value, nil)
    }

    /// 0 if the timer is not running.
    public var remainingNanoseconds: Int {
      var left = itimerval()
      getitimer(ITIMER_VIRTUAL, &left)
      return left.it_value.tv_sec * 1_000_000_000 + Int(left.it_value.tv_usec) * 1000
    }
  }
#endif
