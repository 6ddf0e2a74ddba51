import EngineAPI

/// The keys that a join has on its other side, told to the aggregate below it: groups of other keys
/// would find no partner, so their rows need not be counted.
///
///     part (18 rows) ─► hash table ─┬─► join
///     lineitem ──► only rows of its keys ─► GROUP BY partkey ─┘
struct GroupKeyFilter {
  let table: KeyTable
  /// Where the join's keys are among those of GROUP BY.
  let places: [Int]

  /// The rows whose groups are wanted.
  func narrowed(_ batch: Batch, _ keys: [any Evaluator], _ context: ExecutionContext)
    throws(EngineError) -> Batch
  {
    var columns: [ColumnVector] = []
    for place in places { columns.append(try keys[place].evaluate(batch, context)) }
    let rows = table.rows(in: columns, count: batch.count)
    return rows.count == batch.count ? batch : batch.gathering(rows)
  }
}

extension KeyTable {
  /// The rows whose keys are there.
  func rows(in keys: [ColumnVector], count: Int) -> [Int] {
    find(keys, count: count).withUnsafeBufferPointer { numbers in
      SelectionVector.rows(below: numbers.count) { numbers[$0] >= 0 }
    }
  }
}

/// Groups that a join may ask for alone: an aggregate, and where the join's keys are among its own.
struct GroupKeys {
  /// The first key of the aggregate, by which it is known while the plan runs.
  let aggregate: ColumnID
  let places: [Int]

  /// - Returns: nil if the keys are not all keys of GROUP BY.
  init?(_ keys: [BoundExpression], of plan: LogicalPlan) {
    guard let node = plan.aggregateBelow, node.sets == nil, let first = node.keys.first else {
      return nil
    }
    var places: [Int] = []
    for key in keys {
      guard case .column(let id, _) = key,
        let place = node.keys.firstIndex(where: { $0.id == plan.passed(id) })
      else { return nil }
      places.append(place)
    }
    aggregate = first.id
    self.places = places
  }
}

extension LogicalPlan {
  /// The aggregate whose groups the plan puts out, some of them perhaps.
  fileprivate var aggregateBelow: AggregateNode? {
    switch self {
    case .aggregate(let node): node
    case .filter(let input, _), .project(let input, _): input.aggregateBelow
    default: nil
    }
  }

  /// The number that a column has below projections, if they hand it on as it is.
  fileprivate func passed(_ id: ColumnID) -> ColumnID? {
    switch self {
    case .filter(let input, _): return input.passed(id)
    case .project(let input, let items):
      guard let item = items.first(where: { $0.id == id }),
        case .column(let source, _) = item.expression
      else { return nil }
      return input.passed(source)
    default: return id
    }
  }
}
