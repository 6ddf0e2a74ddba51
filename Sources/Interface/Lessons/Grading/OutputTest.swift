import EngineAPI
import RegularExpressions

/// A test of a statement's output, such as `== alice | 130`.
enum OutputTest: Equatable, Sendable {
  /// The output has exactly these rows.
  case rows([String])
  case line(String, isPresent: Bool)
  case match(TextPattern, isPresent: Bool)
  case unchanged
  /// Every checker verdict whose line contains this text must be "held".
  case holds(String)

  /// Whether it passes only if the output has some text.
  var requiresText: Bool {
    switch self {
    case .line(_, let isPresent), .match(_, let isPresent): isPresent
    case .rows, .unchanged, .holds: false
    }
  }

  /// - Parameter initial: the output when the exercise began.
  func passes(_ output: [String], initial: [String]?, inAnyOrder: Bool) -> Bool {
    switch self {
    case .rows(let rows):
      var captures = LinePattern.Captures()
      let expected = ExpectedOutput(rows, readsRanges: true)
      return inAnyOrder
        ? expected.matchesInAnyOrder(output.resultRows, &captures)
        : expected.matches(output.resultRows, &captures)
    case .line(let text, let isPresent):
      let expected = ExpectedOutput([text], readsRanges: true)
      return isPresent
        == output.contains { line in
          var captures = LinePattern.Captures()
          return expected.matches([line.collapsingWhitespace], &captures)
        }
    case .match(let pattern, let isPresent):
      let text = output.map(\.collapsingWhitespace).joined(separator: "\n")
      return pattern.matches(text) == isPresent
    case .unchanged:
      return inAnyOrder ? output.sorted() == initial?.sorted() : output == initial
    case .holds(let text):
      let verdicts = output.verdicts.filter { $0.contains(text) }
      return !verdicts.isEmpty && verdicts.allSatisfy { $0.contains(" held") }
    }
  }
}

/// A regular expression in a lesson.
struct TextPattern: Equatable, Sendable {
  let source: String
  private let compiled: PCREPattern

  /// - Returns: nil if the pattern is invalid.
  init?(_ source: String, ignoresCase: Bool = false) {
    guard let compiled = try? PCREPattern(source, .pcre, flags: ignoresCase ? "im" : "m") else {
      return nil
    }
    (self.source, self.compiled) = (source, compiled)
  }

  func matches(_ text: String) -> Bool { (try? compiled.hasMatch(in: text, budget: nil)) == true }

  static func == (left: Self, right: Self) -> Bool { left.source == right.source }
}

extension [String] {
  /// These lines of output without a table's header and row count, notices or padding.
  var resultRows: [String] {
    var rows: [String] = []
    for line in map(\.collapsingWhitespace) where !line.isEmpty {
      if line.count > 2, line.allSatisfy({ $0 == "-" || $0 == "+" }) {
        _ = rows.popLast()
      } else if !(line.hasPrefix("(") && (line.hasSuffix(" row)") || line.hasSuffix(" rows)"))),
        !line.hasPrefix("NOTICE: ")
      {
        rows.append(line)
      }
    }
    return rows
  }

  /// The rows of a checker's table of results. Unlike prose, they have padding between columns.
  var verdicts: [String] {
    let results = ["  held", "  violated", "  ✓ held", "  ✗ violated", "  ✗ VIOLATED", "  ? not"]
    return filter { results.contains(where: $0.contains) }.map(\.collapsingWhitespace)
  }
}

extension StringProtocol {
  /// Trimmed, with each run of whitespace replaced by one space.
  var collapsingWhitespace: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
