/// The result of judging an answer.
enum Verdict: Equatable {
  case passed
  /// The answer cannot be judged until a transaction ends.
  case pending(String)
  /// - Parameter evidence: statements and output, which are shown below the reason.
  case failed(String, evidence: [String] = [])

  private static let evidenceLineCountMax = 8

  var reason: String? {
    switch self {
    case .passed: nil
    case .pending(let reason), .failed(let reason, _): reason
    }
  }

  /// A failure that says what was expected and shows what was found.
  static func mismatch(_ check: Exercise.Check, found output: [String]) -> Verdict {
    let rows = check.tests.flatMap { test -> [String] in
      switch test {
      case .rows(let rows): rows
      case .line(let line, isPresent: true) where line != "...": [line]
      default: []
      }
    }
    let fallback = rows.isEmpty ? "a different result." : "`\(rows.joined(separator: "`, `"))`."
    let shown = output.verdicts.isEmpty ? output : output.verdicts
    return .failed(
      "Expected: \(check.want ?? fallback) Found:", evidence: check.input.lines + excerpt(shown))
  }

  static func excerpt(_ lines: [String]) -> [String] {
    guard lines.count > evidenceLineCountMax + 1 else { return lines }
    return lines.prefix(evidenceLineCountMax) + ["… \(lines.count - evidenceLineCountMax) more"]
  }
}
