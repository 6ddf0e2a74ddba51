import EngineAPI

/// Sorts input that is already sorted by some leading keys. It returns the rows with equal leading
/// keys as soon as the next group begins.
///
/// **Source:** PostgreSQL 15, `nodeIncrementalSort.c`. **Differs:** all complete groups of an input
/// batch are sorted together.
struct IncrementalSort: PlanOperator {
  let input: PlanNode
  let presorted: CompiledOrder
  let order: CompiledOrder

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var stream: BatchStream? = try input.open(context)
    var pending = Batch.empty(columnCount: input.outputs.count)
    var pendingKey: [SQLValue] = []
    var output = BatchStream.empty

    func nextGroups() throws(EngineError) -> Batch {
      while let batch = try stream?.next() {
        try context.checkInterrupt()
        guard batch.count > 0 else { continue }
        let keys = try batch.computing(presorted.keys, context)
        let last = keys.row(batch.count - 1)
        let start = (0..<batch.count).partitionPoint {
          presorted.order.comparePrefix(keys.row($0), last) < 0
        }
        defer { pendingKey = last }
        if start == 0, pending.count == 0 || presorted.order.comparePrefix(pendingKey, last) == 0 {
          pending.append(batch)
          continue
        }
        if start > 0 { pending.append(batch.slice(0..<start)) }
        defer { pending = batch.slice(start..<batch.count) }
        return pending
      }
      stream = nil
      return pending
    }

    return BatchStream { () throws(EngineError) in
      if let batch = try output.next() { return batch }
      guard stream != nil else { return nil }
      let rows = try nextGroups()
      output = .over(rows, at: try order.sortedIndexes(of: rows, context))
      return try output.next()
    }
  }
}
