import EngineAPI

/// Reads the rows that indexes have found, in the order of the table and each once.
struct BitmapHeapScan: PlanOperator {
  /// Gives the numbers of versions.
  let source: PlanNode
  let reading: TableReading
  /// All conditions: the branches of a disjunction are not told apart.
  let filter: RowFilter

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let heap = context.session.heap(of: reading.relationID) else { return .empty }
    let reader = reading.reader(heap)
    var versions = try source.versions(context)
    context.work.noteFetch(of: versions, from: heap)
    versions.removeAll { $0 >= heap.versionCount || !context.visibility.sees(heap.version($0)) }
    var next = 0
    return BatchStream { () throws(EngineError) in
      while next < versions.count {
        try context.checkInterrupt()
        let end = min(next + ColumnVector.batchRowCountMax, versions.count)
        defer { next = end }
        let batch = reader.batch(of: Array(versions[next..<end]))
        if let result = try filter.apply(batch, context) { return result }
      }
      return nil
    }
  }
}

extension PlanNode {
  /// The numbers of the versions that the node finds.
  func versions(_ context: ExecutionContext) throws(EngineError) -> [Int] {
    let batch = try open(context).collect(columnCount: 1, context.budget)
    guard case .ints(let values) = batch.columns.first?.storage else { return [] }
    return values.map { Int($0) }
  }
}
