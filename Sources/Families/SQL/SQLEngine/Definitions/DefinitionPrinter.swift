import EngineAPI
import SQLSyntax

/// Reconstructs the SQL text of definitions for the `pg_get_…` functions, `\d` and dumps.
///
/// **Source:** PostgreSQL 15, ruleutils.c.
struct DefinitionPrinter {
  let session: SQLSession

  /// What a column gets if nothing is given; nil if that is NULL.
  func defaultText(of column: RelationColumn, in relation: Relation) -> String? {
    guard let value = column.defaultValue, column.identity == nil else { return nil }
    if let sequence = value.sequence, let object = session.catalog.objects[sequence] {
      return "nextval(\(Deparser.literal(session.describer.shownName(object)))::regclass)"
    }
    if case .literal(.string) = value.syntax.kind {
      return Deparser.text(value.syntax) + "::" + constantTypeName(column.type.id)
    }
    if case .cast(let operand, _) = value.syntax.kind, case .literal(.string) = operand.kind,
      case .constant(_, let type) = value.bound, type.id >= .firstUserDefined
    {
      return Deparser.text(operand) + "::" + constantTypeName(type.id)
    }
    return Deparser.text(namingSequences(in: value.syntax, as: value.bound), style: .catalog)
  }

  /// The name of a type in a cast. Without a length, `character` and `bit` would mean length 1.
  private func constantTypeName(_ type: TypeID) -> String {
    switch type {
    case .bpchar: "bpchar"
    case .bit: "\"bit\""
    default: TypeNames.display(SQLType(type), session.access)
    }
  }

  /// Replaces the names in calls such as `nextval('s')` by the current names of the sequences that
  /// they were bound to, qualified as the search path requires.
  private func namingSequences(in syntax: Expression, as bound: BoundExpression) -> Expression {
    func relations(in node: BoundExpression) -> [ObjectID] {
      guard case .constant(.int(let id), let type) = node, type.id == .regclass else {
        return node.children.flatMap(relations)
      }
      return [ObjectID(truncatingIfNeeded: id)]
    }
    let objects = relations(in: bound).compactMap { session.catalog.objects[$0] }
    var count = 0
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      guard case .call(var call) = node.kind, call.arguments.count == 1,
        ["nextval", "currval"].contains(call.name.name.text)
      else { return nil }
      var argument = call.arguments[0].value
      if case .cast(let operand, let type) = argument.kind, type.name.name.text == "regclass" {
        argument = operand
      }
      guard case .literal(.string) = argument.kind else { return nil }
      count += 1
      guard count <= objects.count else { return nil }
      let name = Expression(.literal(.string(session.describer.shownName(objects[count - 1]))))
      call.arguments[0].value = Expression(
        .cast(name, TypeName(QualifiedName(Identifier("regclass")))))
      return Expression(.call(call))
    }
    let named = mapping.map(syntax)
    // Calls and constants are paired in order, which is wrong if there are other constants.
    return count == objects.count ? named : syntax
  }

  /// - Parameter isRecursive: the statement also creates the indexes of the table's partitions.
  func indexDefinition(
    of index: IndexDefinition, style: Deparser.Style = .catalog, isRecursive: Bool = false
  ) -> String? {
    guard let relation = session.catalog.relation(index.relation) else { return nil }
    let keys = index.writtenPlaces.map { keyText(index.keys[$0], index, relation, style) }
    var text = "CREATE \(index.isUnique ? "UNIQUE " : "")INDEX \(Deparser.quoted(index.name)) ON "
    if relation.isPartitioned, !isRecursive { text += "ONLY " }
    text +=
      style == .pretty
      ? session.describer.shownName(.relation(relation)) : qualifiedName(.relation(relation))
    text += " USING \(index.method) (\(keys.joined(separator: ", ")))"
    if !index.included.isEmpty {
      text += " INCLUDE (\(columnList(index.included, relation)))"
    }
    if !index.isNullsDistinct { text += " NULLS NOT DISTINCT" }
    if !index.options.isEmpty { text += " WITH (\(StorageOptions.text(index.options)))" }
    if let predicate = index.predicate {
      text += " WHERE \(Deparser.text(predicate.syntax, style: style))"
    }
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
      text = Deparser.text(syntax, style: style)
      if case .call = syntax.kind {} else { text = "(\(text))" }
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

  /// `EXCLUDE USING gist (room WITH =, during WITH &&)`.
  private func exclusionText(
    of index: IndexDefinition, _ relation: Relation, _ style: Deparser.Style
  ) -> String {
    let parts = index.writtenPlaces.map {
      "\(keyText(index.keys[$0], index, relation, style)) WITH \(index.exclusion[$0].symbol)"
    }
    var text = "EXCLUDE USING \(index.method) (\(parts.joined(separator: ", ")))"
    if !index.included.isEmpty { text += " INCLUDE (\(columnList(index.included, relation)))" }
    if !index.options.isEmpty { text += " WITH (\(StorageOptions.text(index.options)))" }
    if let predicate = index.predicate {
      text += " WHERE (\(Deparser.text(predicate.syntax, style: style)))"
    }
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
    case .check(let syntax, _):
      text = "CHECK (\(Deparser.text(syntax, style: style)))"
      if constraint.isNoInherit { text += " NO INHERIT" }
    case .primaryKey(let index), .unique(let index):
      text = constraint.words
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
          session.describer.shownName(.relation(target))
          + "(\(columnList(key.targetColumns, target)))"
      }
      if key.isFull { text += " MATCH FULL" }
      if key.onUpdate != .noAction { text += " ON UPDATE \(key.onUpdate.words)" }
      if key.onDelete != .noAction { text += " ON DELETE \(key.onDelete.words)" }
      if !key.setColumns.isEmpty { text += " (\(columnList(key.setColumns, relation)))" }
    }
    if constraint.isDeferrable { text += " DEFERRABLE" }
    if constraint.isInitiallyDeferred { text += " INITIALLY DEFERRED" }
    if !constraint.isValidated { text += " NOT VALID" }
    return text
  }

  /// The query of a view, with the names that things have now; nil if it is no view, or something
  /// in it is gone.
  func viewDefinition(of relation: Relation, style: Deparser.Style = .catalog) -> String? {
    guard let view = relation.view else { return nil }
    let binder = Binder(session: session)
    binder.resolved = [:]
    do throws(EngineError) { _ = try binder.bindDefinition(of: relation) } catch { return nil }
    let columns = binder.resolved ?? [:]
    var mapping = tableNames(view.names)
    mapping.expression = { node in
      guard case .column(let reference) = node.kind, !columns.isEmpty,
        let found = columns[reference.span.start]
      else { return nil }
      return Expression(.column(found), span: node.span)
    }
    mapping.select = { core in
      var result = core
      result.items = core.items.flatMap { item -> [SelectItem] in
        guard let expanded = binder.expandedItems[item.expression.span.start],
          item.expression.isStar
        else { return [item] }
        return expanded.map { SelectItem(Expression(.column($0))) }
      }
      return result
    }
    let query = mapping.map(view.query)
    return Deparser.text(
      query, columnNames: relation.columns.map(\.name), style: style) + ";"
  }

  /// Replaces the names that tables had when something was written by those that they have now.
  func tableNames(_ names: NameTable) -> SyntaxMapping {
    var mapping = SyntaxMapping()
    mapping.table = { reference in
      guard let id = names.relations[NameTable.key(reference.name)],
        let object = session.catalog.objects[id]
      else { return reference }
      var result = reference
      let isVisible = session.describer.isVisible(object)
      result.name = QualifiedName(
        schema: isVisible ? nil : Identifier(session.catalog.schemaName(object.schemaID)),
        Identifier(object.name))
      return result
    }
    return mapping
  }

  /// Whether a view can be written through.
  func isUpdatable(_ relation: Relation) -> Bool {
    let binder = Binder(session: session)
    let name = QualifiedName(
      schema: Identifier(session.catalog.schemaName(relation.schema)), Identifier(relation.name))
    do throws(EngineError) {
      return try !binder.writeTarget(name, .update).attributes.allSatisfy { $0 == nil }
    } catch {
      // Refused: that is the answer.
      return false
    }
  }
}

extension Expression {
  var isStar: Bool { if case .star = kind { true } else { false } }
}
