import EngineAPI

/// ORDER BY, compiled for the rows of its input.
struct CompiledOrder {
  let keys: [any Evaluator]
  let order: KeyOrder

  init(_ terms: [SortTerm], _ compiler: ExpressionCompiler) throws(EngineError) {
    keys = try compiler.compile(terms.map(\.expression))
    order = KeyOrder(terms: terms.map(\.keyTerm))
  }

  /// Evaluates the sort keys for `rows`.
  func columns(of rows: Batch, _ context: ExecutionContext) throws(EngineError) -> [ColumnVector] {
    try rows.computing(keys, context).columns
  }

  /// Returns the row indexes in sorted order. The sort is stable.
  func sortedIndexes(of rows: Batch, _ context: ExecutionContext) throws(EngineError) -> [Int] {
    try RowSorter(order: order)
      .sortedIndexes(columns(of: rows, context), count: rows.count, context.budget)
  }
}
