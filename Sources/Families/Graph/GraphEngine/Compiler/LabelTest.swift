/// Tests a node's labels, or a relationship's type, against a label expression.
struct LabelTest: Sendable {
  private let expression: LabelExpression

  init(_ expression: LabelExpression) { self.expression = expression }

  func holds(_ names: [String]) -> Bool { Self.holds(expression, names) }

  private static func holds(_ expression: LabelExpression, _ names: [String]) -> Bool {
    switch expression {
    case .name(let name): names.contains(name)
    case .and(let a, let b): holds(a, names) && holds(b, names)
    case .or(let a, let b): holds(a, names) || holds(b, names)
    case .not(let inner): !holds(inner, names)
    case .any: !names.isEmpty
    }
  }
}
