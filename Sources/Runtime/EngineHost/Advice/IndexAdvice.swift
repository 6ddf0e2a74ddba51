import EngineAPI

/// The indexes that helped a statement on a copy, and what they saved.
package struct IndexAdvice: Equatable, Sendable {
  package var unit: String
  package var readCountBefore: Int?
  /// With all of ``indexes``; nil if there are none.
  package var readCountAfter: Int?
  package var indexes: [IndexCandidate] = []
  package var triedCount = 0
  /// The summaries of the candidates that would have exceeded the budget or the memory.
  package var untried: [String] = []
  /// Why the trial has ended early, as a clause.
  package var obstacle: String?
  package var premise: String?

  /// The statements that create the indexes.
  var statements: [String] {
    var seen: Set<String> = []
    return indexes.flatMap(\.statements).filter { seen.insert($0).inserted }
  }

  var conclusion: String? {
    guard let readCountBefore, let readCountAfter else { return nil }
    let subject =
      indexes.count == 1
      ? "this index" : indexes.count == 2 ? "both indexes" : "these \(indexes.count) indexes"
    return "with \(subject), the statement took \(counted(readCountAfter, unit)) instead of "
      + "\(readCountBefore)"
  }

  var lines: [String] {
    var lines: [String] = []
    if triedCount > 0 || !indexes.isEmpty {
      lines = ["● tried on a copy: \(counted(triedCount, "index", "indexes"))"]
      lines += premise.map { [$0] } ?? []
      lines += indexes.isEmpty ? ["none of the indexes tried helped enough"] : statements
      for caveat in indexes.compactMap(\.caveat) where !lines.contains(caveat) {
        lines.append(caveat)
      }
    }
    guard !untried.isEmpty else { return lines }
    let reason = obstacle ?? "that would take too long; \\prove tries without a limit"
    return lines + ["● not tried, because \(reason)"] + untried.map { "an index on \($0)" }
  }
}

/// `\why` with its trial of indexes. A measured fix replaces the engine's conclusion, which moves
/// into the body.
package struct AdvisedViewModel: ViewModel, CustomReflectable {
  private let base: any ViewModel
  private let advice: IndexAdvice

  package init(_ base: any ViewModel, _ advice: IndexAdvice) {
    (self.base, self.advice) = (base, advice)
  }

  package var claim: Claim? { advice.conclusion.map { Claim($0, .observation) } ?? base.claim }

  /// The JSON form has the engine's members, and `indexAdvice`.
  package var customMirror: Mirror {
    var children: [Mirror.Child] = []
    if case .object(let members) = JSON(reflecting: base) {
      children = members.map { ($0.name, $0.value) }
    }
    return Mirror(self, children: children + [("indexAdvice", advice)], displayStyle: .struct)
  }

  package func figure() -> Figure { adding(to: base.figure()) }

  private func adding(to figure: Figure) -> Figure {
    switch figure {
    case .panel(var panel):
      var lines = advice.lines
      if let conclusion = advice.conclusion {
        if !panel.consequence.isEmpty { lines.insert("● \(panel.consequence)", at: 0) }
        panel.consequence = conclusion
      }
      panel.body = .stack([panel.body] + lines.map { .text($0) })
      return .panel(panel)
    case .stack(let parts): return .stack(parts.prefix(1).map(adding) + parts.dropFirst())
    default: return figure
    }
  }

  package static func == (a: Self, b: Self) -> Bool { a.figure() == b.figure() }
}
