import EngineAPI
import LineEditor
import POSIX
import Rendering
import Shell

/// Shows a ``Screen`` on the terminal, and connects it to the line editor.
///
/// While the screen is open, standard output and standard error are redirected to its transcript. A
/// frame is painted only after an event: a key, a statement, a signal, or idle work that was due.
final class ScreenTerminal: EditorSurface {
  /// The minimum interval between frames that are not triggered by a key press.
  private static let frameMilliseconds = 40
  private static let loadFrameMilliseconds = 100

  let screen: Screen
  private let streams: [DescriptorOutput]
  /// Writes directly to the terminal, bypassing the transcript.
  private let terminal = DescriptorOutput(STDOUT_FILENO)
  private var painted: Canvas?
  private var paintedNanoseconds: UInt64 = 0
  /// When the panes were last read, and how long it took to read and paint them.
  private var refreshed: (atNanoseconds: UInt64, costNanoseconds: UInt64) = (0, 0)
  private var commandStartNanoseconds: UInt64 = 0
  /// Nil while a statement runs.
  private var prompt: PromptRows?
  /// The lines of the statement that has just been entered.
  private var entered: [String] = []
  private var seenSignalCount = 0
  /// The engines may have changed since the panes were read.
  private var isStale = false
  /// Returns the lines that a screen starts with when it opens.
  var firstLines: () -> [String] = { [] }

  /// - Parameter streams: standard output, and standard error if that is the terminal.
  init(_ console: Console, streams: [DescriptorOutput]) {
    let size = TerminalState.size(of: STDOUT_FILENO)
    screen = Screen(console, rows: size.height, columns: size.width)
    self.streams = streams
    screen.didToggle = { [unowned self] in screen.isOpen ? enter() : leave() }
  }

  private func enter() {
    for stream in streams {
      stream.flush()
      stream.redirect = { [unowned self] bytes in
        screen.scrollback.write(bytes)
        if prompt == nil, millisecondsToFrame == 0 { paint() }
      }
    }
    for line in firstLines() { screen.scrollback.append(line) }
    prompt = nil
    painted = nil
    isStale = true
    paintedNanoseconds = SystemClock().monotonicNanoseconds
    fitToWindow()
    AlternateScreen.enter()
  }

  private func leave() {
    for stream in streams {
      stream.flush()
      stream.redirect = nil
    }
    AlternateScreen.leave()
    for line in screen.scrollback.take(columns: screen.size.columns) {
      terminal.write(unescaped: line + "\n")
    }
    terminal.flush()
  }

  /// Hands the terminal to another program, such as the pager, while `work` runs.
  func whileSuspended(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    let wasShown = AlternateScreen.leave()
    defer {
      if wasShown { AlternateScreen.enter() }
      painted = nil
    }
    try work()
  }

  // Statements and idle work.

  /// Echoes the entered statement, runs it, and refreshes the panes.
  /// - Parameter text: nil if the entry was canceled.
  func run(_ text: String?, _ work: () -> Void) {
    if screen.isOpen {
      AlternateScreen.stopEcho()
      screen.begin(text ?? "", shownAs: text.map(screen.echoes) == false ? [] : entered)
      entered = []
      prompt = nil
      paint()
    }
    let start = SystemClock().monotonicNanoseconds
    commandStartNanoseconds = start
    screen.suspendLoad()
    screen.perform(work)
    screen.resumeLoad()
    guard screen.isOpen else { return }
    // The progress line of a long statement has been written over the key line.
    if SystemClock().monotonicNanoseconds - start > 900_000_000 { painted = nil }
    isStale = true
  }

  /// Refreshes the panes if the engines may have changed. Called before the prompt waits for keys.
  func refresh() {
    guard screen.isOpen else { return }
    for stream in streams { stream.flush() }
    fitToWindow()
    screen.refresh()
    isStale = false
  }

  /// Extends the prompt's idle work with time playback and repainting.
  func extending(_ idle: IdleWork) -> IdleWork {
    IdleWork(
      delayMilliseconds: { [self] in
        let frame = screen.isOpen && isStale ? millisecondsToRefresh : screen.millisecondsToRefresh
        return [idle.delayMilliseconds(), screen.millisecondsToTick, frame].compactMap { $0 }.min()
      },
      lines: { [self] in
        screen.tick()
        let lines = idle.lines()
        guard screen.isOpen else { return lines }
        for line in lines { screen.scrollback.append(line) }
        repaintIfDue()
        return []
      })
  }

  /// Shows the engines' state, but not more often than the frame rate. Must not be called while an
  /// engine runs a statement.
  func repaintIfDue() {
    isStale = true
    guard screen.isOpen, millisecondsToRefresh == 0 else { return }
    let start = SystemClock().monotonicNanoseconds
    refresh()
    paint()
    refreshed = (paintedNanoseconds, paintedNanoseconds - start)
  }

  /// Keeps the panes moving between the statements of an import or a script, unless it is short.
  func repaintDuringCommand() {
    guard screen.isOpen, commandStartNanoseconds > 0 else { return }
    let last = max(commandStartNanoseconds, refreshed.atNanoseconds)
    let interval = max(200_000_000, 10 * refreshed.costNanoseconds)
    if SystemClock().monotonicNanoseconds - last >= interval { repaintIfDue() }
  }

  /// Keeps the panes of real servers moving while a statement waits for one.
  func repaintServerPanes() {
    let start = SystemClock().monotonicNanoseconds
    let last = max(commandStartNanoseconds, refreshed.atNanoseconds)
    guard screen.isOpen, prompt == nil,
      start - last >= max(200_000_000, 10 * refreshed.costNanoseconds)
    else { return }
    screen.refreshServerPanes()
    paint()
    refreshed = (paintedNanoseconds, paintedNanoseconds - start)
  }

  /// Waits inside a command such as `\watch`, while the panes and a load keep moving.
  func wait(_ milliseconds: Int, using sleep: (Int) -> Void) {
    repaintIfDue()
    guard screen.isPlayingLoad else { return sleep(milliseconds) }
    defer { screen.suspendLoad() }
    func now() -> Int { Int(SystemClock().monotonicNanoseconds / 1_000_000) }
    let start = now()
    repeat {
      let delay = min(milliseconds - (now() - start), screen.millisecondsToTick ?? .max)
      if delay > 0 { sleep(delay) }
      guard !Signals.interrupt.isSet else { return }
      screen.tick()
      repaintIfDue()
    } while now() - start < milliseconds
  }

  /// Shows the clients' requests while a statement that was typed at the prompt is paused.
  func repaintRequestsIfDue() {
    guard prompt == nil, millisecondsToFrame == 0, screen.millisecondsToRefresh != nil else {
      return
    }
    screen.refreshRequests()
    paint()
  }

  /// Keys and output paint without reading the panes, so they must not delay this. Under a load,
  /// frames take at most a fifth of the time.
  private var millisecondsToRefresh: Int {
    let elapsed = (SystemClock().monotonicNanoseconds - refreshed.atNanoseconds) / 1_000_000
    let interval =
      screen.isPlayingLoad
      ? max(Self.loadFrameMilliseconds, Int(clamping: 4 * refreshed.costNanoseconds / 1_000_000))
      : screen.requestFrameMilliseconds ?? Self.frameMilliseconds
    return max(0, interval - Int(clamping: elapsed))
  }

  private var millisecondsToFrame: Int {
    let elapsed = (SystemClock().monotonicNanoseconds - paintedNanoseconds) / 1_000_000
    let interval = screen.requestFrameMilliseconds ?? Self.frameMilliseconds
    return max(0, interval - Int(clamping: elapsed))
  }

  // Painting.

  func fitToWindow() {
    let size = TerminalState.size(of: STDOUT_FILENO)
    screen.resize(rows: size.height, columns: size.width)
    let signalCount = TerminalSignals.resizeCount + TerminalSignals.continuationCount
    if signalCount != seenSignalCount {
      seenSignalCount = signalCount
      painted = nil
      isStale = true
    }
  }

  private func paint() {
    fitToWindow()
    var canvas = screen.draw(prompt)
    if prompt == nil { canvas.cursor = (canvas.area.rows - 1, 0) }
    terminal.write(unescaped: canvas.controls(replacing: painted))
    terminal.flush()
    painted = canvas
    paintedNanoseconds = SystemClock().monotonicNanoseconds
  }

  // The editor's surface.

  var isOpen: Bool { screen.isOpen }

  var promptSize: TerminalSize {
    fitToWindow()
    let area = screen.promptArea
    return TerminalSize(columns: max(1, area.columns), rows: max(1, area.rows))
  }

  func show(_ prompt: PromptRows) {
    self.prompt = prompt
    paint()
  }

  func finish(_ lines: [String]) { entered = lines }

  func respond(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse {
    screen.respond(to: key, isLineEmpty: isLineEmpty)
  }

  func invalidate() { painted = nil }
}

extension ScreenTerminal? {
  /// Runs `work` directly if there is no screen.
  func run(_ text: String?, _ work: () -> Void) {
    if let self { self.run(text, work) } else { work() }
  }
}
