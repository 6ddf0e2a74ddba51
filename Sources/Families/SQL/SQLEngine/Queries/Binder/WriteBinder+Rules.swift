import EngineAPI
import SQLSyntax

/// Finds the rules that apply to a write. ``RuleSet`` runs them.
extension WriteBinder {
  /// - Parameters:
  ///   - row: the written row of the base relation.
  ///   - changed: the rows that an UPDATE or DELETE scans.
  func addRules(
    of target: WriteTarget, over row: SourceTable, changed: ChangedRows? = nil,
    to node: inout ModifyNode
  ) throws(EngineError) {
    let operations = node.operations
    func hasRules(_ relation: Relation) -> Bool {
      relation.triggers.contains {
        $0.rule != nil && $0.isEnabled(in: session) && operations.contains($0.operations[0])
      }
    }
    guard (target.levels.map(\.view) + [target.relation]).contains(where: hasRules) else { return }
    let volatile = volatileColumns(of: node, target.relation, row)
    let firstFilter = target.levels.firstIndex { $0.core.filter != nil }
    for (index, level) in target.levels.enumerated() where hasRules(level.view) {
      let view = try projectThroughViews(target.narrowed(toLevel: index), over: row, alias: nil)
      node.ruleTargets.append(
        .init(
          relation: level.view.id, columns: view.columns.map(\.expression),
          isFiltered: index > firstFilter ?? index,
          volatileAttributes: view.columns.indices.filter { position in
            volatile.contains { view.columns[position].expression.columns.contains($0.id) }
          }))
    }
    if hasRules(target.relation) {
      if case .insert(_, .some) = node.action {
        throw .sql(
          .featureNotSupported,
          "INSERT with ON CONFLICT clause cannot be used with table that has INSERT or UPDATE rules"
        )
      }
      node.ruleTargets.append(
        .init(
          relation: target.relation.id, isFiltered: firstFilter != nil,
          volatileAttributes: volatile.map(\.attribute)))
    }
    guard !node.ruleTargets.isEmpty, let changed else { return }
    if changed.condition.columns.isDisjoint(with: changed.types.keys) {
      node.ruleSource = try unjoinedSource(of: changed)
    }
    for (live, column) in zip(target.relation.liveColumns, changed.columns) {
      if case .column(let id, _) = column.expression { node.oldRow.append((live.index, id)) }
    }
  }

  /// The columns of the written row to which an INSERT gives a volatile value.
  private func volatileColumns(of node: ModifyNode, _ relation: Relation, _ row: SourceTable)
    -> [(attribute: Int, id: ColumnID)]
  {
    guard case .insert(let given, _) = node.action else { return [] }
    let attributes = given.filter { node.input.isVolatile(column: $0.value) }.map(\.attribute)
    return zip(relation.liveColumns, row.columns).compactMap { live, column in
      guard attributes.contains(live.index), case .column(let id, _) = column.expression else {
        return nil
      }
      return (live.index, id)
    }
  }

  /// The rows of a write whose WHERE clause ignores its target.
  private func unjoinedSource(of changed: ChangedRows) throws(EngineError) -> ModifyNode.RuleSource
  {
    guard let first = changed.clauses.from.first else { return .condition(changed.condition) }
    // A rule's scope can bind its written rows only once.
    guard first != RuleScope.writtenRows else { return .target }
    var count = FunctionCall(QualifiedName(schema: Identifier("pg_catalog"), Identifier("count")))
    count.isStar = true
    var select = changed.clauses
    select.items = [SelectItem(Expression(.call(count)))]
    return .count(
      try inClause(.whereClause) { () throws(EngineError) in
        try binder.bind(Expression(.subquery(Query(.select(select)))))
      })
  }
}

extension LogicalPlan {
  /// Whether a second run could give one of its output columns other values.
  fileprivate func isVolatile(column: ColumnID) -> Bool {
    switch self {
    case .project(let input, let items):
      guard let value = items.first(where: { $0.id == column })?.expression else { return false }
      return value.isVolatile || value.columns.contains { input.isVolatile(column: $0) }
    case .values(let ids, let rows):
      guard let position = ids.firstIndex(of: column) else { return false }
      return rows.contains { $0[position].isVolatile }
    default: return isVolatile
    }
  }
}
