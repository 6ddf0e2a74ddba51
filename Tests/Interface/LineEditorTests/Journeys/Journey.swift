import TestKit
import Testing

/// An end-to-end scenario: user input at the prompt and the expected screen contents.
struct Journey: CustomTestStringConvertible, Sendable {
  var name: String
  var columns = 60
  var rows = 16
  var environment: [String: String] = [:]
  /// The initial lines of the history file.
  var history: [String] = []
  var backgroundResponse: String?
  var steps: [Step]

  var testDescription: String { name }

  enum Step: Sendable {
    case type(String)
    case paste(String)
    case resize(columns: Int, rows: Int)
    /// Expects the text somewhere on the screen.
    case see(String)
    /// Expects the text to be absent once the screen is stable.
    case absent(String)
    /// Expects the cursor's row, with `▏` at the cursor.
    case cursor(String)
    /// Expects these rows from the top, and the remaining rows to be empty.
    case screen([String])
    /// Expects the output, including scrollback, to end with these lines.
    case transcript([String])
    case style(String, String)
    case exit(Int32)
  }
}

enum Key {
  static let up = "\u{1B}[A"
  static let down = "\u{1B}[B"
  static let right = "\u{1B}[C"
  static let left = "\u{1B}[D"
  static let home = "\u{1B}[1~"
  static let end = "\u{1B}[F"
  static let altEnter = "\u{1B}\r"
  static func ctrl(_ letter: Character) -> String {
    String(Unicode.Scalar(UInt8((letter.asciiValue ?? 0x40) & 0x1F)))
  }
}
