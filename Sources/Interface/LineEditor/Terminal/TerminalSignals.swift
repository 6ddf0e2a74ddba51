import POSIX
import Synchronization

/// Handles the terminal signals SIGWINCH (resize) and SIGCONT (resume after a stop).
///
/// The handlers only increment a counter and write a byte to a self-pipe, which wakes up any wait.
public enum TerminalSignals {
  private static let resizes = Atomic<Int>(0)
  private static let continuations = Atomic<Int>(0)
  private static let readEnd = Atomic<Int32>(-1)
  private static let writeEnd = Atomic<Int32>(-1)
  /// The modes of the terminal on standard input when ``install()`` was called.
  private static let modes = Mutex<termios?>(nil)

  /// Installs the signal handlers. Further calls do nothing.
  public static func install() {
    guard readEnd.load(ordering: .relaxed) < 0 else { return }
    var ends: [Int32] = [-1, -1]
    guard pipe(&ends) == 0 else { return }
    var found = termios()
    if tcgetattr(0, &found) == 0 {
      let found = found
      modes.withLock { $0 = found }
    }
    for end in ends {
      _ = fcntl(end, F_SETFL, O_NONBLOCK)
      _ = fcntl(end, F_SETFD, FD_CLOEXEC)
    }
    // Initialize the lazy counters now, so that a signal handler never has to.
    resizes.store(0, ordering: .relaxed)
    continuations.store(0, ordering: .relaxed)
    writeEnd.store(ends[1], ordering: .relaxed)
    readEnd.store(ends[0], ordering: .relaxed)
    _ = signal(SIGWINCH) { _ in TerminalSignals.count(TerminalSignals.resizes) }
    _ = signal(SIGCONT) { _ in TerminalSignals.count(TerminalSignals.continuations) }
  }

  /// Restores the original terminal modes, from a signal handler that ends the process. The lock is
  /// free, because it is held only while ``install()`` runs.
  public static func restoreTerminal() {
    _ = modes.withLockIfAvailable { modes in
      if var modes { tcsetattr(0, TCSANOW, &modes) }
    }
  }

  /// The number of terminal resizes so far. Compare it with an earlier value to detect one.
  public static var resizeCount: Int { resizes.load(ordering: .relaxed) }

  /// The number of times that the process was continued after a stop.
  public static var continuationCount: Int { continuations.load(ordering: .relaxed) }

  /// The read end of the self-pipe, which is readable after a signal; -1 before ``install()``.
  static var descriptor: Int32 { readEnd.load(ordering: .relaxed) }

  /// Drains the self-pipe.
  static func acknowledge() {
    var bytes = [UInt8](repeating: 0, count: 64)
    let end = descriptor
    guard end >= 0 else { return }
    while read(end, &bytes, bytes.count) > 0 {}
  }

  /// Sends SIGTSTP to the process group, as Ctrl-Z does.
  static func stopProcessGroup() { kill(0, SIGTSTP) }

  private static func count(_ counter: borrowing Atomic<Int>) {
    counter.add(1, ordering: .relaxed)
    wake()
  }

  /// Waits for ``wake()``, a signal or the timeout. Requires ``install()``.
  /// - Parameters:
  ///   - milliseconds: the timeout; nil to wait indefinitely.
  ///   - other: a descriptor that also ends the wait when it becomes readable.
  public static func waitForWakeup(milliseconds: Int?, or other: Int32 = -1) {
    var polled = [descriptor, other].map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    poll(&polled, 2, Int32(clamping: milliseconds ?? -1))
    if polled[0].revents != 0 { acknowledge() }
  }

  /// Interrupts the current or the next wait for input. It is safe in any thread and in signal
  /// handlers.
  public static func wake() {
    let end = writeEnd.load(ordering: .relaxed)
    guard end >= 0 else { return }
    let saved = errno
    var byte: UInt8 = 1
    _ = write(end, &byte, 1)
    errno = saved
  }
}
