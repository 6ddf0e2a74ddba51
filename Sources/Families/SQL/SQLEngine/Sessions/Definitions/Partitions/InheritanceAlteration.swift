import EngineAPI
import SQLSyntax

/// Propagates ALTER TABLE to child tables and partitions, and rejects changes to inherited columns.
///
/// **Source:** PostgreSQL 15, tablecmds.c (ATPrepCmd).
struct InheritanceAlteration {
  let session: SQLSession

  /// Call before a table gets columns or checks, which may merge with those of its descendants.
  private func markLocalDefinitions(below relation: Relation, _ actions: [AlterTableAction]) {
    let adds = actions.contains { action in
      switch action {
      case .addColumn, .addConstraint: true
      default: false
      }
    }
    guard adds, !relation.isPartitioned else { return }
    for var member in session.catalog.hierarchy(of: relation.id) where member.id != relation.id {
      session.catalog.markLocalDefinitions(of: &member)
      session.catalogEditor.put(.relation(member))
    }
  }

  /// Alters a table and, without ONLY, its descendants.
  func alter(_ table: Relation, _ actions: [AlterTableAction], isOnly: Bool) throws(EngineError) {
    try alterHierarchy(table, actions, isOnly: isOnly)
    for case .alterType(let column, _, _, _) in actions {
      let retyped = Set(session.catalog.hierarchy(of: table.id).map(\.id))
      for root in session.catalog.userRelations where root.isPartitioned && !root.isPartition {
        try renameAdoptedKeys(below: root.id, using: column.text, of: retyped)
      }
    }
  }

  /// PostgreSQL recreates the foreign keys of a retyped column, so each partition's copy gets the
  /// name of its parent's.
  private func renameAdoptedKeys(
    below id: ObjectID, using column: String, of tables: Set<ObjectID>
  ) throws(EngineError) {
    func hasColumn(_ table: ObjectID, among attributes: [Int]) -> Bool {
      guard tables.contains(table) else { return false }
      return session.catalog.relation(table)?.attribute(named: column).map(attributes.contains)
        ?? false
    }
    guard let parent = session.catalog.relation(id) else { return }
    for child in session.catalog.children(of: id).compactMap(session.catalog.relation) {
      for (own, original) in child.adoptedKeys(under: parent) {
        guard case .foreignKey(let key) = original.kind,
          hasColumn(id, among: original.columns) || hasColumn(key.target, among: key.targetColumns)
        else { continue }
        try session.lock(child.id, .accessExclusive)
        session.catalogEditor.change(child.id) { table in
          guard let position = table.constraints.firstIndex(where: { $0.id == own.id }) else {
            return
          }
          table.constraints[position].name = original.name
        }
      }
      try renameAdoptedKeys(below: child.id, using: column, of: tables)
    }
  }

  private func alterHierarchy(_ table: Relation, _ actions: [AlterTableAction], isOnly: Bool)
    throws(EngineError)
  {
    guard session.catalog.hasChildren(table.id) else {
      return try TableAlteration(session: session, relation: table).run(actions)
    }
    for phase in TableAlteration.phases(of: actions) {
      let relation = session.catalog.relation(table.id) ?? table
      markLocalDefinitions(below: relation, phase)
      let root = try alterOne(relation, phase)
      var visited: Set<ObjectID> = []
      if isOnly {
        let old = relation.constraints.map(\.id)
        let added = root.builder.relation.constraints.filter { !old.contains($0.id) }
        if added.contains(where: { $0.additionForChildren != nil }) { throw Self.missingInChildren }
        if relation.isPartitioned, added.contains(where: { $0.sqlName == "FOREIGN KEY" }) {
          throw .sql(
            .wrongObjectType,
            "cannot use ONLY for foreign key on partitioned table \"\(relation.name)\"")
        }
        // A foreign key's timing reaches the partitions even with ONLY.
        let timings = phase.filter { if case .alterConstraint = $0 { true } else { false } }
        if !timings.isEmpty {
          var before = root.builder.relation
          before.constraints = before.constraints.map { new in
            relation.constraints.first { $0.id == new.id } ?? new
          }
          try alterChildren(of: before, timings, root, &visited)
        }
      } else {
        try alterChildren(of: relation, phase, root, &visited)
        for case .setTriggers(let scope, _) in phase where relation.isPartitioned {
          try copyTriggerStates(scope, from: root.builder.relation)
        }
      }
      try root.validateForeignKeys()
    }
    assert(descendantsMatch(table.id), "every descendant has the table's columns and types")
  }

  /// Enables or disables the clones of a table's triggers, but not a partition's own triggers.
  private func copyTriggerStates(_ scope: AlterTableAction.TriggerScope, from table: Relation)
    throws(EngineError)
  {
    try session.lockHierarchy(of: table.id, .shareRowExclusive)
    for trigger in table.triggers {
      if case .named(let name) = scope, name.text != trigger.name { continue }
      for (partition, position) in session.catalog.clones(of: trigger, below: table.id) {
        session.catalogEditor.change(partition.id) { $0.triggers[position].state = trigger.state }
      }
    }
    guard case .all = scope else { return }
    for member in session.catalog.hierarchy(of: table.id).dropFirst() {
      session.catalogEditor.change(member.id) {
        $0.skipsForeignKeyChecks = table.skipsForeignKeyChecks
      }
    }
  }

  private func descendantsMatch(_ id: ObjectID) -> Bool {
    let members = session.catalog.hierarchy(of: id)
    return members.allSatisfy { member in
      members[0].liveColumns.allSatisfy { _, column in
        member.attribute(named: column.name).map { member.columns[$0].type } == column.type
      }
    }
  }

  private func alterOne(_ table: Relation, _ actions: [AlterTableAction]) throws(EngineError)
    -> TableAlteration
  {
    let alteration = TableAlteration(session: session, relation: table)
    alteration.defersForeignKeys = true
    try alteration.run(actions)
    return alteration
  }

  /// Checks that a parent's new columns and checks agree with those that a child already has.
  private func checkMerges(into child: Relation, from parent: Relation, old: Relation)
    throws(EngineError)
  {
    for column in parent.columns.dropFirst(old.columns.count) {
      if column.identity != nil {
        throw .sql(
          .invalidTableDefinition,
          "cannot recursively add identity column to table that has child tables")
      }
      guard let own = child.attribute(named: column.name).map({ child.columns[$0].type }),
        own != column.type || own.collation != column.type.collation
      else { continue }
      throw .mismatch(
        "child table \"\(child.name)\" has different type for column \"\(column.name)\"")
    }
    for check in parent.constraints
    where check.additionForChildren != nil
      && !old.constraints.contains(where: { $0.id == check.id })
    {
      if check.isValidated,
        child.constraints.contains(where: { $0.name == check.name && !$0.isValidated })
      {
        throw .sql(
          .invalidObjectDefinition,
          "constraint \"\(check.name)\" conflicts with NOT VALID constraint on relation "
            + "\"\(child.name)\"")
      }
      guard conflicts(check, of: parent, with: child) else { continue }
      throw .sql(
        .duplicateObject,
        "constraint \"\(check.name)\" for relation \"\(child.name)\" already exists")
    }
  }

  /// Whether a child has another constraint under the name of its parent's check.
  func conflicts(_ check: Constraint, of parent: Relation, with child: Relation) -> Bool {
    guard var own = child.constraints.first(where: { $0.name == check.name }) else { return false }
    own.isValidated = check.isValidated
    return session.printer.constraintDefinition(of: own, in: child)
      != session.printer.constraintDefinition(of: check, in: parent)
  }

  /// - Parameter relation: the parent's definition before the actions.
  private func alterChildren(
    of relation: Relation, _ actions: [AlterTableAction], _ root: TableAlteration,
    _ visited: inout Set<ObjectID>
  ) throws(EngineError) {
    let children = session.catalog.children(of: relation.id)
    guard !children.isEmpty, let parent = session.catalog.relation(relation.id) else { return }
    let newConstraints = parent.constraints.filter { new in
      !relation.constraints.contains { $0.id == new.id }
    }
    var inherited =
      actions.compactMap { $0.forChildren(of: parent, old: relation) }
      + newConstraints.compactMap(\.additionForChildren)
    // A new primary key makes its columns NOT NULL in every descendant.
    for (old, new) in zip(relation.columns, parent.columns) where new.isNotNull && !old.isNotNull {
      inherited.append(.setNotNull(Identifier(new.name)))
    }
    for id in children {
      guard let child = session.catalog.relation(id) else { continue }
      try checkMerges(into: child, from: parent, old: relation)
      var own = inherited.map { $0.renamingKey(for: child, under: relation) }
        .filter { $0.affects(child, session.catalog) }
      // A table with two parents is reached twice, but its values are converted once.
      if !visited.insert(id).inserted {
        own.removeAll { if case .alterType = $0 { true } else { false } }
      }
      if !own.isEmpty {
        if session.names.belongsToOtherSession(child) {
          throw .sql(.featureNotSupported, "cannot alter temporary tables of other sessions")
        }
        try session.lock(id, own.map(\.lockMode).max() ?? .accessExclusive)
        let unvalidated = try alterOne(child, own).unvalidated
        root.unvalidated.formUnion(unvalidated)
      }
      // Keys are cloned to all levels at once, so every level needs its checked columns first.
      try alterChildren(of: child, own, root, &visited)
      if parent.isPartitioned {
        let added = parent.indexes.filter { !relation.indexes.contains($0) }
        try session.partitions.cloneDefinitions(
          id, from: parent.id, indexes: added, newKeys: newConstraints.map(\.name))
      }
    }
  }
}

extension AlterTableAction {
  /// The action to apply to child tables; nil if it does not propagate.
  fileprivate func forChildren(of parent: Relation, old: Relation) -> AlterTableAction? {
    switch self {
    case .addColumn(let column, _): .addColumn(column.forChildren(of: parent), ifNotExists: true)
    case .dropColumn(let name, _, let behavior):
      old.attribute(named: name.text) == nil ? nil : .dropColumn(name, ifExists: true, behavior)
    case .alterType, .setDefault, .dropDefault, .setNotNull, .dropNotNull, .dropExpression,
      .setStatistics, .setStorage:
      self
    case .dropConstraint(let name, _, let behavior):
      old.constraints.contains {
        $0.name == name.text && (old.isPartitioned || $0.additionForChildren != nil)
      } ? .dropConstraint(name, ifExists: true, behavior) : nil
    case .alterConstraint: parent.isPartitioned ? self : nil
    case .validateConstraint(let name):
      old.constraints.contains {
        $0.name == name.text && (old.isPartitioned || $0.additionForChildren != nil)
      } ? self : nil
    default: nil
    }
  }

  /// Uses the partition's own name for an inherited foreign key.
  fileprivate func renamingKey(for child: Relation, under parent: Relation) -> AlterTableAction {
    func own(_ name: Identifier) -> Identifier {
      child.adoptedKeys(under: parent).first { $0.original.name == name.text }
        .map { Identifier($0.own.name) } ?? name
    }
    guard case .alterConstraint(let name, let timing) = self else { return self }
    return .alterConstraint(own(name), timing)
  }

  /// Whether the action has an effect on this child. The child's existing definitions are kept.
  fileprivate func affects(_ child: Relation, _ catalog: Catalog) -> Bool {
    switch self {
    case .addColumn(let column, _): child.attribute(named: column.name.text) == nil
    case .dropColumn(let name, _, _):
      catalog.parentCount(ofColumn: name.text, in: child) == 0
        && !child.columns.contains { $0.name == name.text && $0.isAlsoLocal }
    case .addConstraint(let constraint):
      !child.constraints.contains { $0.name == constraint.name?.text }
    case .dropConstraint(let name, _, _):
      child.constraints.contains {
        $0.name == name.text && !$0.isAlsoLocal && catalog.parents(of: $0, in: child).isEmpty
      }
    case .validateConstraint(let name), .alterConstraint(let name, _):
      child.constraints.contains { $0.name == name.text }
    default: true
    }
  }
}

extension Constraint {
  /// The action that adds this CHECK constraint to a child table under the same name. Keys and
  /// foreign keys propagate only to partitions, through separate code.
  var additionForChildren: AlterTableAction? {
    guard case .check(let syntax, _) = kind, !isNoInherit else { return nil }
    return .addConstraint(
      TableConstraint(check: syntax, named: Identifier(name), isNotValid: !isValidated))
  }
}

extension ColumnDefinition {
  /// The column to add to a child table, without checks, keys or foreign keys. A serial column
  /// shares the parent's sequence.
  fileprivate func forChildren(of parent: Relation) -> ColumnDefinition {
    guard let added = parent.attribute(named: name.text).map({ parent.columns[$0] }) else {
      return self
    }
    var copy = self
    copy.constraints.removeAll { constraint in
      switch constraint.kind {
      case .check, .unique, .primaryKey, .references: true
      default: false
      }
    }
    if added.isNotNull { copy.constraints.append(ColumnConstraint(.notNull)) }
    if added.identity == nil, let sequence = added.defaultValue?.sequence,
      let call = try? SQLParser.parseExpression("pg_catalog.nextval('\(sequence)'::regclass)"),
      let integer = BuiltinTypes.byID[added.type.id]
    {
      copy.type = TypeName(QualifiedName(Identifier(integer.name)))
      copy.constraints.append(ColumnConstraint(.defaultValue(call)))
    }
    return copy
  }
}
