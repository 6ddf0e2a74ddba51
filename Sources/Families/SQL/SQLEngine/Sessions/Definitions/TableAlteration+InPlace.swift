import EngineAPI

/// Alterations that keep a table's heap, so that they read and write no row.
///
/// A new column is filled page by page, and all full pages share one vector. A rollback does not
/// undo that: the values stay beyond the table's last column until ADD COLUMN replaces them.
///
/// **Source:** PostgreSQL 15, `attmissingval` and `ATColumnChangeRequiresRewrite`.
extension TableAlteration {
  /// Whether the existing columns' stored values are right for their new types.
  var keepsStoredValues: Bool {
    newValues.keys.allSatisfy { index in
      guard !isNew(index) else { return true }
      let types: [TypeID] = [
        before.columns[index].type.id, builder.relation.columns[index].type.id,
      ]
      return types[0] == types[1] || types.allSatisfy { $0 == .text || $0 == .varchar }
        || types.allSatisfy { $0 == .timestamp || $0 == .timestamptz }
    }
  }

  /// Gives the existing rows the defaults of the new columns.
  func fillNewColumns() throws(EngineError) {
    guard !newValues.isEmpty else { return }
    // Another transaction's new column would have the same attribute number.
    try session.lock(before.id, .accessExclusive)
    let stores = [session] + (try session.shardSessions(of: before))
    let compiler = ExpressionCompiler([], session.plainPlanner())
    for (index, expression) in newValues.sorted(by: { $0.key < $1.key }) where isNew(index) {
      let value = try compiler.compile(expression).value([], session.plainContext())
      if value.isNull { skipForeignKeys(on: index) } else { notNullColumns.remove(index) }
      if !value.isNull { try session.gateway?.fetchAll(before.heap) }
      for store in stores {
        store.database.forgetStatistics(of: index, in: before)
        guard let heap = store.database.heaps[before.heap], heap.versionCount > 0 else { continue }
        heap.layout.logShape()
        heap.fill(index, with: value)
      }
    }
  }

  /// A column of NULLs references nothing.
  private func skipForeignKeys(on attribute: Int) {
    for constraint in builder.relation.constraints where constraint.columns == [attribute] {
      if case .foreignKey = constraint.kind { unvalidated.remove(constraint.id) }
    }
  }

  /// Whether a type change can affect an index's entries, although the values are the same.
  func changesEntries(of id: ObjectID) -> Bool {
    guard !retyped.isEmpty, let index = session.catalog.index(id),
      index.expressions.contains(where: { !$0.columns.isDisjoint(with: retyped) })
    else { return false }
    return index.attributes == nil || index.predicate != nil || index.method != "btree"
      || retyped.contains {
        before.columns[$0].type.collation != builder.relation.columns[$0].type.collation
      }
  }

  /// Whether PostgreSQL builds an index again after a type change that keeps the table's file.
  ///
  /// **Source:** PostgreSQL 15, `CheckIndexCompatible`.
  func isRebuiltByPostgreSQL(_ id: ObjectID) -> Bool {
    guard !retyped.isEmpty, let index = session.catalog.index(id) else { return false }
    let changed = retyped.filter { attribute in
      index.expressions.contains { $0.columns.contains(attribute) }
    }
    return changed.contains { attribute in
      let (old, new) = (before.columns[attribute].type, builder.relation.columns[attribute].type)
      return index.attributes == nil || index.predicate != nil || old.collation != new.collation
        || old.id != new.id && [old.id, new.id].contains(.timestamptz)
    }
  }

  /// Whether a valid CHECK constraint already rules out NULLs in a column.
  func isCheckedNotNull(_ attribute: Int) -> Bool {
    before.constraints.contains { constraint in
      guard constraint.isValidated, case .check(_, let bound) = constraint.kind else {
        return false
      }
      return bound.conjuncts.contains {
        if case .isNull(.column(attribute, _), true) = $0 { true } else { false }
      }
    }
  }
}

extension Database {
  /// A column that was rolled back may have left statistics of another type.
  fileprivate func forgetStatistics(of attribute: Int, in table: Relation) {
    guard let known = statistics.withoutSampling(table.heap), known.columns[attribute] != nil else {
      return
    }
    let others = known.replacingColumns(by: known.columns.filter { $0.key != attribute })
    statistics.put(others)
    if !table.isTemporary { log.statistics(others) }
  }
}
