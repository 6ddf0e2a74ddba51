import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import LineEditor

/// What the system may interrupt a run with.
///
/// | signal | effect |
/// | --- | --- |
/// | SIGINT (Ctrl-C) | what runs stops; at the prompt the line is dropped |
/// | SIGTERM, SIGHUP | what runs stops, all is saved, the process ends with 128 + the number |
/// | a second of them | the process ends at once, but the terminal is as it was |
/// | SIGALRM (`--timeout`) | what runs stops, and the process ends |
/// | SIGSEGV, SIGILL and other faults | see ``CrashReport`` |
/// | SIGPIPE, SIGXFSZ | nothing: the write that caused them answers with an error |
///
/// A handler does no more than set a flag and wake the prompt. The flags are the process's own:
/// there is one terminal.
enum Signals {
  /// Set by Ctrl-C, and for good when the process is to end.
  static let interrupt = InterruptFlag()
  /// Set by Ctrl-C for good, for those who end then and run statements of others meanwhile.
  static let farewell = InterruptFlag()
  /// Set when the time given by `--timeout` is over.
  static let timeLimit = InterruptFlag()
  /// Set when a child process may have ended.
  static let childChanged = InterruptFlag()
  private static let termination = InterruptFlag()
  private static let hangUp = InterruptFlag()

  /// The exit status that a signal has asked for; nil if none has.
  static var endingStatus: Int32? {
    termination.isSet ? 128 + SIGTERM : hangUp.isSet ? 128 + SIGHUP : nil
  }

  static func install() {
    // A handler must not be the first to touch a flag, which would create it.
    interrupt.clear()
    timeLimit.clear()
    farewell.clear()
    termination.clear()
    hangUp.clear()
    // A child process inherits an ignored signal, but not a handler.
    for number in [SIGPIPE, SIGXFSZ] where !isIgnored(number) {
      handle(number, flags: SA_RESTART) { _ in }
    }
    // Whoever started this may have blocked them, and a mask is inherited.
    var listened = sigset_t()
    sigemptyset(&listened)
    for number in [SIGINT, SIGALRM, SIGTERM, SIGHUP, SIGVTALRM, SIGCHLD] {
      sigaddset(&listened, number)
    }
    sigprocmask(SIG_UNBLOCK, &listened, nil)
    handle(SIGINT) { _ in
      Signals.interrupt.set()
      Signals.farewell.set()
      TerminalSignals.wake()
    }
    // Only a statement that runs is to notice: what reads or writes meanwhile goes on.
    handle(SIGVTALRM, flags: SA_RESTART) { _ in Signals.interrupt.set(.statementTimeout) }
    handle(SIGTERM) { _ in Signals.end(Signals.termination) }
    // `nohup` has it ignored, and so it stays.
    if !isIgnored(SIGHUP) { handle(SIGHUP) { _ in Signals.end(Signals.hangUp) } }
  }

  /// The end of a program that was started ends a rest.
  static func wakeWhenChildEnds() {
    childChanged.set()
    handle(SIGCHLD) { _ in
      Signals.childChanged.set()
      TerminalSignals.wake()
    }
  }

  /// Delays Ctrl-C until `work` has ended.
  static func withCtrlCBlocked(_ work: () -> Void) {
    var (blocked, before) = (sigset_t(), sigset_t())
    sigemptyset(&blocked)
    sigaddset(&blocked, SIGINT)
    sigprocmask(SIG_BLOCK, &blocked, &before)
    work()
    sigprocmask(SIG_SETMASK, &before, nil)
  }

  private static func end(_ asked: InterruptFlag) {
    if let status = endingStatus {
      AlternateScreen.leave()
      TerminalSignals.restoreTerminal()
      _exit(status)
    }
    asked.set()
    interrupt.set(.end)
    TerminalSignals.wake()
  }

  /// Without SA_RESTART: a read that waits comes back.
  /// - Returns: what handled the signal before.
  @discardableResult
  static func handle(
    _ number: Int32, flags: Int32 = 0, by handler: @convention(c) (Int32) -> Void
  ) -> sigaction {
    var (action, previous) = (sigaction(), sigaction())
    action.sa_flags = flags
    #if canImport(Glibc)
      action.__sigaction_handler.sa_handler = handler
    #else
      action.__sigaction_u.__sa_handler = handler
    #endif
    sigaction(number, &action, &previous)
    return previous
  }

  private static func isIgnored(_ number: Int32) -> Bool {
    var action = sigaction()
    sigaction(number, nil, &action)
    #if canImport(Glibc)
      let handler = action.__sigaction_handler.sa_handler
    #else
      let handler = action.__sigaction_u.__sa_handler
    #endif
    return unsafeBitCast(handler, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
  }

  /// Ends whatever runs after so many seconds.
  static func startTimer(seconds: Double) {
    handle(SIGALRM) { _ in
      Signals.timeLimit.set()
      Signals.interrupt.set(.timeLimit)
      TerminalSignals.wake()
    }
    let whole = Int(seconds)
    let rest = max(1, Int((seconds - Double(whole)) * 1_000_000))
    // Fires again each tenth of a second: a wait that began just after the first is ended too.
    var timer = itimerval(
      it_interval: timeval(tv_sec: 0, tv_usec: 100_000),
      it_value: timeval(tv_sec: whole, tv_usec: suseconds_t(rest)))
    #if canImport(Glibc)
      setitimer(__itimer_which_t(ITIMER_REAL.rawValue), &timer, nil)
    #else
      setitimer(ITIMER_REAL, &timer, nil)
    #endif
  }
}
