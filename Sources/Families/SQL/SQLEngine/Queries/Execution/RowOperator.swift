import EngineAPI

/// Receives one row, and returns whether it wants more.
typealias RowConsumer = ([SQLValue]) throws(EngineError) -> Bool

/// An operator that can also pass single rows to its parent. For a few rows, that costs less than
/// setting up streams and column vectors.
///
/// Invariant: ``push(_:to:)`` gives the same rows in the same order as ``open(_:)``.
protocol RowOperator: PlanOperator {
  /// False if the input comes in batches, which are then cheaper to process whole.
  var canPush: Bool { get }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError)
}

extension RowOperator {
  var canPush: Bool { true }
  var rowOperator: (any RowOperator)? { canPush ? self : nil }
}

extension PlanNode {
  /// About 100 index lookups. Above it, batches are faster.
  private static let rowwiseCostMax = 1000.0

  /// The choice depends only on the plan, so that a replay repeats the same steps.
  func prefersRows(_ context: ExecutionContext) -> Bool {
    canPush && (facts.cost <= Self.rowwiseCostMax || context.budget.forces(.rows))
      && !context.budget.forces(.batches) && context.meter?.isExact != true
  }

  /// Passes the node's rows to a parent that runs row by row.
  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    guard let rowOperator else { return try open(context).push(to: take) }
    #if DEBUG
      let checkers = checks.map { $0.checker(of: self, context) }
      try run(rowOperator, context) { (row) throws(EngineError) in
        for check in checkers { try check(Batch(row: row)) }
        return try take(row)
      }
    #else
      try run(rowOperator, context, to: take)
    #endif
  }

  private func run(
    _ rowOperator: any RowOperator, _ context: ExecutionContext, to take: RowConsumer
  ) throws(EngineError) {
    guard let meter = context.meter else { return try rowOperator.push(context, to: take) }
    try meter.measure(self, rowOperator, context, to: take)
  }

  /// Runs the node in the cheaper way, and passes on its rows.
  func forEachRow(_ context: ExecutionContext, _ take: RowConsumer) throws(EngineError) {
    try prefersRows(context) ? push(context, to: take) : open(context).push(to: take)
  }

  /// Runs the node in the cheaper way, and returns all its rows.
  func collect(_ context: ExecutionContext, inBatches: Bool = false) throws(EngineError) -> Batch {
    guard !inBatches, prefersRows(context) else {
      return try open(context).collect(columnCount: outputs.count, context.budget)
    }
    var (parts, rows) = ([Batch](), [[SQLValue]]())
    try push(context) { (row) throws(EngineError) in
      if rows.count == ColumnVector.batchRowCountMax {
        try context.checkInterrupt()
        parts.append(Batch(rows: rows, columnCount: outputs.count))
        rows = []
      }
      rows.append(row)
      return true
    }
    let last = Batch(rows: rows, columnCount: outputs.count)
    parts += parts.isEmpty ? [] : [last]
    return try Batch(joining: &parts, context.budget) ?? last
  }
}
