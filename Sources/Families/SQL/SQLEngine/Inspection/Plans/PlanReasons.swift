import EngineAPI
import SQLSyntax

/// Explains a plan's choices: indexes, join methods, join order, sorting and hashing.
///
/// The estimates come from the planner itself.
struct PlanReasons {
  let last: LastPlan
  let session: SQLSession
  let planner: Planner
  private let plan: PlanConditions
  private let differences: PlannerDifferences

  init(_ last: LastPlan, _ session: SQLSession) {
    self.last = last
    self.session = session
    (plan, differences) = (PlanConditions(last), PlannerDifferences(last, session))
    planner = session.plainPlanner()
    planner.origins = last.plan.columnSources
  }

  var steps: [WhyViewModel.Step] {
    var steps: [WhyViewModel.Step] = []
    collect(last.plan.node, into: &steps)
    for subplan in last.plan.subplans { add(subplan, to: &steps) }
    let order = Self.joinedTables(last.plan.node).filter { $0.count > 2 }
    steps.insert(
      contentsOf: order.map { tables in
        WhyViewModel.Step(
          label: "join order",
          sentences: [
            "\(tables.joined(separator: ", ")): the cheapest join order that the planner found"
          ])
      }, at: 0)
    return steps
  }

  private func collect(_ node: PlanNode, into steps: inout [WhyViewModel.Step]) {
    let sentences = self.sentences(for: node)
    if !sentences.isEmpty {
      steps.append(WhyViewModel.Step(label: node.label, sentences: sentences))
    }
    for input in node.inputs { collect(input, into: &steps) }
  }

  private func add(_ subplan: SubplanNode, to steps: inout [WhyViewModel.Step]) {
    let reading = last.meter?.reading(of: subplan.node)
    let times = reading.map { $0.loops == 1 ? "once" : "\($0.loops) times" }
    let sentence: String
    if subplan.isHashed {
      sentence =
        "the subquery is uncorrelated, so its results are hashed once and probed for each row"
    } else if subplan.isInitial {
      sentence = "the subquery is uncorrelated, so it runs at most once"
    } else {
      sentence =
        "the subquery is correlated, so it runs for each distinct set of outer values"
        + (times.map { ": \($0)" } ?? "")
    }
    steps.append(
      WhyViewModel.Step(
        label: "subquery: \(Self.firstVisibleNode(subplan.node).label)", sentences: [sentence]))
    collect(subplan.node, into: &steps)
  }

  /// The topmost node that EXPLAIN shows, skipping Project and Filter nodes.
  private static func firstVisibleNode(_ node: PlanNode) -> PlanNode {
    let isFolded = ["Project", "Filter"].contains(node.detail.name)
    return isFolded ? node.inputs.first.map { firstVisibleNode($0) } ?? node : node
  }

  /// The tables of each join tree, starting with the outermost table.
  private static func joinedTables(_ node: PlanNode) -> [[String]] {
    guard isJoin(node) else { return node.inputs.flatMap { joinedTables($0) } }
    return [tables(below: node)]
  }

  /// The inputs of a join tree: table aliases, or labels for other nodes such as a union.
  private static func tables(below node: PlanNode) -> [String] {
    if let target = node.detail.target, !isJoin(node) { return [target.alias] }
    guard isJoin(node) || node.inputs.count == 1 else { return [node.label] }
    return node.inputs.flatMap { tables(below: $0) }
  }

  private static func isJoin(_ node: PlanNode) -> Bool {
    node.detail.join != nil && node.inputs.count == 2
  }

  private func sentences(for node: PlanNode) -> [String] {
    let detail = node.detail
    switch detail.name {
    case "Seq Scan": return tableScan(node) + differences.sentences(for: node)
    case "Index Scan", "Index Only Scan", "Bitmap Heap Scan":
      return indexScan(node) + differences.sentences(for: node)
    case _ where detail.join != nil && node.inputs.count == 2: return join(node)
    case "Sort" where detail.isTopN:
      return ["only the first rows are needed, so a top-N sort keeps only those"]
    case "Incremental Sort":
      return ["the input is sorted by the leading keys, so only ties need sorting"]
    case "Sort":
      return [
        "the input is not in this order, so an estimated "
          + "\(rows(node.inputs.first, "row is", "rows are")) sorted in memory"
      ]
    case "GroupAggregate", "Unique":
      return ["the input is sorted by the grouping keys, so no hash table is needed"]
    case "HashAggregate":
      return [
        "rows are grouped in a hash table: an estimated \(rows(node, "group")) from "
          + "\(rows(node.inputs.first))"
      ]
    default: return []
    }
  }

  private func rows(_ node: PlanNode?, _ singular: String = "row", _ plural: String? = nil)
    -> String
  {
    estimated(node?.facts.rows ?? 0, singular, plural)
  }

  /// An estimate can be too large for an integer.
  private func estimated(_ count: Double, _ singular: String, _ plural: String? = nil) -> String {
    let text = PlanText.integerText(count)
    return "\(text) \(agreeing(Int(text) ?? .max, singular, plural))"
  }

  // MARK: - Scans

  func relation(of node: PlanNode) -> Relation? {
    node.detail.target?.relation.flatMap { session.catalog.relation($0) }
  }

  private func tableRows(_ relation: Relation) -> Double {
    session.database.heaps[relation.heap].map { Double($0.liveCount) } ?? 0
  }

  private func tableScan(_ node: PlanNode) -> [String] {
    guard let relation = relation(of: node), relation.heap != 0 else { return [] }
    let conditions = node.detail.filter
    let early = earlyStop(of: node, relation)
    let keys = ScanKeys(node, plan.conditions, session)
    let joins = keys.map(unindexedJoinKeys) ?? []
    guard !conditions.isEmpty else {
      return [early ?? "the scan has no filter, so it reads the whole table"] + joins
    }
    let unused = unusedIndexes(of: node, relation)
    guard unused.isEmpty else { return unused + (early.map { [$0] } ?? []) + joins }
    // An index on a column would not serve an expression of it.
    let expressions = keys?.compared.filter { $0.hasSuffix(")") } ?? []
    let columns = (expressions.isEmpty ? names(in: conditions, of: node) : keys?.compared ?? [])
      .joined(separator: " or ")
    let reason =
      relation.indexes.isEmpty
      ? "the table has no index"
      : columns.isEmpty ? "no index matches the filter" : "there is no index on \(columns)"
    return (early.map { [$0, reason] } ?? ["the scan reads the whole table because \(reason)"])
      + joins
  }

  private func unindexedJoinKeys(_ keys: ScanKeys) -> [String] {
    let pageCount = session.database.heaps[keys.table.heap]?.blockCount ?? 0
    let indexed = session.searchableIndexes(of: keys.table).compactMap { index in
      index.keys.first?.attribute.map { Deparser.quoted(keys.table.columns[$0].name) }
    }
    let missing = keys.joined.unique.filter { !indexed.contains($0) && !$0.hasSuffix(")") }
    guard pageCount >= IndexCandidates.scanPageCountMin, !missing.isEmpty else { return [] }
    return [
      "there is no index on \(missing.inProse), the join \(agreeing(missing.count, "column"))"
    ]
  }

  /// Describes a scan that did not reach the end of its table, as under a LIMIT or an EXISTS; nil
  /// for one that did.
  private func earlyStop(of node: PlanNode, _ relation: Relation) -> String? {
    let mayStop = last.tree(session).all.contains {
      $0.mayStopEarly && $0.name == node.detail.name && $0.relation == relation.name
    }
    guard let reading = last.meter?.reading(of: node) else {
      return mayStop ? "the table is read page by page until no more rows are needed" : nil
    }
    guard reading.loops > 0 else {
      return "the scan never ran, because no rows were needed from it"
    }
    let (read, stored) = (reading.work.versions / reading.loops, Int(tableRows(relation)))
    guard mayStop, read < stored else { return nil }
    return "the scan stopped early, after \(read) of \(counted(stored, "row version")), because "
      + "no more rows were needed"
  }

  /// How closely the physical order of the rows follows a column.
  func correlation(_ relation: Relation, _ attribute: Int) -> Double {
    session.database.statistics.cached(relation.heap)?.columns[attribute]?.correlation ?? 0
  }

  /// Whether a condition compares the bare column with an operator that an index supports.
  func usesIndex(_ condition: BoundExpression, on attribute: Int) -> Bool {
    guard case .call(let call) = condition, call.isOperator, call.arguments.count == 2,
      ["=", "<", "<=", ">", ">="].contains(call.name)
    else { return false }
    return call.arguments.contains { argument in
      guard case .column(let id, _) = argument else { return false }
      return last.plan.columnSources[id]?.attribute == attribute
    }
  }

  /// The scan's own columns are used, because all partitions of a table share their column IDs.
  private func names(in conditions: [BoundExpression], of node: PlanNode) -> [String] {
    guard let relation = relation(of: node), let scan = node.detail.target?.scan else { return [] }
    var ids: Set<ColumnID> = []
    for condition in conditions { condition.collectColumns(into: &ids) }
    let attributes = Set(
      scan.outputs.filter { ids.contains($0.id) && $0.attribute >= 0 }.map(\.attribute))
    return attributes.sorted().map { relation.columns[$0].name }
  }

  private func indexScan(_ node: PlanNode) -> [String] {
    guard let relation = relation(of: node), !relation.isSystem else { return [] }
    let detail = node.detail
    let all = tableRows(relation)
    let full = planner.settings.sequentialScan(
      planner.tableSize(relation),
      conditionCount: max(detail.indexConditions.count, 1) + detail.filter.count)
    let source = detail.index == nil ? node.inputs.first?.detail : detail
    let index = source?.index?.name ?? "the index"
    let conditions = source?.index == nil ? detail.recheckConditions : source?.indexConditions ?? []
    let columns = names(in: conditions, of: node).joined(separator: ", ")
    guard detail.indexOrder.isEmpty else {
      return ["\(index) returns the nearest vectors first, which avoids a sort"]
    }
    guard !conditions.isEmpty || detail.index == nil else {
      return ["\(index) is read in key order, which can avoid a sort"]
    }
    // The range of a prefix stands for its pattern, which the filter has.
    let patterns = detail.filter.filter { condition in
      guard let subject = condition.patternMatch?.subject else { return false }
      return conditions.contains { $0.children.first?.matches(subject) == true }
    }
    let searched = conditions.filter { condition in
      !patterns.contains { $0.children[0].matches(condition.children.first ?? condition) }
    }
    let found = max(1, all * planner.selectivity(searched + patterns))
    var sentence =
      "\(index) looks up \(columns): about \(PlanText.integerText(found)) of "
      + "\(estimated(all, "row")), at a cost of \(PlanText.cost(node.facts.cost)); a "
      + "sequential scan would cost \(PlanText.cost(full))"
    if detail.name == "Index Only Scan" {
      sentence += "; the index contains every column that the query needs"
    }
    var sentences = [sentence] + lossySentences(node)
    if !patterns.isEmpty, sentences.count == 1 {
      sentences.append("all matches start with the pattern's prefix, so they form one key range")
    }
    if !detail.filter.isEmpty {
      let rest = names(in: detail.filter, of: node).joined(separator: ", ")
      sentences.append(
        "a filter on \(rest) is then applied to each row, leaving an estimated "
          + rows(node))
    }
    return sentences
  }

  // MARK: - Joins

  private func join(_ node: PlanNode) -> [String] {
    let detail = node.detail
    let outer = node.inputs[0]
    let inner = node.inputs[1]
    let pairs = estimated(outer.facts.rows * inner.facts.rows, "pair")
    let isOnePair = pairs == "1 pair"
    let outerCount = PlanText.integerText(outer.facts.rows)
    var sentences: [String]
    switch detail.name {
    case "Hash Join":
      sentences = [
        "\(name(inner)) (\(rows(inner)) expected) is hashed and probed with \(name(outer)) "
          + "(\(outerCount)); a nested loop would compare \(pairs)"
      ]
    case "Merge Join":
      sentences = ["both inputs are sorted by the join keys, so they are merged in one pass"]
    default:
      // The inner side is a parameterized index scan if its conditions refer to the outer row.
      let isLookup = (inner.detail.indexConditions + inner.detail.recheckConditions)
        .contains { !$0.columns.isDisjoint(with: outer.outputs) }
      if isLookup {
        sentences = [
          (outerCount == "1" ? "for the single row" : "for each of \(rows(outer))")
            + " from \(name(outer)), an index finds the matches in \(name(inner)) without a "
            + "full scan"
        ]
      } else if detail.joinFilter.isEmpty {
        let made = isOnePair ? "\(pairs) is" : "all \(pairs) are"
        sentences = ["there is no join condition, so \(made) produced"]
      } else {
        sentences = [
          "a nested loop tests the join condition on about \(pairs)"
        ]
      }
    }
    switch detail.join {
    case .semi: sentences.append("a semi join stops at the first match for each outer row")
    case .anti: sentences.append("an anti join keeps only the rows that have no match")
    default: break
    }
    return sentences
  }

  private func name(_ node: PlanNode) -> String {
    node.detail.target?.alias ?? node.inputs.first.map { name($0) } ?? node.label
  }
}
