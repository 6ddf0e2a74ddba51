import EngineAPI

/// A join's build keys, pushed down to an aggregate on its other side. Groups with other keys
/// cannot match, so their rows are skipped before aggregation.
///
///     part (18 rows) ─► hash table ────────────────────────────┬─► join
///     lineitem ─► rows with matching keys ─► GROUP BY partkey ─┘
struct GroupKeyFilter {
  let table: KeyTable
  /// The positions of the join keys among the GROUP BY keys.
  let keyPositions: [Int]

  /// Keeps the rows whose group keys are in the join's hash table.
  func narrowed(_ batch: Batch, _ keys: [any Evaluator], _ context: ExecutionContext)
    throws(EngineError) -> Batch
  {
    var columns: [ColumnVector] = []
    for position in keyPositions { columns.append(try keys[position].evaluate(batch, context)) }
    let rows = table.rows(in: columns, count: batch.count)
    return rows.count == batch.count ? batch : batch.gathering(rows)
  }
}

extension KeyTable {
  /// The rows whose keys are in the table.
  func rows(in keys: [ColumnVector], count: Int) -> [Int] {
    find(keys, count: count).withUnsafeBufferPointer { numbers in
      SelectionVector.rows(below: numbers.count) { numbers[$0] >= 0 }
    }
  }
}

/// Identifies an aggregate that a join can filter, and the join keys' positions among its keys.
struct GroupKeys {
  /// The aggregate's first key, which identifies the aggregate at run time.
  let aggregate: ColumnID
  let keyPositions: [Int]

  /// - Returns: nil unless every join key is a GROUP BY key.
  init?(_ keys: [BoundExpression], of plan: LogicalPlan) {
    guard let node = plan.aggregateBelow, node.sets == nil, let first = node.keys.first else {
      return nil
    }
    var keyPositions: [Int] = []
    for key in keys {
      guard case .column(let id, _) = key,
        let position = node.keys.firstIndex(where: { $0.id == plan.underlyingColumn(id) })
      else { return nil }
      keyPositions.append(position)
    }
    aggregate = first.id
    self.keyPositions = keyPositions
  }
}

extension LogicalPlan {
  /// The aggregate below any filters and projections at the top of the plan.
  fileprivate var aggregateBelow: AggregateNode? {
    switch self {
    case .aggregate(let node): node
    case .filter(let input, _), .project(let input, _): input.aggregateBelow
    default: nil
    }
  }

  /// Traces a column through projections to its input ID; nil if a projection computes it.
  fileprivate func underlyingColumn(_ id: ColumnID) -> ColumnID? {
    switch self {
    case .filter(let input, _): return input.underlyingColumn(id)
    case .project(let input, let items):
      guard let item = items.first(where: { $0.id == id }),
        case .column(let source, _) = item.expression
      else { return nil }
      return input.underlyingColumn(source)
    default: return id
    }
  }
}
