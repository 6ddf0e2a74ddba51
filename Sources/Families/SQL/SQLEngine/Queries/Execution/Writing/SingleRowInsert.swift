import EngineAPI

/// Fast path for a one-row `INSERT … VALUES (…)`, which avoids building a batch.
final class SingleRowInsert: PlanOperator {
  private let node: ModifyNode
  private let input: PlanNode
  /// The index in the VALUES row that supplies each attribute.
  private let sourceColumns: [(attribute: Int, position: Int?)]
  /// Whether the row has exactly the table's first attributes, in their order.
  private let isInTableOrder: Bool

  /// The general operator, used when the table rules out this fast path.
  private let fallback: RowChanges
  private let noRows = BatchStream.empty

  init(
    _ input: PlanNode, _ given: [(attribute: Int, value: ColumnID)], _ node: ModifyNode,
    otherwise fallback: RowChanges
  ) {
    self.input = input
    self.node = node
    self.fallback = fallback
    sourceColumns = given.map { ($0.attribute, input.outputs.firstIndex(of: $0.value)) }
    isInTableOrder =
      sourceColumns.count == input.outputs.count
      && sourceColumns.allSatisfy { $0.attribute == $0.position }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let plan = try WriteFastPath.singleRowInsert.plan(for: node.relation, input, context)
    else { return try fallback.open(context) }
    let writer = try RowWriter(plan, context)
    var values: [SQLValue] = []
    try input.push(context) {
      values = $0
      return true
    }
    if !isInTableOrder || values.count != plan.columnCount {
      let computed = values
      values = [SQLValue](repeating: .null, count: plan.columnCount)
      for case (let attribute, let columnIndex?) in sourceColumns {
        values[attribute] = computed[columnIndex]
      }
    }
    let written = try writer.insert(values, conflict: nil)
    writer.finish()
    try context.endWrite()
    if written != nil, node.isCounted { context.affectedCount += 1 }
    return noRows
  }
}

extension LogicalPlan {
  /// Whether the plan always produces exactly one row.
  var isSingleRow: Bool {
    switch self {
    case .single: true
    case .values(_, let rows): rows.count == 1
    case .project(let input, _): input.isSingleRow
    default: false
    }
  }
}
