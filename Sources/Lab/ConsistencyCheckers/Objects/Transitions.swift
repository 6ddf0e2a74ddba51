/// The states of one object by number, and which operation leads from where to where.
struct Transitions {
  private static let refused: Int32 = -1

  private let model: ObjectModel
  private let operations: [Operation]
  private var states: [HistoryValue]
  private var numbers: [HistoryValue: Int32]
  private var known: [UInt64: Int32] = [:]

  /// The first state has the number 0.
  init(_ model: ObjectModel, _ operations: [Operation]) {
    self.model = model
    self.operations = operations
    states = [model.initial]
    numbers = [model.initial: 0]
  }

  /// - Returns: the state behind an operation; nil if its answer can't come from this state.
  mutating func next(from state: Int32, by operation: Int) -> Int32? {
    let step = UInt64(UInt32(bitPattern: state)) << 32 | UInt64(operation)
    let next = known[step] ?? reckon(state, operation)
    known[step] = next
    return next == Self.refused ? nil : next
  }

  private mutating func reckon(_ state: Int32, _ operation: Int) -> Int32 {
    let operation = operations[operation]
    guard let (next, answer) = model.step(states[Int(state)], operation.action),
      operation.answer == nil || operation.answer == answer
    else { return Self.refused }
    if let number = numbers[next] { return number }
    states.append(next)
    numbers[next] = Int32(states.count - 1)
    return Int32(states.count - 1)
  }
}
