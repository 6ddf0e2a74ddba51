import EngineAPI
import Rendering

/// Shows the progress of a long script on standard error, if that is a terminal.
public struct Progress {
  /// The delay before progress appears, so that short scripts show none.
  public static let delayNanoseconds: UInt64 = 1_000_000_000
  private static let intervalNanoseconds: UInt64 = 250_000_000
  /// The number of lines between reads of the clock.
  private static let stride = 1024

  private let stopwatch: any TimeSource
  private let width: Int
  private let start: UInt64
  private var nextShown: UInt64
  private var isShown = false
  private var countdown = Progress.stride

  public init(stopwatch: any TimeSource, width: Int) {
    self.stopwatch = stopwatch
    self.width = width
    start = stopwatch.monotonicNanoseconds
    nextShown = start + Self.delayNanoseconds
  }

  /// - Returns: the updated progress line, or nil if no update is due.
  mutating func text(_ label: String, done: Int, of total: Int?) -> String? {
    countdown -= 1
    guard countdown <= 0 else { return nil }
    countdown = Self.stride
    let now = stopwatch.monotonicNanoseconds
    guard now >= nextShown else { return nil }
    nextShown = now + Self.intervalNanoseconds
    isShown = true
    let line = ProgressLine.text(
      label, done: done, of: total, elapsedNanoseconds: now - start, width: width - 1)
    return "\r\(TerminalText.escaped(line, keepsColors: false))\u{1B}[K"
  }

  /// Returns the text that erases the line, or nil if none was shown.
  mutating func end() -> String? {
    defer { isShown = false }
    return isShown ? "\r\u{1B}[K" : nil
  }
}
