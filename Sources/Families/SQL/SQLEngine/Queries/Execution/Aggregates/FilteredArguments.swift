import EngineAPI

/// The arguments of an aggregate or window function. FILTER may exclude rows for which they would
/// fail, as in `sum(1 / x) FILTER (WHERE x <> 0)`.
struct FilteredArguments {
  private let evaluators: [any Evaluator]
  private let isGuarded: Bool

  init(
    _ arguments: [BoundExpression], of filter: BoundExpression?, _ compiler: ExpressionCompiler
  ) throws(EngineError) {
    evaluators = try compiler.compile(arguments)
    isGuarded = filter != nil && arguments.contains(where: \.mayFail)
  }

  /// - Parameter passing: the rows that pass FILTER, or nil for all. Other rows get undefined
  ///   values.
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
    // Maps each row to its position among the evaluated rows, or -1 if it was filtered out.
    var positions = [Int](repeating: -1, count: batch.count)
    for (position, row) in passing.enumerated() { positions[row] = position }
    for evaluator in evaluators {
      columns.append(try evaluator.evaluate(rows, context).gathering(positions))
    }
    return columns
  }
}
