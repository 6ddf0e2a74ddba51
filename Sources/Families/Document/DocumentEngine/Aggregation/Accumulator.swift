import EngineAPI

/// Computes one accumulated field for every group.
protocol Accumulator: AnyObject {
  /// Starts the next group.
  func begin(key: BSONValue?) throws(EngineError)
  /// Adds the scope's current document to a group.
  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError)
  /// Returns the final value for a group.
  func value(_ group: Int) throws(EngineError) -> BSONValue?
}

/// Implements `$sum`, `$avg` and `$count`.
final class SumAccumulator: Accumulator {
  private let expression: Expression
  private let path: FieldPath?
  private let isMean: Bool
  private var sums: [RunningSum] = []
  private var counts: [Int] = []

  init(_ expression: Expression, isMean: Bool) {
    self.expression = expression
    path = expression.fieldPath
    self.isMean = isMean
  }

  func begin(key: BSONValue?) {
    sums.append(RunningSum())
    counts.append(0)
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if let (view, isExact) = path?.view(in: scope.current), isExact {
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

/// Implements `$min`, `$max`, `$first` and `$last`, which keep one value per group.
final class PickingAccumulator: Accumulator {
  enum Choice: String {
    case least = "$min"
    case greatest = "$max"
    case first = "$first"
    case last = "$last"
  }

  private let expression: Expression
  private let choice: Choice
  private var values: [BSONValue?] = []
  private var hasValue: [Bool] = []

  init(_ expression: Expression, _ choice: Choice) {
    self.expression = expression
    self.choice = choice
  }

  func begin(key: BSONValue?) {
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

/// An argument that may depend on the group key, such as the `n` of `$firstN`.
struct GroupArgument {
  private let expression: Expression
  private let scope: ExpressionScope

  init(_ expression: Expression, _ outer: ExpressionScope) {
    self.expression = expression
    scope = outer
  }

  /// Evaluates the argument for a group. Field paths refer to the fields of the group key.
  func value(forKey key: BSONValue?) throws(EngineError) -> BSONValue? {
    if expression.isConstant { return expression.constantValue }
    let (root, current) = (scope.root, scope.current)
    defer { (scope.root, scope.current) = (root, current) }
    return try (key?.document ?? [:]).withView { (view) throws(EngineError) in
      scope.enter(view.start)
      return try expression.evaluate(scope)
    }
  }

  func count(forKey key: BSONValue?) throws(EngineError) -> Int {
    try NValue.count(try value(forKey: key))
  }
}

/// `$push`, and the accumulators that are computed from all values of a group.
final class ListAccumulator: Accumulator {
  typealias Finish = (_ values: [BSONValue], _ count: Int) throws(EngineError) -> BSONValue

  private let expression: Expression
  private let count: GroupArgument?
  private let keepsMissing: Bool
  private let finish: Finish
  private var lists: [[BSONValue]] = []
  private var counts: [Int] = []
  private var addedCount = 0

  /// - Parameter keepsMissing: whether to record a missing value as null rather than skip it.
  init(
    _ expression: Expression, count: GroupArgument? = nil, keepsMissing: Bool = false,
    _ finish: @escaping Finish
  ) {
    self.expression = expression
    self.count = count
    self.keepsMissing = keepsMissing
    self.finish = finish
  }

  func begin(key: BSONValue?) throws(EngineError) {
    lists.append([])
    counts.append(try count?.count(forKey: key) ?? 1)
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    guard let value = try expression.evaluate(scope) ?? (keepsMissing ? .null : nil) else { return }
    lists[group].append(value)
    addedCount += 1
    if addedCount & 0x3FFF == 0 { try scope.context.poll() }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    try finish(lists[group], counts[group])
  }
}

/// Implements `$addToSet`.
final class SetAccumulator: Accumulator {
  private let expression: Expression
  private let context: CommandContext
  private let collation: Collation?
  private var sets: [ValueSet] = []

  init(_ expression: Expression, _ context: CommandContext) {
    (self.expression, self.context, collation) = (expression, context, context.collation)
  }

  func begin(key: BSONValue?) { sets.append(ValueSet([], collation)) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if let value = try expression.evaluate(scope) { sets[group].insert(value) }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    try context.check(.addToSet, values: sets[group].values)
    return .array(sets[group].values)
  }
}

/// Implements `$stdDevPop` and `$stdDevSamp`.
final class DeviationAccumulator: Accumulator {
  private let expression: Expression
  private let isSample: Bool
  private var states: [Deviation] = []

  init(_ expression: Expression, isSample: Bool) {
    self.expression = expression
    self.isSample = isSample
  }

  func begin(key: BSONValue?) { states.append(Deviation()) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    states[group].add(try expression.evaluate(scope))
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    isSample ? states[group].sample : states[group].population
  }
}

/// Implements `$mergeObjects`.
final class MergingAccumulator: Accumulator {
  private let expression: Expression
  private var states: [DocumentMerger] = []

  init(_ expression: Expression) { self.expression = expression }

  func begin(key: BSONValue?) { states.append(DocumentMerger()) }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    try states[group].add(try expression.evaluate(scope))
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? { .document(states[group].document) }
}

/// `$top`, `$topN`, `$bottom` and `$bottomN`: the first or last values in a given sort order.
final class TopAccumulator: Accumulator {
  private let output: Expression
  private let order: SortPattern
  /// Set if `sortBy` has dotted paths, which MongoDB evaluates here as expressions.
  private let flatOrder: SortPattern?
  /// The `n` argument, or nil for `$top` and `$bottom`, which return a single value.
  private let count: GroupArgument?
  private let isBottom: Bool
  private var lists: [[(key: [UInt8], number: Int, value: BSONValue)]] = []
  private var counts: [Int] = []
  private var encoder: KeyEncoder
  private var number = 0

  init(
    _ output: Expression, _ order: SortPattern, count: GroupArgument?, isBottom: Bool,
    _ collation: Collation?
  ) throws(EngineError) {
    flatOrder = order.fields.contains { $0.path.names.count > 1 } ? try order.flattened() : nil
    self.output = output
    self.order = order
    self.count = count
    self.isBottom = isBottom
    encoder = KeyEncoder(collation: collation)
  }

  func begin(key: BSONValue?) throws(EngineError) {
    lists.append([])
    counts.append(try count?.count(forKey: key) ?? 1)
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    if let flatOrder {
      var writer = BSONWriter()
      for (index, field) in order.fields.enumerated() {
        writer.append(String(index), ifPresent: field.path.value(in: scope.current))
      }
      try writer.finish().withView { (view) throws(EngineError) in
        try flatOrder.key(view.start, scope.metadata, &encoder)
      }
    } else {
      try order.key(scope.current, scope.metadata, &encoder)
    }
    number += 1
    lists[group].append((encoder.bytes, number, try output.evaluate(scope) ?? .null))
    if (lists[group].count - 16) / 2 > counts[group] { truncate(group) }
  }

  private func truncate(_ group: Int) {
    lists[group].sort { a, b in
      a.key == b.key ? a.number < b.number : a.key.lexicographicallyPrecedes(b.key)
    }
    let extra = lists[group].count - counts[group]
    guard extra > 0 else { return }
    if isBottom { lists[group].removeFirst(extra) } else { lists[group].removeLast(extra) }
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    truncate(group)
    let values = lists[group].map(\.value)
    return count == nil ? values.first : .array(values)
  }
}

/// `$accumulator`, defined by JavaScript functions. A single node has no partial states, so `merge`
/// is never called.
final class ScriptAccumulator: Accumulator {
  private let arguments: Expression
  private let initArguments: GroupArgument
  private let context: CommandContext
  private let sources: (initial: String, accumulate: String, finalize: String?)
  private var states: [BSONValue] = []

  init(
    _ arguments: Expression, _ initArguments: GroupArgument, _ context: CommandContext,
    _ sources: (initial: String, accumulate: String, finalize: String?)
  ) {
    self.arguments = arguments
    self.initArguments = initArguments
    self.context = context
    self.sources = sources
  }

  func begin(key: BSONValue?) throws(EngineError) {
    guard let values = try initArguments.value(forKey: key)?.array else {
      throw .server(4_544_711, "$accumulator initArgs must evaluate to an array")
    }
    states.append(try context.function(sources.initial)(.null, values))
  }

  func add(_ group: Int, _ scope: ExpressionScope) throws(EngineError) {
    guard let values = try arguments.evaluate(scope)?.array else {
      throw .server(4_544_712, "$accumulator accumulateArgs must evaluate to an array")
    }
    states[group] = try context.function(sources.accumulate)(.null, [states[group]] + values)
  }

  func value(_ group: Int) throws(EngineError) -> BSONValue? {
    guard let finalize = sources.finalize else { return states[group] }
    return try context.function(finalize)(.null, [states[group]])
  }
}
