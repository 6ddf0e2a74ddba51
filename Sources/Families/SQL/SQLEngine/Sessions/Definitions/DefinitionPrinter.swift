import EngineAPI
import SQLSyntax

/// Reconstructs the SQL text of definitions for the `pg_get_…` functions, `\d` and dumps.
///
/// **Source:** PostgreSQL 15, ruleutils.c.
struct DefinitionPrinter {
  let session: SQLSession

  /// - Parameter isRecursive: the statement also creates the indexes of the table's partitions.
  func indexDefinition(
    of index: IndexDefinition, style: Deparser.Style = .catalog, isRecursive: Bool = false
  ) -> String? {
    guard let relation = session.catalog.relation(index.relation) else { return nil }
    let keys = index.declaredKeyOrder.map { keyText(index.keys[$0], index, relation, style) }
    var text = "CREATE \(index.isUnique ? "UNIQUE " : "")INDEX \(Deparser.quoted(index.name)) ON "
    if relation.isPartitioned, !isRecursive { text += "ONLY " }
    text +=
      style == .pretty
      ? session.describer.displayName(.relation(relation)) : qualifiedName(.relation(relation))
    text += " USING \(index.method) (\(keys.joined(separator: ", ")))"
    if !index.included.isEmpty {
      text += " INCLUDE (\(columnList(index.included, relation)))"
    }
    if !index.isNullsDistinct { text += " NULLS NOT DISTINCT" }
    if !index.options.isEmpty { text += " WITH (\(StorageOptions.text(index.options)))" }
    if let predicate = predicateText(of: index, style: style) { text += " WHERE " + predicate }
    return text
  }

  private func keyText(
    _ key: IndexDefinition.Key, _ index: IndexDefinition, _ relation: Relation,
    _ style: Deparser.Style
  ) -> String {
    var text: String
    if let attribute = key.attribute {
      text = Deparser.quoted(relation.columns[attribute].name)
      text += session.collations.clause(
        of: key.bound.type, implied: relation.columns[attribute].type)
    } else if let syntax = key.syntax {
      text = keyText(syntax, key.bound, in: relation, style)
      if let collation = key.bound.outerCollation {
        text += " COLLATE " + session.collations.qualifiedName(collation.id)
      }
    } else {
      text = ""
    }
    text += session.operatorClasses.clause(of: key, in: index)
    if key.isDescending { text += " DESC" }
    if key.nullsFirst != key.isDescending {
      text += key.nullsFirst ? " NULLS FIRST" : " NULLS LAST"
    }
    return text
  }

  /// Prints an exclusion constraint, such as `EXCLUDE USING gist (room WITH =, during WITH &&)`.
  private func exclusionText(
    of index: IndexDefinition, _ relation: Relation, _ style: Deparser.Style
  ) -> String {
    let parts = index.declaredKeyOrder.map {
      "\(keyText(index.keys[$0], index, relation, style)) WITH \(index.exclusion[$0].symbol)"
    }
    var text = "EXCLUDE USING \(index.method) (\(parts.joined(separator: ", ")))"
    if !index.included.isEmpty { text += " INCLUDE (\(columnList(index.included, relation)))" }
    if !index.options.isEmpty { text += " WITH (\(StorageOptions.text(index.options)))" }
    if let predicate = predicateText(of: index, style: style) { text += " WHERE (\(predicate))" }
    return text
  }

  private func columnList(_ columns: [Int], _ relation: Relation) -> String {
    columns.map { Deparser.quoted(relation.columns[$0].name) }.joined(separator: ", ")
  }

  func constraintDefinition(
    of constraint: Constraint, in relation: Relation, style: Deparser.Style = .catalog
  ) -> String {
    var text: String
    switch constraint.kind {
    case .check(let syntax, let bound):
      text = "CHECK (\(expression(syntax, bound, as: .bool, in: relation, style).text))"
      if constraint.isNoInherit { text += " NO INHERIT" }
    case .primaryKey(let index), .unique(let index):
      text = constraint.sqlName
      let definition = session.catalog.index(index)
      if definition?.isNullsDistinct == false { text += " NULLS NOT DISTINCT" }
      text += " (\(columnList(constraint.columns, relation)))"
      if let included = definition?.included, !included.isEmpty {
        text += " INCLUDE (\(columnList(included, relation)))"
      }
    case .exclude(let id):
      text = session.catalog.index(id).map { exclusionText(of: $0, relation, style) } ?? "EXCLUDE"
    case .foreignKey(let key):
      let target = key.target == relation.id ? relation : session.catalog.relation(key.target)
      text = "FOREIGN KEY (\(columnList(constraint.columns, relation))) REFERENCES "
      if let target {
        text +=
          session.describer.displayName(.relation(target))
          + "(\(columnList(key.targetColumns, target)))"
      }
      if key.isFull { text += " MATCH FULL" }
      if key.onUpdate != .noAction { text += " ON UPDATE \(key.onUpdate.keywords)" }
      if key.onDelete != .noAction { text += " ON DELETE \(key.onDelete.keywords)" }
      if !key.setColumns.isEmpty { text += " (\(columnList(key.setColumns, relation)))" }
    }
    if constraint.isDeferrable { text += " DEFERRABLE" }
    if constraint.isInitiallyDeferred { text += " INITIALLY DEFERRED" }
    if !constraint.isValidated { text += " NOT VALID" }
    return text
  }
}
