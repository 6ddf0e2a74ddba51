import EngineAPI

/// An aggregate function.
struct AggregateDefinition: Sendable {
  enum Kind: Sendable {
    case normal
    /// An ordered-set aggregate, `WITHIN GROUP (ORDER BY …)`, whose direct arguments precede the
    /// sorted ones. The executor sorts the input and passes the sorted arguments to `step` in that
    /// order.
    case orderedSet(directArgumentCount: Int)
    /// A hypothetical-set aggregate. Its direct arguments, one per sorted argument, form a
    /// hypothetical row for which the executor computes the window function.
    case hypothetical(WindowFunction)
  }

  var kind: Kind
  /// Whether rows with a NULL argument are skipped before `step`.
  var isStrict: Bool
  /// The result for an empty input: 0 for `count`, NULL for the others.
  var emptyResult: SQLValue
  /// The routine ID, if this is a user-defined aggregate.
  var routine: UInt32?
  /// Creates the accumulator that holds all groups' states for one execution.
  /// - Parameter directArguments: an ordered-set aggregate's direct arguments, evaluated once.
  var makeAccumulator:
    @Sendable (
      _ types: CallTypes, _ directArguments: [SQLValue], _ context: inout EvaluationContext
    ) throws(EngineError) -> any GroupedAccumulator

  /// Whether the aggregate calls user-defined functions; see
  /// ``ExecutionContext/withEvaluation(for:_:)``.
  var runsRoutines: Bool { routine != nil }

  /// Whether ``emptyResult`` applies. Other aggregates compute that result when they run.
  var hasKnownEmptyResult: Bool {
    if case .hypothetical = kind { false } else { routine == nil }
  }
}

/// The transition states of one aggregate for all groups of an execution, updated a batch at a
/// time.
protocol GroupedAccumulator {
  /// Allocates state for groups `0 ..< count`. Never shrinks.
  mutating func reserve(groupCount count: Int)

  /// Accumulates a batch of rows.
  /// - Parameters:
  ///   - arguments: the aggregated columns; none for `count(*)`.
  ///   - rows: the rows of the batch that pass WHERE and FILTER.
  ///   - groups: the group number of each entry in `rows`.
  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError)

  /// Accumulates one row. Used for window functions and small inputs.
  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)

  /// Returns a group's result without consuming its state, so a window aggregate can keep
  /// accumulating.
  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue

  /// Returns the results of all groups as one column.
  /// - Returns: nil if the caller must call `finish` for each group instead.
  func column(groupCount: Int) -> ColumnVector?

  /// Resets a group to its initial state.
  mutating func reset(group: Int)
}

extension GroupedAccumulator {
  func column(groupCount: Int) -> ColumnVector? { nil }

  /// Calls `take` with each row index and its group number.
  @inline(__always)
  static func forEach(
    _ rows: [Int32], _ groups: [Int32], _ take: (_ row: Int, _ group: Int) -> Void
  ) {
    precondition(rows.count == groups.count)
    rows.withUnsafeBufferPointer { rows in
      groups.withUnsafeBufferPointer { groups in
        for index in 0..<rows.count { take(Int(rows[index]), Int(groups[index])) }
      }
    }
  }
}

/// The transition state of one group. ``StateArray`` adapts it to ``GroupedAccumulator``.
protocol AggregateState: Sendable {
  mutating func step(_ arguments: [SQLValue], _ context: inout EvaluationContext)
    throws(EngineError)
  func finish(_ context: inout EvaluationContext) throws(EngineError) -> SQLValue
}

/// An accumulator that stores one ``AggregateState`` per group in an array.
struct StateArray<State: AggregateState>: GroupedAccumulator {
  private let initial: State
  private let isStrict: Bool
  private var states: [State] = []

  init(_ initial: State, isStrict: Bool) {
    self.initial = initial
    self.isStrict = isStrict
  }

  mutating func reserve(groupCount count: Int) {
    while states.count < count { states.append(initial) }
  }

  mutating func step(
    _ arguments: [ColumnVector], rows: [Int32], groups: [Int32], _ context: inout EvaluationContext
  ) throws(EngineError) {
    var values = [SQLValue](repeating: .null, count: arguments.count)
    for (row, group) in zip(rows, groups) {
      var hasNull = false
      for index in arguments.indices {
        values[index] = arguments[index][Int(row)]
        if values[index].isNull { hasNull = true }
      }
      if hasNull && isStrict { continue }
      try states[Int(group)].step(values, &context)
    }
  }

  mutating func step(_ arguments: [SQLValue], group: Int, _ context: inout EvaluationContext)
    throws(EngineError)
  {
    if isStrict, arguments.contains(where: \.isNull) { return }
    try states[group].step(arguments, &context)
  }

  func finish(group: Int, _ context: inout EvaluationContext) throws(EngineError) -> SQLValue {
    try states[group].finish(&context)
  }

  mutating func reset(group: Int) { states[group] = initial }
}

/// The window functions that are not aggregates; the executor computes them over its partitions.
enum WindowFunction: Sendable {
  case rowNumber, rank, denseRank, percentRank, cumulativeDistribution, ntile, lag, lead
  case firstValue, lastValue, nthValue
}
