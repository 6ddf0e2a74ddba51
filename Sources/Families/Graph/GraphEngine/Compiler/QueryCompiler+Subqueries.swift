import EngineAPI

/// Pattern and subquery expressions. They can read the current row, but do not modify it.
extension QueryCompiler {
  /// The results of a subquery for one input row.
  private final class SubqueryResults {
    var count: Int64 = 0
    var values: [GraphValue] = []
    /// Whether a match was found, which ends an existence test early.
    var hasMatch = false
  }

  /// Compiles `(a)-->(b)` as a predicate, or `shortestPath(…)` as a value.
  func pattern(_ pattern: PathPattern, in scope: Scope) throws(EngineError) -> CompiledExpression {
    for name in pattern.elementVariables where scope[name] == nil {
      throw .undefined(name, at: pattern.span)
    }
    if pattern.selector == .all {
      let (stages, _, _) = try withoutPlan { () throws(EngineError) in
        try match([pattern], where: nil, in: scope)
      }
      return exists(stages)
    }
    var named = pattern
    let name = makeHiddenName()
    named.variable = name
    let (stages, inner, _) = try withoutPlan { () throws(EngineError) in
      try match([named], where: nil, in: scope)
    }
    guard let slot = inner[name]?.slot else { return .constant(.null, .null) }
    let isAll = pattern.selector == .allShortest
    return CompiledExpression(isAll ? .list : .path) { (frame) throws(EngineError) in
      let found = SubqueryResults()
      let flow = Flow.through(
        stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            try frame.context.append(frame.slots[slot], to: &found.values)
            return isAll
          }, finish: { (_) throws(EngineError) in }))
      _ = try flow.push(frame)
      return isAll ? .list(found.values) : found.values.first ?? .null
    }
  }

  private func exists(_ stages: [Stage]) -> CompiledExpression {
    // Match stages are stateless, so one pipeline serves every row.
    let found = SubqueryResults()
    let flow = Flow.through(
      stages,
      to: Flow(
        push: { (_) throws(EngineError) in
          found.hasMatch = true
          return false
        }, finish: { (_) throws(EngineError) in }))
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      found.hasMatch = false
      _ = try flow.push(frame)
      return .boolean(found.hasMatch)
    }
  }

  func patternComprehension(_ comprehension: PatternComprehension, in scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    let (stages, inner, _) = try withoutPlan { () throws(EngineError) in
      try match([comprehension.pattern], where: comprehension.condition, in: scope)
    }
    let result = try compile(comprehension.result, in: inner).evaluate
    return CompiledExpression(.list) { (frame) throws(EngineError) in
      let found = SubqueryResults()
      let flow = Flow.through(
        stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            try frame.context.append(try result(frame), to: &found.values)
            return true
          }, finish: { (_) throws(EngineError) in }))
      _ = try flow.push(frame)
      return .list(found.values)
    }
  }

  /// Compiles `EXISTS { … }`, `COUNT { … }` or `COLLECT { … }`.
  func subquery(_ use: SubqueryUse, _ query: Query, in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    guard !query.isWriting else {
      throw .syntax(
        "\(use.rawValue.uppercased()) { … } may not change the graph",
        at: query.parts[0].span)
    }
    let compiled = try withoutPlan { () throws(EngineError) in
      try self.query(query, in: scope.passed(asImports: true), isSubquery: true)
    }
    if use == .collect, compiled.columns?.count != 1 {
      throw .syntax("COLLECT { … } needs a RETURN of one column", at: query.parts[0].span)
    }
    if use == .count, !query.keepsDuplicates, !query.returnsRows {
      throw .syntax(
        "A UNION in COUNT { … } needs a RETURN in each branch", at: query.parts[0].span,
        hint: "UNION ALL counts all rows and needs no RETURN.")
    }
    let slot = compiled.columns?.first?.slot ?? 0
    let type: ValueType = use == .exists ? .boolean : use == .count ? .integer : .list
    return CompiledExpression(type) { (frame) throws(EngineError) in
      let found = SubqueryResults()
      let flow = Flow.through(
        compiled.stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            found.count += 1
            if use == .collect { try frame.context.append(frame.slots[slot], to: &found.values) }
            return use != .exists
          }, finish: { (_) throws(EngineError) in }))
      _ = try flow.push(frame)
      try flow.finish(frame)
      return switch use {
      case .exists: .boolean(found.count > 0)
      case .count: .integer(found.count)
      case .collect: .list(found.values)
      }
    }
  }

  /// Runs `body` without adding plan lines, since operators inside an expression are not shown in
  /// the plan.
  func withoutPlan<Result>(_ body: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    let saved = (plan, branches, isInExpression, estimatedRows)
    isInExpression = true
    defer { (plan, branches, isInExpression, estimatedRows) = saved }
    return try body()
  }
}

extension PathPattern {
  /// The variables of the pattern's nodes and relationships.
  var elementVariables: [String] {
    ([start] + hops.map(\.node)).compactMap(\.variable) + hops.compactMap(\.link.variable)
  }
}
