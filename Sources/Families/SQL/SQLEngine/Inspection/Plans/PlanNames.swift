/// The relation aliases that EXPLAIN prints. A repeated alias gets a numeric suffix.
///
///     Seq Scan on orders                 in the outer query
///     Seq Scan on orders orders_1        in a subquery
struct PlanNames {
  private var nodes: [ObjectIdentifier: String] = [:]
  /// For each node below a bitmap heap scan, the alias of that scan.
  private var bitmapInputAliases: [ObjectIdentifier: String] = [:]
  private var columns: [ColumnID: String] = [:]
  private var used: Set<String> = []
  /// The number of distinct aliases in the plan.
  var count: Int { used.count }

  /// The plan's single alias; nil unless there is exactly one.
  var onlyAlias: String? { used.count == 1 ? used.first : nil }

  /// For expressions outside a plan.
  init() {}

  init(_ plan: StatementPlan) {
    var aliases: Set<String> = []
    for case .table(let alias, _) in plan.columnOrigins.values { aliases.insert(alias) }
    add(plan.node, plan.columnOrigins)
    for subplan in plan.subplans.reversed() { add(subplan.node, plan.columnOrigins) }
    // Also count the aliases of relations that were optimized out of the plan.
    used.formUnion(aliases)
  }

  private mutating func add(_ node: PlanNode, _ origins: [ColumnID: ColumnOrigin]) {
    let isChange = ["Insert", "Update", "Delete", "Merge"].contains(node.detail.name)
    if let target = node.detail.target, !isChange, nodes[ObjectIdentifier(node)] == nil,
      node.detail.name != "Bitmap Index Scan"
    {
      var name = target.alias
      var number = 0
      while !used.insert(name).inserted {
        number += 1
        name = "\(target.alias)_\(number)"
      }
      nodes[ObjectIdentifier(node)] = name
      if node.detail.name == "Bitmap Heap Scan" { recordBitmapInputs(below: node, for: name) }
      var ids = Set(node.outputs)
      for expression in node.detail.expressions { expression.collectColumns(into: &ids) }
      for id in ids where columns[id] == nil {
        if case .table(target.alias, _)? = origins[id] { columns[id] = name }
      }
    }
    if let alias = Self.parentAlias(node) {
      // Reserve the plain alias for the parent table and its columns; its partitions get suffixes.
      used.insert(alias)
      for id in node.outputs where columns[id] == nil { columns[id] = alias }
    }
    // Assign aliases in the main query before those in its CTEs.
    if node.detail.name == "CTE", let main = node.inputs.last { add(main, origins) }
    for input in node.inputs { add(input, origins) }
  }

  private mutating func recordBitmapInputs(below node: PlanNode, for name: String) {
    for input in node.inputs {
      bitmapInputAliases[ObjectIdentifier(input)] = name
      recordBitmapInputs(below: input, for: name)
    }
  }

  /// The parent table's alias, if the node is an Append over the partitions of one table.
  private static func parentAlias(_ node: PlanNode) -> String? {
    guard node.detail.name.hasSuffix("Append"), node.inputs.count > 1,
      let alias = node.inputs.first?.detail.target?.alias,
      node.inputs.allSatisfy({ $0.detail.target?.alias == alias })
    else { return nil }
    return alias
  }

  /// The alias that qualifies a scan's columns. For a partition, it is the parent table's.
  func columnAlias(of node: PlanNode) -> String? {
    var ids = node.outputs
    var tested: Set<ColumnID> = []
    for expression in node.detail.expressions { expression.collectColumns(into: &tested) }
    ids += tested.sorted()
    let name = alias(of: node) ?? bitmapInputAliases[ObjectIdentifier(node)]
    let base = node.detail.target?.alias
    return ids.lazy.compactMap { columns[$0] }.first { $0 == name || $0 == base } ?? name
  }

  func alias(of node: PlanNode) -> String? { nodes[ObjectIdentifier(node)] }

  func alias(of column: ColumnID) -> String? { columns[column] }
}
