import EngineAPI
import POSIX
import Rendering
import Shell
import Sockets
import Synchronization

/// The progress line shown below a long-running statement:
///
///     running 12 s, 40,000 rows, Ctrl-C stops it
///
/// A background thread draws it, because the statement occupies the main thread. Any other output
/// first erases the line (``hide()``), and it stays hidden until the next statement, so it never
/// appears in the middle of a result.
final class ProgressIndicator: RunMeter, Sendable {
  /// Statements that finish within this time show no progress line.
  private static let delayNanoseconds: UInt64 = 1_000_000_000
  private static let intervalMilliseconds: Int32 = 250

  private struct State {
    var startNanoseconds: UInt64 = 0
    var rowCount = 0
    /// Whether the line may be drawn, because the cursor is at the start of an otherwise empty
    /// line.
    var canDraw = false
    var isShown = false
  }

  private let state = Mutex(State())

  /// Runs `work`, showing the progress line if it takes long.
  func showWhileRunning(_ work: () -> Void) {
    var ends: [Int32] = [-1, -1]
    // The line could not be erased from a redirected file or a dumb terminal.
    guard isatty(STDERR_FILENO) == 1, TerminalState.variable("TERM") != "dumb", pipe(&ends) == 0
    else { return work() }
    state.withLock { $0 = State() }
    begin()
    let thread = QuietThread { [self, end = ends[0]] in draw(until: end) }
    work()
    systemClose(ends[1])
    thread?.join()
    systemClose(ends[0])
    hide()
  }

  func begin() {
    state.withLock { state in
      guard !state.canDraw else { return }
      state.canDraw = true
      state.startNanoseconds = SystemClock().monotonicNanoseconds
      state.rowCount = 0
    }
  }

  func add(rowCount: Int) { state.withLock { $0.rowCount += rowCount } }

  /// Erases the progress line before other output is written.
  func hide() {
    state.withLock { state in
      if state.isShown { Self.write("\r\u{1B}[K") }
      state.isShown = false
      state.canDraw = false
    }
  }

  // The drawing thread.

  /// - Parameter end: the read end of a pipe whose write end is closed when the work finishes.
  private func draw(until end: Int32) {
    var end = pollfd(fd: end, events: Int16(POLLIN), revents: 0)
    while poll(&end, 1, Self.intervalMilliseconds) == 0 { draw() }
  }

  private func draw() {
    state.withLock { state in
      guard state.canDraw else { return }
      let elapsed = SystemClock().monotonicNanoseconds - state.startNanoseconds
      guard elapsed >= Self.delayNanoseconds else { return }
      state.isShown = true
      let text = ProgressLine.running(
        elapsedNanoseconds: elapsed, rowCount: state.rowCount,
        width: TerminalState.size(of: STDERR_FILENO).width - 1)
      Self.write("\r\(text)\u{1B}[K")
    }
  }

  private static func write(_ text: String) {
    let bytes = Array(text.utf8)
    _ = systemWrite(STDERR_FILENO, bytes, bytes.count)
  }
}
