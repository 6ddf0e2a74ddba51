import EngineAPI

/// The rows of one input after the other; each begins when the one before has ended.
struct Append: PlanOperator {
  let inputs: [PlanNode]
  /// Where the columns that it puts out are among those of each input.
  let places: [[Int]]

  func open(_ context: ExecutionContext) -> BatchStream {
    var next = 0
    var current: BatchStream?
    return BatchStream { () throws(EngineError) in
      while true {
        if let batch = try current?.next() { return batch.choosing(places[next - 1]) }
        guard next < inputs.count else { return nil }
        try context.checkInterrupt()
        current = try inputs[next].open(context)
        next += 1
      }
    }
  }
}
