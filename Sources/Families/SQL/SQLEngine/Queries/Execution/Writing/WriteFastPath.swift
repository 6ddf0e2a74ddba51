import EngineAPI

/// The writes that bypass ``RowChanges`` and ``TableWriter``, with all their conditions. They still
/// store rows through a ``RowWriter`` and end with the statement's ``AfterTriggerQueue``.
enum WriteFastPath {
  case singleRowInsert, columnwiseInsert, keyedChange

  /// The conditions on the statement.
  /// - Returns: nil if no fast path applies.
  static func operation(
    for node: ModifyNode, _ input: PlanNode, otherwise general: RowChanges, _ planner: Planner
  ) throws(EngineError) -> (any PlanOperator)? {
    guard general.isPlain, node.viewRow == nil, node.ruleTargets.isEmpty,
      planner.session.shardMap == nil,
      !planner.session.database.environment.budget.forces(.general)
    else { return nil }
    if case .insert(let given, _) = node.action {
      if node.input.isSingleRow { return SingleRowInsert(input, given, node, otherwise: general) }
      return general.isInterleaved ? nil : ColumnwiseInsert(given, node, input, otherwise: general)
    }
    return general.isInterleaved ? nil : try KeyedChange(node, input, otherwise: general, planner)
  }

  /// The conditions on the table and the transaction, which are checked for each run.
  /// - Returns: nil if the general operator must run.
  @inline(__always)
  func plan(for table: ObjectID, _ input: PlanNode, _ context: ExecutionContext) throws(EngineError)
    -> WritePlan?
  {
    let session = context.session
    guard let plan = try session.writePlans.plan(table, session), plan.isPlain,
      let transaction = session.transaction
    else { return nil }
    let applies =
      switch self {
      case .singleRowInsert: true
      case .keyedChange: transaction.serializable == nil && context.meter == nil
      case .columnwiseInsert:
        transaction.serializable == nil && (input.facts.rows > 1 || !input.prefersRows(context))
          && plan.indexes.allSatisfy { $0.deferrable == nil && $0.exclusion == nil }
          && plan.foreignKeys.allSatisfy { !transaction.defers($0.constraint) }
      }
    return applies ? plan : nil
  }
}
