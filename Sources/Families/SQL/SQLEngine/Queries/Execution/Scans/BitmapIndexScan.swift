import EngineAPI

/// Returns the row version numbers that an index lookup finds, in ascending order.
struct BitmapIndexScan: PlanOperator {
  let probe: IndexProbe
  let heapID: ObjectID

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(heapID)
    let run = try IndexScanRun(probe, heap, context)
    return .over(versions: try run.allVersions().sorted())
  }
}

extension BatchStream {
  /// Returns a stream of row version numbers, as a single one-column batch.
  static func over(versions: [Int]) -> BatchStream {
    var isDone = versions.isEmpty
    return BatchStream { () in
      guard !isDone else { return nil }
      isDone = true
      return Batch(
        columns: [ColumnVector(.ints(versions.map { Int64($0) }))], count: versions.count)
    }
  }
}
