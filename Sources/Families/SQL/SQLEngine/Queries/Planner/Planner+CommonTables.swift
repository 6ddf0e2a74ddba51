import EngineAPI

/// Plans WITH. Each CTE is computed once, when it is first read.
extension Planner {
  func planWith(_ tables: [CommonTable], _ body: LogicalPlan, isPulled: Bool) throws(EngineError)
    -> PlanNode
  {
    let first = subplans.count
    var definitions: [CommonTableDefinitions.Definition] = []
    for table in tables {
      commonTableNames[table.index] = table.name
      definitions.append(try definition(of: table))
    }
    pullsRows = isPulled
    let main = try plan(body)
    let inputs = definitions.flatMap { [$0.base, $0.step].compactMap { $0 } } + [main]
    let result = PlanNode(
      "CTE", main.outputs, inputs: inputs,
      running: CommonTableDefinitions(
        definitions: definitions, body: main, types: columnTypes,
        dependentSubqueries: cacheKeys(of: subplans[first...], dependingOn: tables),
        keptTables: kept(tables)))
    result.facts = main.facts
    result.detail.commonTables = tables.map {
      NodeDetail.CommonTableName(name: $0.name, isRecursive: $0.recursion != nil)
    }
    return result
  }

  /// The cache keys of the subqueries that read a CTE whose rows can differ between runs of its
  /// WITH clause, because it uses an outer column or an outer CTE, such as a work table.
  private func cacheKeys(of subqueries: ArraySlice<SubplanNode>, dependingOn tables: [CommonTable])
    -> [ObjectIdentifier]
  {
    guard !subqueries.isEmpty else { return [] }
    let varying = varying(tables)
    return subqueries.filter { !$0.query.plan.freeCommonTables.isDisjoint(with: varying) }
      .flatMap { [ObjectIdentifier($0.query), ObjectIdentifier($0.node)] }
  }

  /// See ``CommonTableDefinitions/keptTables``.
  private func kept(_ tables: [CommonTable]) -> Set<Int> {
    var kept = Set(tables.filter { !$0.isModifying && $0.plan.isVolatile }.map(\.index))
    guard !kept.isEmpty else { return [] }
    kept.subtract(varying(tables))
    for table in tables.reversed() where kept.contains(table.index) {
      kept.formUnion(LogicalPlan.with([table], .single).freeCommonTables)
    }
    return kept.subtracting(tables.filter(\.isModifying).map(\.index))
  }

  private func varying(_ tables: [CommonTable]) -> Set<Int> {
    var (fixed, varying) = (Set<Int>(), Set<Int>())
    for table in tables {
      let definition = LogicalPlan.with([table], .single)
      if definition.freeColumns.isEmpty, definition.freeCommonTables.isSubset(of: fixed) {
        fixed.insert(table.index)
      } else {
        varying.insert(table.index)
      }
    }
    return varying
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

extension LogicalPlan {
  /// The CTEs that the plan reads and does not define.
  var freeCommonTables: Set<Int> {
    if case .commonTable(let index, _) = self { return [index] }
    var found = Set<Int>(subplans.flatMap(\.freeCommonTables))
    if case .with(let tables, _) = self { found.subtract(tables.map(\.index)) }
    return found
  }
}
