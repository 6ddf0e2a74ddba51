import EngineAPI

/// The arguments of an aggregate or window function, whose FILTER may keep rows away for which they
/// can't be computed: `sum(1 / x) FILTER (WHERE x <> 0)`.
struct FilteredArguments {
  private let evaluators: [any Evaluator]
  private let isGuarded: Bool

  init(
    _ arguments: [BoundExpression], of filter: BoundExpression?, _ compiler: ExpressionCompiler
  ) throws(EngineError) {
    evaluators = try compiler.compile(arguments)
    isGuarded = filter != nil && arguments.contains(where: \.mayFail)
  }

  /// - Parameter passing: the rows that FILTER lets pass, nil for all. Other rows' values mean
  ///   nothing.
  func values(_ batch: Batch, passing: [Int]?, _ context: ExecutionContext) throws(EngineError)
    -> [ColumnVector]
  {
    var columns: [ColumnVector] = []
    columns.reserveCapacity(evaluators.count)
    guard isGuarded, let passing, passing.count < batch.count else {
      for evaluator in evaluators { columns.append(try evaluator.evaluate(batch, context)) }
      return columns
    }
    let rows = batch.gathering(passing)
    // Where the value of each row is among those that are computed; below 0 for none.
    var places = [Int](repeating: -1, count: batch.count)
    for (place, row) in passing.enumerated() { places[row] = place }
    for evaluator in evaluators {
      columns.append(try evaluator.evaluate(rows, context).gathering(places))
    }
    return columns
  }
}
