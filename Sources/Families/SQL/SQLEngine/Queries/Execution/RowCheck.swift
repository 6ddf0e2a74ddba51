import EngineAPI

/// Verifies a property of a node's rows that the planner relies on. Only debug builds have checks.
struct RowCheck {
  enum Property { case sorted, unique }

  let property: Property
  let order: CompiledOrder

  /// A function for the batches of one run. It throws at the first that violates the property.
  func checker(of node: PlanNode, _ context: ExecutionContext) -> (Batch) throws(EngineError) ->
    Void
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
    return { (batch) throws(EngineError) in
      guard batch.count > 0 else { return }
      guard holds(for: try batch.computing(order.keys, context)) else {
        throw .internalError("the rows of \(node.label) are not \(property), as the plan assumes")
      }
    }
  }
}
