import EngineAPI

/// Compiles WITH and RETURN: projection, aggregation, ordering and pagination.
extension QueryCompiler {
  func project(_ projection: Projection, in scope: Scope) throws(EngineError)
    -> (stages: [Stage], scope: Scope, columns: [CompiledQuery.Column]?)
  {
    var items: [Projection.Item] = []
    if projection.includesStar {
      let visible = scope.variables.filter { !$0.name.hasPrefix("\u{0}") }
      // Imported variables remain in scope regardless, and must not become grouping keys or
      // columns.
      let own = visible.filter { !$0.isImported }
      let names = (own.isEmpty && projection.items.isEmpty ? visible : own).map(\.name)
      guard !names.isEmpty || !projection.items.isEmpty || !projection.isReturn else {
        throw .syntax(
          "RETURN * is not allowed when there are no variables in scope", at: projection.span)
      }
      items = names.sorted().map {
        .init(
          expression: Expression(.variable($0), at: projection.span), name: $0, isAliased: false)
      }
    }
    items += projection.items
    try check(items, projection)
    var scope = scope
    try checkShadowing(items, projection, in: &scope)
    let isGrouping =
      items.contains { $0.expression.hasAggregate }
      || projection.order.contains { $0.expression.hasAggregate }
    let (stages, next, columns) =
      isGrouping
      ? try grouped(items, projection, in: scope) : try plain(items, projection, in: scope)
    if projection.isReturn, items.isEmpty { addLine("EmptyResult", "", 0) }
    return (stages, next, projection.isReturn && !items.isEmpty ? columns : nil)
  }

  private func check(_ items: [Projection.Item], _ projection: Projection) throws(EngineError) {
    var names: Set<String> = []
    for item in items {
      guard names.insert(item.name).inserted else {
        throw .syntax(
          "Multiple result columns with the same name are not supported: \(item.name)",
          at: item.expression.span)
      }
      if !projection.isReturn, !item.isAliased, case .variable = item.expression.kind { continue }
      guard projection.isReturn || item.isAliased else {
        throw .syntax(
          "Expression in WITH must be aliased (use AS)", at: item.expression.span,
          hint: "Write `\(item.name) AS name`.")
      }
    }
  }

  /// A WITH may not redefine an imported variable. A RETURN may, as no clause follows it.
  private func checkShadowing(
    _ items: [Projection.Item], _ projection: Projection, in scope: inout Scope
  ) throws(EngineError) {
    for item in items where item.redefinesName {
      guard let outer = scope[item.name], outer.isImported else { continue }
      guard projection.isReturn else {
        throw .syntax(
          "The variable `\(item.name)` is shadowing a variable with the same name in the "
            + "outer scope",
          at: item.expression.span, hint: "Give it another name.")
      }
      scope.add(outer.name, slot: outer.slot, type: outer.type)
    }
  }

  /// Unlike `==`, this distinguishes keys and labels that differ only in their Unicode spelling.
  private func areSame(_ one: Expression, _ other: Expression) -> Bool {
    guard one == other else { return false }
    if case .variable = one.kind { return true }
    func spelling(_ span: CypherSpan) -> [UInt8] { sourceText(of: span).utf8.filter { $0 >= 0x80 } }
    return spelling(one.span) == spelling(other.span)
  }

  // MARK: - Projection without aggregation

  private func plain(_ items: [Projection.Item], _ projection: Projection, in scope: Scope)
    throws(EngineError) -> (stages: [Stage], scope: Scope, columns: [CompiledQuery.Column])
  {
    let position = projection.isDistinct ? [] : scope.csvPosition.variables
    var next = scope.keeping { variable in
      variable.isImported || position.contains { $0.slot == variable.slot }
    }
    // Without DISTINCT, ORDER BY and WHERE can also see the variables from before the projection.
    var both = projection.isDistinct ? scope.imports : scope
    var fields: [(slot: Int, evaluate: Evaluator)] = []
    var columns: [CompiledQuery.Column] = []
    for item in items {
      let compiled = try compile(item.expression, in: scope)
      let slot = makeSlot()
      fields.append((slot, compiled.evaluate))
      columns.append(.init(name: item.name, slot: slot))
      next.addColumn(item.name, slot: slot, type: compiled.type)
      both.addColumn(item.name, slot: slot, type: compiled.type)
      // A loop variable can shadow the column's own name, but not this one.
      if projection.isDistinct {
        both.add("\u{0}column \(item.name)", slot: slot, type: compiled.type)
      }
      // After `DISTINCT a AS b`, a pattern or subquery may still refer to `a`.
      if case .variable(let old) = item.expression.kind, both[old] == nil {
        both.add(old, slot: slot, type: compiled.type)
      }
    }
    var stages = [
      rowStage { (frame, next) throws(EngineError) in
        for field in fields { frame.slots[field.slot] = try field.evaluate(frame) }
        return try next(frame)
      }
    ]
    let names = items.map(\.name).joined(separator: ", ")
    if projection.isDistinct {
      stages = distinctLine(columns, after: stages)
    } else if !projection.isReturn || items.contains(where: \.redefinesName) {
      stages = line("Projection", names, stages)
    }
    let replace: (Expression) -> Expression? = { expression in
      // In `RETURN DISTINCT n.name ORDER BY n.name`, the sort key refers to the projected column.
      projection.isDistinct
        ? items.first { self.areSame($0.expression, expression) }.map {
          Expression(.variable("\u{0}column \($0.name)"), at: expression.span)
        } : nil
    }
    let kept = columns.map(\.slot) + position.map(\.slot)
    stages += try tail(projection, in: both, keeping: kept, replace)
    return (stages, next, columns)
  }

  private func distinctLine(_ columns: [CompiledQuery.Column], after stages: [Stage]) -> [Stage] {
    line(
      "Distinct", columns.map(\.name).joined(separator: ", "), rows: estimatedRows * 0.95,
      stages + [distinct(columns.map(\.slot))])
  }

  func distinct(_ slots: [Int]) -> Stage {
    { next in
      let seen = ValueTable(columnCount: slots.count)
      let row = RowKey(count: slots.count)
      return Flow(
        push: { (frame) throws(EngineError) in
          let isNew = try row.insert(into: seen) { (index) throws(EngineError) in
            try frame.context.admit(frame.slots[slots[index]])
          }.isNew
          guard isNew else { return true }
          try frame.context.grow(tableOf: seen.count, rowSizeBytes: 32 + 24 * slots.count)
          return try next.push(frame)
        }, finish: next.finish)
    }
  }

  // MARK: - Aggregation

  /// A grouping key or an aggregate call, computed into a hidden variable.
  private struct HiddenColumn {
    var expression: Expression
    var name: String
    var slot: Int
  }

  private func grouped(_ items: [Projection.Item], _ projection: Projection, in scope: Scope)
    throws(EngineError) -> (stages: [Stage], scope: Scope, columns: [CompiledQuery.Column])
  {
    let (keys, keyScope) = try groupKeys(items, in: scope)
    let (aggregates, groupScope) = try groupAggregates(
      items.map(\.expression), sortKeys: projection.order.map(\.expression), in: scope,
      beside: keyScope)
    let hidden = aggregates.map(\.hidden) + keys.map(\.hidden)
    // An expression with an aggregate may use only variables and properties that are grouping keys:
    // `n.age + count(*)`.
    let plainParts = hidden.filter { $0.expression.isAggregate || $0.expression.isPlain }
    let replace: (Expression) -> Expression? = { [self] expression in
      expression.hasAggregate
        ? (expression.isAggregate
          ? replacement(of: expression, hidden)
          : expression.replacing { part in
            part.hasAggregate && !part.isAggregate ? nil : self.replacement(of: part, plainParts)
          })
        : replacement(of: expression, hidden)
    }
    var next = scope.imports
    var both = groupScope
    var fields: [(slot: Int, evaluate: Evaluator)] = []
    var columns: [CompiledQuery.Column] = []
    for item in items {
      let compiled = try afterGrouping(item.expression, replace, in: groupScope, scope)
      let slot = makeSlot()
      fields.append((slot, compiled.evaluate))
      columns.append(.init(name: item.name, slot: slot))
      next.addColumn(item.name, slot: slot, type: compiled.type)
      both.addColumn(item.name, slot: slot, type: compiled.type)
    }
    let groupCount = keys.isEmpty ? runCount : (estimatedRows * runCount).squareRoot()
    addLine("EagerAggregation", items.map(\.name).joined(separator: ", "), groupCount)
    var stages = metered([
      Grouping.stage(
        keys: keys.map { groupingKey($0.hidden, $0.evaluate, in: scope) },
        functions: aggregates.map { ($0.hidden.slot, $0.function) }),
      rowStage { (frame, next) throws(EngineError) in
        for field in fields { frame.slots[field.slot] = try field.evaluate(frame) }
        return try next(frame)
      },
    ])
    if projection.isDistinct { stages += distinctLine(columns, after: []) }
    for item in projection.order {
      _ = try afterGrouping(item.expression, replace, in: both, scope)
    }
    let isAggregating = items.contains { $0.expression.hasAggregate }
    if !isAggregating, let first = projection.order.first(where: { $0.expression.hasAggregate }) {
      throw .syntax(
        "Cannot use aggregation in ORDER BY if there are no aggregate expressions in the preceding "
          + "\(projection.isReturn ? "RETURN" : "WITH")", at: first.expression.span)
    }
    stages += try tail(projection, in: both, keeping: columns.map(\.slot), replace)
    return (stages, next, columns)
  }

  private func replacement(of expression: Expression, _ parts: [HiddenColumn]) -> Expression? {
    // Two calls of `rand()` look the same, but each has its own column.
    let same = parts.filter { areSame($0.expression, expression) }
    return (same.first { $0.expression.span.start == expression.span.start } ?? same.first).map {
      Expression(.variable($0.name), at: expression.span)
    }
  }

  private func groupingKey(_ key: HiddenColumn, _ evaluate: @escaping Evaluator, in scope: Scope)
    -> Grouping.Key
  {
    .init(slot: key.slot, evaluate: evaluate, part: batchPart(of: key.expression, in: scope))
  }

  /// Compiles the grouping keys: the items that contain no aggregate.
  private func groupKeys(_ items: [Projection.Item], in scope: Scope)
    throws(EngineError) -> (keys: [(hidden: HiddenColumn, evaluate: Evaluator)], scope: Scope)
  {
    var keys: [(hidden: HiddenColumn, evaluate: Evaluator)] = []
    var groupScope = scope.imports
    for item in items where !item.expression.hasAggregate {
      let compiled = try compile(item.expression, in: scope)
      let slot = makeSlot()
      let name = "\u{0}key \(slot)"
      keys.append(
        (HiddenColumn(expression: item.expression, name: name, slot: slot), compiled.evaluate))
      groupScope.add(name, slot: slot, type: compiled.type)
      // Patterns and subqueries next to an aggregate refer to a grouping key by its original name.
      if case .variable(let own) = item.expression.kind {
        groupScope.addColumn(own, slot: slot, type: compiled.type)
      }
    }
    return (keys, groupScope)
  }

  /// Compiles the aggregates. Identical aggregate calls are computed only once, unless they are
  /// random.
  private func groupAggregates(
    _ items: [Expression], sortKeys: [Expression], in scope: Scope, beside keys: Scope
  )
    throws(EngineError) -> (
      aggregates: [(hidden: HiddenColumn, function: Aggregation)], scope: Scope
    )
  {
    var aggregates: [(hidden: HiddenColumn, function: Aggregation)] = []
    var groupScope = keys
    let projected = items.flatMap(\.aggregates)
    for (index, part) in (projected + sortKeys.flatMap(\.aggregates)).enumerated() {
      let mayShare = index >= projected.count || part.isRepeatable
      if mayShare, aggregates.contains(where: { areSame($0.hidden.expression, part) }) { continue }
      let slot = makeSlot()
      let name = "\u{0}all \(slot)"
      aggregates.append(
        (HiddenColumn(expression: part, name: name, slot: slot), try aggregation(part, in: scope)))
      groupScope.add(name, slot: slot, type: .any)
    }
    return (aggregates, groupScope)
  }

  /// Compiles an expression that is evaluated after grouping, and so may use only keys and
  /// aggregates.
  private func afterGrouping(
    _ expression: Expression, _ replace: (Expression) -> Expression?, in groupScope: Scope,
    _ scope: Scope
  ) throws(EngineError) -> CompiledExpression {
    let replaced = expression.replacing(replace)
    let lost = replaced.freeVariables.filter { groupScope[$0] == nil && scope[$0] != nil }
    if let name = lost.min() {
      throw .syntax(
        "Aggregation column contains implicit grouping expressions: \(name)", at: expression.span,
        hint: "Move the grouping expression to its own column in a preceding WITH.")
    }
    return try compile(replaced, in: groupScope)
  }

  private func aggregation(_ expression: Expression, in scope: Scope) throws(EngineError)
    -> Aggregation
  {
    guard case .function(let name, let arguments, let isDistinct) = expression.kind else {
      return Aggregation(kind: .countAll, isDistinct: false)
    }
    let kind = Aggregation.Kind(rawValue: name.lowercased()) ?? .count
    let isPercentile = kind == .percentilecont || kind == .percentiledisc
    guard arguments.count == (isPercentile ? 2 : 1) else {
      throw .syntax(
        "\(name) takes \(counted(isPercentile ? 2 : 1, "argument"))", at: expression.span)
    }
    if let inner = arguments.first(where: \.hasAggregate) {
      throw .syntax(
        "Can't use aggregate functions inside of aggregate functions", at: inner.span)
    }
    return Aggregation(
      kind: kind, isDistinct: isDistinct, argument: try compile(arguments[0], in: scope).evaluate,
      part: batchPart(of: arguments[0], in: scope),
      second: isPercentile ? try compile(arguments[1], in: scope).evaluate : nil)
  }
}

extension Expression {
  /// Whether this is a variable, or a chain of property accesses on a variable.
  var isPlain: Bool {
    switch kind {
    case .variable: true
    case .property(let owner, _): owner.isPlain
    default: false
    }
  }

  /// The outermost aggregate calls in this expression.
  var aggregates: [Expression] { isAggregate ? [self] : parts.flatMap(\.aggregates) }
}

extension Projection.Item {
  /// Whether the item binds its name to a new value; false for `x` and `x AS x`.
  var redefinesName: Bool {
    if case .variable(name) = expression.kind { false } else { true }
  }
}
