import EngineAPI
import LineEditor
import POSIX

/// The process's signal handlers and the flags that they set.
///
/// | signal | effect |
/// | --- | --- |
/// | SIGINT (Ctrl-C) | cancels the running statement; at the prompt, discards the line |
/// | SIGTERM, SIGHUP | cancels the running statement, saves everything, exits with 128 + the signal number |
/// | SIGTERM after either | restores the terminal and exits immediately |
/// | SIGALRM (`--timeout`) | cancels the running statement and exits |
/// | SIGSEGV, SIGILL and other faults | see ``CrashReport`` |
/// | SIGPIPE, SIGXFSZ | none: the write that caused them returns an error |
///
/// A handler only sets a flag and wakes the prompt. The flags are global because the process has
/// one terminal.
enum Signals {
  /// Set by Ctrl-C, and set permanently when the process must exit.
  static let interrupt = InterruptFlag()
  /// Set by Ctrl-C and never cleared by a statement, so that a server without a prompt shuts down
  /// even while it runs clients' statements.
  static let shutdown = InterruptFlag()
  /// Set when the `--timeout` limit expires.
  static let timeLimit = InterruptFlag()
  /// Set when a child process may have ended.
  static let childChanged = InterruptFlag()
  private static let termination = InterruptFlag()
  private static let hangUp = InterruptFlag()

  /// The exit status after SIGTERM or SIGHUP; nil if neither has been received.
  static var terminationStatus: Int32? {
    termination.isSet ? 128 + SIGTERM : hangUp.isSet ? 128 + SIGHUP : nil
  }

  static func install() {
    // Initialize the lazy flags now, because a signal handler must not allocate.
    interrupt.clear()
    timeLimit.clear()
    shutdown.clear()
    termination.clear()
    hangUp.clear()
    // A child process inherits an ignored signal, but not a handler.
    for number in [SIGPIPE, SIGXFSZ] where !isIgnored(number) {
      handle(number, flags: SA_RESTART) { _ in }
    }
    // Unblock the signals, because the signal mask is inherited from the parent process.
    var listened = sigset_t()
    sigemptyset(&listened)
    for number in [SIGINT, SIGALRM, SIGTERM, SIGHUP, SIGVTALRM, SIGCHLD] {
      sigaddset(&listened, number)
    }
    sigprocmask(SIG_UNBLOCK, &listened, nil)
    handle(SIGINT) { _ in
      Signals.interrupt.set()
      Signals.shutdown.set()
      TerminalSignals.wake()
    }
    // A statement timeout must interrupt only the running statement, so restart system calls.
    handle(SIGVTALRM, flags: SA_RESTART) { _ in Signals.interrupt.set(.statementTimeout) }
    handle(SIGTERM) { _ in Signals.terminate(Signals.termination) }
    // Keep SIGHUP ignored under `nohup`.
    guard !isIgnored(SIGHUP) else { return }
    // When a terminal closes, both the kernel and the shell send one.
    handle(SIGHUP) { _ in
      if Signals.terminationStatus == nil { Signals.terminate(Signals.hangUp) }
    }
  }

  /// Installs a SIGCHLD handler that wakes the main loop when a child process exits.
  static func wakeWhenChildEnds() {
    childChanged.set()
    handle(SIGCHLD) { _ in
      Signals.childChanged.set()
      TerminalSignals.wake()
    }
  }

  /// Blocks SIGINT until `work` returns.
  static func withCtrlCBlocked(_ work: () -> Void) {
    var (blocked, before) = (sigset_t(), sigset_t())
    sigemptyset(&blocked)
    sigaddset(&blocked, SIGINT)
    sigprocmask(SIG_BLOCK, &blocked, &before)
    work()
    sigprocmask(SIG_SETMASK, &before, nil)
  }

  private static func terminate(_ asked: InterruptFlag) {
    if let status = terminationStatus {
      AlternateScreen.leave()
      TerminalSignals.restoreTerminal()
      _exit(status)
    }
    asked.set()
    interrupt.set(.termination)
    TerminalSignals.wake()
  }

  /// Installs a signal handler. By default SA_RESTART is not set, so a blocking read is
  /// interrupted.
  /// - Returns: the previous signal action.
  @discardableResult
  static func handle(
    _ number: Int32, flags: Int32 = 0, by handler: @convention(c) (Int32) -> Void
  ) -> sigaction {
    var (action, previous) = (sigaction(), sigaction())
    action.sa_flags = flags
    action.handler = handler
    sigaction(number, &action, &previous)
    return previous
  }

  private static func isIgnored(_ number: Int32) -> Bool {
    var action = sigaction()
    sigaction(number, nil, &action)
    return unsafeBitCast(action.handler, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
  }

  /// Stops the timer and clears its interrupt, so that more statements can run.
  /// - Returns: false if it had expired.
  static func stopTimer() -> Bool {
    setTimer(itimerval())
    defer { timeLimit.clear() }
    interrupt.clear(.timeLimit)
    return !timeLimit.isSet
  }

  /// Starts the `--timeout` timer, which interrupts the run after `seconds`.
  static func startTimer(seconds: Double) {
    handle(SIGALRM) { _ in
      Signals.timeLimit.set()
      Signals.interrupt.set(.timeLimit)
      TerminalSignals.wake()
    }
    let whole = Int(seconds)
    let rest = max(1, Int((seconds - Double(whole)) * 1_000_000))
    // Repeat every 100 ms, to interrupt a wait that begins just after the first signal.
    setTimer(
      itimerval(
        it_interval: timeval(tv_sec: 0, tv_usec: 100_000),
        it_value: timeval(tv_sec: whole, tv_usec: suseconds_t(rest))))
  }

  private static func setTimer(_ value: itimerval) {
    var timer = value
    setitimer(SystemConstant.realTimer, &timer, nil)
  }
}
