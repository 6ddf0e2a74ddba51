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
        let isInherited = parents.contains { parent in
          parent.constraints.contains { constraint in
            if case .check = constraint.kind { return constraint.name == name.text }
            return false
          }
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
    try rejectPartitionKeyChanges(statement, relation)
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
    if relation.parents.compactMap({ session.catalog.relation($0) }).contains(named: column.text) {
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
  func markLocalDefinitions(below relation: Relation, _ actions: [AlterTableAction]) {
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

  func alterChildren(of relation: Relation, _ actions: [AlterTableAction]) throws(EngineError) {
    let children = session.catalog.children(of: relation.id)
    guard !children.isEmpty, let parent = session.catalog.relation(relation.id) else { return }
    let inherited =
      actions.compactMap { $0.forChildren(of: parent) }
      + parent.constraints.filter { new in !relation.constraints.contains { $0.id == new.id } }
      .compactMap(\.additionForChildren)
    for id in children {
      guard let child = session.catalog.relation(id) else { continue }
      let own = inherited.filter { $0.affects(child, session.catalog) }
      if !own.isEmpty {
        try session.lock(id, own.map(\.lockMode).max() ?? .accessExclusive)
        try TableAlteration(session: session, relation: child).run(own)
      }
      if parent.isPartitioned {
        let added = parent.indexes.filter { !relation.indexes.contains($0) }
        try session.partitions.cloneDefinitions(id, from: parent.id, indexes: added)
      }
      try alterChildren(of: child, own)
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
  fileprivate func forChildren(of parent: Relation) -> AlterTableAction? {
    switch self {
    case .addColumn(let column, _): .addColumn(column.forChildren(of: parent), ifNotExists: true)
    case .dropColumn(let name, _, let behavior):
      .dropColumn(name, ifExists: true, behavior)
    case .alterType, .setDefault, .dropDefault, .setNotNull, .dropNotNull, .dropExpression,
      .setTriggers, .setStatistics, .setStorage:
      self
    case .dropConstraint(let name, _, let behavior):
      .dropConstraint(name, ifExists: true, behavior)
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
    case .validateConstraint(let name): child.constraints.contains { $0.name == name.text }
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
