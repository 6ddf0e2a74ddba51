import EngineAPI

/// Evaluates an expression on the first input row. Used to compute `min(x)` and `max(x)` from an
/// index.
struct FirstValue: PlanOperator {
  let input: PlanNode
  let value: any Evaluator

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let stream = try input.open(context)
    var isDone = false
    return BatchStream { () throws(EngineError) in
      while !isDone, let batch = try stream.next() {
        guard batch.count > 0 else { continue }
        isDone = true
        return try batch.slice(0..<1).computing([value], context)
      }
      return nil
    }
  }
}
