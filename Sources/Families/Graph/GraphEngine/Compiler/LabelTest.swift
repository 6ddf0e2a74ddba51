/// Tests a node's labels, or a relationship's type, against a label expression.
struct LabelTest: Sendable {
  private let expression: LabelExpression

  init(_ expression: LabelExpression) { self.expression = expression }

  func matches(_ names: [String]) -> Bool { Self.matches(expression, names) }

  private static func matches(_ expression: LabelExpression, _ names: [String]) -> Bool {
    switch expression {
    case .name(let name): names.containsName(name)
    case .and(let a, let b): matches(a, names) && matches(b, names)
    case .or(let a, let b): matches(a, names) || matches(b, names)
    case .not(let inner): !matches(inner, names)
    case .any: !names.isEmpty
    }
  }
}
