import EngineAPI

/// ORDER BY and LIMIT.
extension Planner {
  func planSort(_ input: PlanNode, _ terms: [SortTerm]) throws(EngineError)
    -> PlanNode
  {
    let order = try CompiledOrder(terms, ExpressionCompiler(input.outputs, self))
    let result = PlanNode(
      "Sort", input.outputs, inputs: [input], running: Sort(input: input, order: order))
    result.detail.sortKeys = terms
    costSort(result, input, terms, limit: nil)
    return result
  }

  /// Plans ORDER BY, omitting the sort if the input can provide the order more cheaply.
  func planOrder(_ source: LogicalPlan, _ terms: [SortTerm], rowLimit: Double? = nil)
    throws(EngineError)
    -> PlanNode
  {
    let (input, isSorted) = try planPresorted(
      source, RequiredOrdering(terms: terms, rowLimit: rowLimit))
    return isSorted ? input : try planSort(input, terms)
  }

  /// Plans ORDER BY with LIMIT as a top-N sort, which keeps only the first rows.
  private func planTop(_ source: LogicalPlan, _ terms: [SortTerm], _ node: LimitNode)
    throws(EngineError) -> PlanNode
  {
    let limit = rowLimit(node)
    let (input, isSorted) = try planPresorted(
      source, RequiredOrdering(terms: terms, rowLimit: limit, isLimited: true))
    if isSorted { return input }
    let operation = TopSort(
      input: input, order: try CompiledOrder(terms, ExpressionCompiler(input.outputs, self)),
      limit: try CompiledLimit(node, self))
    let result = PlanNode("Sort", input.outputs, inputs: [input], running: operation)
    result.detail.sortKeys = terms
    result.detail.isTopN = true
    costSort(result, input, terms, limit: limit)
    return result
  }

  /// The number of input rows that a LIMIT needs, including its OFFSET, if known at plan time.
  private func rowLimit(_ node: LimitNode) -> Double? {
    guard let count = node.count, case .int(let wanted)? = constant(count) else { return nil }
    var skipped: Int64 = 0
    if let offset = node.offset {
      guard case .int(let value)? = constant(offset) else { return nil }
      skipped = value
    }
    return Double(max(0, wanted)) + Double(max(0, skipped))
  }

  private func costSort(
    _ node: PlanNode, _ input: PlanNode, _ terms: [SortTerm], limit: Double?
  ) {
    let price = settings.sort(rows: input.facts.rows, limit: limit)
    node.facts.rows = input.facts.rows
    node.facts.startCost = input.facts.cost + price.start
    node.facts.cost = input.facts.cost + price.total
    node.facts.order = terms
    node.facts.fixed = input.facts.fixed
  }

  /// Plans the input of a LIMIT that needs no top-N sort, and avoids a high startup cost.
  private func planPulledInput(of node: LimitNode) throws(EngineError) -> PlanNode {
    let wanted = RequiredOrdering(terms: [], rowLimit: rowLimit(node), isLimited: node.count != nil)
    let first = subplans.count
    (pullsRows, pulledRowLimit) = (wanted.isLimited, wanted.rowLimit)
    let wasBelowLimit = exchange(&isBelowLimit, with: wanted.isLimited)
    defer { (pulledRowLimit, isBelowLimit) = (nil, wasBelowLimit) }
    let input = try plan(node.input)
    guard input.facts.startCost > Self.replannedCostMin, wanted.rowLimit ?? 1 < input.facts.rows
    else { return input }
    return try replanned(
      node.input, for: wanted, below: wanted.cost(of: input.facts), subplansFrom: first
    ) {
      () throws(EngineError) in
      (pullsRows, pulledRowLimit) = (true, wanted.rowLimit)
      return try plan(node.input, preferring: wanted)
    } ?? input
  }

  func planLimit(_ node: LimitNode) throws(EngineError) -> PlanNode {
    let input: PlanNode
    // A top-N sort evaluates LIMIT and OFFSET too, so both evaluations must give the same values.
    let keepsFirst =
      node.ties == nil && node.count != nil
      && ![node.count, node.offset].compactMap(\.self).contains { $0.isVolatile || $0.hasSubquery }
    if keepsFirst, case .sort(let source, let terms) = node.input {
      input = try planTop(source, terms, node)
    } else if keepsFirst, case .project(.sort(let source, let terms), let items) = node.input {
      // Evaluate the projection above the sort, for only the rows that the limit keeps.
      var named: Set<ColumnID> = []
      for item in items { item.expression.collectDeep(into: &named) }
      let top = try requiring(required.union(named)) { () throws(EngineError) in
        try planTop(source, terms, node)
      }
      input = try projected(top, items, isPulled: true)
    } else {
      input = try planPulledInput(of: node)
    }
    let compiled = try CompiledLimit(node, self)
    let ties = try node.ties.map { (terms) throws(EngineError) in
      try CompiledOrder(terms, ExpressionCompiler(input.outputs, self))
    }
    let operation: any PlanOperator =
      if let ties { LimitWithTies(input: input, limit: compiled, order: ties) } else {
        Limit(input: input, limit: compiled)
      }
    let result = PlanNode("Limit", input.outputs, inputs: [input], running: operation)
    result.facts.order = input.facts.order
    result.facts.fixed = input.facts.fixed
    if let limit = rowLimit(node), node.ties == nil, limit < input.facts.rows {
      let share = limit / max(input.facts.rows, 1)
      result.facts.rows = max(1, limit)
      result.facts.cost =
        input.facts.startCost + (input.facts.cost - input.facts.startCost) * share
    }
    return result
  }
}
