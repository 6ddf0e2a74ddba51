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
    let firstFilter = target.levels.firstIndex { $0.core.filter != nil }
    for (index, level) in target.levels.enumerated() where hasRules(level.view) {
      let view = try projectThroughViews(target.narrowed(toLevel: index), over: row, alias: nil)
      node.ruleTargets.append(
        .init(
          relation: level.view.id, columns: view.columns.map(\.expression),
          isFiltered: index > firstFilter ?? index))
    }
    if hasRules(target.relation) {
      if case .insert(_, .some) = node.action {
        throw .sql(
          .featureNotSupported,
          "INSERT with ON CONFLICT clause cannot be used with table that has INSERT or UPDATE rules"
        )
      }
      node.ruleTargets.append(.init(relation: target.relation.id, isFiltered: firstFilter != nil))
    }
    guard !node.ruleTargets.isEmpty, let changed else { return }
    if changed.condition.columns.isDisjoint(with: changed.types.keys) {
      node.ruleSource = try unjoinedSource(of: changed)
    }
    for (live, column) in zip(target.relation.liveColumns, changed.columns) {
      if case .column(let id, _) = column.expression { node.oldRow.append((live.index, id)) }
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
