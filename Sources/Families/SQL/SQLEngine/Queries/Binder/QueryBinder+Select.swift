import EngineAPI
import SQLSyntax

/// Binding of SELECT.
extension QueryBinder {
  /// A bound select list item.
  struct Item {
    var name: String
    var expression: BoundExpression
    var id: ColumnID
  }

  func bindSelect(_ core: SelectCore, _ query: Query) throws(EngineError) -> BoundQuery {
    if core.into != nil { throw .unsupported("SELECT INTO here", at: core.span) }
    (level.statement, level.locking) = (.query(query), query.locking)
    let from = try inClause(.fromItems) { () throws(EngineError) in
      try binder.from.bindFrom(core.from)
    }
    level.source = from.source
    level.namedWindows = core.windows
    var plan = from.plan
    if let filter = core.filter {
      let condition = try inClause(.whereClause) { () throws(EngineError) in
        try binder.bindCondition(filter, of: "WHERE")
      }
      plan = .filter(plan, condition)
    }
    var items = try bindItems(core.items)
    try session.typeCatalog.refuse(CountLimit.targetList.error(for: items.count))
    let keys = try bindGroupBy(core.groupBy, items, core.items)
    var having = try core.having.map { (syntax) throws(EngineError) in
      try inClause(.having) { () throws(EngineError) in
        try binder.bindCondition(syntax, of: "HAVING")
      }
    }
    var terms = try bindOrderBy(query.orderBy, items, core.items)
    var onKeys: [BoundExpression] = []
    if case .on(let expressions) = core.distinct {
      for expression in expressions {
        onKeys.append(try bindOrderKey(expression, items, core.items, clause: "DISTINCT ON"))
      }
    }
    if let literals = binder.inputs.literals {
      // These keys must match the select list, which equal literals would not as two parameters.
      let groupKeys = keys?.keys ?? []
      var matched = (groupKeys + terms.map(\.expression) + onKeys).filter(\.isVolatile)
      if keys?.sets != nil { matched += groupKeys }
      if keys != nil { matched += level.sets.map(\.expression) }
      if matched.contains(where: { $0.contains(where: \.isParameter) }) {
        literals.isContradictory = true
      }
    }
    try checkWindowDefinitions(core.windows)
    if keys != nil || !level.aggregates.isEmpty || having != nil || !level.groupings.isEmpty {
      plan = expandSets(plan, in: keys)
      let grouping = GroupingRewrite(binder: binder, keys: keys ?? BoundGrouping())
      try grouping.apply(to: &items, &having, &terms, &onKeys)
      let node = grouping.node(over: plan, calls: level.aggregates)
      // HAVING without keys or aggregates yields one group, so the input need not be scanned.
      let isOneGroup = node.keys.isEmpty && node.calls.isEmpty && node.sets == nil
      plan = isOneGroup && node.groupings.isEmpty ? .single : .aggregate(node)
      if let having { plan = .filter(plan, having) }
    }
    if !level.windows.isEmpty { plan = .window(plan, level.windows) }
    plan = expanded(plan, level.sets)
    return try finish(core, query, plan, items, terms, onKeys)
  }

  private func checkWindowDefinitions(_ windows: [NamedWindow]) throws(EngineError) {
    for (index, window) in windows.enumerated() {
      if windows[..<index].contains(where: { $0.name.text == window.name.text }) {
        throw .sql(
          .windowingError, "window \"\(window.name.text)\" is already defined", at: window.name.span
        )
      }
      _ = try binder.calls.bindWindowDefinition(.specification(window.specification), at: .none)
    }
  }

  /// Adds one ProjectSet node per nesting level of set-returning calls, innermost first.
  private func expanded(_ plan: LogicalPlan, _ sets: [LogicalPlan.Computed]) -> LogicalPlan {
    var layers: [[LogicalPlan.Computed]] = []
    for set in sets {
      let named = set.expression.columns
      let below = layers.lastIndex { $0.contains { named.contains($0.id) } }
      let depth = below.map { $0 + 1 } ?? 0
      if depth == layers.count { layers.append([]) }
      layers[depth].append(set)
    }
    return layers.reduce(plan) { .projectSet($0, $1) }
  }

  /// Expands the set-returning calls used in GROUP BY, which must run before aggregation.
  private func expandSets(_ plan: LogicalPlan, in keys: BoundGrouping?) -> LogicalPlan {
    var wanted = Set(keys?.keys.flatMap(\.columns) ?? [])
    var early: [LogicalPlan.Computed] = []
    for set in level.sets.reversed() where wanted.contains(set.id) {
      wanted.formUnion(set.expression.columns)
      early.insert(set, at: 0)
    }
    level.sets.removeAll { wanted.contains($0.id) }
    level.expandedSets = early.map(\.id)
    return expanded(plan, early)
  }

  func bindItems(_ syntax: [SelectItem]) throws(EngineError) -> [Item] {
    var items: [Item] = []
    for item in syntax {
      if let columns = try binder.expanded(item.expression) {
        for column in columns {
          items.append(Item(name: column.name, expression: column.expression, id: newColumn()))
        }
        continue
      }
      let bound = try binder.bind(item.expression)
      items.append(
        Item(
          name: item.alias?.text ?? Self.outputName(of: item.expression), expression: bound,
          id: newColumn()))
    }
    for item in items {
      if case .column(let source, _) = item.expression {
        binder.planColumns.copiedColumns.append((item.id, source))
      }
    }
    return items
  }

  /// The default name of an output column that has no alias.
  static func outputName(of expression: Expression) -> String {
    namePriority(expression)?.name ?? "?column?"
  }

  /// The name of an index column that is an expression.
  static func indexColumnName(of expression: Expression) -> String {
    namePriority(expression)?.name ?? "expr"
  }

  /// The name derived from an expression, with its strength: 2 if strong, 1 if only a fallback.
  ///
  /// **Source:** FigureColnameInternal in parse_target.c.
  private static func namePriority(_ expression: Expression) -> (name: String, rank: Int)? {
    switch expression.kind {
    case .column(let reference): return (reference.column.text, 2)
    case .field(_, let name): return (name.text, 2)
    case .subscripts(let base, _): return namePriority(base)
    case .call(let call): return (call.name.name.text, 2)
    case .nullIf: return ("nullif", 2)
    case .coalesce: return ("coalesce", 2)
    case .extreme(let which, _): return (which == .greatest ? "greatest" : "least", 2)
    case .array: return ("array", 2)
    case .row: return ("row", 2)
    case .exists: return ("exists", 2)
    case .arrayQuery: return ("array", 2)
    case .grouping: return ("grouping", 2)
    case .value(let function, _): return (function.rawValue, 2)
    case .collate(let operand, _): return namePriority(operand)
    case .cast(let operand, let type):
      if let inner = namePriority(operand), inner.rank == 2 { return inner }
      return (type.name.name.text, 1)
    case .caseExpression(let syntax):
      if let inner = syntax.otherwise.flatMap(namePriority), inner.rank == 2 { return inner }
      return ("case", 1)
    case .subquery(let query):
      guard case .select(let core) = query.body, let item = core.items.first else { return nil }
      return item.alias.map { ($0.text, 2) } ?? namePriority(item.expression)
    case .literal(.boolean): return ("bool", 1)
    case .xml(let xml): return (xml.name, 2)
    default: return nil
    }
  }

  private func bindOrderBy(_ keys: [SortKey], _ items: [Item], _ syntax: [SelectItem])
    throws(EngineError) -> [SortTerm]
  {
    var terms: [SortTerm] = []
    for key in keys {
      let bound = try bindOrderKey(key.expression, items, syntax, clause: "ORDER BY")
      terms.append(try binder.calls.sortTerm(bound, key))
    }
    return terms
  }

  /// Binds a sort key: an output column's name or position, or an expression over the input.
  private func bindOrderKey(
    _ expression: Expression, _ items: [Item], _ syntax: [SelectItem], clause: String
  ) throws(EngineError) -> BoundExpression {
    if let index = try position(of: expression, count: items.count, clause) {
      return try binder.coercion.resolvingUnknown(items[index].expression)
    }
    if expression.isPlainName, case .column(let reference) = expression.kind {
      let named = items.filter { $0.name == reference.column.text }
      if let first = named.first {
        guard named.dropFirst().allSatisfy({ $0.expression.matches(first.expression) }) else {
          throw .sql(
            .ambiguousColumn, "\(clause) \"\(reference.column.text)\" is ambiguous",
            at: expression.span)
        }
        return try binder.coercion.resolvingUnknown(first.expression)
      }
    }
    return try inClause(.orderBy) { () throws(EngineError) in
      try binder.coercion.resolvingUnknown(try binder.bind(expression))
    }
  }

  /// Plans the steps after grouping and windows: select list, DISTINCT, ORDER BY and LIMIT.
  private func finish(
    _ core: SelectCore, _ query: Query, _ input: LogicalPlan, _ items: [Item],
    _ orderBy: [SortTerm], _ onKeys: [BoundExpression]
  ) throws(EngineError) -> BoundQuery {
    for item in items where item.expression.type == .unknown && binder.inputs.literals == nil {
      if case .parameter(let number, _) = item.expression {
        binder.inputs.parameterColumns[item.id] = number
      }
    }
    for item in items where item.expression.type == .record {
      binder.planColumns.recordFields[item.id] = binder.fields(of: item.expression)
    }
    var computed = items.map { LogicalPlan.Computed(id: $0.id, expression: $0.expression) }
    func outputColumn(_ expression: BoundExpression) -> BoundExpression {
      if let same = computed.first(where: { $0.expression.matches(expression) }) {
        return .column(same.id, expression.type)
      }
      let id = newColumn()
      computed.append(LogicalPlan.Computed(id: id, expression: expression))
      return .column(id, expression.type)
    }
    var terms = orderBy
    for index in terms.indices {
      if case .constant = terms[index].expression { continue }
      terms[index].expression = outputColumn(terms[index].expression)
    }
    var keyColumns: [ColumnID] = []
    for key in onKeys {
      if case .column(let id, _) = outputColumn(key) { keyColumns.append(id) }
    }
    let locks = try bindLocking(query, core)
    computed += locks.passedColumns
    for item in computed {
      binder.planColumns.columnTypes[item.id] = item.expression.type.comparedAs
    }
    try checkDistinct(core, isExtended: computed.count > items.count, orderBy, onKeys)
    var plan = try planDistinctAndSort(input, computed, items, core.distinct, terms, by: keyColumns)
    if !locks.isEmpty { plan = .lockRows(plan, locks) }
    let columns = items.map { PlanColumn(id: $0.id, name: $0.name, type: $0.expression.type) }
    var result = try limited(
      BoundQuery(plan: plan, columns: columns, source: level.source), query, terms)
    if computed.count > items.count {
      result.plan = .project(
        result.plan,
        columns.map { LogicalPlan.Computed(id: $0.id, expression: .column($0.id, $0.type)) })
    }
    return result
  }

  /// Plans the select list together with DISTINCT and ORDER BY.
  /// - Parameter keyColumns: the DISTINCT ON columns.
  private func planDistinctAndSort(
    _ input: LogicalPlan, _ computed: [LogicalPlan.Computed], _ items: [Item],
    _ distinct: SelectCore.Distinct, _ terms: [SortTerm], by keyColumns: [ColumnID]
  ) throws(EngineError) -> LogicalPlan {
    var plan = LogicalPlan.project(input, computed)
    let late = distinct == .all && !terms.isEmpty ? postponedItems(computed, terms) : []
    switch distinct {
    case .all:
      if !late.isEmpty { plan = .project(input, presortItems(computed, late)) }
    case .distinct:
      for item in items where item.expression.type.id == .json {
        throw .sql(.undefinedFunction, "could not identify an equality operator for type json")
      }
      for item in items {
        try binder.coercion.requireCollation(of: item.expression.type, at: .none)
      }
      plan = .distinct(plan, items.map(\.id))
    case .on:
      if !terms.isEmpty { plan = .sort(plan, terms) }
      plan = .distinct(plan, keyColumns)
    }
    if !terms.isEmpty, distinct.isOn == false { plan = .sort(plan, terms) }
    guard !late.isEmpty else { return plan }
    return .project(
      plan,
      computed.map { item in
        late.contains(item.id)
          ? item
          : LogicalPlan.Computed(id: item.id, expression: .column(item.id, item.expression.type))
      })
  }

  /// The volatile select items that are not sort keys. They are evaluated after the sort.
  private func postponedItems(_ computed: [LogicalPlan.Computed], _ terms: [SortTerm]) -> Set<
    ColumnID
  > {
    let sorting = terms.reduce(into: Set<ColumnID>()) { $0.formUnion($1.expression.columns) }
    return Set(
      computed.filter { $0.expression.isVolatile && !sorting.contains($0.id) }.map(\.id))
  }

  /// The projection before the sort: all other items, plus the inputs of the postponed ones.
  private func presortItems(_ computed: [LogicalPlan.Computed], _ late: Set<ColumnID>)
    -> [LogicalPlan.Computed]
  {
    var early = computed.filter { !late.contains($0.id) }
    let wanted = computed.filter { late.contains($0.id) }
      .reduce(into: Set<ColumnID>()) { $0.formUnion($1.expression.columns) }
    for id in wanted.subtracting(early.map(\.id)).sorted() {
      let type =
        binder.planColumns.columnTypes[id].map { SQLType($0.isCollated ? .unknown : $0) }
        ?? .unknown
      early.append(LogicalPlan.Computed(id: id, expression: .column(id, type)))
    }
    return early
  }

  private func checkDistinct(
    _ core: SelectCore, isExtended: Bool, _ terms: [SortTerm], _ keys: [BoundExpression]
  ) throws(EngineError) {
    switch core.distinct {
    case .all: return
    case .distinct:
      guard isExtended else { return }
      throw .sql(
        .invalidColumnReference,
        "for SELECT DISTINCT, ORDER BY expressions must appear in select list",
        at: core.span)
    case .on:
      var wanted: [BoundExpression] = []
      for key in keys where !wanted.contains(where: { $0.matches(key) }) { wanted.append(key) }
      for term in terms.prefix(wanted.count) {
        guard wanted.contains(where: { $0.matches(term.expression) }) else {
          throw .sql(
            .invalidColumnReference,
            "SELECT DISTINCT ON expressions must match initial ORDER BY expressions",
            at: core.span)
        }
      }
    }
  }
}

extension SelectCore.Distinct {
  var isOn: Bool { if case .on = self { true } else { false } }
}
