import EngineAPI
import SQLSyntax

/// Takes the table locks that a utility statement needs before it runs. Queries and DML take theirs
/// during name resolution.
///
/// **Source:** PostgreSQL 15, section 13.3.1, and the reference page of each statement.
struct StatementLocks {
  let session: SQLSession

  func takeLocks(for statement: Statement) throws(EngineError) {
    switch statement {
    case .lock(let lock): try lockTables(lock)
    case .truncate(let truncate):
      for table in truncate.tables {
        // Check privileges first, so that an unauthorized user does not wait for the lock.
        if case .relation(let relation)? = session.names.findRelation(table.name) {
          try session.privileges.require(.truncate, on: .relation(relation))
        }
        try lock(table.name, .accessExclusive)
        try session.cursors.requireUnused(table.name, by: "TRUNCATE")
      }
    case .copy(let copy):
      guard case .table(let name, _) = copy.source else { break }
      try lock(name, copy.direction == .from ? .rowExclusive : .accessShare)
    case .drop(let drop): try takeLocks(for: drop)
    case .createIndex(let index):
      try lock(
        index.table, index.isConcurrent ? .shareUpdateExclusive : .share,
        withPartitions: !index.isOnly)
      try session.cursors.requireUnused(index.table, by: "CREATE INDEX")
    case .alterTable(let alter): try takeLocks(for: alter)
    case .rename(let rename): try takeLocks(for: rename)
    case .setSchema(let change): try lock(change.object, .accessExclusive)
    case .alterSequence(let alter): try lock(alter.name, .shareRowExclusive)
    case .comment(let comment): try lock(comment.object, .shareUpdateExclusive)
    case .createTrigger(let trigger):
      try lock(trigger.table, .shareRowExclusive, withPartitions: trigger.forEachRow)
    case .createRule(let rule): try lock(rule.table, .accessExclusive)
    case .policy(let policy): try lock(policy.table, .accessExclusive)
    case .createView(let view):
      // A relation in a later schema of the search path is not replaced.
      guard view.orReplace, case .relation(let old)? = session.names.findRelation(view.name),
        old.kind == .view,
        old.schema == (try? session.names.creationSchema(view.name, isTemporary: old.isTemporary))
      else { break }
      try session.lock(old.id, .accessExclusive)
    case .createStatistics(let statistics):
      for case .table(let table) in statistics.from { try lock(table.name, .shareUpdateExclusive) }
    case .refresh(let refresh):
      try lock(refresh.name, refresh.isConcurrent ? .exclusive : .accessExclusive)
      try session.cursors.requireUnused(refresh.name, by: "REFRESH MATERIALIZED VIEW")
    case .vacuum(let vacuum):
      let isFull = try vacuum.options.last { $0.name.text == "full" }?.flag() ?? false
      let skipsLocked = try vacuum.options.last { $0.name.text == "skip_locked" }?.flag() ?? false
      for table in vacuum.tables where !skipsLocked {
        try lock(
          table.table, isFull ? .accessExclusive : .shareUpdateExclusive, withPartitions: true)
      }
    case .analyze(let analyze):
      guard try analyze.options.last(where: { $0.name.text == "skip_locked" })?.flag() != true
      else { break }
      for table in analyze.tables {
        try lock(table.table, .shareUpdateExclusive, withPartitions: true)
      }
    case .createTable(let create): try takeLocks(for: create)
    default: break
    }
  }

  private func lock(_ name: QualifiedName, _ mode: LockMode, withPartitions: Bool = false)
    throws(EngineError)
  {
    switch session.names.findRelation(name) {
    case .relation(let relation):
      try session.lock(relation.id, mode)
      if withPartitions, relation.isPartitioned { try session.lockHierarchy(of: relation.id, mode) }
    case .index(let index):
      for member in session.catalog.indexTree(of: index.id) {
        try session.lock(member.relation, mode)
      }
      try session.lock(index.id, mode)
    default: break
    }
  }

  private func lock(_ object: ObjectAddress, _ mode: LockMode) throws(EngineError) {
    switch object {
    case .name(let name), .column(let name, _), .on(_, let name): try lock(name, mode)
    default: break
    }
  }

  private func takeLocks(for rename: RenameStatement) throws(EngineError) {
    guard case .name(let name) = rename.object,
      case .index(let index)? = session.names.findRelation(name)
    else { return try lock(rename.object, .accessExclusive) }
    try session.lock(index.id, rename.kind == .index ? .shareUpdateExclusive : .accessExclusive)
  }

  /// Locks the tables that a new column references.
  private func lockTargets(of column: ColumnDefinition) throws(EngineError) {
    for constraint in column.constraints {
      guard case .references(let reference) = constraint.kind else { continue }
      try lock(reference.table, .shareRowExclusive, withPartitions: true)
    }
  }

  private func takeLocks(for drop: DropStatement) throws(EngineError) {
    for object in drop.objects {
      if drop.kind == .trigger, case .on(let name, let table) = object,
        case .relation(let relation)? = session.names.findRelation(table),
        !relation.triggers.contains(where: { $0.name == name.text })
      {
        // PostgreSQL needs only this lock to find that the trigger is missing.
        try session.lock(relation.id, .accessShare)
        continue
      }
      switch drop.kind {
      case .table, .view, .materializedView, .sequence, .index, .trigger, .rule, .foreignTable,
        .policy:
        try lock(object, drop.isConcurrent ? .shareUpdateExclusive : .accessExclusive)
      default: break
      }
      // Dropping a table also drops its foreign keys, and their checks on the referenced tables.
      guard drop.kind == .table, case .name(let name) = object,
        case .relation(let relation)? = session.names.findRelation(name)
      else { continue }
      for parent in relation.parents where relation.isPartition {
        try session.lock(parent, .accessExclusive)
      }
      for constraint in relation.constraints {
        guard case .foreignKey(let key) = constraint.kind else { continue }
        try session.lock(key.target, .accessExclusive)
      }
    }
  }

  private func takeLocks(for create: CreateTableStatement) throws(EngineError) {
    if let parent = create.partitionOf { try lock(parent, .accessExclusive) }
    for parent in create.inherits { try lock(parent, .shareUpdateExclusive) }
    for element in create.elements {
      switch element {
      case .column(let column): try lockTargets(of: column)
      case .constraint(let constraint):
        if case .foreignKey(_, let reference) = constraint.kind {
          try lock(reference.table, .shareRowExclusive, withPartitions: true)
        }
      case .like: continue
      }
    }
  }

  private func takeLocks(for alter: AlterTableStatement) throws(EngineError) {
    let mode = alter.actions.map(\.lockMode).max() ?? .accessExclusive
    try lock(alter.table.name, mode)
    try session.cursors.requireUnused(alter.table.name, by: "ALTER TABLE")
    for action in alter.actions {
      switch action {
      case .addColumn(let column, _):
        guard case .relation(let table)? = session.names.findRelation(alter.table.name),
          table.attribute(named: column.name.text) == nil
        else { continue }
        try lockTargets(of: column)
      case .addConstraint(let constraint):
        if case .foreignKey(_, let reference) = constraint.kind {
          try lock(reference.table, .shareRowExclusive, withPartitions: true)
        }
      case .validateConstraint(let name):
        guard case .relation(let relation)? = session.names.findRelation(alter.table.name),
          let constraint = relation.constraints.first(where: { $0.name == name.text }),
          case .foreignKey(let key) = constraint.kind
        else { continue }
        try session.lock(key.target, .rowShare)
      case .dropConstraint(let name, _, _), .dropColumn(let name, _, _):
        // Dropping a foreign key drops its triggers on the referenced table.
        guard case .relation(let relation)? = session.names.findRelation(alter.table.name) else {
          continue
        }
        let isColumn = if case .dropColumn = action { true } else { false }
        for constraint in relation.constraints {
          guard case .foreignKey(let key) = constraint.kind else { continue }
          let names =
            isColumn ? constraint.columns.map { relation.columns[$0].name } : [constraint.name]
          guard names.contains(name.text) else { continue }
          try session.lock(key.target, .accessExclusive)
        }
      case .attachPartition(let name, _), .detachPartition(let name, _, _):
        // The rows that the default partition accepts change too.
        if case .relation(let table)? = session.names.findRelation(alter.table.name),
          let id = session.catalog.objects(with: .defaultPartition(table.id)).first
        {
          try session.lock(id, .accessExclusive)
        }
        try lock(name, .accessExclusive)
      case .inherit(let name), .noInherit(let name): try lock(name, .shareUpdateExclusive)
      default: continue
      }
    }
  }

  // MARK: - LOCK TABLE

  private func lockTables(_ statement: LockStatement) throws(EngineError) {
    _ = try session.requireTransactionBlock("LOCK TABLE")
    let mode = LockMode(keywords: statement.mode.rawValue) ?? .accessExclusive
    for table in statement.tables {
      let relation = try session.names.relation(named: table.name)
      guard relation.kind == .table || relation.kind == .view else {
        throw .sql(
          .wrongObjectType, "\"\(relation.name)\" is not a table or view", at: table.name.span)
      }
      switch mode {
      case .accessShare: try session.privileges.require(.select, on: .relation(relation))
      case .rowExclusive:
        try session.privileges.require(
          .insert, .update, .delete, .truncate, on: .relation(relation))
      default: try session.privileges.require(.update, .delete, .truncate, on: .relation(relation))
      }
      try session.lock(relation.id, mode, noWait: statement.noWait)
      if !table.isOnly {
        try session.lockHierarchy(of: relation.id, mode, noWait: statement.noWait)
      }
      for dependency in relation.view?.dependencies ?? [] {
        try session.lock(dependency, mode, noWait: statement.noWait)
      }
    }
  }
}

extension AlterTableAction {
  /// The lock that the action needs on its table.
  ///
  /// **Source:** PostgreSQL 15, `AlterTableGetLockLevel`.
  var lockMode: LockMode {
    switch self {
    case .addConstraint(let constraint):
      if case .foreignKey = constraint.kind { .shareRowExclusive } else { .accessExclusive }
    case .setTriggers: .shareRowExclusive
    case .setStatistics, .clusterOn, .setWithoutCluster, .validateConstraint, .setOptions,
      .resetOptions, .setColumnOptions, .resetColumnOptions, .attachPartition:
      .shareUpdateExclusive
    default: .accessExclusive
    }
  }
}
