import EngineAPI

/// Gathers one field of all groups.
protocol Accumulator: AnyObject {
  /// There is a further group.
  func begin()
  /// Adds the document that the scope stands at.
  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError)
  /// What a group has come to.
  func value(_ group: Int) throws(EngineError) -> BSONValue?
}

/// `$sum`, `$avg`, `$count`
final class SumAccumulator: Accumulator {
  private let expression: Expression
  private let isMean: Bool
  private var sums: [RunningSum] = []
  private var counts: [Int] = []

  init(_ expression: Expression, isMean: Bool) {
    self.expression = expression
    self.isMean = isMean
  }

  func begin() {
    sums.append(RunningSum())
    counts.append(0)
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if case .field(let path) = expression.form,
      case let (view, isExact) = path.view(in: scope.current), isExact
    {
      guard let view, view.type.isNumber else { return }
      sums[group].add(view.number)
    } else {
      guard let number = try expression.evaluate(scope)?.number else { return }
      sums[group].add(number)
    }
    counts[group] += 1
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    guard isMean else { return sums[group].number.value }
    return counts[group] == 0 ? .null : sums[group].mean(counts[group])
  }
}

/// `$min`, `$max`, `$first`, `$last`: keeps one value.
final class PickingAccumulator: Accumulator {
  enum Choice { case least, greatest, first, last }

  private let expression: Expression
  private let choice: Choice
  private var values: [BSONValue?] = []
  private var hasValue: [Bool] = []

  init(_ expression: Expression, _ choice: Choice) {
    self.expression = expression
    self.choice = choice
  }

  func begin() {
    values.append(nil)
    hasValue.append(false)
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if choice == .first, hasValue[group] { return }
    let value = try expression.evaluate(scope)
    if choice == .least || choice == .greatest {
      guard let value, !value.isNull else { return }
      if hasValue[group] {
        let order = ExpressionLibrary.compare(value, values[group], scope.context.collation)
        guard choice == .least ? order < 0 : order > 0 else { return }
      }
    }
    hasValue[group] = true
    values[group] = value
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? { values[group] }
}

/// `$push`, and what is made of a list at the end.
final class ListAccumulator: Accumulator {
  typealias Finish = ([BSONValue]) throws(EngineError) -> BSONValue

  private let expression: Expression
  private let keepsMissing: Bool
  private let finish: Finish
  private var lists: [[BSONValue]] = []
  private var addedCount = 0

  /// - Parameter keepsMissing: as null.
  init(_ expression: Expression, keepsMissing: Bool = false, _ finish: @escaping Finish) {
    self.expression = expression
    self.keepsMissing = keepsMissing
    self.finish = finish
  }

  func begin() { lists.append([]) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    guard let value = try expression.evaluate(scope) ?? (keepsMissing ? .null : nil) else { return }
    lists[group].append(value)
    addedCount += 1
    if addedCount & 0x3FFF == 0 { try scope.context.poll() }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? { try finish(lists[group]) }
}

/// `$addToSet`
final class SetAccumulator: Accumulator {
  private let expression: Expression
  private let collation: Collation?
  private var sets: [ValueSet] = []

  init(_ expression: Expression, _ collation: Collation?) {
    self.expression = expression
    self.collation = collation
  }

  func begin() { sets.append(ValueSet([], collation)) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if let value = try expression.evaluate(scope) { sets[group].insert(value) }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? { .array(sets[group].values) }
}

/// `$stdDevPop`, `$stdDevSamp`
final class DeviationAccumulator: Accumulator {
  private let expression: Expression
  private let isSample: Bool
  private var states: [Deviation] = []

  init(_ expression: Expression, isSample: Bool) {
    self.expression = expression
    self.isSample = isSample
  }

  func begin() { states.append(Deviation()) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    states[group].add(try expression.evaluate(scope))
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    isSample ? states[group].sample : states[group].population
  }
}

/// `$mergeObjects`
final class MergingAccumulator: Accumulator {
  private let expression: Expression
  private var states: [DocumentMerger] = []

  init(_ expression: Expression) { self.expression = expression }

  func begin() { states.append(DocumentMerger()) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    try states[group].add(try expression.evaluate(scope))
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? { .document(states[group].document) }
}

/// `$top`, `$bottomN` and their kin: the first or last by an order of their own.
final class TopAccumulator: Accumulator {
  private let output: Expression
  private let order: SortPattern
  private let countMax: Int
  private let isBottom: Bool
  private let isSingle: Bool
  private var lists: [[(key: [UInt8], number: Int, value: BSONValue)]] = []
  private var encoder = KeyEncoder()
  private var number = 0

  init(
    _ output: Expression, _ order: SortPattern, countMax: Int, isBottom: Bool, isSingle: Bool
  ) {
    self.output = output
    self.order = order
    self.countMax = countMax
    self.isBottom = isBottom
    self.isSingle = isSingle
  }

  func begin() { lists.append([]) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    order.key(scope.current, scope.metadata, &encoder)
    number += 1
    lists[group].append((encoder.bytes, number, try output.evaluate(scope) ?? .null))
    if (lists[group].count - 16) / 2 > countMax { cut(group) }
  }

  private func cut(_ group: Int) {
    lists[group].sort { a, b in
      a.key == b.key ? a.number < b.number : a.key.lexicographicallyPrecedes(b.key)
    }
    let extra = lists[group].count - countMax
    guard extra > 0 else { return }
    if isBottom { lists[group].removeFirst(extra) } else { lists[group].removeLast(extra) }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    cut(group)
    let values = lists[group].map(\.value)
    return isSingle ? values.first : .array(values)
  }
}

/// `$accumulator`: functions that users write.
final class ScriptAccumulator: Accumulator {
  private let arguments: Expression
  private let initArguments: Expression
  private let context: CommandContext
  private let sources: (initial: String, accumulate: String, finalize: String?)
  private var states: [BSONValue?] = []

  init(
    _ arguments: Expression, _ initArguments: Expression, _ context: CommandContext,
    _ sources: (initial: String, accumulate: String, finalize: String?)
  ) {
    self.arguments = arguments
    self.initArguments = initArguments
    self.context = context
    self.sources = sources
  }

  func begin() { states.append(nil) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if states[group] == nil {
      let initial = try initArguments.evaluate(scope)?.array ?? []
      states[group] = try context.function(sources.initial)(.null, initial)
    }
    let state = states[group] ?? .null
    let values = try arguments.evaluate(scope)?.array ?? []
    states[group] = try context.function(sources.accumulate)(.null, [state] + values)
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    guard let finalize = sources.finalize, let state = states[group] else { return states[group] }
    return try context.function(finalize)(.null, [state])
  }
}
