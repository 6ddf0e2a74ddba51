import EngineAPI
import SQLSyntax

/// Binding shared by INSERT, UPDATE, DELETE and MERGE.
struct WriteBinder: BindingJob {
  let binder: Binder

  func bindChange(_ statement: Statement) throws(EngineError) -> BoundQuery {
    do throws(EngineError) { return try bindInNewLevel(statement) } catch {
      // A routine's write may name an object that is newer than its caller's snapshot.
      try session.database.remote?.requireLatestCatalog()
      throw error
    }
  }

  private func bindInNewLevel(_ statement: Statement) throws(EngineError) -> BoundQuery {
    try inLevel(QueryLevel(parent: nil)) { () throws(EngineError) in
      let visible = binder.commonTables
      defer { binder.commonTables = visible }
      level.statement = statement
      switch statement {
      case .insert(let insert):
        return try withTables(insert.with) { () throws(EngineError) in try bindInsert(insert) }
      case .update(let update):
        return try withTables(update.with) { () throws(EngineError) in try bindUpdate(update) }
      case .delete(let delete):
        return try withTables(delete.with) { () throws(EngineError) in try bindDelete(delete) }
      case .merge(let merge):
        if merge.with?.isRecursive == true {
          throw .sql(
            .syntaxError, "WITH RECURSIVE is not supported for MERGE statement",
            at: merge.with?.span ?? .none)
        }
        return try withTables(merge.with) { () throws(EngineError) in try bindMerge(merge) }
      default: throw .unsupported(statement.commandName)
      }
    }
  }

  private func withTables(
    _ with: WithClause?, _ bind: () throws(EngineError) -> BoundQuery
  ) throws(EngineError) -> BoundQuery {
    guard let with else { return try bind() }
    let tables = try binder.queries.bindWith(with)
    var result = try bind()
    result.plan = .with(tables, result.plan)
    return result
  }

  /// The value of an omitted column: its default, or else its domain's. Generated columns are
  /// computed later, from the complete row.
  func defaultValue(of column: RelationColumn) throws(EngineError) -> BoundExpression {
    if let value = column.defaultValue, !value.isGenerated { return value.bound }
    guard column.defaultValue == nil else { return .constant(.null, column.type) }
    guard let value = session.typeCatalog.domainDefault(column.type.id) else {
      // Coerce the NULL, because the domain may have a NOT NULL constraint.
      let null = BoundExpression.constant(.null, session.typeCatalog.baseType(of: column.type))
      return try binder.coercion.assigned(null, to: column.name, column.type, at: .none)
    }
    let literals = binder.inputs.literals.take()
    defer { binder.inputs.literals = literals }
    return try inClause(.defaults) { () throws(EngineError) in
      try binder.coercion.assigned(try binder.bind(value), to: column.name, column.type, at: .none)
    }
  }

  /// The value of an omitted target column. A view's default overrides the base table's.
  func defaultValue(of attribute: Int, _ target: WriteTarget) throws(EngineError)
    -> BoundExpression
  {
    let column = target.relation.columns[attribute]
    for (index, level) in target.levels.enumerated()
    where level.view.columns.contains(where: { $0.defaultValue != nil }) {
      let attributes =
        index == 0 ? target.attributes : try viewAttributes(target.narrowed(toLevel: index))
      guard let position = attributes.firstIndex(of: attribute),
        let viewDefault = level.view.columns[position].defaultValue
      else { continue }
      return try binder.coercion.assigned(
        viewDefault.bound, to: column.name, column.type, at: .none)
    }
    return try defaultValue(of: column)
  }

  /// Builds the source table for the modified row, with a new column ID for each attribute.
  func rowTable(_ relation: Relation, alias: String, _ node: inout ModifyNode) -> SourceTable {
    node.rowColumns = relation.columns.map { _ in newColumn() }
    let columns = relation.liveColumns.map { index, column in
      SourceColumn(name: column.name, expression: .column(node.rowColumns[index], column.type))
    }
    return SourceTable(
      alias: alias, relation: relation.id, columns: columns,
      rowType: session.names.rowType(of: relation))
  }

  func returning(_ items: [SelectItem], _ node: ModifyNode) throws(EngineError) -> BoundQuery {
    guard !items.isEmpty else { return BoundQuery(plan: .modify(node), columns: []) }
    var result = node
    if let table = level.source.tables.first, table.relation == node.relation, node.viewRow == nil {
      let mark = table.columns.first?.mark.map { ReadMark(request: $0.request, attribute: -1) }
      for (name, _, type) in FromBinder.systemColumns {
        let id = newColumn()
        result.systemColumns.append(id)
        level.source.tables[0].systemColumns.append(
          SourceColumn(name: name, expression: .column(id, type), mark: mark))
      }
    }
    let bound = try inClause(.returning) { () throws(EngineError) in
      try binder.queries.bindItems(items)
    }
    var computed: [LogicalPlan.Computed] = []
    var columns: [PlanColumn] = []
    for item in bound {
      let value = try binder.coercion.resolvingUnknown(item.expression)
      computed.append(LogicalPlan.Computed(id: item.id, expression: value))
      columns.append(PlanColumn(id: item.id, name: item.name, type: value.type))
    }
    result.returning = computed
    return BoundQuery(plan: .modify(result), columns: columns)
  }
}

extension Source {
  /// Replaces the scanned table with the modified table.
  mutating func replaceFirst(with table: SourceTable) {
    guard let first = tables.first else { return }
    tables[0] = table
    columns = table.columns + columns.dropFirst(first.columns.count)
  }
}
