import EngineAPI
import SQLSyntax

/// What INSERT, UPDATE or DELETE writes to: a table, or a table through views.
///
/// A view that is simple enough is written through: its columns stand for columns of the table
/// below, its condition chooses among the rows, WITH CHECK OPTION is looked at when a row is done.
///
/// **Source:** PostgreSQL 15, rewriteHandler.c (view_query_is_auto_updatable, rewriteTargetView).
struct WriteTarget {
  /// One view on the way, from the outermost.
  struct Level {
    var view: Relation
    var core: SelectCore
    /// What its FROM names.
    var reference: TableReference
  }

  /// The table.
  var relation: Relation
  var levels: [Level] = []
  /// What the statement names.
  var name: String
  var named: ObjectID
  /// For each column of what is named, the attribute of the table that it stands for.
  var attributes: [Int?]
  /// The columns of what is named.
  var columns: [RelationColumn]
  /// The request to which columns add themselves that the statement reads; see ``AccessRequest``.
  var reading: Int?
  /// It is a view whose triggers do the work.
  var isInstead: Bool { relation.kind == .view }

  /// Which statement writes.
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

extension Binder {
  /// How many views may stand over each other.
  private static let viewCountMax = 400

  /// What a statement writes to.
  func writeTarget(_ name: QualifiedName, _ kind: WriteTarget.Kind) throws(EngineError)
    -> WriteTarget
  {
    let named = try relation(named: name)
    try lock(named.id, .rowExclusive)
    var levels: [WriteTarget.Level] = []
    var current = named
    while current.kind == .view, !current.hasInsteadTrigger(for: kind) {
      guard levels.count < Self.viewCountMax else {
        throw .sql("54001", "stack depth limit exceeded")
      }
      let level = try WriteTarget.Level(of: current, kind)
      levels.append(level)
      let outer = keptNames
      keptNames = current.view?.names
      defer { keptNames = outer }
      current = try relation(named: level.reference.name)
      try lock(current.id, .rowExclusive)
    }
    // What the catalogs say is worked out from the objects themselves.
    if current.view == nil { try session.names.refuseSystem(current) }
    switch current.kind {
    case .table:
      guard kind == .update || kind == .delete else { break }
      try session.publications.requireReplicaIdentity(of: current, for: kind.rawValue.lowercased())
    case .materializedView:
      throw .sql("42809", "cannot change materialized view \"\(current.name)\"", at: name.span)
    case .sequence:
      throw .sql("42809", "cannot change sequence \"\(current.name)\"", at: name.span)
    case .view: break
    case .composite: throw .wrongObject(current.name, isNo: "table", at: name.span)
    }
    var target = WriteTarget(
      relation: current, levels: levels, name: named.name, named: named.id, attributes: [],
      columns: named.columns)
    if levels.isEmpty {
      target.attributes = current.columns.indices.map { $0 }
    } else {
      target.attributes = try viewAttributes(target)
    }
    target.reading = requestReading(named)
    return target
  }

  // Through the views.

  /// What the named view shows of a row of the table.
  /// - Parameter base: the table's row, under whatever name.
  func shown(_ target: WriteTarget, over base: SourceTable, alias: String?) throws(EngineError)
    -> SourceTable
  {
    var table = base
    for level in target.levels.reversed() {
      let columns = try inView(level, over: table) { () throws(EngineError) in
        try bindItems(level.core.items)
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
    return marked(table, target)
  }

  /// The conditions of the views over a row of the table, from the innermost.
  func conditions(_ target: WriteTarget, over base: SourceTable) throws(EngineError)
    -> [(level: WriteTarget.Level, condition: BoundExpression)]
  {
    var result: [(level: WriteTarget.Level, condition: BoundExpression)] = []
    for (place, level) in target.levels.enumerated().reversed() {
      guard let filter = level.core.filter else { continue }
      var inner = target
      inner.levels = Array(target.levels[(place + 1)...])
      inner.reading = nil
      let table = try shown(inner, over: base, alias: nil)
      let condition = try inView(level, over: table) { () throws(EngineError) in
        try inClause(.whereClause) { () throws(EngineError) in
          try bindCondition(filter, of: "WHERE")
        }
      }
      result.append((level, condition))
    }
    return result
  }

  /// Binds within a view's query, its table being another table's row.
  private func inView<T>(
    _ view: WriteTarget.Level, over table: SourceTable, _ work: () throws(EngineError) -> T
  ) throws(EngineError) -> T {
    let outerNames = keptNames
    let outerTables = commonTables
    keptNames = view.view.view?.names
    commonTables = []
    defer {
      keptNames = outerNames
      commonTables = outerTables
    }
    var own = table
    own.alias = view.reference.alias?.name?.text ?? view.reference.name.name.text
    let names = keptNames?.columns[table.relation ?? 0] ?? []
    var columns: [SourceColumn] = []
    for (place, kept) in names.enumerated() {
      guard let source = sourceColumn(kept.attribute, of: table) else { continue }
      let alias = view.reference.alias?.columns
      let name = alias.flatMap { place < $0.count ? $0[place].text : nil } ?? kept.name
      columns.append(SourceColumn(name: name, expression: source))
    }
    own.columns = columns
    let inner = QueryLevel(parent: nil)
    inner.source = Source(own)
    return try inLevel(inner, work)
  }

  /// The column of a row that stands for an attribute.
  private func sourceColumn(_ attribute: Int, of table: SourceTable) -> BoundExpression? {
    guard let relation = session.catalog.relation(table.relation ?? 0) else { return nil }
    let live = relation.liveColumns
    guard let place = live.firstIndex(where: { $0.index == attribute }),
      place < table.columns.count
    else { return nil }
    return table.columns[place].expression
  }

  /// Which attributes of the table the view's columns stand for.
  private func viewAttributes(_ target: WriteTarget) throws(EngineError) -> [Int?] {
    var base = SourceTable(alias: "", columns: [])
    base.relation = target.relation.id
    var places: [ColumnID: Int] = [:]
    for (index, column) in target.relation.liveColumns {
      let id = newColumn()
      places[id] = index
      base.columns.append(
        SourceColumn(name: column.name, expression: .column(id, column.type)))
    }
    return try shown(target, over: base, alias: nil).columns.map { column in
      if case .column(let id, _) = column.expression { return places[id] }
      return nil
    }
  }

  /// The checks of WITH CHECK OPTION over a finished row.
  func viewChecks(_ target: WriteTarget, over row: SourceTable) throws(EngineError)
    -> [ModifyNode.ViewCheck]
  {
    // From the outermost view that cascades on, every condition below counts.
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

  /// The attribute of the table that a column of the target stands for.
  func attribute(_ name: Identifier, _ target: WriteTarget, _ kind: WriteTarget.Kind)
    throws(EngineError) -> Int
  {
    guard let place = target.columns.firstIndex(where: { !$0.isDropped && $0.name == name.text })
    else {
      if Self.systemColumns.contains(where: { $0.0 == name.text }) {
        throw .sql(
          "0A000", "cannot assign to system column \"\(name.text)\"", at: name.span)
      }
      throw .undefinedColumn(name.text, of: target.name, at: name.span)
    }
    guard let attribute = target.attributes[place] else {
      let words = kind.words
      throw .sql(
        "0A000",
        "cannot \(words.verb) \(kind == .insert ? "into " : "")column \"\(name.text)\" of view "
          + "\"\(target.name)\"", at: name.span,
        detail: "View columns that are not columns of their base relation are not updatable.")
    }
    return attribute
  }
}

extension Relation {
  /// Whether a trigger does what a statement asks for.
  func hasInsteadTrigger(for kind: WriteTarget.Kind) -> Bool {
    triggers.contains { trigger in
      trigger.timing == .insteadOf && trigger.state != .disabled
        && trigger.operations.contains { $0.rawValue == kind.rawValue }
    }
  }
}

extension Query {
  /// The query without parentheses around it.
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
