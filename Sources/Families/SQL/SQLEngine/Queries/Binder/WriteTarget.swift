import EngineAPI
import SQLSyntax

/// The target of an INSERT, UPDATE or DELETE: a table, possibly reached through views.
///
/// An automatically updatable view maps its columns to the base table's, and its WHERE clause
/// filters the target rows. WITH CHECK OPTION is verified on each finished row.
///
/// **Source:** PostgreSQL 15, rewriteHandler.c (view_query_is_auto_updatable, rewriteTargetView).
struct WriteTarget {
  /// One view in the chain from the named view down to the base table.
  struct Level {
    var view: Relation
    var core: SelectCore
    /// The relation in the view's FROM clause.
    var reference: TableReference
  }

  /// The base table, or a view with INSTEAD OF triggers.
  var relation: Relation
  var levels: [Level] = []
  /// The name of the relation that the statement references.
  var name: String
  var namedRelation: ObjectID
  /// The base table attribute for each column of the named relation; nil if not updatable.
  var attributes: [Int?]
  /// The columns of the named relation.
  var columns: [RelationColumn]
  /// The index of the ``AccessRequest`` that records the columns read by the statement.
  var readRequestIndex: Int?
  /// Whether the target is a view with INSTEAD OF triggers.
  var usesInsteadTrigger: Bool { relation.kind == .view }

  /// The target without its outer views, for projecting a row to an inner one.
  func narrowed(toLevel index: Int) -> WriteTarget {
    var inner = self
    (inner.levels, inner.readRequestIndex) = (Array(levels[index...]), nil)
    return inner
  }

  /// The kind of modifying statement.
  enum Kind: String {
    case insert = "INSERT"
    case update = "UPDATE"
    case delete = "DELETE"

    var words: (verb: String, doing: String, preposition: String) {
      switch self {
      case .insert: ("insert", "inserting", "into")
      case .update: ("update", "updating", "")
      case .delete: ("delete", "deleting", "from")
      }
    }
  }
}

extension WriteBinder {
  /// The maximum nesting depth of views.
  private static let viewCountMax = 400

  /// Resolves and locks a statement's target, descending through updatable views.
  func writeTarget(_ name: QualifiedName, _ kind: WriteTarget.Kind) throws(EngineError)
    -> WriteTarget
  {
    let named = try binder.lookup.relation(named: name, lockedIn: .rowExclusive)
    var levels: [WriteTarget.Level] = []
    var current = named
    while current.kind == .view, !current.hasInsteadTrigger(for: kind) {
      guard levels.count < Self.viewCountMax else {
        throw .sql(.statementTooComplex, "stack depth limit exceeded")
      }
      let level = try WriteTarget.Level(of: current, kind, session.catalog)
      levels.append(level)
      let outer = binder.lookup.storedNames
      binder.lookup.storedNames = current.view?.names
      defer { binder.lookup.storedNames = outer }
      current = try binder.lookup.relation(named: level.reference.name, lockedIn: .rowExclusive)
    }
    // System catalogs are computed from the schema objects, so they cannot be modified.
    if current.view == nil { try session.names.rejectSystemRelation(current) }
    switch current.kind {
    case .table:
      guard kind == .update || kind == .delete else { break }
      try requireReplicaIdentity(of: current, for: kind.rawValue.lowercased())
    case .materializedView:
      throw .sql(
        .wrongObjectType, "cannot change materialized view \"\(current.name)\"", at: name.span)
    case .sequence:
      throw .sql(.wrongObjectType, "cannot change sequence \"\(current.name)\"", at: name.span)
    case .view: break
    case .composite: throw .wrongObject(current.name, isNot: "table", at: name.span)
    }
    var target = WriteTarget(
      relation: current, levels: levels, name: named.name, namedRelation: named.id, attributes: [],
      columns: named.columns)
    if levels.isEmpty {
      target.attributes = current.columns.indices.map { $0 }
    } else {
      target.attributes = try viewAttributes(target)
    }
    target.readRequestIndex = binder.access.requestSelect(named)
    return target
  }

  // MARK: - Updatable views

  /// Projects a base table row through the views to the named view's columns.
  /// - Parameter base: the base table row, under any alias.
  func projectThroughViews(_ target: WriteTarget, over base: SourceTable, alias: String?)
    throws(EngineError)
    -> SourceTable
  {
    var table = base
    for level in target.levels.reversed() {
      let columns = try inView(level, over: table) { () throws(EngineError) in
        try binder.queries.bindItems(level.core.items)
      }
      var next = SourceTable(alias: level.view.name, columns: [])
      next.relation = level.view.id
      next.version = table.version
      next.rowType = session.names.rowType(of: level.view)
      for (index, column) in level.view.columns.enumerated() where index < columns.count {
        next.columns.append(
          SourceColumn(name: column.name, expression: columns[index].expression))
      }
      table = next
    }
    if let alias { table.alias = alias }
    let named = target.levels.first?.view ?? target.relation
    table.schema = table.alias == named.name ? session.catalog.schemaName(named.schema) : nil
    return binder.access.marked(table, target)
  }

  /// The views' WHERE conditions over a base table row, innermost first.
  func conditions(_ target: WriteTarget, over base: SourceTable) throws(EngineError)
    -> [(level: WriteTarget.Level, condition: BoundExpression)]
  {
    var result: [(level: WriteTarget.Level, condition: BoundExpression)] = []
    for (levelIndex, level) in target.levels.enumerated().reversed() {
      guard let filter = level.core.filter else { continue }
      let inner = target.narrowed(toLevel: levelIndex + 1)
      let table = try projectThroughViews(inner, over: base, alias: nil)
      let condition = try inView(level, over: table) { () throws(EngineError) in
        try inClause(.whereClause) { () throws(EngineError) in
          try binder.bindCondition(filter, of: "WHERE")
        }
      }
      result.append((level, condition))
    }
    return result
  }

  /// Runs `work` in the scope of a view's query, with `table` as its FROM relation.
  private func inView<T>(
    _ view: WriteTarget.Level, over table: SourceTable, _ work: () throws(EngineError) -> T
  ) throws(EngineError) -> T {
    let outerNames = binder.lookup.storedNames
    let outerTables = binder.commonTables
    let outer = (binder.inputs.literals.take(), binder.variables.take())
    defer { (binder.inputs.literals, binder.variables) = outer }
    binder.lookup.storedNames = view.view.view?.names
    binder.commonTables = []
    defer {
      binder.lookup.storedNames = outerNames
      binder.commonTables = outerTables
    }
    var viewSource = table
    viewSource.alias = view.reference.alias?.name?.text ?? view.reference.name.name.text
    let names = binder.lookup.storedNames?.columns[table.relation ?? 0] ?? []
    var columns: [SourceColumn] = []
    for (position, kept) in names.enumerated() {
      guard let source = sourceColumn(kept.attribute, of: table) else { continue }
      let alias = view.reference.alias?.columns
      let name = alias.flatMap { position < $0.count ? $0[position].text : nil } ?? kept.name
      columns.append(SourceColumn(name: name, expression: source))
    }
    viewSource.columns = columns
    let inner = QueryLevel(parent: nil)
    inner.source = Source(viewSource)
    return try inLevel(inner, work)
  }

  /// The expression for an attribute of a source table's row.
  private func sourceColumn(_ attribute: Int, of table: SourceTable) -> BoundExpression? {
    guard let relation = session.catalog.relation(table.relation ?? 0) else { return nil }
    let live = relation.liveColumns
    guard let position = live.firstIndex(where: { $0.index == attribute }),
      position < table.columns.count
    else { return nil }
    return table.columns[position].expression
  }

  /// Maps each view column to its base table attribute.
  func viewAttributes(_ target: WriteTarget) throws(EngineError) -> [Int?] {
    var base = SourceTable(alias: "", columns: [])
    base.relation = target.relation.id
    var attributeByColumn: [ColumnID: Int] = [:]
    for (index, column) in target.relation.liveColumns {
      let id = newColumn()
      attributeByColumn[id] = index
      base.columns.append(
        SourceColumn(name: column.name, expression: .column(id, column.type)))
    }
    return try projectThroughViews(target, over: base, alias: nil).columns.map { column in
      if case .column(let id, _) = column.expression { return attributeByColumn[id] }
      return nil
    }
  }

  /// The WITH CHECK OPTION conditions to verify on the new row.
  func viewChecks(_ target: WriteTarget, over row: SourceTable) throws(EngineError)
    -> [ModifyNode.ViewCheck]
  {
    // A CASCADED check option also enforces the conditions of all underlying views.
    let options = target.levels.map { $0.view.view?.checkOption }
    guard options.contains(where: { $0 != nil }) else { return [] }
    var checked: Set<ObjectID> = []
    var cascades = false
    for (level, option) in zip(target.levels, options) {
      if option == .cascaded { cascades = true }
      if cascades || option != nil { checked.insert(level.view.id) }
    }
    return try conditions(target, over: row).filter { checked.contains($0.level.view.id) }
      .map { ModifyNode.ViewCheck(view: $0.level.view.name, condition: $0.condition) }
  }

  /// The base table attribute for a named target column.
  func attribute(_ name: Identifier, _ target: WriteTarget, _ kind: WriteTarget.Kind)
    throws(EngineError) -> Int
  {
    guard let position = target.columns.firstIndex(where: { !$0.isDropped && $0.name == name.text })
    else {
      if FromBinder.systemColumns.contains(where: { $0.0 == name.text }) {
        throw .sql(
          .featureNotSupported, "cannot assign to system column \"\(name.text)\"", at: name.span)
      }
      throw .undefinedColumn(name.text, of: target.name, at: name.span)
    }
    guard let attribute = target.attributes[position] else {
      let words = kind.words
      throw .sql(
        .featureNotSupported,
        "cannot \(words.verb) \(kind == .insert ? "into " : "")column \"\(name.text)\" of view "
          + "\"\(target.name)\"", at: name.span,
        detail: "View columns that are not columns of their base relation are not updatable.")
    }
    return attribute
  }
}

extension Relation {
  /// Whether an enabled INSTEAD OF trigger handles this kind of statement.
  func hasInsteadTrigger(for kind: WriteTarget.Kind) -> Bool {
    triggers.contains { trigger in
      trigger.timing == .insteadOf && trigger.state != .disabled
        && trigger.operations.contains { $0.rawValue == kind.rawValue }
    }
  }
}

extension Query {
  /// The query without redundant outer parentheses.
  var unwrapped: Query {
    var query = self
    while case .nested(let inner) = query.body, query.with == nil, query.limit == nil,
      query.offset == nil
    {
      query = inner
    }
    return query
  }
}

extension WriteBinder {
  /// - Parameter operation: `update` or `delete`.
  /// - Throws: 55000 if a subscriber could not identify the rows that the operation changes.
  func requireReplicaIdentity(of table: Relation, for operation: String) throws(EngineError) {
    let publishing = session.names.entries(of: .publication).map { Publication($0) }.filter {
      $0.operations.contains(operation)
    }
    guard !publishing.isEmpty else { return }
    for member in table.isPartitioned ? session.catalog.hierarchy(of: table.id) : [table]
    where !member.isPartitioned && member.replicaColumns.isEmpty {
      guard
        publishing.contains(where: { $0.publishedAncestor(of: member, in: session.catalog) != nil })
      else { continue }
      let (verb, gerund) =
        operation == "update" ? ("update", "updating") : ("delete from", "deleting from")
      throw .sql(
        .objectNotInPrerequisiteState,
        "cannot \(verb) table \"\(member.name)\" because it does not have a replica identity and "
          + "publishes \(operation)s",
        hint: "To enable \(gerund) the table, set REPLICA IDENTITY using ALTER TABLE.")
    }
  }
}
