import EngineAPI
import SQLSyntax

/// Runs CREATE TABLE, CREATE TABLE AS and SELECT INTO, and creates and refreshes materialized
/// views. ``RelationBuilder`` builds the columns and constraints.
struct TableCommands {
  let session: SQLSession

  func createTable(_ statement: CreateTableStatement) throws(EngineError) -> Outcome {
    if statement.ofType != nil { throw .unsupported("CREATE TABLE OF", at: statement.name.span) }
    let isTemporary = statement.persistence == .temporary
    let schema = try session.names.creationSchema(statement.name, isTemporary: isTemporary)
    let name = statement.name.name.text
    if session.catalog.find(.relation, name, in: schema) != nil {
      guard statement.ifNotExists else { throw .duplicateRelation(name) }
      session.notice("relation \"\(name)\" already exists, skipping", code: .duplicateTable)
      return session.tag("CREATE TABLE")
    }
    try session.types.requireUnusedRowTypeName(name, in: schema)
    var relation = Relation(
      id: session.database.newObjectID(), schema: schema, name: name, kind: .table)
    relation.isTemporary = isTemporary || Catalog.isTemporary(schema)
    relation.isUnlogged = statement.persistence == .unlogged
    // A partitioned table has no heap, because its partitions store the rows.
    if statement.partitionBy == nil {
      relation.heap = session.database.newHeap(isTemporary: relation.isTemporary)
    }
    try session.temporaryTables.setCommitAction(statement.onCommit, of: &relation)
    let parents = try session.partitions.parents(of: statement)
    for parent in parents {
      try session.inheritance.checkPersistence(
        of: relation, under: parent, verb: parent.isPartitioned ? "create" : nil)
    }
    session.catalogEditor.put(.relation(relation))
    let builder = RelationBuilder(session: session, relation: relation)
    try builder.inherit(from: parents)
    try builder.add(statement.elements)
    try builder.checkInheritedDefaults(parents, statement.elements)
    if let key = statement.partitionBy { try builder.partition(by: key) }
    try StorageOptions.set(statement.options, of: &builder.relation)
    if let parent = parents.first, statement.partitionOf != nil {
      builder.relation.partitionBound = try session.partitions.partitionBound(
        statement.partitionBound ?? .isDefault, of: name, in: parent)
    }
    relation = try builder.finish()
    // A new table has no rows that could violate a constraint.
    if relation.constraints.contains(where: { !$0.isValidated }) {
      for index in relation.constraints.indices { relation.constraints[index].isValidated = true }
      session.catalogEditor.put(.relation(relation))
    }
    session.types.makeRowType(relation)
    for case .like(let clause) in statement.elements where clause.includes.contains(.statistics) {
      try session.statisticsObjects.copy(
        from: try session.names.relation(named: clause.table), to: relation)
    }
    if let parent = parents.first, relation.isPartition {
      try session.partitions.checkDefault(of: parent, except: relation.id)
      try session.partitions.cloneDefinitions(relation.id, from: parent.id)
    }
    return session.tag("CREATE TABLE")
  }

  /// The target of CREATE TABLE AS, SELECT INTO or CREATE MATERIALIZED VIEW.
  private struct QueryTableSpec {
    var name: QualifiedName
    var persistence: Persistence
    var columns: [Identifier] = []
    var onCommit: CreateTableStatement.OnCommit?
    var isMaterializedView = false
    var withData = true
    var ifNotExists = false
    var options: [OptionSetting] = []

    var isTemporary: Bool { persistence == .temporary }
  }

  func createTableAs(_ statement: CreateTableAsStatement, _ values: [SQLValue])
    throws(EngineError) -> Outcome
  {
    let table = QueryTableSpec(
      name: statement.name, persistence: statement.persistence,
      columns: statement.columns, onCommit: statement.onCommit,
      isMaterializedView: statement.isMaterializedView, withData: statement.withData,
      ifNotExists: statement.ifNotExists, options: statement.options)
    switch statement.source {
    case .query(let query):
      return try create(table, query, values, types: session.parameterTypes(of: values))
    case .execute(let execute):
      let (prepared, arguments) = try session.prepared.resolve(execute)
      guard case .query(let query) = prepared.statement else {
        throw .sql(.wrongObjectType, "prepared statement is not a SELECT", at: execute.name.span)
      }
      return try create(table, query, arguments, types: prepared.types)
    default: throw .unsupported("CREATE TABLE AS over this statement", at: statement.name.span)
    }
  }

  func selectInto(_ query: Query, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    guard let into = query.intoClause else { throw .internalError("no INTO") }
    var plain = query
    plain.intoClause = nil
    return try create(
      QueryTableSpec(name: into.name, persistence: into.persistence), plain, values,
      types: session.parameterTypes(of: values))
  }

  private func create(
    _ table: QueryTableSpec, _ query: Query, _ values: [SQLValue], types: [SQLType?]
  ) throws(EngineError) -> Outcome {
    let schema = try session.names.creationSchema(table.name, isTemporary: table.isTemporary)
    let name = table.name.name.text
    let tagText = table.isMaterializedView ? "CREATE MATERIALIZED VIEW" : "CREATE TABLE AS"
    if session.catalog.find(.relation, name, in: schema) != nil {
      guard table.ifNotExists else { throw .duplicateRelation(name) }
      session.notice("relation \"\(name)\" already exists, skipping", code: .duplicateTable)
      return session.tag(tagText)
    }
    try session.types.requireUnusedRowTypeName(name, in: schema)
    let known = types + Array(repeating: nil, count: max(0, values.count - types.count))
    let inputs = session.routines.utilityInputs.take()
    let binder = Binder(session: session, parameterTypes: inputs?.types ?? known)
    binder.variables = inputs?.scope
    binder.lookup.readsRows = table.withData
    let bound = try binder.queries.bindQuery(query, parent: nil)
    var relation = Relation(
      id: session.database.newObjectID(), schema: schema, name: name,
      kind: table.isMaterializedView ? .materializedView : .table)
    relation.isTemporary = table.isTemporary || Catalog.isTemporary(schema)
    relation.heap = session.database.newHeap(isTemporary: relation.isTemporary)
    relation.isPopulated = table.withData
    relation.isUnlogged = table.persistence == .unlogged
    try StorageOptions.set(table.options, of: &relation)
    try session.temporaryTables.setCommitAction(table.onCommit, of: &relation)
    try addColumns(of: bound, to: &relation, table)
    if table.isMaterializedView {
      if binder.lookup.resolvedNames.relations.values.contains(
        where: session.catalog.isTemporary(relation:))
      {
        throw .sql(
          .featureNotSupported, "materialized views must not use temporary tables or views")
      }
      relation.view = Relation.View(
        query: session.pinningTimes(in: query, binder.lookup.resolvedNames),
        names: binder.lookup.resolvedNames,
        checkOption: nil,
        columns: binder.planColumns.namedColumns(in: bound.plan))
    }
    let rows = table.withData ? try rows(of: bound, binder, values) : .empty(columnCount: 0)
    session.catalogEditor.put(.relation(relation))
    session.types.makeRowType(relation)
    session.rewriter.append(rows, to: relation)
    session.database.heaps[relation.heap]?.usage.insertCount += rows.count
    return session.tag(table.withData ? "SELECT \(rows.count)" : tagText)
  }

  private func addColumns(
    of bound: BoundQuery, to relation: inout Relation, _ table: QueryTableSpec
  )
    throws(EngineError)
  {
    guard table.columns.count <= bound.columns.count else {
      throw .syntax("too many column names were specified", at: table.name.span)
    }
    for (index, column) in bound.columns.enumerated() {
      let name = index < table.columns.count ? table.columns[index].text : column.name
      if relation.attribute(named: name) != nil {
        throw .sql(
          .duplicateColumn, "column \"\(name)\" specified more than once", at: table.name.span)
      }
      if session.access.typeInfo(column.type.id)?.kind.isPseudo == true {
        throw .sql(
          .invalidTableDefinition,
          "column \"\(name)\" has pseudo-type \(session.access.displayName(of: column.type))")
      }
      relation.columns.append(
        RelationColumn(name: name, type: try session.collations.stored(column)))
    }
  }

  /// Runs a query and returns its rows, with the columns in select list order.
  private func rows(of bound: BoundQuery, _ binder: Binder, _ values: [SQLValue])
    throws(EngineError)
    -> Batch
  {
    let plan = try QueryRewriter(binder: binder).rewritten(bound)
    let planner = try Planner(session, .init(binder), for: plan, outputs: bound.columns.map(\.id))
    let node = try planner.plan(plan)
    session.plannedPasses.note(node, planner.subplans)
    let context = ExecutionContext(
      session: session, visibility: session.visibility(), parameters: values)
    let rows = try node.open(context).collect(columnCount: node.outputs.count, context.budget)
    let positions = bound.columns.map { node.outputs.firstIndex(of: $0.id) ?? 0 }
    return Batch(columns: positions.map { rows.columns[$0] }, count: rows.count)
  }

  func refresh(_ statement: RefreshStatement) throws(EngineError) -> Outcome {
    guard case .relation(var relation)? = try session.names.target(statement.name, ifExists: false),
      relation.kind == .materializedView
    else {
      throw .sql(
        .featureNotSupported, "\"\(statement.name.name.text)\" is not a materialized view",
        at: statement.name.span)
    }
    if statement.isConcurrent { try requireConcurrent(relation, statement) }
    relation.isPopulated = statement.withData
    if statement.withData, !statement.isConcurrent { session.notePass(over: relation.id, .rewrite) }
    var rows = Batch.empty(columnCount: 0)
    if statement.withData {
      // The owner's functions must not run with the privileges of the role that refreshes.
      session.security.definers.append(session.privileges.owner(of: relation.id))
      defer { session.security.definers.removeLast() }
      let binder = Binder(session: session)
      let bound = try binder.from.bindDefinition(of: relation)
      rows = try self.rows(of: bound, binder, [])
    }
    // As in PostgreSQL, an older snapshot sees the old rows after a concurrent refresh, and the new
    // ones otherwise.
    let rewriter = session.rewriter
    var counts = (inserted: rows.count, deleted: 0)
    if statement.isConcurrent {
      relation.heap = try rewriter.copyWithPages(of: relation)
      counts = try rewriter.applyDifference(to: rows, in: relation)
    } else {
      relation.heap = session.database.newHeap(isTemporary: relation.isTemporary)
      rewriter.appendFrozen(rows, to: relation)
    }
    session.catalogEditor.put(.relation(relation))
    session.database.heaps[relation.heap]?.usage.insertCount += counts.inserted
    session.database.heaps[relation.heap]?.usage.deleteCount += counts.deleted
    try rewriter.replaceIndexes(of: relation)
    return session.tag("REFRESH MATERIALIZED VIEW")
  }

  private func requireConcurrent(_ relation: Relation, _ statement: RefreshStatement)
    throws(EngineError)
  {
    guard relation.isPopulated else {
      throw .sql(
        .featureNotSupported,
        "CONCURRENTLY cannot be used when the materialized view is not populated")
    }
    if !statement.withData {
      throw .syntax("CONCURRENTLY and WITH NO DATA options cannot be used together")
    }
    let hasKey = relation.indexes.contains { id in
      guard let index = session.catalog.index(id) else { return false }
      return index.isUnique && session.isValid(index) && index.predicate == nil
        && index.attributes != nil
    }
    guard hasKey else {
      throw .sql(
        .objectNotInPrerequisiteState,
        "cannot refresh materialized view "
          + "\"\(session.catalog.schemaName(relation.schema)).\(relation.name)\" concurrently",
        hint: "Create a unique index with no WHERE clause on one or more columns of the "
          + "materialized view.")
    }
  }
}
