import EngineAPI

/// Plans WITH. Each CTE is computed once, when it is first read.
extension Planner {
  func planWith(_ tables: [CommonTable], _ body: LogicalPlan, isPulled: Bool) throws(EngineError)
    -> PlanNode
  {
    var definitions: [CommonTableDefinitions.Definition] = []
    for table in tables {
      commonTableNames[table.index] = table.name
      definitions.append(try definition(of: table))
    }
    pullsRows = isPulled
    let main = try plan(body)
    let hasRules = locks.contains { lock in
      session.catalog.relation(lock.relation)?.triggers.contains { $0.rule != nil } == true
    }
    let inputs = definitions.flatMap { [$0.base, $0.step].compactMap { $0 } } + [main]
    let result = PlanNode(
      "CTE", main.outputs, inputs: inputs,
      running: CommonTableDefinitions(
        definitions: definitions, body: main, types: columnTypes, hasRules: hasRules))
    result.facts = main.facts
    result.detail.commonTables = tables.map {
      NodeDetail.CommonTableName(name: $0.name, isRecursive: $0.recursion != nil)
    }
    return result
  }

  private func definition(of table: CommonTable) throws(EngineError)
    -> CommonTableDefinitions.Definition
  {
    // As in PostgreSQL, a recursion is taken to run ten times, over ten times its first rows.
    let base = try plan(table.plan)
    commonTableRows[table.index] = 10 * base.facts.rows
    let step = try table.recursion.map { (recursion) throws(EngineError) in
      let outer = workTable
      workTable = table.index
      defer { workTable = outer }
      return try plan(recursion.step)
    }
    commonTableRows[table.index] = base.facts.rows + 10 * (step?.facts.rows ?? 0)
    let rows = try table.recursion.flatMap { (recursion) throws(EngineError) in
      session.database.environment.budget.forces(.general)
        ? nil : try RecursiveStep(table, recursion, self)
    }
    return CommonTableDefinitions.Definition(
      table: table, base: base, step: step, rows: rows)
  }

  func planCommonTable(_ index: Int, _ columns: [ColumnID]) -> PlanNode {
    if index == CopySource.number { return planCopySource(columns) }
    if index < 0 { return planTransitionTable(index, columns) }
    let name = workTable == index ? "WorkTable Scan" : "CTE Scan"
    let isSmall = commonTableRows[index] ?? .infinity <= (workTable == index ? 100 : 10)
    let result = PlanNode(name, columns, running: CommonTableScan(index: index, canPush: isSmall))
    if let rows = commonTableRows[index] {
      result.facts = NodeFacts(rows: max(1, rows), cost: 2 * settings.row * rows)
    }
    result.detail.target = target(named: commonTableNames[index], columns)
    return result
  }
}
