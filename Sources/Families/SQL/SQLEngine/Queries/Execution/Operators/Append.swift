import EngineAPI

/// Concatenates its inputs, opening each one only when the previous one is exhausted.
struct Append: PlanOperator {
  let inputs: [PlanNode]
  /// For each input, the indexes of the columns to output.
  let columnIndexes: [[Int]]

  func open(_ context: ExecutionContext) -> BatchStream {
    var next = 0
    var current: BatchStream?
    return BatchStream { () throws(EngineError) in
      while true {
        if let batch = try current?.next() {
          return batch.selectingColumns(columnIndexes[next - 1])
        }
        guard next < inputs.count else { return nil }
        try context.checkInterrupt()
        current = try inputs[next].open(context)
        next += 1
      }
    }
  }
}
