/// Converts a plan to a ``PlanTree``. It folds nodes that PostgreSQL lacks into their inputs, adds
/// nodes that only PostgreSQL has, and deparses the conditions.
///
///     Filter ─► Project ─► Hash Join ─► a, b      becomes      Hash Join ─► a, Hash ─► b
final class PlanTreeBuilder {
  private let plan: StatementPlan
  private let meter: PlanMeter?
  private let workMemory: WorkMemory?
  private let session: SQLSession
  /// The names assigned so far to subplans, which are numbered as they are encountered.
  private var subplanNames: [ObjectIdentifier: String] = [:]
  private var subplanCount = 0
  private var initPlanCount = 0
  private let isVerbose: Bool
  /// A unique alias for each scanned relation, such as `orders` and `orders_1`.
  private let names: PlanNames

  init(_ plan: StatementPlan, _ session: SQLSession, meter: PlanMeter?, isVerbose: Bool) {
    self.plan = plan
    self.session = session
    self.meter = meter
    workMemory = meter.map { WorkMemory(plan, $0, session) }
    self.isVerbose = isVerbose
    names = PlanNames(plan)
  }

  func tree() -> PlanTree { tree(of: plan.node, as: .outer).markingEarlyStops() }

  /// The Project and Filter nodes that are folded into the node below them.
  private struct Folded {
    var filter: [BoundExpression] = []
    /// The columns that replace the node's own outputs.
    var outputs: [ColumnID]?
    /// The topmost of the nodes that are shown as one.
    var top: PlanNode?
  }

  private func tree(
    of node: PlanNode, as relationship: PlanTree.Relationship, _ folded: Folded = Folded()
  ) -> PlanTree {
    let detail = node.detail
    var folded = folded
    if folded.top == nil { folded.top = node }
    switch detail.name {
    case "Project" where node.inputs.count == 1:
      folded.outputs = folded.outputs ?? node.outputs
      return tree(of: node.inputs[0], as: relationship, folded)
    case "Filter" where node.inputs.count == 1 && Self.supportsFilter(node.inputs[0]):
      folded.outputs = folded.outputs ?? node.outputs
      folded.filter += detail.filter
      return tree(of: node.inputs[0], as: relationship, folded)
    case "CTE": return commonTables(of: node, as: relationship, folded)
    default: return visibleNode(node, as: relationship, folded)
    }
  }

  /// Whether the corresponding PostgreSQL node evaluates a filter itself.
  private static func supportsFilter(_ node: PlanNode) -> Bool {
    let name = node.detail.name
    if name == "Project" || name == "Filter" || name == "CTE" {
      return node.inputs.last.map { supportsFilter($0) } ?? false
    }
    return name.contains("Scan") || name.contains("Join") || name == "Nested Loop"
      || name.contains("Aggregate") || name == "Result" || name == "Group" || name == "Hash Lookup"
  }

  private func commonTables(
    of node: PlanNode, as relationship: PlanTree.Relationship, _ folded: Folded
  ) -> PlanTree {
    var inputs = node.inputs[...]
    var tables: [PlanTree] = []
    for table in node.detail.commonTables {
      guard let base = inputs.popFirst() else { break }
      var below = tree(of: base, as: .outer)
      if table.isRecursive, let step = inputs.popFirst() {
        let inner = tree(of: step, as: .inner)
        var union = below
        union.name = "Recursive Union"
        (union.joinKind, union.strategy, union.index) = (nil, nil, nil)
        (union.relation, union.alias, union.details, union.outputs) = (nil, nil, [], [])
        union.estimate.rows = below.estimate.rows + 10 * inner.estimate.rows
        union.estimate.cost = below.estimate.cost + 10 * inner.estimate.cost
        if let a = below.actual, let b = inner.actual {
          union.actual?.rows = a.rows + b.rows
          union.actual?.nanoseconds = a.nanoseconds + b.nanoseconds
          union.actual?.work = a.work + b.work
        }
        union.children = [below, inner]
        below = union
      }
      below.relationship = .initPlan("CTE \(table.name)")
      tables.append(below)
    }
    guard let main = inputs.last else { return visibleNode(node, as: relationship, folded) }
    var tree = tree(of: main, as: relationship, folded)
    tree.children.insert(contentsOf: tables, at: 0)
    return tree
  }

  private func visibleNode(
    _ node: PlanNode, as relationship: PlanTree.Relationship, _ folded: Folded
  ) -> PlanTree {
    let detail = node.detail
    let outputs = folded.outputs ?? node.outputs
    let computed = outputs.filter { !node.outputs.contains($0) }
      .compactMap { id -> BoundExpression? in
        if case .expression(let expression)? = plan.columnOrigins[id] { expression } else { nil }
      }
    let subplans = self.subplans(in: detail.expressions + folded.filter + computed)
    var children = node.inputs.enumerated().map { position, input in
      tree(of: input, as: position == 0 ? .outer : .inner)
    }
    if detail.name == "Append" || detail.name == "Merge Append" {
      for position in children.indices { children[position].relationship = .member }
    }
    describeHash(in: &children, of: node)
    if detail.name == "Insert" { children = children.map { Self.singleRow($0) } }
    if detail.hasInitialInputs { children = children.map { initPlan($0) } }
    let isDistinctUnion = detail.name == "Append" && !detail.groupKeys.isEmpty
    if isDistinctUnion { children = [appendNode(node, children)] }
    let actual = self.actual(of: node, folded, excluding: subplans.initial + subplans.others)
    let text = expressionText(of: node)
    var scribe = ExplainFormatter(node, detail, folded.filter, text, actual)
    scribe.reading = meter?.reading(of: node)
    let (target, spill) = (detail.target, workMemory?.spill(of: node))
    let top = folded.top?.facts ?? node.facts
    return PlanTree(
      name: scribe.name, joinKind: detail.join.map(\.word), strategy: scribe.strategy,
      index: detail.index?.name, isBackward: detail.index?.isBackward ?? false,
      relation: target?.name, schema: schema(of: target),
      alias: names.alias(of: node) ?? target?.alias,
      relationship: relationship,
      estimate: PlanTree.Estimate(
        startCost: top.startCost, cost: max(top.cost, node.facts.cost), rows: top.rows,
        widthBytes: outputs.reduce(0) { $0 + plan.widthBytes(of: $1, session) }),
      actual: actual, details: scribe.details + (workMemory?.details(of: node) ?? []),
      spill: spill, temporaryPageCount: workMemory?.temporaryPageCount(of: node, spill) ?? 0,
      outputs: self.outputTexts(for: outputs, of: node),
      conditionText: scribe.conditionText, conditionCount: scribe.conditionCount,
      children: subplans.initial + children + subplans.others)
  }

  private func schema(of target: NodeDetail.Target?) -> String? {
    guard let id = target?.relation, let relation = session.catalog.relation(id) else { return nil }
    return session.catalog.schemaName(relation.schema)
  }

  /// Shows a hash join's hash table statistics on its Hash node.
  private func describeHash(in children: inout [PlanTree], of node: PlanNode) {
    guard children.count == 2, children[1].name == "Hash", let workMemory else { return }
    children[1].details = workMemory.hashDetails(of: node, estimate: children[1].estimate)
  }

  /// Shows the single-row VALUES of an INSERT as a `Result` node. The insert evaluates it directly.
  private static func singleRow(_ tree: PlanTree) -> PlanTree {
    guard tree.name == "Values Scan", tree.estimate.rows <= 1 else { return tree }
    var tree = tree
    tree.name = "Result"
    (tree.relation, tree.alias) = (nil, nil)
    tree.estimate.rows = 1
    if tree.actual?.loops == 0 {
      tree.actual?.loops = 1
      tree.actual?.rows = 1
    }
    return tree
  }

  /// For UNION, the Append node that concatenates the inputs before duplicates are removed.
  private func appendNode(_ node: PlanNode, _ children: [PlanTree]) -> PlanTree {
    var below = children[0]
    (below.name, below.relationship, below.children) = ("Append", .outer, children)
    (below.joinKind, below.strategy, below.index) = (nil, nil, nil)
    (below.relation, below.alias, below.details, below.conditionText) = (nil, nil, [], "")
    below.estimate.rows = children.reduce(0) { $0 + $1.estimate.rows }
    below.estimate.cost = children.reduce(0) { $0 + $1.estimate.cost }
    below.actual?.rows = children.reduce(0) { $0 + ($1.actual?.rows ?? 0) }
    below.actual?.nanoseconds = children.reduce(0) { $0 + ($1.actual?.nanoseconds ?? 0) }
    below.actual?.work = children.reduce(WorkCounts()) { $0 + ($1.actual?.work ?? WorkCounts()) }
    return below
  }

  /// - Parameter subplans: the subplans in the node's expressions, whose work is counted
  ///   separately.
  private func actual(of node: PlanNode, _ folded: Folded, excluding subplans: [PlanTree])
    -> PlanTree.Actual?
  {
    guard let meter else { return nil }
    let top = meter.reading(of: folded.top ?? node)
    let own = meter.reading(of: node)
    let below =
      (node.inputs.map { meter.reading(of: $0).work } + subplans.compactMap(\.actual?.work))
      .reduce(WorkCounts(), +)
    return PlanTree.Actual(
      loops: top.loops, rows: top.rows, startNanoseconds: top.startNanoseconds,
      nanoseconds: top.nanoseconds, work: top.work, exclusiveWork: (top.work - below).clamped,
      buffers: top.buffers, memorySizeBytes: own.memorySizeBytes, bucketCount: own.bucketCount)
  }

  // MARK: - Subqueries in expressions

  /// Labels a tree as an InitPlan, which runs once and returns one value.
  private func initPlan(_ tree: PlanTree) -> PlanTree {
    var tree = tree
    subplanCount += 1
    tree.relationship = .initPlan("InitPlan \(subplanCount) (returns $\(initPlanCount))")
    initPlanCount += 1
    return tree
  }

  private func subplans(in expressions: [BoundExpression]) -> (
    initial: [PlanTree], others: [PlanTree]
  ) {
    var initial: [PlanTree] = []
    var others: [PlanTree] = []
    for box in expressions.flatMap(\.subqueryPlans) where subplanNames[ObjectIdentifier(box)] == nil
    {
      guard let subplan = plan.subplans.first(where: { $0.query === box }) else { continue }
      subplanCount += 1
      if subplan.isInitial, !subplan.isHashed {
        let name = "InitPlan \(subplanCount) (returns $\(initPlanCount))"
        subplanNames[ObjectIdentifier(box)] = "$\(initPlanCount)"
        initPlanCount += 1
        initial.append(tree(of: subplan.node, as: .initPlan(name)))
      } else {
        let name = "SubPlan \(subplanCount)"
        subplanNames[ObjectIdentifier(box)] = "(\(subplan.isHashed ? "hashed " : "")\(name))"
        others.append(tree(of: subplan.node, as: .subplan(name)))
      }
    }
    return (initial, others)
  }

  /// The `Output` list of EXPLAIN VERBOSE. Expressions computed by an input appear in parentheses.
  private func outputTexts(for outputs: [ColumnID], of node: PlanNode) -> [String] {
    guard isVerbose else { return [] }
    var text = expressionText(of: node)
    text.unqualifiedAlias = names.count > 1 ? nil : names.onlyAlias
    return outputs.map { id in
      let isHandedOn = node.inputs.contains { $0.outputs.contains(id) }
      return isHandedOn ? text.text(.column(id, .unknown)) : text.definition(of: id)
    }
  }

  private func expressionText(of node: PlanNode) -> ExpressionText {
    let subplans = subplanNames
    var text = ExpressionText(session: session, origins: plan.columnOrigins, names: names) {
      subplans[ObjectIdentifier($0)] ?? "(SubPlan)"
    }
    text.isInAggregateNode = node.detail.name.contains("Aggregate")
    // Omit the table qualifier for a scan's own columns and in single-table statements.
    if !isVerbose, names.count <= 1 || node.detail.name.contains("Scan") {
      text.unqualifiedAlias = names.columnAlias(of: node) ?? names.onlyAlias
    }
    return text
  }
}

extension BoundExpression {
  /// The plans of the expression's subqueries, excluding subqueries nested in those.
  var subqueryPlans: [PlanBox] {
    if case .subquery(let subquery) = self {
      return [subquery.plan]
    }
    return children.flatMap(\.subqueryPlans)
  }
}

extension LastPlan {
  /// Conditions of a scan, as EXPLAIN prints them.
  func text(of conditions: [BoundExpression], at node: PlanNode, _ session: SQLSession) -> String {
    let names = PlanNames(plan)
    var text = ExpressionText(session: session, origins: plan.columnOrigins, names: names) { _ in
      "(SubPlan)"
    }
    text.unqualifiedAlias = names.columnAlias(of: node) ?? names.onlyAlias
    return text.text(conditions.map(inlined))
  }

  func tree(_ session: SQLSession) -> PlanTree {
    PlanTreeBuilder(plan, session, meter: meter, isVerbose: false).tree()
  }
}
