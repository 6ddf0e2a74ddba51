import EngineAPI
import SQLSyntax

/// Rewrites and validates the existing rows after an ALTER TABLE.
extension TableAlteration {
  func finish() throws(EngineError) {
    let oldConstraints = Set(builder.relation.constraints.map(\.id))
    let oldIndexes = Set(builder.relation.indexes)
    try rebindExpressions()
    _ = try builder.finish()
    for (index, column) in builder.relation.liveColumns
    where column.isNotNull && before.columns.indices.contains(index)
      && !before.columns[index].isNotNull
    {
      notNullColumns.insert(index)
    }
    for constraint in builder.relation.constraints
    where !oldConstraints.contains(constraint.id) && constraint.isValidated {
      unvalidated.insert(constraint.id)
    }
    session.types.refreshRowType(of: before.id)
    guard let relation = session.catalog.relation(before.id) else { return }
    builder.relation = relation
    guard [.table, .materializedView].contains(relation.kind) else { return }
    let isRewritten = needsNewVersions || !keepsStoredValues || compositeChange != nil
    if needsNewVersions || relation.isUnlogged != before.isUnlogged {
      session.notePass(over: before.id, .rewrite)
    }
    for id in relation.indexes where !oldIndexes.contains(id) || isRebuiltByPostgreSQL(id) {
      session.notePass(over: before.id, .index(id))
    }
    if needsNewVersions {
      try rewrite()
    } else {
      if !isRewritten { try fillNewColumns() }
      try validateRows()
      if isRewritten { try convertVersions() }
    }
    for id in builder.relation.indexes
    where isRewritten || !oldIndexes.contains(id) || changesEntries(of: id) {
      guard var index = session.catalog.index(id) else { continue }
      let old = oldIndexes.contains(id) ? session.database.indexes[index.storage]?.pages : nil
      session.indexBuilder.makeStorage(for: &index)
      try session.indexBuilder.refill(index, builder.relation, isNew: !keepsFiles || old == nil)
      if keepsFiles, let old, let pages = session.database.indexes[index.storage]?.pages {
        pages.restore(old.structure)
        pages.log()
      }
      session.catalogEditor.put(.index(index))
    }
    if !defersForeignKeys { try validateForeignKeys() }
  }

  /// Whether PostgreSQL would change only its catalog.
  private var keepsFiles: Bool { !needsNewVersions && compositeChange == nil }

  /// Writes the current rows to a new heap, so that a rollback finds the old one unchanged. As in
  /// PostgreSQL, the table then looks empty to older snapshots.
  private func rewrite() throws(EngineError) {
    let rows = try readRows()
    notNullColumns.formUnion(retyped.filter { builder.relation.columns[$0].isNotNull })
    try validateConstraints(rows)
    let heap = session.database.newHeap(isTemporary: before.isTemporary)
    builder.relation.heap = heap
    session.catalogEditor.put(.relation(builder.relation))
    session.rewriter.append(rows, to: builder.relation)
    session.rewriter.logRewrite(builder.relation)
  }

  /// Copies all row versions with their new columns, so that older snapshots keep their rows.
  private func convertVersions() throws(EngineError) {
    let compiler = ExpressionCompiler(Array(before.columns.indices), session.plainPlanner())
    let evaluators = try compiler.compile(builder.relation.columns.indices.map(newValue))
    let context = session.plainContext()
    // A default that fails is an error even if the table is empty.
    for evaluator in evaluators.dropFirst(before.columns.count) {
      _ = try evaluator.value([], context)
    }
    let altered = builder.relation
    builder.relation.heap = try session.rewriter.copy(
      before,
      converting: {
        (rows) throws(EngineError) in
        let columns = try evaluators.evaluate(rows, context)
        let converted = Batch(columns: columns, count: rows.count)
        return compositeChange?.converted(converted, of: altered) ?? converted
      },
      finishing: { _, old, new, versions in
        guard keepsFiles else { return }
        new.layout.inherit(old.layout, copied: versions, shape: HeapShape(altered, session))
        new.layout.file.counts = old.layout.file.counts
      })
    session.catalogEditor.put(.relation(builder.relation))
    session.rewriter.logRewrite(builder.relation)
  }

  /// A column's value, as an expression over the attributes of the stored rows.
  private func newValue(of index: Int) -> BoundExpression {
    let column = builder.relation.columns[index]
    if let value = newValues[index] { return value }
    guard !isNew(index), !column.isDropped else { return .constant(.null, column.type) }
    return .column(index, before.columns[index].type)
  }

  /// Computes the rows in their new form, with one column per attribute.
  private func readRows() throws(EngineError) -> Batch {
    let relation = builder.relation
    // Scan with the old definition, because the heap still holds the old types.
    session.catalogEditor.put(.relation(before))
    defer { session.catalogEditor.put(.relation(relation)) }
    let first = relation.columns.count + 1
    let binder = Binder(session: session, firstColumn: first)
    var outputs: [TableScan.Output] = []
    var columnIDs: [Int: ColumnID] = [:]
    for (index, _) in before.liveColumns {
      columnIDs[index] = binder.newColumn()
      outputs.append(TableScan.Output(id: columnIDs[index] ?? 0, attribute: index))
    }
    let items = relation.columns.indices.map { index in
      LogicalPlan.Computed(id: index, expression: newValue(of: index).renumbering(columnIDs))
    }
    var plan = LogicalPlan.project(
      .scan(TableScan(relation: before.id, outputs: outputs)), items)
    plan = .project(plan, computed(items, binder))
    return try session.collect(plan, relation.columns.count, binder)
  }

  /// Computes the new generated columns. Existing ones keep their stored values.
  private func computed(_ items: [LogicalPlan.Computed], _ binder: Binder)
    -> [LogicalPlan.Computed]
  {
    builder.relation.columns.enumerated().map { index, column in
      guard column.isGenerated, isNew(index), !column.isDropped, let value = column.defaultValue
      else {
        return LogicalPlan.Computed(id: index, expression: .column(index, column.type))
      }
      return LogicalPlan.Computed(id: index, expression: value.bound)
    }
  }

  /// Validates new CHECK and NOT NULL constraints when the table is not rewritten.
  private func validateRows() throws(EngineError) {
    let hasChecks = builder.relation.constraints.contains { constraint in
      guard case .check = constraint.kind else { return false }
      return unvalidated.contains(constraint.id)
    }
    if hasChecks || !notNullColumns.allSatisfy(isCheckedNotNull) {
      session.notePass(over: before.id, .constraints)
      try validateConstraints(try readRows())
    }
  }

  private func validateConstraints(_ rows: Batch) throws(EngineError) {
    for index in notNullColumns.sorted() where !builder.relation.columns[index].isDropped {
      for row in 0..<rows.count where rows.columns[index].isNull(at: row) {
        throw EngineError.sql(
          .notNullViolation,
          "column \"\(builder.relation.columns[index].name)\" of relation \"\(name)\" contains "
            + "null values"
        ).about(builder.relation, in: session, column: builder.relation.columns[index].name)
      }
    }
    let compiler = ExpressionCompiler(
      Array(builder.relation.columns.indices), session.plainPlanner())
    for constraint in builder.relation.constraints where unvalidated.contains(constraint.id) {
      guard case .check(_, let bound) = constraint.kind else { continue }
      let truth = try compiler.compile(bound).evaluate(rows, session.plainContext())
      for row in 0..<rows.count where !truth.isNull(at: row) && !truth.isTrue(at: row) {
        throw EngineError.sql(
          .checkViolation,
          "check constraint \"\(constraint.name)\" of relation \"\(name)\" is violated by some row"
        ).about(builder.relation, in: session, constraint: constraint.name)
      }
    }
  }

  /// Validates the new foreign keys against their referenced tables.
  func validateForeignKeys() throws(EngineError) {
    let holders = Set(unvalidated.flatMap { session.catalog.objects(with: .part($0)) })
    for relation in holders.sorted().compactMap(session.catalog.relation) {
      for constraint in relation.constraints where unvalidated.contains(constraint.id) {
        guard case .foreignKey(let key) = constraint.kind else { continue }
        _ = try session.lockWithPartitions(relation.id, .rowShare)
        try ForeignKeyCheck(constraint, key, of: relation, session.plainContext())?.validate()
      }
    }
  }
}
