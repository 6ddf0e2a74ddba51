import EngineAPI

/// `CALL { … }`: a subquery that runs once for each incoming row.
extension QueryCompiler {
  func subqueryClause(_ call: SubqueryCall, in scope: Scope) throws(EngineError) -> CompiledClause {
    let (start, input) = (plan.count, estimatedRows)
    addLine("Apply")
    if call.isOptional { addLine("Optional") }
    var compiled = try query(call.query, isSubquery: true) { (part) throws(EngineError) in
      try checkEnd(of: part)
      let names =
        if let names = call.imports { names } else { try importedNames(of: part, in: scope) }
      var inner = names == ["*"] ? scope : scope.csvPosition
      for name in names where names != ["*"] {
        let variable = try variable(name, at: call.span, in: scope)
        inner.add(name, slot: variable.slot, type: variable.type)
      }
      return inner.passed(asImports: call.imports != nil)
    }
    var next = scope
    let slots = compiled.columns?.map(\.slot) ?? []
    for column in compiled.columns ?? [] {
      guard scope[column.name] == nil else {
        throw .syntax("Variable `\(column.name)` already declared in outer scope", at: call.span)
      }
      next.add(column.name, slot: column.slot, type: .any)
    }
    var rows = compiled.columns == nil ? input : estimatedRows
    if call.isOptional {
      rows = max(input, rows)
      let stage = optional([Self.each(running: compiled)], slots)
      compiled.stages = endBranch(at: start + 1, rows: rows, [stage])
    }
    guard let parts = call.transactions else {
      return (endBranch(at: start, rows: rows, [Self.each(running: compiled)]), next, nil)
    }
    if let name = parts.statusVariable {
      guard next[name] == nil else {
        throw .syntax("Variable `\(name)` already declared", at: call.span)
      }
      next.add(name, slot: makeSlot(), type: .map)
    }
    let status = parts.statusVariable.flatMap { next[$0]?.slot }
    let stage = try inTransactions(compiled, parts, keeping: scope, returning: slots, status)
    return (endBranch(at: start, rows: rows, [stage]), next, nil)
  }

  /// Runs a subquery for each row.
  private static func each(running query: CompiledQuery) -> Stage {
    let returnsRows = query.columns != nil
    return { next in
      Flow(
        push: { (frame) throws(EngineError) in
          var wantsMore = true
          let flow = Flow.through(
            query.stages,
            to: Flow(
              push: { (frame) throws(EngineError) in
                if returnsRows { wantsMore = try next.push(frame) }
                return wantsMore
              }, finish: { (_) throws(EngineError) in }))
          _ = try flow.push(frame)
          try flow.finish(frame)
          return returnsRows ? wantsMore : try next.push(frame)
        }, finish: next.finish)
    }
  }

  /// The variables of an importing WITH, `CALL { WITH a, b … }`. Each UNION branch has its own.
  private func importedNames(of part: Query.Part, in scope: Scope) throws(EngineError) -> [String] {
    guard case .project(let first)? = part.clauses.first, !first.isReturn, !first.isImplicit else {
      return []
    }
    let names = first.items.flatMap { $0.expression.freeVariables.sorted() }
      .filter { scope[$0] != nil }
    guard first.includesStar || !names.isEmpty else { return [] }
    let faults = [
      (first.items.contains(where: \.redefinesName), "Aliasing or expressions are not supported"),
      (first.isDistinct, "DISTINCT is not allowed"),
      (!first.order.isEmpty, "ORDER BY is not allowed"),
      (first.condition != nil, "WHERE is not allowed"), (first.skip != nil, "SKIP is not allowed"),
      (first.limit != nil, "LIMIT is not allowed"),
    ]
    if let (_, reason) = faults.first(where: \.0) {
      throw .syntax(
        "Importing WITH should consist only of simple references to outside variables. \(reason).",
        at: first.span, hint: "Import with `CALL (a, b) { … }`, or add a second WITH.")
    }
    return first.includesStar ? ["*"] : names
  }
}
