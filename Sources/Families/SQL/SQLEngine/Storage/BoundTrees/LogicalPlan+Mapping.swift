/// Rewriting of all expressions in a plan tree.
extension LogicalPlan {
  /// A copy with `change` applied to every expression, including those of descendant nodes. Of a
  /// write, only the input is changed.
  func mapExpressions<E: Error>(_ change: (BoundExpression) throws(E) -> BoundExpression)
    throws(E) -> LogicalPlan
  {
    try mapNode(expressions: change) { (input) throws(E) in try input.mapExpressions(change) }
  }

  /// A copy in which this node's own expressions and its direct inputs are changed.
  func mapNode<E: Error>(
    expressions change: (BoundExpression) throws(E) -> BoundExpression,
    inputs changeInput: (LogicalPlan) throws(E) -> LogicalPlan
  ) throws(E) -> LogicalPlan {
    switch self {
    case .single, .nothing, .scan, .commonTable: return self
    case .modify(var node):
      node.input = try changeInput(node.input)
      return .modify(node)
    case .values(let ids, let rows):
      var changed: [[BoundExpression]] = []
      for row in rows {
        var cells: [BoundExpression] = []
        for cell in row { cells.append(try change(cell)) }
        changed.append(cells)
      }
      return .values(ids, rows: changed)
    case .functions(var scan):
      for index in scan.items.indices {
        scan.items[index].call = try change(scan.items[index].call)
      }
      return .functions(scan)
    case .filter(let input, let condition):
      return .filter(try changeInput(input), try change(condition))
    case .project(let input, let items):
      return .project(try changeInput(input), try Self.mapped(items, change))
    case .projectSet(let input, let items):
      return .projectSet(try changeInput(input), try Self.mapped(items, change))
    case .sort(let input, let terms):
      return .sort(try changeInput(input), try Self.mapped(terms, change))
    case .distinct(let input, let ids): return .distinct(try changeInput(input), ids)
    case .lockRows(let input, let locks):
      return .lockRows(try changeInput(input), locks)
    default: return try mapNodeExpressions(change, changeInput)
    }
  }

  /// The cases of ``mapNode(expressions:inputs:)`` for nodes that have their own struct.
  private func mapNodeExpressions<E: Error>(
    _ change: (BoundExpression) throws(E) -> BoundExpression,
    _ changeInput: (LogicalPlan) throws(E) -> LogicalPlan
  ) throws(E) -> LogicalPlan {
    switch self {
    case .join(var join):
      join.left = try changeInput(join.left)
      join.right = try changeInput(join.right)
      if let condition = join.condition { join.condition = try change(condition) }
      return .join(join)
    case .limit(var node):
      node.input = try changeInput(node.input)
      if let count = node.count { node.count = try change(count) }
      if let offset = node.offset { node.offset = try change(offset) }
      return .limit(node)
    case .setOperation(var node):
      node.left = try changeInput(node.left)
      node.right = try changeInput(node.right)
      return .setOperation(node)
    case .aggregate(var node):
      node.input = try changeInput(node.input)
      node.keys = try Self.mapped(node.keys, change)
      for index in node.calls.indices { try node.calls[index].map(change) }
      return .aggregate(node)
    case .window(let input, var calls):
      for index in calls.indices { try calls[index].map(change) }
      return .window(try changeInput(input), calls)
    case .with(var tables, let body):
      for index in tables.indices {
        tables[index].plan = try changeInput(tables[index].plan)
        if let step = tables[index].recursion?.step {
          tables[index].recursion?.step = try changeInput(step)
        }
      }
      return .with(tables, try changeInput(body))
    default: return self
    }
  }

  private static func mapped<E: Error>(
    _ items: [Computed], _ change: (BoundExpression) throws(E) -> BoundExpression
  ) throws(E) -> [Computed] {
    var result: [Computed] = []
    for item in items {
      result.append(Computed(id: item.id, expression: try change(item.expression)))
    }
    return result
  }

  private static func mapped<E: Error>(
    _ terms: [SortTerm], _ change: (BoundExpression) throws(E) -> BoundExpression
  ) throws(E) -> [SortTerm] {
    var result = terms
    for index in terms.indices { result[index].expression = try change(terms[index].expression) }
    return result
  }
}

extension AggregateCall {
  mutating func map<E: Error>(_ change: (BoundExpression) throws(E) -> BoundExpression) throws(E) {
    for index in arguments.indices { arguments[index] = try change(arguments[index]) }
    for index in directArguments.indices {
      directArguments[index] = try change(directArguments[index])
    }
    for index in orderBy.indices {
      orderBy[index].expression = try change(orderBy[index].expression)
    }
    if let condition = filter { filter = try change(condition) }
  }
}

extension WindowCall {
  mutating func map<E: Error>(_ change: (BoundExpression) throws(E) -> BoundExpression) throws(E) {
    for index in arguments.indices { arguments[index] = try change(arguments[index]) }
    func mapped(_ bound: Frame.Bound) throws(E) -> Frame.Bound {
      guard case .offset(let offset, let isPreceding, let range) = bound else { return bound }
      return .offset(try change(offset), isPreceding: isPreceding, inRange: range)
    }
    frame.start = try mapped(frame.start)
    frame.end = try mapped(frame.end)
    for index in partitionBy.indices { partitionBy[index] = try change(partitionBy[index]) }
    for index in orderBy.indices {
      orderBy[index].expression = try change(orderBy[index].expression)
    }
    if let condition = filter { filter = try change(condition) }
  }
}
