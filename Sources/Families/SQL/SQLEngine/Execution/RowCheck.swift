import EngineAPI

/// Verifies a property of a node's rows that the planner relies on. Only debug builds have checks.
struct RowCheck {
  enum Property { case sorted, unique }

  let property: Property
  let order: CompiledOrder

  /// The same rows, or an internal error at the first batch that violates the property.
  func checking(_ rows: BatchStream, of node: PlanNode, _ context: ExecutionContext) -> BatchStream
  {
    var previous: [SQLValue] = []
    var seen = KeyTable(types: order.order.terms.map(\.type))
    func holds(for keys: Batch) -> Bool {
      guard property == .sorted else {
        return seen.insertNew(keys.columns, count: keys.count).count == keys.count
      }
      return (0..<keys.count).allSatisfy { row in
        let key = keys.row(row)
        defer { previous = key }
        return order.order.comparePrefix(previous, key) <= 0
      }
    }
    return BatchStream { () throws(EngineError) in
      guard let batch = try rows.next() else { return nil }
      guard batch.count > 0 else { return batch }
      guard holds(for: try batch.computing(order.keys, context)) else {
        throw .internalError("the rows of \(node.label) are not \(property), as the plan assumes")
      }
      return batch
    }
  }
}
