import EngineAPI
import SQLSyntax

/// Rejects the statements that would make a table and its parent disagree.
extension InheritanceAlteration {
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
      case .alterConstraint(let name, _):
        guard let own = relation.constraints.first(where: { $0.name == name.text }),
          case .foreignKey = own.kind, !session.catalog.parents(of: own, in: relation).isEmpty
        else { continue }
        throw .sql(
          .objectNotInPrerequisiteState,
          "cannot alter constraint \"\(name.text)\" on relation \"\(relation.name)\"",
          hint: "You may alter the constraint it derives from, instead.")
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
      case .dropExpression(let name, _) where parents.contains(named: name.text):
        throw .sql(
          .invalidTableDefinition, "cannot drop generation expression from inherited column")
      case .dropColumn(let name, _, _)
      where statement.table.isOnly && relation.isPartitioned && hasChildren:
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
    func inheritedCheck(_ name: Identifier) -> Constraint? {
      members[0].constraints.first { $0.name == name.text && $0.additionForChildren != nil }
    }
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
      case .dropNotNull where statement.table.isOnly && members[0].isPartitioned:
        throw Self.keptInPartitions
      case .dropConstraint(let name, _, _) where statement.table.isOnly && members[0].isPartitioned:
        if inheritedCheck(name) != nil { throw Self.keptInPartitions }
      case .validateConstraint(let name) where statement.table.isOnly:
        guard inheritedCheck(name)?.isValidated == false else { continue }
        throw .sql(.invalidTableDefinition, "constraint must be validated on child tables too")
      case .dropExpression where statement.table.isOnly:
        throw .sql(
          .featureNotSupported, "ALTER TABLE / DROP EXPRESSION must be applied to child tables too")
      default: continue
      }
    }
  }

  private static let keptInPartitions = EngineError.sql(
    .invalidTableDefinition,
    "cannot remove constraint from only the partitioned table when partitions exist",
    hint: "Do not specify the ONLY keyword.")

  static let missingInChildren = EngineError.sql(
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

  /// Rejects a link by which the end of a session would remove a permanent table's rows.
  /// - Parameter verb: "create" or "attach" for a partition; nil for plain inheritance.
  func checkPersistence(of child: Relation, under parent: Relation, verb: String?)
    throws(EngineError)
  {
    guard child.isTemporary != parent.isTemporary else { return }
    if let verb {
      let words = [child, parent].map { $0.isTemporary ? "temporary" : "permanent" }
      throw .sql(
        .wrongObjectType,
        "cannot \(verb) a \(words[0]) relation as partition of \(words[1]) relation "
          + "\"\(parent.name)\"")
    }
    guard parent.isTemporary else { return }
    throw .sql(.wrongObjectType, "cannot inherit from temporary relation \"\(parent.name)\"")
  }

  /// A column's default or generation expression, in a form that compares across tables.
  func defaultText(of column: RelationColumn, in table: Relation) -> String? {
    guard let value = column.defaultValue, column.identity == nil else { return nil }
    if let sequence = value.sequence { return "sequence \(sequence)" }
    return session.printer.expression(
      value.syntax, value.bound, as: column.type, in: table, .catalog
    ).text
  }
}

extension [Relation] {
  fileprivate func contains(named column: String) -> Bool {
    contains { $0.attribute(named: column) != nil }
  }
}
