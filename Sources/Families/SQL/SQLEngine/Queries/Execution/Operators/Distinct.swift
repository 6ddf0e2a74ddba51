import EngineAPI

/// DISTINCT: keeps the first row of each group of rows with equal key columns.
struct Distinct: PlanOperator {
  let input: PlanNode
  /// The indexes of the key columns in the input.
  let columnIndexes: [Int]
  let types: [TypeID]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try input.open(context).distinct(in: columnIndexes, types, context)
  }
}

extension BatchStream {
  /// Returns a stream of the first row for each distinct value of the given columns.
  func distinct(in columnIndexes: [Int], _ types: [TypeID], _ context: ExecutionContext)
    -> BatchStream
  {
    var seen = KeyTable(types: types)
    return BatchStream { () throws(EngineError) in
      while let batch = try self.next() {
        try context.budget.check(taking: seen.growthBytes(rowCount: batch.count))
        let fresh = seen.insertNew(columnIndexes.map { batch.columns[$0] }, count: batch.count)
        if !fresh.isEmpty { return batch.gathering(fresh) }
      }
      return nil
    }
  }
}
