/// Which types of relationship a pattern takes.
enum TypeFilter {
  case all
  case one(UInt32)
  case several([UInt32])
  /// By the names of types, which may get more while a plan lives.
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
    // A type that is not there yet may come before the plan runs.
    let numbers = names.map { store.types.mention($0) }
    self = numbers.count == 1 ? .one(numbers[0]) : .several(numbers)
  }

  @inline(__always)
  func takes(_ type: UInt32, _ store: GraphStore) -> Bool {
    switch self {
    case .all: true
    case .one(let number): number == type
    case .several(let numbers): numbers.contains(type)
    case .test(let test): test.holds([store.types[type]])
    }
  }
}
