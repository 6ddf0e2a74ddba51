import Foundation

/// A regular expression that ignores case. Swift's own are too slow for whole test suites.
public struct TextPattern: ExpressibleByStringInterpolation, Sendable {
  private let expression: NSRegularExpression

  public init(stringLiteral pattern: String) {
    do {
      expression = try NSRegularExpression(
        pattern: pattern, options: [.caseInsensitive, .dotMatchesLineSeparators])
    } catch { preconditionFailure("invalid pattern: \(pattern)") }
  }

  /// Matches any of the alternatives.
  public static func any(_ patterns: String...) -> TextPattern {
    TextPattern(stringLiteral: patterns.joined(separator: "|"))
  }

  /// Whether the pattern occurs anywhere in the text.
  public func matches(_ text: String) -> Bool {
    expression.firstMatch(in: text, range: NSRange(0..<text.utf16.count)) != nil
  }

  /// The matching parts of the text, in order.
  public func allMatches(in text: String) -> [String] {
    let source = NSString(string: text)
    return expression.matches(in: text, range: NSRange(0..<source.length)).map {
      source.substring(with: $0.range)
    }
  }
}
