import EngineAPI
import SQLSyntax

/// Binding of FOR UPDATE and the other locking clauses.
///
/// A clause also applies to the tables inside a view or a subquery in FROM. Their locks move up to
/// the query that has the clause, so that only the rows that it returns are locked.
///
/// **Source:** PostgreSQL 15, `transformLockingClause` and `markQueryForLocking`.
extension QueryBinder {
  /// The clauses of the current query that apply to the FROM item with this name.
  func lockingClauses(for alias: String) -> [LockingClause] {
    level.locking.compactMap { clause in
      guard clause.tables.isEmpty || clause.tables.contains(where: { $0.name.text == alias })
      else { return nil }
      var clause = clause
      clause.tables = []
      return clause
    }
  }

  /// Binds a view or a subquery in FROM under the clauses that apply to it.
  func withLocking(
    _ query: Query, alias: String, _ bind: (Query) throws(EngineError) -> FromBinder.FromItem
  ) throws(EngineError) -> FromBinder.FromItem {
    let clauses = lockingClauses(for: alias)

    var locked = query
    locked.locking += clauses
    var item = try bind(locked)
    if !clauses.isEmpty, query.locking.isEmpty, let (plan, locks) = item.plan.withoutRowLocks {
      item.plan = plan
      item.source.tables[0].innerLocks = locks
    }
    return item
  }

  func bindLocking(_ query: Query, _ core: SelectCore) throws(EngineError) -> [RowLock] {
    guard !query.locking.isEmpty else { return [] }
    let tables = level.source.tables.flatMap(\.members)
    var locks = tables.flatMap(\.innerLocks)
    for clause in query.locking {
      let word = clause.strength.rowLock.keywords
      if core.groupBy != nil || !level.aggregates.isEmpty {
        let what = core.groupBy != nil ? "GROUP BY clause" : "aggregate functions"
        throw .sql(.featureNotSupported, "\(word) is not allowed with \(what)", at: clause.span)
      }
      if core.distinct != .all {
        throw .sql(
          .featureNotSupported, "\(word) is not allowed with DISTINCT clause", at: clause.span)
      }
      if !level.windows.isEmpty {
        throw .sql(
          .featureNotSupported, "\(word) is not allowed with window functions", at: clause.span)
      }
      for name in clause.tables
      where !level.source.tables.contains(where: { $0.alias == name.name.text }) {
        throw .sql(
          .undefinedTable,
          "relation \"\(name.name.text)\" in \(word) clause not found in FROM clause",
          at: name.span)
      }
      if let join = level.source.tables.first(where: { table in
        !table.joined.isEmpty && clause.tables.contains { $0.name.text == table.alias }
      }) {
        throw .sql(
          .featureNotSupported, "\(word) cannot be applied to the join \"\(join.alias)\"",
          at: clause.span)
      }
      for table in tables {
        guard let relation = table.relation, let version = table.version else { continue }
        if !clause.tables.isEmpty,
          !clause.tables.contains(where: { $0.name.text == table.alias })
        {
          continue
        }
        try binder.lookup.lock(relation, .rowShare)
        binder.lookup.firstRowLockStrength = binder.lookup.firstRowLockStrength ?? clause.strength
        locks.append(
          RowLock(
            relation: relation, version: version, strength: clause.strength.rowLock,
            wait: clause.wait))
      }
    }
    let joined = JoinedRows(level.source.tables)
    for index in locks.indices { locks[index].joined = joined }
    return locks
  }
}

extension LogicalPlan {
  /// The plan without the row locks at its top, but with the columns that they need.
  fileprivate var withoutRowLocks: (plan: LogicalPlan, locks: [RowLock])? {
    switch self {
    case .lockRows(let input, let locks): (input, locks)
    case .project(let input, let items):
      input.withoutRowLocks.map { (.project($0, items + $1.passedColumns), $1) }
    case .limit(let node) where node.isSecurityBarrier:
      node.input.withoutRowLocks.map { (.limit(LimitNode(input: $0, isSecurityBarrier: true)), $1) }
    case .with(let tables, let body): body.withoutRowLocks.map { (.with(tables, $0), $1) }
    default: nil
    }
  }
}

extension [RowLock] {
  /// The columns that a projection below the locks must pass on.
  var passedColumns: [LogicalPlan.Computed] {
    var types: [ColumnID: SQLType] = [:]
    for lock in self {
      for id in lock.joined.versions { types[id] = .int8 }
      for column in lock.joined.values { types[column.id] = column.type }
    }
    return types.sorted { $0.key < $1.key }.map { .init(id: $0, expression: .column($0, $1)) }
  }
}

extension LockingClause.Strength {
  var rowLock: RowLockStrength {
    switch self {
    case .keyShare: .keyShare
    case .share: .share
    case .noKeyUpdate: .noKeyUpdate
    case .update: .update
    }
  }
}

extension LogicalPlan {
  /// Whether PostgreSQL merges this FROM item into its query, so that a recheck computes it again.
  ///
  /// **Source:** PostgreSQL 15, `is_simple_subquery`.
  var isSimpleSubquery: Bool {
    switch self {
    case .project(let input, _), .filter(let input, _):
      !expressions.contains(where: \.isVolatile) && input.isSimpleSubquery
    case .values(_, let rows): rows.count == 1 && !isVolatile
    case .single, .scan, .join: true
    default: false
    }
  }
}
