import EngineAPI
import Rendering
import Shell

/// The learner's screen: a pager that pauses before unread text scrolls away.
public final class Page {
  private let output: any TextOutput
  /// Clears the screen; does nothing if the output is not a terminal.
  private let clear: () -> Void
  /// Lines that are held back until the next key press.
  private var pendingLines: ArraySlice<String> = []
  private var rowsShown = 0
  /// Whether the output ends with a blank line, so that the next block needs no separator.
  private(set) var endsWithBlank = true
  /// The number of rows that may be written between key presses; nil disables paging.
  public var rowsMax: Int?
  public var width: Int
  /// The text since the page began, for a screen that opens in the middle of a step.
  public private(set) var shownLines: [String] = []
  /// Called with each step's console before the step's views are watched.
  public var attach: (Console) -> Void = { _ in }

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

  func show(_ lines: [String]) {
    pendingLines += lines
    writePendingLines()
  }

  /// Shows more lines after a key press, which marks the screen as read.
  /// - Parameter isTyped: whether the learner typed a line, which is now on the screen.
  func resume(isTyped: Bool) {
    rowsShown = 0
    if isTyped { endsWithBlank = false }
    writePendingLines()
  }

  private func writePendingLines() {
    while let line = pendingLines.first {
      let rows = rows(of: line)
      if let rowsMax, rowsShown > 0, rowsShown + rows > rowsMax {
        // Do not wait for a key if only blank lines remain.
        if pendingLines.allSatisfy(\.isEmpty) { pendingLines = [] }
        return
      }
      output.write(line + "\n")
      shownLines.append(line)
      rowsShown += rows
      endsWithBlank = line.isEmpty
      pendingLines.removeFirst()
    }
  }

  /// The number of screen rows that a line takes.
  private func rows(of line: String) -> Int {
    max(1, (TextWidth.columns(of: line.withoutColors) + width - 1) / max(1, width))
  }
}
