import EngineAPI
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif
import Rendering
import Shell

/// `\view … --live`: a view on the alternate screen, redrawn where it changes, until a key is
/// pressed.
///
/// What ended or came in meanwhile stands below the view, and above the prompt afterwards.
struct LiveView {
  /// Four frames a second at most.
  private static let intervalMilliseconds: Int32 = 250

  /// So many of the newest messages stand below the view.
  private static let newsShownMax = 3
  /// Older ones are forgotten.
  private static let newsMax = 1000

  private let console: Console

  init(_ console: Console) { self.console = console }

  func run(frame: () -> [String]) {
    guard TerminalState.isUsed else {
      for line in frame() { console.output.write(line + "\n") }
      return
    }
    CrashReport.isOnAlternateScreen = true
    defer { CrashReport.isOnAlternateScreen = false }
    console.output.write(controls: "\u{1B}[?1049h\u{1B}[?25l")
    let saved = enterRawMode()
    let news = draw(frame)
    if var saved { tcsetattr(STDIN_FILENO, TCSAFLUSH, &saved) }
    console.output.write(controls: "\u{1B}[?25h\u{1B}[?1049l")
    for line in news { console.output.write(line + "\n") }
    console.output.flush()
  }

  /// - Returns: what came in meanwhile.
  private func draw(_ frame: () -> [String]) -> [String] {
    var shown: [String] = []
    var drawnSize = TerminalState.size(of: STDOUT_FILENO)
    var news: [String] = []
    repeat {
      news = (news + console.takeIdleLines()).suffix(Self.newsMax)
      let size = TerminalState.size(of: STDOUT_FILENO)
      if size != drawnSize {
        console.presentation.fit(width: size.width, height: size.height)
        console.output.write(controls: "\u{1B}[2J")
        (shown, drawnSize) = ([], size)
      }
      let below =
        news.suffix(Self.newsShownMax).map { TextWidth.fitting($0, columns: size.width) }
        + ["", "any key goes back"]
      // The last row is the cursor's.
      let lines = frame().prefix(max(1, size.height - 1 - below.count)) + below
      console.output.write(controls: FrameDiff.redraw(from: shown, to: Array(lines)))
      console.output.flush()
      shown = Array(lines)
    } while !waitForKey() && !Signals.interrupt.isSet
    return news
  }

  private func waitForKey() -> Bool {
    var input = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    guard poll(&input, 1, Self.intervalMilliseconds) > 0 else { return false }
    var byte: UInt8 = 0
    _ = read(STDIN_FILENO, &byte, 1)
    return true
  }

  /// Keys arrive at once and are not shown.
  /// - Returns: what has to be set again; nil if this is no terminal.
  private func enterRawMode() -> termios? {
    var state = termios()
    guard tcgetattr(STDIN_FILENO, &state) == 0 else { return nil }
    let saved = state
    state.c_lflag &= ~tcflag_t(ICANON | ECHO)
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &state)
    return saved
  }
}
