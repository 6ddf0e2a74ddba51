/// A node of a regular expression's syntax tree.
indirect enum RegularExpressionNode: Sendable {
  typealias Node = RegularExpressionNode

  case empty
  case set(ScalarSet)
  case sequence([Node])
  case choice([Node])
  /// `max` is ``unlimited`` if unbounded. A nil `prefers` inherits the operand's preference, as
  /// `{m}` does.
  case repetition(Node, min: Int, max: Int, prefers: Preference?)
  case group(Node, index: Int)
  case reference(Int)
  case condition(Condition)
  case lookaround(Node, isLookbehind: Bool, isNegated: Bool)

  static let unlimited = Int.max

  /// A zero-width assertion, such as an anchor or a word boundary.
  enum Condition: Sendable {
    case textStart, textEnd, lineStart, lineEnd
    case wordStart, wordEnd, wordBoundary, notWordBoundary
  }

  /// Whether a subexpression prefers the longest (greedy) or the shortest (non-greedy) match.
  ///
  /// **Source:** PostgreSQL 15, manual 9.7.3.5.
  enum Preference: Sendable { case longest, shortest }

  var preference: Preference? {
    switch self {
    case .empty, .set, .reference, .condition, .lookaround: nil
    case .group(let inner, _): inner.preference
    case .sequence(let parts): parts.lazy.compactMap(\.preference).first
    case .choice: .longest
    case .repetition(let inner, _, _, let prefers): prefers ?? inner.preference
    }
  }

  /// Whether the node contains a capture group.
  var hasGroups: Bool {
    switch self {
    case .group: true
    case .sequence(let parts), .choice(let parts): parts.contains(where: \.hasGroups)
    case .repetition(let inner, _, _, _): inner.hasGroups
    default: false
    }
  }

  var hasReferences: Bool {
    switch self {
    case .reference: true
    case .sequence(let parts), .choice(let parts): parts.contains(where: \.hasReferences)
    case .repetition(let inner, _, _, _), .group(let inner, _): inner.hasReferences
    default: false
    }
  }

  /// Collects the node's capture groups, keyed by group number.
  func collectGroups(into groups: inout [Int: Node]) {
    switch self {
    case .group(let inner, let index):
      groups[index] = inner
      inner.collectGroups(into: &groups)
    case .sequence(let parts), .choice(let parts):
      for part in parts { part.collectGroups(into: &groups) }
    case .repetition(let inner, _, _, _): inner.collectGroups(into: &groups)
    default: break
    }
  }
}
