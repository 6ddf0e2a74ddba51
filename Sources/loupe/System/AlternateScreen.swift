import LineEditor
import POSIX

/// The terminal's alternate screen, with mouse reports on and line wrapping off.
///
/// ``leave()`` is safe in a signal handler, and every way of ending or stopping the process calls
/// it: a normal exit, Ctrl-Z, Ctrl-\, SIGTERM, SIGHUP and a crash.
enum AlternateScreen {
  // Only the main thread sets this, because the other threads block all signals.
  nonisolated(unsafe) private static var isShown = false

  static func enter() {
    guard !isShown else { return }
    // In the background, this stops the process before it draws on the shell's screen.
    stopEcho()
    isShown = true
    for number in [SIGTSTP, SIGQUIT] { listen(to: number) }
    put("\u{1B}[?1049h\u{1B}[?7l\u{1B}[?1000h\u{1B}[?1006h")
  }

  /// Leaves the alternate screen, and restores the terminal modes because echo is off while a
  /// statement runs.
  /// - Returns: whether the alternate screen was shown.
  @discardableResult
  static func leave() -> Bool {
    guard isShown else { return false }
    isShown = false
    put("\u{1B}[?2026l\u{1B}[?2004l\u{1B}[?1006l\u{1B}[?1000l")
    put("\u{1B}[0m\u{1B}[?7h\u{1B}[?25h\u{1B}[?1049l")
    TerminalSignals.restoreTerminal()
    return true
  }

  /// Stops the terminal from printing keys that are typed while a statement runs.
  static func stopEcho() {
    var modes = termios()
    guard tcgetattr(STDIN_FILENO, &modes) == 0 else { return }
    modes.c_lflag &= ~tcflag_t(ECHO)
    tcsetattr(STDIN_FILENO, TCSANOW, &modes)
  }

  private static func listen(to number: Int32) {
    Signals.handle(number, flags: SA_RESTART | SA_NODEFER) { number in
      let (savedError, wasShown) = (errno, AlternateScreen.leave())
      signal(number, SIG_DFL)
      raise(number)
      if wasShown { AlternateScreen.enter() }
      errno = savedError
    }
  }

  private static func put(_ text: StaticString) {
    _ = systemWrite(STDOUT_FILENO, text.utf8Start, text.utf8CodeUnitCount)
  }
}
