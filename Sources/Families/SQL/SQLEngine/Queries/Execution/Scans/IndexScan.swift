import EngineAPI

/// Fetches the rows that an index lookup finds, in index order.
struct IndexScan: RowOperator {
  let probe: IndexProbe
  let reading: TableReading
  /// The conditions that the index does not evaluate.
  let filter: RowFilter

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let heap = try context.session.database.heap(reading.heapID)
    let run = try IndexScanRun(probe, heap, context)
    let reader = reading.reader(heap)
    return BatchStream { [filter] () throws(EngineError) in
      while let versions = try run.nextVersions() {
        let batch = reader.batch(of: versions)
        if let result = try filter.apply(batch, of: versions, in: heap, context) { return result }
      }
      return nil
    }
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let heap = try context.session.database.heap(reading.heapID)
    let run = try IndexScanRun(probe, heap, context)
    while let versions = try run.nextVersions(),
      try reading.push(versions, of: heap, filter, context, to: take)
    {}
  }
}
