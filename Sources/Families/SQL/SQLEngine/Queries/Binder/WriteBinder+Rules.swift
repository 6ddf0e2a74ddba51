import EngineAPI
import SQLSyntax

/// Finds the rules that apply to a write. ``RuleSet`` runs them.
extension WriteBinder {
  /// - Parameters:
  ///   - row: the written row of the base relation.
  ///   - old: the scanned columns of that relation.
  func addRules(
    of target: WriteTarget, over row: SourceTable, old: [SourceColumn] = [],
    to node: inout ModifyNode
  ) throws(EngineError) {
    let operations = node.operations
    func hasRules(_ relation: Relation) -> Bool {
      relation.triggers.contains {
        $0.rule != nil && $0.isEnabled(in: session) && operations.contains($0.operations[0])
      }
    }
    for (index, level) in target.levels.enumerated() where hasRules(level.view) {
      let view = try projectThroughViews(target.narrowed(toLevel: index), over: row, alias: nil)
      node.ruleTargets.append(
        .init(relation: level.view.id, columns: view.columns.map(\.expression)))
    }
    if hasRules(target.relation) {
      if case .insert(_, .some) = node.action {
        throw .sql(
          .featureNotSupported,
          "INSERT with ON CONFLICT clause cannot be used with table that has INSERT or UPDATE rules"
        )
      }
      node.ruleTargets.append(.init(relation: target.relation.id))
    }
    guard !node.ruleTargets.isEmpty else { return }
    for (live, column) in zip(target.relation.liveColumns, old) {
      if case .column(let id, _) = column.expression { node.oldRow.append((live.index, id)) }
    }
  }
}
