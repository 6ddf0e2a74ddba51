import EngineAPI
import SQLSyntax

/// Runs CREATE VIEW and CREATE OR REPLACE VIEW.
struct ViewCommands {
  let session: SQLSession

  func createView(_ statement: CreateViewStatement) throws(EngineError) -> Outcome {
    let query = statement.isRecursive ? statement.recursiveQuery : statement.query
    try checkOptions(statement)
    let binder = Binder(session: session)
    binder.lookup.readsRows = false
    let bound = try binder.queries.bindQuery(query, parent: nil)
    let isTemporary = try isTemporary(statement, binder.lookup.resolvedNames)
    let schema = try session.names.creationSchema(statement.name, isTemporary: isTemporary)
    let name = statement.name.name.text
    let existing = session.catalog.find(.relation, name, in: schema)
    if existing != nil, !statement.orReplace { throw .duplicateRelation(name) }
    if existing == nil { try session.types.requireUnusedRowTypeName(name, in: schema) }
    if query.with?.items.contains(where: { !$0.statement.isQuery }) == true {
      throw .sql(.featureNotSupported, "views must not contain data-modifying statements in WITH")
    }
    guard statement.columns.count <= bound.columns.count else {
      throw .syntax("CREATE VIEW specifies more column names than columns")
    }
    var view = Relation(id: session.database.newObjectID(), schema: schema, name: name, kind: .view)
    view.isTemporary = Catalog.isTemporary(schema)
    for (index, column) in bound.columns.enumerated() {
      let name = index < statement.columns.count ? statement.columns[index].text : column.name
      if view.attribute(named: name) != nil {
        throw .sql(.duplicateColumn, "column \"\(name)\" specified more than once")
      }
      let type = try session.collations.stored(column, of: "view column")
      view.columns.append(RelationColumn(name: name, type: type))
    }
    var option: Relation.CheckOption? =
      statement.checkOption.map { $0 == .local ? .local : .cascaded }
    for setting in statement.options where setting.name.text == "check_option" {
      option = setting.value?.text == "local" ? .local : .cascaded
    }
    view.options = statement.options.filter { $0.name.text != "check_option" }
      .map { "\($0.name.text)=\($0.value?.text ?? "true")" }
    view.view = Relation.View(
      query: session.pinningTimes(in: query, binder.lookup.resolvedNames),
      names: binder.lookup.resolvedNames,
      checkOption: option,
      columns: binder.planColumns.namedColumns(in: bound.plan))
    if case .relation(let old)? = existing { try replace(old, with: &view) }
    session.catalogEditor.put(.relation(view))
    if existing == nil { session.types.makeRowType(view) }
    if case .relation(let old)? = existing, old.columns.count < view.columns.count {
      try session.types.extendRowType(of: view)
    }
    return session.tag("CREATE VIEW")
  }

  /// Whether the view is temporary. A view that references a temporary table always is.
  private func isTemporary(_ statement: CreateViewStatement, _ names: NameTable)
    throws(EngineError) -> Bool
  {
    if statement.persistence == .temporary { return true }
    guard names.relations.values.contains(where: session.catalog.isTemporary(relation:)) else {
      return false
    }
    session.notice("view \"\(statement.name.name.text)\" will be a temporary view")
    return true
  }

  /// Validates a view's `WITH (…)` options.
  private func checkOptions(_ statement: CreateViewStatement) throws(EngineError) {
    for option in statement.options {
      guard StorageOptions.isKnown(option, of: .view) else {
        throw .sql(
          .invalidParameterValue, "unrecognized parameter \"\(option.name.text)\"",
          at: option.name.span)
      }
      let value = option.value?.text ?? "true"
      let allowed =
        option.name.text == "check_option"
        ? ["local", "cascaded"]
        : ["true", "false", "on", "off", "yes", "no", "1", "0", "t", "f", "y", "n"]
      guard allowed.contains(value) else {
        throw .sql(
          .invalidParameterValue,
          option.name.text == "check_option"
            ? "invalid value for enum option \"check_option\": \(value)"
            : "invalid value for boolean option \"\(option.name.text)\": \(value)",
          at: option.name.span)
      }
    }
  }

  private func replace(_ old: Relation, with view: inout Relation) throws(EngineError) {
    guard old.kind == .view else { throw .wrongObject(old.name, isNot: "view") }
    try session.privileges.requireOwner(of: .relation(old))
    guard view.columns.count >= old.columns.count else {
      throw .sql(.invalidTableDefinition, "cannot drop columns from view")
    }
    for (new, before) in zip(view.columns, old.columns) {
      if new.name != before.name {
        throw .sql(
          .invalidTableDefinition,
          "cannot change name of view column \"\(before.name)\" to \"\(new.name)\"",
          hint: "Use ALTER VIEW ... RENAME COLUMN ... to change name of view column instead.")
      }
      let names = [before, new].map {
        session.collations.plainName(session.collations.id(of: $0.type))
      }
      if new.type == before.type, new.type.collation != before.type.collation {
        throw .sql(
          .invalidTableDefinition,
          "cannot change collation of view column \"\(before.name)\" from \"\(names[0])\" to "
            + "\"\(names[1])\"")
      }
      if new.type != before.type {
        throw .sql(
          .invalidTableDefinition,
          "cannot change data type of view column \"\(before.name)\" from "
            + "\(session.access.displayName(of: before.type)) to "
            + "\(session.access.displayName(of: new.type))"
        )
      }
    }
    var replaced = Relation(id: old.id, schema: old.schema, name: old.name, kind: .view)
    // The existing columns keep their defaults and comments.
    replaced.columns = old.columns + view.columns.dropFirst(old.columns.count)
    replaced.isTemporary = old.isTemporary
    replaced.view = view.view
    replaced.options = view.options
    replaced.comment = old.comment
    replaced.triggers = old.triggers
    view = replaced
  }
}

extension CreateViewStatement {
  /// `CREATE RECURSIVE VIEW v (a) AS q` is `WITH RECURSIVE v (a) AS (q) SELECT a FROM v`.
  var recursiveQuery: Query {
    var core = SelectCore()
    core.items = columns.map { SelectItem(Expression(.column(ColumnReference($0)))) }
    core.from = [.table(TableReference(QualifiedName(name.name)))]
    return Query(
      .select(core),
      with: WithClause(
        isRecursive: true,
        items: [
          CommonTableExpression(
            name: name.name, columns: columns, statement: .query(query), span: name.span)
        ], span: name.span))
  }
}
