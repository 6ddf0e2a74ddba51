/// The relationship types that a pattern accepts.
enum TypeFilter {
  case all
  case one(UInt32)
  case several([UInt32])
  /// A general expression, tested by type name because new types can appear while a plan is cached.
  case test(LabelTest)

  init(_ expression: LabelExpression?, _ store: GraphStore) {
    guard let expression else {
      self = .all
      return
    }
    guard let names = expression.alternatives else {
      self = .test(LabelTest(expression))
      return
    }
    // Intern the names, because a type that does not exist yet may be created before the plan runs.
    let numbers = names.map { store.types.mention($0) }
    self = numbers.count == 1 ? .one(numbers[0]) : .several(numbers)
  }

  @inline(__always)
  func accepts(_ type: UInt32, _ store: GraphStore) -> Bool {
    switch self {
    case .all: true
    case .one(let number): number == type
    case .several(let numbers): numbers.contains(type)
    case .test(let test): test.matches([store.types[type]])
    }
  }
}
