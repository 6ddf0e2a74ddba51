import EngineAPI
import SQLSyntax

/// Propagates ALTER TABLE to child tables and partitions, and rejects changes to inherited columns.
///
/// **Source:** PostgreSQL 15, tablecmds.c (ATPrepCmd).
struct InheritanceAlteration {
  let session: SQLSession

  /// Rejects changes to inherited columns and constraints that apply to only the child table.
  func rejectInheritedChanges(_ statement: AlterTableStatement, _ relation: Relation)
    throws(EngineError)
  {
    let parents = relation.parents.compactMap { session.catalog.relation($0) }
    let hasChildren = !session.catalog.children(of: relation.id).isEmpty
    for action in statement.actions {
      switch action {
      case .dropColumn(let name, _, _) where parents.contains(named: name.text):
        throw .sql(
          .invalidTableDefinition, "cannot drop inherited column \"\(name.text)\"", at: name.span)
      case .alterType(let name, _, _, _) where parents.contains(named: name.text):
        throw .sql(
          .invalidTableDefinition, "cannot alter inherited column \"\(name.text)\"", at: name.span)
      case .dropNotNull(let name) where relation.isPartition:
        let isHeld = parents.contains { parent in
          parent.attribute(named: name.text).map { parent.columns[$0].isNotNull } ?? false
        }
        guard isHeld else { continue }
        throw .sql(
          .invalidTableDefinition, "column \"\(name.text)\" is marked NOT NULL in parent table")
      case .dropConstraint(let name, _, _):
        let isInherited = relation.constraints.contains {
          $0.name == name.text && !session.catalog.parents(of: $0, in: relation).isEmpty
        }
        guard isInherited else { continue }
        throw .sql(
          .invalidTableDefinition,
          "cannot drop inherited constraint \"\(name.text)\" of relation \"\(relation.name)\"",
          at: name.span)
      case .addColumn(let column, _):
        if relation.isPartition {
          throw .sql(.wrongObjectType, "cannot add column to a partition", at: column.span)
        }
        guard statement.table.isOnly, hasChildren else { continue }
        throw .sql(
          .invalidTableDefinition, "column must be added to child tables too", at: column.span)
      case .dropColumn(let name, _, _) where statement.table.isOnly && relation.isPartitioned:
        throw .sql(
          .invalidTableDefinition,
          "cannot drop column from only the partitioned table when partitions exist",
          at: name.span
        ).withHint("Do not specify the ONLY keyword.")
      default: continue
      }
    }
    try rejectPartialChanges(statement, session.catalog.hierarchy(of: relation.id))
  }

  /// Rejects changes after which a descendant would no longer match one of its parents.
  /// - Parameter members: the altered table, followed by its descendants.
  private func rejectPartialChanges(_ statement: AlterTableStatement, _ members: [Relation])
    throws(EngineError)
  {
    for member in members { try rejectPartitionKeyChanges(statement, member) }
    for action in statement.actions where members.count > 1 {
      switch action {
      case .alterType(let name, _, _, _) where statement.table.isOnly:
        throw .sql(
          .invalidTableDefinition,
          "type of inherited column \"\(name.text)\" must be changed in child tables too")
      case .alterType(let name, _, _, _):
        guard let child = otherHeir(of: name, among: members) else { continue }
        throw .sql(
          .invalidTableDefinition,
          "cannot alter inherited column \"\(name.text)\" of relation \"\(child.name)\"")
      case .setNotNull(let name) where statement.table.isOnly && members[0].isPartitioned:
        let columns = members.dropFirst().flatMap(\.columns).filter { $0.name == name.text }
        if !columns.allSatisfy(\.isNotNull) { throw Self.missingInChildren }
      default: continue
      }
    }
  }

  private static let missingInChildren = EngineError.sql(
    .invalidTableDefinition, "constraint must be added to child tables too")

  /// A member of a hierarchy that also inherits a column from a table outside it.
  private func otherHeir(of column: Identifier, among members: [Relation]) -> Relation? {
    let ids = Set(members.map(\.id))
    return members.first { member in
      member.parents.filter { !ids.contains($0) }.compactMap { session.catalog.relation($0) }
        .contains(named: column.text)
    }
  }

  /// Rejects dropping a partition key column or changing its type.
  private func rejectPartitionKeyChanges(_ statement: AlterTableStatement, _ relation: Relation)
    throws(EngineError)
  {
    guard let partitioning = relation.partitioning else { return }
    for action in statement.actions {
      let name: Identifier
      let word: String
      switch action {
      case .dropColumn(let column, _, _): (name, word) = (column, "drop")
      case .alterType(let column, _, _, _): (name, word) = (column, "alter")
      default: continue
      }
      guard let index = relation.attribute(named: name.text),
        partitioning.keys.contains(where: { $0.bound.columns.contains(index) })
      else { continue }
      throw .sql(
        .invalidTableDefinition,
        "cannot \(word) column \"\(name.text)\" because it is part of the partition key of "
          + "relation \"\(relation.name)\"", at: name.span)
    }
  }

  /// Rejects a rename that would give a column different names within an inheritance hierarchy.
  func rejectInheritedRename(_ column: Identifier, _ relation: Relation, isOnly: Bool)
    throws(EngineError)
  {
    if otherHeir(of: column, among: session.catalog.hierarchy(of: relation.id)) != nil {
      throw .sql(
        .invalidTableDefinition, "cannot rename inherited column \"\(column.text)\"",
        at: column.span)
    }
    if isOnly, !session.catalog.children(of: relation.id).isEmpty {
      throw .sql(
        .invalidTableDefinition,
        "inherited column \"\(column.text)\" must be renamed in child tables too", at: column.span)
    }
  }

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
    guard session.catalog.hasChildren(table.id) else {
      return try TableAlteration(session: session, relation: table).run(actions)
    }
    for phase in TableAlteration.phases(of: actions) {
      let relation = session.catalog.relation(table.id) ?? table
      markLocalDefinitions(below: relation, phase)
      let root = try alterOne(relation, phase)
      if isOnly {
        let old = relation.constraints.map(\.id)
        let added = root.builder.relation.constraints.filter { !old.contains($0.id) }
        if added.contains(where: { $0.additionForChildren != nil }) { throw Self.missingInChildren }
        if relation.isPartitioned, added.contains(where: { $0.sqlName == "FOREIGN KEY" }) {
          throw .sql(
            .wrongObjectType,
            "cannot use ONLY for foreign key on partitioned table \"\(relation.name)\"")
        }
      } else {
        var visited: Set<ObjectID> = []
        try alterChildren(of: relation, phase, root, &visited)
      }
      try root.validateForeignKeys()
    }
    assert(descendantsMatch(table.id), "every descendant has the table's columns and types")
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
      && conflicts(check, of: parent, with: child)
    {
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
    var inherited =
      actions.compactMap { $0.forChildren(of: parent, old: relation) }
      + parent.constraints.filter { new in !relation.constraints.contains { $0.id == new.id } }
      .compactMap(\.additionForChildren)
    // A new primary key makes its columns NOT NULL in every descendant.
    for (old, new) in zip(relation.columns, parent.columns) where new.isNotNull && !old.isNotNull {
      inherited.append(.setNotNull(Identifier(new.name)))
    }
    for id in children {
      guard let child = session.catalog.relation(id) else { continue }
      try checkMerges(into: child, from: parent, old: relation)
      var own = inherited.filter { $0.affects(child, session.catalog) }
      // A table with two parents is reached twice, but its values are converted once.
      if !visited.insert(id).inserted {
        own.removeAll { if case .alterType = $0 { true } else { false } }
      }
      if !own.isEmpty {
        try session.lock(id, own.map(\.lockMode).max() ?? .accessExclusive)
        let unvalidated = try alterOne(child, own).unvalidated
        root.unvalidated.formUnion(unvalidated)
      }
      // Keys are cloned to all levels at once, so every level needs its checked columns first.
      try alterChildren(of: child, own, root, &visited)
      if parent.isPartitioned {
        let added = parent.indexes.filter { !relation.indexes.contains($0) }
        try session.partitions.cloneDefinitions(id, from: parent.id, indexes: added)
      }
    }
  }
}

extension [Relation] {
  fileprivate func contains(named column: String) -> Bool {
    contains { $0.attribute(named: column) != nil }
  }
}

extension AlterTableAction {
  /// The action to apply to child tables; nil if it does not propagate.
  fileprivate func forChildren(of parent: Relation, old: Relation) -> AlterTableAction? {
    switch self {
    case .addColumn(let column, _): .addColumn(column.forChildren(of: parent), ifNotExists: true)
    case .dropColumn(let name, _, let behavior):
      .dropColumn(name, ifExists: true, behavior)
    case .alterType, .setDefault, .dropDefault, .setNotNull, .dropNotNull, .dropExpression,
      .setTriggers, .setStatistics, .setStorage:
      self
    case .dropConstraint(let name, _, let behavior):
      old.constraints.contains {
        $0.name == name.text && (old.isPartitioned || $0.additionForChildren != nil)
      } ? .dropConstraint(name, ifExists: true, behavior) : nil
    case .alterConstraint: parent.isPartitioned ? self : nil
    case .validateConstraint: self
    default: nil
    }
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
      child.constraints.contains { $0.name == name.text && !$0.isAlsoLocal }
    case .validateConstraint(let name), .alterConstraint(let name, _):
      child.constraints.contains { $0.name == name.text }
    default: true
    }
  }
}

extension Constraint {
  /// The action that adds this CHECK constraint to a child table under the same name. Keys and
  /// foreign keys propagate only to partitions, through separate code.
  fileprivate var additionForChildren: AlterTableAction? {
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
