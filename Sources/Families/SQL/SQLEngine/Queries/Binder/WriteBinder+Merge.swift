import EngineAPI
import SQLSyntax

/// Binding of MERGE.
///
/// The source is joined to the target table. An unmatched source row has a NULL row version. The
/// WHEN clause for each row is chosen and evaluated at run time.
extension WriteBinder {
  func bindMerge(_ merge: MergeStatement) throws(EngineError) -> BoundQuery {
    let relation = try binder.lookup.relation(named: merge.table.name)
    guard relation.kind == .table else {
      throw .sql(
        .featureNotSupported, "cannot execute MERGE on relation \"\(relation.name)\"",
        at: merge.table.span,
        detail: "This operation is not supported for "
          + "\(relation.kind.objectKind.rawValue)s.")
    }
    if relation.triggers.contains(where: { $0.rule != nil && $0.isEnabled(in: session) }) {
      throw .sql(
        .featureNotSupported, "cannot execute MERGE on relation \"\(relation.name)\"",
        detail: "MERGE is not supported for relations with rules.")
    }
    try rejectUnreachableClauses(merge)
    let target = try writeTarget(merge.table.name, .update)
    let rows = try scanned(target, merge.table, policies: [.select])
    let source = try binder.from.bindFrom([merge.source])
    for table in source.source.tables where table.alias == rows.alias {
      throw .sql(
        .duplicateAlias, "name \"\(table.alias)\" specified more than once", at: merge.table.span,
        detail: "The name is used both as MERGE target table and data source.")
    }
    let both = rows.source + source.source
    level.source = both
    let condition = try inClause(Clause(name: "JOIN/ON")) { () throws(EngineError) in
      try binder.bindCondition(merge.condition, of: "JOIN/ON")
    }
    let keepsSource = merge.branches.contains { !$0.isMatched }
    let plan = LogicalPlan.join(
      JoinNode(
        kind: keepsSource ? .left : .inner, left: source.plan, right: rows.plan,
        condition: condition))
    var sourceOnly = source.source
    for var table in rows.source.tables {
      table.isUnreachable = true
      sourceOnly.tables.append(table)
    }
    var branches: [MergeBranch] = []
    for branch in merge.branches {
      level.source = branch.isMatched ? both : sourceOnly
      branches.append(try bindBranch(branch, target, both))
    }
    var node = ModifyNode(
      relation: relation.id, input: plan,
      action: .merge(version: rows.version, branches), rowColumns: [])
    node.joined = JoinedRows(source.source.tables)
    node.sourceColumns = Set(source.plan.outputs)
    let row = rowTable(relation, alias: rows.alias, &node)
    node.policyChecks = try binder.access.policyChecks(
      target, Set(branches.flatMap(\.policyEvents)).sorted { $0.rawValue < $1.rawValue }, over: row,
      reads: false)
    return BoundQuery(plan: .modify(node), columns: [])
  }

  private func rejectUnreachableClauses(_ merge: MergeStatement) throws(EngineError) {
    var isDecided: Set<Bool> = []
    for branch in merge.branches {
      if isDecided.contains(branch.isMatched) {
        throw .syntax(
          "unreachable WHEN clause specified after unconditional WHEN clause", at: branch.span)
      }
      if branch.filter == nil { isDecided.insert(branch.isMatched) }
    }
  }

  private func bindBranch(
    _ branch: MergeStatement.Branch, _ target: WriteTarget, _ both: Source
  ) throws(EngineError) -> MergeBranch {
    let condition = try branch.filter.map { (filter) throws(EngineError) in
      try inClause(Clause(name: "MERGE WHEN conditions")) { () throws(EngineError) in
        try binder.bindCondition(filter, of: "WHEN")
      }
    }
    switch branch.action {
    case .doNothing:
      return MergeBranch(isMatched: branch.isMatched, condition: condition, action: .nothing)
    case .delete:
      binder.access.requestWrite(target, .delete)
      return MergeBranch(isMatched: branch.isMatched, condition: condition, action: .delete)
    case .update(let assignments):
      var shared: [LogicalPlan.Computed] = []
      let bound = try bindAssignments(assignments, target, shared: &shared)
      binder.access.requestWrite(target, .update, bound.map(\.attribute))
      return MergeBranch(
        isMatched: branch.isMatched, condition: condition, action: .update(bound), shared: shared)
    case .insert(let columns, let overriding, let values):
      return MergeBranch(
        isMatched: branch.isMatched, condition: condition,
        action: .insert(try bindMergedRow(columns, overriding, values, target, branch.span)))
    }
  }

  private func bindMergedRow(
    _ columns: [AssignmentTarget], _ overriding: InsertStatement.Overriding?,
    _ values: [Expression], _ target: WriteTarget, _ span: SyntaxSpan
  ) throws(EngineError) -> [BoundAssignment] {
    let relation = target.relation
    var attributes: [Int] = []
    for column in columns {
      guard column.path.isEmpty else {
        throw .unsupported("a part of a column in MERGE", at: column.span)
      }
      let index = try attribute(column.column, target, .insert)
      if attributes.contains(index) {
        throw .sql(
          .duplicateColumn, "column \"\(column.column.text)\" specified more than once",
          at: column.span)
      }
      attributes.append(index)
    }
    if columns.isEmpty { attributes = relation.liveColumns.map(\.index) }
    if values.count > attributes.count {
      throw .syntax("INSERT has more expressions than target columns", at: span)
    }
    if values.count < attributes.count, !columns.isEmpty, !values.isEmpty {
      throw .syntax("INSERT has more target columns than expressions", at: span)
    }
    binder.access.requestWrite(target, .insert, Array(attributes.prefix(values.count)))
    var result: [BoundAssignment] = []
    for (value, index) in zip(values, attributes) {
      let column = relation.columns[index]
      if case .defaultValue = value.kind {
        result.append((index, try defaultValue(of: column)))
        continue
      }
      if column.isGenerated || column.identity == .always && overriding == nil {
        throw .sql(
          .generatedAlways, "cannot insert a non-DEFAULT value into column \"\(column.name)\"",
          at: value.span,
          hint: column.isGenerated ? nil : "Use OVERRIDING SYSTEM VALUE to override.",
          detail: column.isGenerated
            ? "Column \"\(column.name)\" is a generated column."
            : "Column \"\(column.name)\" is an identity column defined as GENERATED ALWAYS.")
      }
      let bound = try inClause(.values) { () throws(EngineError) in try binder.bind(value) }
      let given = try binder.coercion.assigned(bound, to: column.name, column.type, at: value.span)
      let isLeftAside = column.identity != nil && overriding == .user
      result.append((index, isLeftAside ? try defaultValue(of: column) : given))
    }
    for (index, column) in relation.liveColumns
    where !column.isGenerated && !result.contains(where: { $0.attribute == index }) {
      result.append(
        (
          index,
          try binder.coercion.assigned(
            try defaultValue(of: column), to: column.name, column.type, at: .none)
        ))
    }
    return result
  }
}
