import EngineAPI
import Rendering
import Shell

/// The learner's screen: a pager that pauses before unread text scrolls away.
public final class Page {
  private struct Line {
    /// One line, or several that appear together; nil for room that the footer needs.
    var text: String?
    var rowsNeeded = 0
    var isFeedback = false
  }

  private let output: any TextOutput
  /// Clears the screen; does nothing if the output is not a terminal.
  private let clear: () -> Void
  /// Lines that are held back until the next key press.
  private var pendingLines: ArraySlice<Line> = []
  private var rowsShown = 0
  private var showsFeedback = false
  /// Whether the output ends with a blank line, so that the next block needs no separator.
  private(set) var endsWithBlank = true
  /// The number of rows that may be written between key presses; nil disables paging.
  public var rowsMax: Int?
  public var width: Int
  /// The text since the page began, for a screen that opens in the middle of a step.
  public private(set) var shownLines: [String] = []
  /// Called with each step's console before the step's views are watched.
  public var attach: (Console) -> Void = { _ in }
  /// Called with true when a lesson that names its panes begins, and with false for other pages.
  public var usePanes: (Bool) -> Void = { _ in }
  /// Called when the panes have changed, so that ``width`` and ``rowsMax`` can follow.
  public var refit: () -> Void = {}

  public init(
    _ output: any TextOutput, width: Int, rowsMax: Int?, clear: @escaping () -> Void = {}
  ) {
    self.output = output
    self.width = width
    self.rowsMax = rowsMax
    self.clear = clear
  }

  /// Whether lines are still held back for the learner to read.
  var hasMore: Bool { !pendingLines.isEmpty }

  /// Clears the screen and starts a new page.
  func begin() {
    (pendingLines, shownLines) = ([], [])
    rowsShown = 0
    endsWithBlank = true
    clear()
  }

  /// - Parameter isUnbroken: whether the lines must appear together.
  func show(_ lines: [String], isUnbroken: Bool = false) {
    guard !lines.isEmpty else { return }
    let texts = isUnbroken ? [lines.joined(separator: "\n")] : lines
    pendingLines += texts.map { Line(text: $0, isFeedback: showsFeedback) }
    writePendingLines()
  }

  /// What is shown meanwhile is about one answer. Its unread part goes when the next is typed.
  func showFeedback(_ show: () throws(EngineError) -> Void) throws(EngineError) {
    showsFeedback = true
    defer { showsFeedback = false }
    try show()
  }

  /// Shows lines, and any that are held back, without pausing.
  func showAtOnce(_ lines: [String]) {
    let limit = rowsMax
    rowsMax = limit.map { _ in .max }
    show(lines)
    (rowsMax, rowsShown) = (limit, 0)
    output.flush()
  }

  /// Pauses if a footer with this many extra rows would push unread text off the screen.
  func reserve(rows: Int) {
    guard rows > 0 else { return }
    pendingLines.append(Line(rowsNeeded: rows))
    writePendingLines()
  }

  /// Shows more lines after a key press, which marks the screen as read.
  /// - Parameter isTyped: whether the learner typed a line, which is now on the screen.
  func resume(isTyped: Bool) {
    rowsShown = 0
    if isTyped {
      endsWithBlank = false
      pendingLines.removeAll(where: \.isFeedback)
    }
    writePendingLines()
  }

  private func writePendingLines() {
    while let line = pendingLines.first {
      let texts = line.text.map(LessonParser.lines) ?? []
      let rows = texts.reduce(line.rowsNeeded) { $0 + self.rows(of: $1) }
      // A blank line can take the row that would separate the footer.
      if let rowsMax, rowsShown > 0, rowsShown + rows > rowsMax, line.text != "" { return }
      for text in texts where !text.isEmpty || !endsWithBlank || rowsMax == nil {
        output.write(text + "\n")
        shownLines.append(text)
        rowsShown += self.rows(of: text)
        endsWithBlank = text.isEmpty
      }
      pendingLines.removeFirst()
    }
  }

  /// The number of screen rows that a line takes.
  private func rows(of line: String) -> Int {
    max(
      Canvas.rowCount(ofColored: [line], columns: width),
      (TextWidth.columns(of: line.withoutColors) + width - 1) / max(1, width))
  }
}
