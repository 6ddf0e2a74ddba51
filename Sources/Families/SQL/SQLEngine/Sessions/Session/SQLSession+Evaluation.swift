import EngineAPI

/// Evaluates expressions and internal queries that have no statement of their own.
extension SQLSession {
  func plainContext(_ parameters: [SQLValue]) -> ExecutionContext {
    ExecutionContext(session: self, visibility: visibility(), parameters: parameters)
  }

  /// A context that sees the latest committed data and all of the transaction's own changes.
  func latestContext() -> ExecutionContext {
    let visibility = Visibility(
      manager: database.transactions, snapshot: freshSnapshot(),
      transactionID: transaction?.id ?? 0,
      command: (transaction?.commandID ?? 0) + 1)
    return ExecutionContext(session: self, visibility: visibility, parameters: [])
  }

  /// Collects the rows of a plan whose column IDs start at 0. It sees the latest committed data and
  /// the current transaction's own changes.
  func collect(_ plan: LogicalPlan, _ columnCount: Int, _ binder: Binder) throws(EngineError)
    -> Batch
  {
    let outputs = Array(0..<columnCount)
    let planner = try Planner(self, .init(binder), for: plan, outputs: outputs)
    let node = try planner.plan(plan)
    let context = latestContext()
    let rows = try node.open(context).collect(columnCount: node.outputs.count, context.budget)
    var columns: [ColumnVector] = []
    for id in outputs {
      guard let position = node.outputs.firstIndex(of: id) else {
        throw .internalError("the plan lost a column")
      }
      columns.append(rows.columns[position])
    }
    return Batch(columns: columns, count: rows.count)
  }
}
