import EngineAPI

extension QueryCompiler {
  func sourceText(of span: CypherSpan) -> String {
    String(
      decoding: source[min(span.start, source.count)..<min(span.end, source.count)], as: UTF8.self
    )
    .split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Compiles a whole query.
  /// - Parameters:
  ///   - scope: the variables visible from the enclosing query.
  ///   - isSubquery: whether the query is nested in another one, and so does not need a RETURN.
  func query(_ query: Query, in scope: Scope = Scope(), isSubquery: Bool = false)
    throws(EngineError)
    -> CompiledQuery
  {
    try self.query(query, isSubquery: isSubquery) { (_) throws(EngineError) in scope }
  }

  /// - Parameter scope: the enclosing query's variables that a branch of the UNION can see.
  func query(
    _ query: Query, isSubquery: Bool, scope: (Query.Part) throws(EngineError) -> Scope
  ) throws(EngineError) -> CompiledQuery {
    try checkDepth()
    if query.parts.count > 1,
      let call = query.parts.flatMap(\.clauses).lazy.compactMap(\.batchedCall).first
    {
      throw .syntax("CALL { ... } IN TRANSACTIONS in a UNION is not supported", at: call.span)
    }
    var parts: [CompiledQuery] = []
    var ends = [plan.count]
    let (input, outerRunCount) = (estimatedRows, runCount)
    defer { runCount = outerRunCount }
    var total = 0.0
    for part in query.parts {
      (estimatedRows, runCount) = (input, input)
      parts.append(try self.part(part, in: try scope(part), isSubquery))
      ends.append(plan.count)
      total += estimatedRows
    }
    var whole = parts[0]
    if parts.count > 1 {
      whole = try union(parts, query, at: query.parts[1].span)
      whole.stages = line("Union", query.keepsDuplicates ? "ALL" : "", rows: total, whole.stages)
      branches.append(
        PlanBranch(
          lines: ends[0]..<plan.count, operatorLine: plan.count - 1,
          subplans: zip(ends, ends.dropFirst()).map { $0..<$1 }))
    }
    if !isSubquery, let columns = whole.columns {
      whole.stages += line("ProduceResults", columns.map(\.name).joined(separator: ", "), [])
    }
    return whole
  }

  private func part(_ part: Query.Part, in scope: Scope, _ isSubquery: Bool) throws(EngineError)
    -> CompiledQuery
  {
    try check(part, isSubquery)
    var scope = scope
    var stages: [Stage] = []
    var columns: [CompiledQuery.Column]?
    var hasDeferred = false
    var order = ClauseOrder(separatesAll: choices.separatesClauses)
    var remaining = part.clauses[...]
    var followsMatch = false
    while let clause = takeClause(from: &remaining, in: scope) {
      try checkDepth()
      if order.needsBarrier(before: clause, footprint(of: clause, in: scope)) {
        stages += line("Eager", "", [barrier(keeping: scope.variables.map(\.slot))])
      }
      let following = remaining.first
      let (more, next, returned) = try compile(
        clause, before: following, followsMatch: followsMatch, in: scope)
      stages += more
      if clause.defersDeletions(before: following) { hasDeferred = true }
      if hasDeferred, following?.onlyDeletes != true {
        stages += deferredDeletions(in: next)
        hasDeferred = false
      }
      scope = next
      columns = returned
      followsMatch = if case .match = clause { true } else { false }
    }
    return CompiledQuery(
      stages: guardingStack(stages), columns: columns, slotCount: slotCount,
      isWriting: part.clauses.contains(where: \.isWriting))
  }

  /// Removes the next clause, together with the MATCH clauses that can be merged into it.
  private func takeClause(from clauses: inout ArraySlice<Clause>, in scope: Scope) -> Clause? {
    let first = clauses.popFirst()
    guard case .match(var match)? = first, !choices.separatesClauses else { return first }
    while case .match(let next)? = clauses.first, let merged = match.merged(with: next, in: scope) {
      match = merged.match
      clauses.removeFirst()
      if let filter = merged.filter { clauses.insert(.match(filter), at: clauses.startIndex) }
    }
    return .match(match)
  }

  /// Validates the order of the clauses in a query part.
  private func check(_ part: Query.Part, _ isSubquery: Bool) throws(EngineError) {
    var hasWritten = false
    for (index, clause) in part.clauses.enumerated() {
      let isLast = index == part.clauses.count - 1
      if case .project(let projection) = clause {
        if projection.isReturn, !isLast {
          throw .syntax("RETURN can only be used at the end of the query", at: projection.span)
        }
        hasWritten = false
      }
      if case .match(let match) = clause, hasWritten {
        throw .syntax("A WITH is required between a clause that writes and MATCH", at: match.span)
      }
      if case .unwind(_, _, let span) = clause, hasWritten {
        throw .syntax("A WITH is required between a clause that writes and UNWIND", at: span)
      }
      if let call = clause.batchedCall {
        let hasOpenWrites = part.clauses[..<index].contains {
          $0.isWriting && $0.batchedCall == nil
        }
        try checkInTransactions(call, isSubquery, isAfterWrites: hasOpenWrites)
      }
      if clause.needsWith { hasWritten = true }
    }
    if !isSubquery { try checkEnd(of: part) }
  }

  /// A query may not end with rows that nothing uses.
  func checkEnd(of part: Query.Part) throws(EngineError) {
    switch part.clauses.last {
    case .subquery(let call)? where call.query.returnsRows:
      throw .syntax(
        "Query cannot conclude with a CALL that returns rows (must be RETURN or a clause that "
          + "writes)", at: call.span, hint: "Add `RETURN *` or `FINISH`.")
    case .project(let projection)? where !projection.isReturn:
      throw .syntax(
        "Query cannot conclude with WITH (must be RETURN or a clause that writes)", at: part.span)
    case .call(let call)? where !call.isStandalone && call.yields?.isEmpty == false:
      throw .syntax(
        "Query cannot conclude with CALL together with YIELD", at: call.span,
        hint: "Add a RETURN clause.")
    case .match?, .unwind?, .loadCSV?:
      throw .syntax(
        "Query cannot conclude with MATCH or UNWIND (must be RETURN or a clause that writes)",
        at: part.span, hint: "Add `RETURN *`.")
    default: break
    }
  }

  /// Validates `CALL { … } IN TRANSACTIONS`. A failed batch is rolled back, so its transaction must
  /// contain no other writes.
  private func checkInTransactions(_ call: SubqueryCall, _ isSubquery: Bool, isAfterWrites: Bool)
    throws(EngineError)
  {
    if isSubquery {
      throw .syntax("Nested CALL { ... } IN TRANSACTIONS is not supported", at: call.span)
    }
    if isAfterWrites {
      throw .syntax(
        "CALL { ... } IN TRANSACTIONS after a write clause is not supported", at: call.span,
        hint: "Run the write as a separate query first.")
    }
  }

  /// An eager barrier, which buffers all input rows before passing any on.
  func barrier(keeping slots: [Int]) -> Stage {
    { next in
      var rows = RowStore(slots: slots)
      return Flow(
        push: { (frame) throws(EngineError) in
          try rows.append(frame)
          return true
        },
        finish: { (frame) throws(EngineError) in
          for row in 0..<rows.count {
            rows.load(row, into: frame)
            guard try next.push(frame) else { break }
          }
          rows = RowStore(slots: slots)
          try next.finish(frame)
        })
    }
  }

  private func union(_ parts: [CompiledQuery], _ query: Query, at span: CypherSpan)
    throws(EngineError)
    -> CompiledQuery
  {
    let names = parts.map { $0.columns?.map(\.name) ?? [] }
    guard names.allSatisfy({ $0.sorted() == names[0].sorted() }) else {
      throw .syntax("All sub queries in an UNION must have the same return column names", at: span)
    }
    let columns = names[0].map { CompiledQuery.Column(name: $0, slot: makeSlot()) }
    // Branches may list the columns in different orders.
    let sourceSlots = parts.map { part in
      names[0].compactMap { name in part.columns?.first { $0.name == name }?.slot }
    }
    let keepsDuplicates = query.keepsDuplicates
    let stage: Stage = { next in
      let seen = ValueTable(columnCount: columns.count)
      let row = RowKey(count: columns.count)
      return Flow(
        push: { (frame) throws(EngineError) in
          for (part, sources) in zip(parts, sourceSlots) {
            let end = Flow(
              push: { (frame) throws(EngineError) in
                for (column, source) in zip(columns, sources) {
                  frame.slots[column.slot] = frame.slots[source]
                }
                if keepsDuplicates { return try next.push(frame) }
                let isNew = try row.insert(into: seen) { (index) throws(EngineError) in
                  try frame.context.admit(frame.slots[sources[index]])
                }.isNew
                if isNew {
                  try frame.context.grow(tableOf: seen.count, rowSizeBytes: 32 + 24 * sources.count)
                }
                return isNew ? try next.push(frame) : true
              }, finish: { (_) throws(EngineError) in })
            let flow = Flow.through(part.stages, to: end)
            _ = try flow.push(frame)
            try flow.finish(frame)
          }
          return true
        }, finish: next.finish)
    }
    // In a writing UNION, later clauses must not see any rows until all branches have finished.
    let isWriting = parts.contains(where: \.isWriting)
    return CompiledQuery(
      stages: isWriting ? [stage, barrier(keeping: columns.map(\.slot))] : [stage],
      columns: columns.isEmpty ? nil : columns, slotCount: slotCount, isWriting: isWriting)
  }

  // MARK: - Clauses

  typealias CompiledClause = (
    stages: [Stage], scope: Scope, columns: [CompiledQuery.Column]?
  )

  private func compile(
    _ clause: Clause, before following: Clause?, followsMatch: Bool, in scope: Scope
  )
    throws(EngineError) -> CompiledClause
  {
    switch clause {
    case .match(let match):
      return try self.match(match, before: following, followsMatch: followsMatch, in: scope)
    case .unwind(let list, let variable, let span):
      return try unwind(list, variable, span, in: scope)
    case .project(let projection): return try project(projection, in: scope)
    case .call(let call):
      let (stages, next, columns) = try self.call(call, in: scope)
      guard call.isOptional else { return (metered(stages), next, columns) }
      let yielded = next.variables.filter { scope[$0.name] == nil }
      return (metered([optional(stages, yielded.map(\.slot))]), next, columns)
    case .subquery(let call): return try subqueryClause(call, in: scope)
    case .loadCSV(let load):
      let (stages, next, columns) = try loadCSV(load, in: scope)
      return (metered(stages), next, columns)
    case .create, .merge, .set, .remove, .delete, .forEach:
      let (stages, scope) = try write(
        clause, in: scope, mayDefer: clause.defersDeletions(before: following))
      return (stages, scope, nil)
    }
  }

  private func match(_ match: Match, before following: Clause?, followsMatch: Bool, in scope: Scope)
    throws(EngineError)
    -> CompiledClause
  {
    let (start, input) = (plan.count, estimatedRows)
    if match.isOptional { addLine("Optional") }
    let (matching, next, newSlots) = try self.match(
      match.patterns, where: match.condition, hints: match.hints, in: scope,
      byBatches: !match.isOptional && !isInExpression,
      order: match.isOptional ? nil : WantedOrder(of: following),
      followsMatch: followsMatch && !match.isOptional)
    let stages = reportsReads ? matching + [Self.reportingReads(of: newSlots)] : matching
    guard match.isOptional else { return (stages, next, nil) }
    return (
      endBranch(at: start, rows: max(input, estimatedRows), [optional(stages, newSlots)]), next, nil
    )
  }

  /// Implements OPTIONAL MATCH: a row without a match is passed on with nulls in the new slots.
  func optional(_ stages: [Stage], _ newSlots: [Int]) -> Stage {
    { next in
      var isFound = false
      let inner = Flow.through(
        stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            isFound = true
            return try next.push(frame)
          }, finish: { (_) throws(EngineError) in }))
      return Flow(
        push: { (frame) throws(EngineError) in
          isFound = false
          let wantsMore = try inner.push(frame)
          if isFound { return wantsMore }
          for slot in newSlots { frame.slots[slot] = .null }
          return try next.push(frame)
        }, finish: next.finish)
    }
  }

  private func unwind(
    _ list: Expression, _ variable: String, _ span: CypherSpan, in scope: Scope
  ) throws(EngineError) -> CompiledClause {
    guard scope[variable] == nil else {
      throw .syntax("Variable `\(variable)` already declared", at: span)
    }
    let elements = try compile(list, in: scope)
    let slot = makeSlot()
    var next = scope
    next.add(variable, slot: slot, type: elements.type == .relationships ? .relationship : .any)
    addLine("Unwind", variable, estimatedRows * list.estimatedLength)
    let stage = rowStage { (frame, next) throws(EngineError) in
      let value = try elements.evaluate(frame)
      if value.isNull { return true }
      // A non-list value is treated as a one-element list.
      let values = if case .list(let values) = value.unpacked { values } else { [value] }
      for value in values {
        try frame.context.compute()
        frame.slots[slot] = value
        guard try next(frame) else { return false }
      }
      return true
    }
    return (metered([stage]), next, nil)
  }
}

extension Query {
  /// False for a unit subquery, which ends with a write or with FINISH.
  var returnsRows: Bool {
    guard case .project(let last)? = parts.first?.clauses.last else { return false }
    return last.isReturn && (last.includesStar || !last.items.isEmpty)
  }
}
