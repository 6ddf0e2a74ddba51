/// The result of judging an answer.
enum Verdict: Equatable {
  case passed
  /// The answer cannot be judged until a transaction ends.
  case pending(String)
  /// - Parameter evidence: statements and output, which are shown below the reason.
  case failed(String, evidence: [String] = [])
  /// The goal has not been reached, but the learner may be on the way.
  /// - Parameter details: a check and its output. Only authors see them, because they may contain
  ///   the answer.
  case unmet(String, evidence: [String] = [], details: [String] = [])

  private static let evidenceLineCountMax = 8

  var isFailure: Bool { if case .failed = self { true } else { false } }
  var isPending: Bool { if case .pending = self { true } else { false } }

  var reason: String? {
    switch self {
    case .passed: nil
    case .pending(let reason), .failed(let reason, _), .unmet(let reason, _, _): reason
    }
  }

  var evidence: [String] {
    switch self {
    case .passed, .pending: []
    case .failed(_, let evidence), .unmet(_, let evidence, _): evidence
    }
  }

  /// The whole explanation, for an author or a teacher.
  var lines: [String] {
    let shown =
      if case .unmet(_, _, let details) = self, !details.isEmpty { details } else { evidence }
    return (reason.map { [$0] } ?? []) + shown.map { "  \($0)" }
  }

  /// A failed check. The learner sees an error's message, and the guarantees that were violated.
  /// - Parameter showsValues: whether they also see a few rows that differ from the expected ones.
  static func mismatch(
    _ check: Exercise.Check, found output: [String], error: String?, showsValues: Bool
  ) -> Verdict {
    let rows = output.resultRows
    let comparesRows = check.tests.contains { if case .rows = $0 { true } else { false } }
    // A bare truth value says no more than the goal.
    let hasValues =
      showsValues && comparesRows && error == nil && !check.input.isCommand && rows.count <= 6
      && !rows.contains { ["t", "f", "true", "false", "TRUE", "FALSE"].contains($0) }
    let found = rows.isEmpty ? ["no rows"] : rows
    let values = zip(0..., found).map { ($0 == 0 ? "Found: " : "       ") + $1 }
    let goal = check.want.map { "Expected: \($0)" }
    let message = error?.split(whereSeparator: \.isNewline).first?.replacing("`", with: "'")
    return .unmet(
      (goal ?? "The result is not the one that the exercise asks for.")
        + (message.map { " The check failed with an error: `\($0)`." } ?? ""),
      evidence: hasValues ? values : excerpt(output.verdicts.filter { $0.contains("violated") }),
      details: check.input.lines + excerpt(output.verdicts.isEmpty ? output : output.verdicts))
  }

  static func excerpt(_ lines: [String]) -> [String] {
    guard lines.count > evidenceLineCountMax + 1 else { return lines }
    return lines.prefix(evidenceLineCountMax) + ["… \(lines.count - evidenceLineCountMax) more"]
  }
}
