import EngineAPI

/// Inserts a query's result in columnar batches.
struct ColumnwiseInsert: PlanOperator {
  private let node: ModifyNode
  private let input: PlanNode
  /// The input column index that supplies each attribute.
  private let sourceColumns: [(attribute: Int, position: Int?)]
  /// Whether a batch is written before the next is read. Otherwise all are read first, because the
  /// input may scan the table or have side effects.
  private let isStreamed: Bool
  /// The general row-by-row operator, used when the table or transaction rules out this fast path.
  private let fallback: RowChanges

  init(
    _ given: [(attribute: Int, value: ColumnID)], _ node: ModifyNode, _ input: PlanNode,
    otherwise fallback: RowChanges
  ) {
    self.node = node
    self.input = input
    self.fallback = fallback
    isStreamed = node.input.readsOnlyCopyData && !node.input.hasEffects
    sourceColumns = given.map { ($0.attribute, input.outputs.firstIndex(of: $0.value)) }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let plan = try WriteFastPath.columnwiseInsert.plan(for: node.relation, input, context)
    else { return try fallback.open(context) }
    let writer = try RowWriter(plan, context)
    let stream = try input.open(context)
    var unwritten: [Batch] = []
    while !isStreamed, let batch = try stream.next() { unwritten.append(batch) }
    unwritten.reverse()
    while let batch = try isStreamed ? stream.next() : unwritten.popLast() {
      try context.checkInterrupt()
      let empty = ColumnVector(nullCount: batch.count)
      var columns = [ColumnVector](repeating: empty, count: plan.columnCount)
      for case (let attribute, let columnIndex?) in sourceColumns {
        columns[attribute] = batch.columns[columnIndex]
      }
      try writer.insert(columns, count: batch.count)
      if node.isCounted { context.affectedCount += batch.count }
    }
    writer.finish()
    try context.endWrite()
    return .empty
  }
}
