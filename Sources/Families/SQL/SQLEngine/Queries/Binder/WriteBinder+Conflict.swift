import EngineAPI
import SQLSyntax

/// Binding of ON CONFLICT.
extension WriteBinder {
  func bindConflict(
    _ conflict: InsertStatement.OnConflict, _ target: WriteTarget, _ alias: String
  ) throws(EngineError) -> ConflictAction {
    let relation = target.relation
    let indexes = try arbiters(conflict, target)
    guard case .update(let assignments, let filter) = conflict.action else {
      return ConflictAction(indexes: indexes, update: nil)
    }
    guard !indexes.isEmpty else {
      throw .sql(
        .syntaxError, "ON CONFLICT DO UPDATE requires inference specification or constraint name",
        at: conflict.span, hint: "For example, ON CONFLICT (column_name).")
    }
    let (existing, existingIDs) = newRow(relation)
    let (proposed, proposedIDs) = newRow(relation)
    let current = try projectThroughViews(target, over: existing, alias: alias)
    let excluded = try projectThroughViews(target, over: proposed, alias: "excluded")
    level.source = Source(tables: [current, excluded], columns: current.columns)
    var shared: [LogicalPlan.Computed] = []
    let bound = try bindAssignments(assignments, target, shared: &shared)
    binder.access.requestWrite(target, .update, bound.map(\.attribute))
    let condition = try filter.map { (syntax) throws(EngineError) in
      try inClause(.whereClause) { () throws(EngineError) in
        try binder.bindCondition(syntax, of: "WHERE")
      }
    }
    return ConflictAction(
      indexes: indexes,
      update: ConflictAction.Update(
        existing: existingIDs, proposed: proposedIDs, assignments: bound,
        filter: condition, shared: shared))
  }

  /// Builds a source table for one row of the relation, with new column IDs.
  private func newRow(_ relation: Relation) -> (SourceTable, [ColumnID]) {
    var table = SourceTable(
      alias: relation.name, relation: relation.id, columns: [],
      rowType: session.names.rowType(of: relation))
    var ids: [ColumnID] = []
    for (_, column) in relation.liveColumns {
      let id = newColumn()
      ids.append(id)
      table.columns.append(
        SourceColumn(name: column.name, expression: .column(id, column.type)))
    }
    return (table, ids)
  }

  /// The arbiter indexes, which determine what counts as a conflict.
  private func arbiters(_ conflict: InsertStatement.OnConflict, _ target: WriteTarget)
    throws(EngineError) -> [ObjectID]
  {
    let relation = target.relation
    switch conflict.target {
    case nil: return []
    case .constraint(let name):
      guard let found = relation.constraints.first(where: { $0.name == name.text }) else {
        throw .sql(
          .undefinedObject,
          "constraint \"\(name.text)\" for table \"\(relation.name)\" does not exist",
          at: name.span)
      }
      guard let index = found.index else {
        throw .sql(
          .wrongObjectType, "constraint in ON CONFLICT clause has no associated index",
          at: name.span)
      }
      try rejectDeferrable(index, relation, conflict.span)
      if case .exclude = found.kind, case .update = conflict.action {
        throw .sql(
          .wrongObjectType, "ON CONFLICT DO UPDATE not supported with exclusion constraints",
          at: conflict.span)
      }
      binder.access.requestSelect(of: found.columns, target)
      return [index]
    case .index(let elements, let filter):
      return try inferred(elements, filter, target, conflict.span)
    }
  }

  private func rejectDeferrable(_ index: ObjectID, _ relation: Relation, _ span: SyntaxSpan)
    throws(EngineError)
  {
    guard relation.constraints.contains(where: { $0.isDeferrable && $0.index == index }) else {
      return
    }
    throw .sql(
      .objectNotInPrerequisiteState,
      "ON CONFLICT does not support deferrable unique constraints/exclusion constraints as "
        + "arbiters", at: span)
  }

  private func inferred(
    _ elements: [IndexElement], _ filter: Expression?, _ target: WriteTarget, _ span: SyntaxSpan
  ) throws(EngineError) -> [ObjectID] {
    let relation = target.relation

    let keys = IndexKeyBinder(session: session, relation: relation)
    var columns: Set<Int> = []
    var expressions: [BoundExpression] = []
    var collated: [BoundExpression] = []
    for element in elements.map(\.hoistingCollation) {
      if element.collation != nil { collated.append(try keys.bindKey(element)) }
      if element.direction != .unspecified || element.nulls != .unspecified {
        throw .sql(
          .invalidColumnReference,
          element.direction != .unspecified
            ? "ASC/DESC is not allowed in ON CONFLICT clause"
            : "NULLS FIRST/LAST is not allowed in ON CONFLICT clause", at: span)
      }
      if case .column(let reference) = element.expression.kind, reference.table == nil {
        columns.insert(try inferredColumn(reference, target))
      } else {
        let bound = try session.binder(over: relation, Clause(name: "ON CONFLICT")).bind(
          element.expression)
        if case .column(let index, _) = bound {
          columns.insert(index)
        } else {
          expressions.append(bound)
        }
      }
    }
    binder.access.requestSelect(of: columns.union(expressions.flatMap(\.columns)), target)
    let condition = try filter.map { (syntax) throws(EngineError) in
      try binder.asBoolean(
        try session.binder(over: relation, .whereClause).bind(syntax), of: "WHERE", at: syntax.span)
    }
    let found = relation.indexes.filter { id in
      guard let index = session.catalog.index(id), index.isUnique, index.state == .valid,
        Set(index.keys.compactMap(\.attribute)) == columns
      else { return false }
      guard collated.allSatisfy(index.hasKey) else { return false }
      let others = index.keys.filter { $0.attribute == nil }.map(keys.comparable)
      guard others.allSatisfy({ key in expressions.contains { $0.matches(key) } }),
        expressions.allSatisfy({ key in others.contains { $0.matches(key) } })
      else { return false }
      // A partial index qualifies if the conflict target's WHERE clause implies its predicate.
      guard let predicate = index.predicate?.bound else { return true }
      guard let condition else { return false }
      let known = condition.conjuncts
      return predicate.conjuncts.allSatisfy { part in known.contains { $0.matches(part) } }
    }
    guard !found.isEmpty else {
      throw .sql(
        .invalidColumnReference,
        "there is no unique or exclusion constraint matching the ON CONFLICT specification",
        at: span)
    }
    for index in found { try rejectDeferrable(index, relation, span) }
    return found
  }

  private func inferredColumn(_ reference: ColumnReference, _ target: WriteTarget)
    throws(EngineError) -> Int
  {
    let name = reference.column
    guard
      let position = target.columns.firstIndex(where: { !$0.isDropped && $0.name == name.text }),
      let attribute = target.attributes[position]
    else { throw .undefinedColumn(name.text, at: name.span) }
    return attribute
  }
}
