/// A memoized state transition table for one object, whose states are numbered.
struct Transitions {
  private static let impossible: Int32 = -1

  private let model: ObjectModel
  private let operations: [Operation]
  private var states: [HistoryValue]
  private var numbers: [HistoryValue: Int32]
  private var cache: [UInt64: Int32] = [:]

  /// Creates a table in which the initial state has number 0.
  init(_ model: ObjectModel, _ operations: [Operation]) {
    self.model = model
    self.operations = operations
    states = [model.initial]
    numbers = [model.initial: 0]
  }

  /// - Returns: the state after the operation; nil if its result is impossible in `state`.
  mutating func next(from state: Int32, by operation: Int) -> Int32? {
    let step = UInt64(UInt32(bitPattern: state)) << 32 | UInt64(operation)
    let next = cache[step] ?? computeNext(state, operation)
    cache[step] = next
    return next == Self.impossible ? nil : next
  }

  private mutating func computeNext(_ state: Int32, _ operation: Int) -> Int32 {
    let operation = operations[operation]
    guard let (next, result) = model.step(states[Int(state)], operation.action),
      operation.result == nil || operation.result == result
    else { return Self.impossible }
    if let number = numbers[next] { return number }
    states.append(next)
    numbers[next] = Int32(states.count - 1)
    return Int32(states.count - 1)
  }
}
