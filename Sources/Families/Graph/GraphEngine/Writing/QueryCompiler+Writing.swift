import EngineAPI

/// Compiles the updating clauses. All changes go through the transaction so it can roll them back.
extension QueryCompiler {
  /// - Parameter mayDefer: ``deferredDeletions(in:)`` follows, so nodes may still be connected.
  func write(_ clause: Clause, in scope: Scope, mayDefer: Bool) throws(EngineError) -> (
    [Stage], Scope
  ) {
    switch clause {
    case .create(let patterns):
      try refuseConditions(in: patterns, "CREATE")
      let (create, next) = try create(patterns, in: scope)
      return (line("Create", "", [Self.each(create)]), next)
    case .merge(let merge):
      try refuseConditions(in: [merge.pattern], "MERGE")
      return try self.merge(merge, in: scope)
    case .set(let items):
      return (line("SetProperties", "", [Self.each(try set(items, in: scope))]), scope)
    case .remove(let items):
      return (line("RemoveProperties", "", [Self.each(try remove(items, in: scope))]), scope)
    case .delete(let expressions, let isDetaching):
      let stage = try delete(expressions, isDetaching, in: scope, mayDefer: mayDefer)
      return (line(isDetaching ? "DetachDelete" : "Delete", "", [stage]), scope)
    case .forEach(let variable, let list, let clauses):
      let (start, input) = (plan.count, estimatedRows)
      addLine("Foreach")
      estimatedRows *= list.estimatedLength
      let change = try forEach(variable, list, clauses, in: scope, mayDefer: mayDefer)
      return (endBranch(at: start, rows: input, [Self.each(change)]), scope)
    default: preconditionFailure("the caller has checked the clause")
    }
  }

  private func refuseConditions(in patterns: [PathPattern], _ clause: String) throws(EngineError) {
    for pattern in patterns {
      let conditions =
        [pattern.condition, pattern.start.condition]
        + pattern.hops.flatMap { [$0.link.condition, $0.node.condition] }
      guard let condition = conditions.compactMap({ $0 }).first else { continue }
      throw .syntax(
        "Pattern predicates are not allowed in a \(clause) clause, but only in a MATCH clause or "
          + "inside a pattern comprehension", at: condition.span)
    }
  }

  typealias Change = (Frame) throws(EngineError) -> Void

  private static func each(_ change: @escaping Change) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      try frame.context.checkInterrupt()
      try change(frame)
      return try next(frame)
    }
  }

  // The DELETE clause.

  private func delete(
    _ expressions: [Expression], _ isDetaching: Bool, in scope: Scope, mayDefer: Bool
  )
    throws(EngineError) -> Stage
  {
    let targets = try expressions.map { (expression) throws(EngineError) in
      let compiled = try compile(expression, in: scope)
      if case .hasLabels = expression.kind {
        throw .syntax("DELETE doesn't support removing labels. Try REMOVE.", at: expression.span)
      }
      guard compiled.type.mayBe(.node, .relationship, .path) else {
        throw mismatch("Node, Path or Relationship", compiled.type, at: expression.span)
      }
      return compiled.evaluate
    }
    // Delete nodes only after the last row, because later rows may delete their relationships.
    return { next in
      var nodes: [NodeID] = []
      var rows = RowStore(slots: scope.variables.map(\.slot))
      return Flow(
        push: { (frame) throws(EngineError) in
          try frame.context.checkInterrupt()
          for target in targets {
            try Self.delete(try target(frame), isDetaching, &nodes, frame.context.transaction)
          }
          try rows.append(frame)
          return true
        },
        finish: { (frame) throws(EngineError) in
          for node in nodes {
            try frame.context.checkInterrupt()
            try frame.context.transaction.delete(node, mayDefer: mayDefer)
          }
          for row in 0..<rows.count {
            rows.load(row, into: frame)
            guard try next.push(frame) else { break }
          }
          try next.finish(frame)
        })
    }
  }

  private static func delete(
    _ value: GraphValue, _ isDetaching: Bool, _ nodes: inout [NodeID],
    _ transaction: GraphTransaction
  ) throws(EngineError) {
    switch value {
    case .null: return
    case .relationship(let id): try transaction.delete(id)
    case .node(let id):
      if isDetaching { try transaction.detach(id) }
      nodes.append(id)
    case .path(let path):
      for id in path.relationships { try transaction.delete(id) }
      for id in path.nodes { try delete(.node(id), isDetaching, &nodes, transaction) }
    default: throw .type("Expected Node, Path or Relationship but was \(value.typeName)")
    }
  }

  /// Deletes the nodes that were still connected, before a later clause can read them.
  func deferredDeletions(in scope: Scope) -> [Stage] {
    let stage: Stage = { next in
      Flow(
        push: next.push,
        finish: { (frame) throws(EngineError) in
          let transaction = frame.context.transaction
          for node in transaction.deferredDeletions {
            try frame.context.checkInterrupt()
            try transaction.delete(node)
          }
          transaction.deferredDeletions = []
          try next.finish(frame)
        })
    }
    return [stage, barrier(keeping: scope.variables.map(\.slot))]
  }

  // The FOREACH clause.

  private func forEach(
    _ variable: String, _ list: Expression, _ clauses: [Clause], in scope: Scope, mayDefer: Bool
  )
    throws(EngineError) -> Change
  {
    let elements = try compile(list, in: scope)
    let slot = makeSlot()
    var inner = scope
    inner.add(
      variable, slot: slot, type: elements.type == .relationships ? .relationship : .any)
    var stages: [Stage] = []
    var order = ClauseOrder(separatesAll: choices.separatesClauses)
    for clause in clauses {
      if order.needsBarrier(before: clause, footprint(of: clause, in: inner)) {
        stages += line("Eager", "", [barrier(keeping: inner.variables.map(\.slot))])
      }
      let (more, next) = try write(clause, in: inner, mayDefer: mayDefer)
      stages += more
      inner = next
    }
    return { (frame) throws(EngineError) in
      for value in try Lists.values(of: try elements.evaluate(frame)) ?? [] {
        try frame.context.compute()
        frame.slots[slot] = value
        let flow = Flow.through(
          stages,
          to: Flow(
            push: { (_) throws(EngineError) in true }, finish: { (_) throws(EngineError) in }))
        _ = try flow.push(frame)
        try flow.finish(frame)
      }
    }
  }
}

extension Clause {
  /// Whether it is a DELETE, or a FOREACH that contains only such clauses.
  var onlyDeletes: Bool {
    switch self {
    case .delete: true
    case .forEach(_, _, let clauses): clauses.allSatisfy(\.onlyDeletes)
    default: false
    }
  }

  /// Consecutive deletions may remove a node before its relationships.
  func defersDeletions(before following: Clause?) -> Bool {
    if case .delete = self { following?.onlyDeletes == true } else { onlyDeletes }
  }
}
