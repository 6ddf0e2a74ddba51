import SQLSyntax

/// Tracks the literals that the binder turns into parameters, so that all statements of the same
/// shape can share a plan.
final class LiteralSlots {
  /// How the binder used one literal.
  struct Slot {
    /// Whether the literal was bound as an expression. One used as syntax, such as the position in
    /// ORDER BY 1, must be identical in every statement that shares the plan.
    var isParameter = false
    var isNegated = false
  }

  private(set) var slots: [Slot]
  private let literals: [StatementShape.Literal]
  /// Literal indexes, keyed by end offset in the statement text.
  private let numbers: [Int32: Int]
  /// Set if a literal has two types, an unknown sign, or must equal another. No plan is shared.
  var isContradictory = false
  private var subqueries: [Expression] = []

  /// - Parameter kept: the one-based numbers of literals that must stay in the plan.
  init(_ literals: [StatementShape.Literal], keeping kept: Set<Int> = []) {
    self.literals = literals
    slots = literals.map { _ in Slot() }
    var numbers: [Int32: Int] = [:]
    for (number, literal) in literals.enumerated() where !kept.contains(number + 1) {
      numbers[Int32(literal.end)] = number
    }
    self.numbers = numbers
  }

  /// The initial parameter types; nil for string literals, whose type is inferred.
  var parameterTypes: [SQLType?] {
    literals.map { literal in
      switch literal.kind {
      case .integer: .int4
      case .bigInteger: .int8
      case .numeric: .numeric
      case .string: nil
      }
    }
  }

  /// Subqueries with the same text count as one, which is wrong once their literals differ.
  func note(subquery: Expression) {
    guard !literals.isEmpty else { return }
    if subqueries.contains(where: { $0.span.end != subquery.span.end && $0 == subquery }) {
      isContradictory = true
    }
    subqueries.append(subquery)
  }

  /// The one-based parameter number for a literal; nil if the literal is not parameterized.
  func parameter(for literal: Literal, _ span: SyntaxSpan) -> Int? {
    guard let number = numbers[span.end] else { return nil }
    let source = literals[number]
    var isNegated = false
    switch (literal, source.kind) {
    case (.integer(let value), .integer), (.integer(let value), .bigInteger):
      guard value.magnitude == source.integer.magnitude else { return nil }
      // The parser has folded the sign into the value, and 0 does not show whether it had one.
      if value == 0, Int(span.start) != source.start { isContradictory = true }
      isNegated = value < 0
    case (.numeric(let digits), .numeric): isNegated = digits.hasPrefix("-")
    case (.string, .string): break
    default: return nil
    }
    slots[number] = Slot(isParameter: true, isNegated: isNegated)
    return number + 1
  }
}
