import EngineAPI
import SQLSyntax

/// Runs CREATE STATISTICS and ALTER STATISTICS, and prints the definitions.
///
/// A statistics object is stored so that migrations and dumps keep it. ANALYZE does not compute it,
/// and the planner still assumes that columns are independent.
///
/// **Source:** PostgreSQL 15, manual, "CREATE STATISTICS".
struct StatisticsObjectCommands {
  let session: SQLSession

  static let kinds: [(name: String, letter: String)] = [
    ("ndistinct", "d"), ("dependencies", "f"), ("mcv", "m"),
  ]

  func create(_ statement: CreateStatisticsStatement) throws(EngineError) -> Outcome {
    let table = try table(of: statement)
    let columnNames = statement.expressions.map { element -> String in
      if case .column(let reference) = element.expression.kind {
        reference.column.text
      } else {
        "expr"
      }
    }
    var schema = table.schema
    if let name = statement.name {
      schema = try session.names.creationSchema(name, isTemporary: false)
    }
    let taken = session.catalog.entries(of: .statistics).filter { $0.container == schema }.map(
      \.name)
    let name =
      statement.name?.name.text
      ?? session.names.unusedName([table.name] + columnNames + ["stat"], in: schema, taken: taken)
    if taken.contains(name) {
      let message = "statistics object \"\(name)\" already exists"
      guard statement.ifNotExists else { throw .sql(.duplicateObject, message) }
      session.notice(message + ", skipping", code: .duplicateObject)
      return session.tag("CREATE STATISTICS")
    }
    var entry = CatalogEntry(
      id: session.database.newObjectID(), kind: .statistics, container: schema, name: name)
    try addKeys(statement.expressions.map(\.expression), of: table, to: &entry)
    entry[all: "kinds"] = try kinds(of: statement, hasColumn: !entry.listedColumns.isEmpty)
    session.catalogEditor.put(.entry(entry))
    return session.tag("CREATE STATISTICS")
  }

  private func table(of statement: CreateStatisticsStatement) throws(EngineError) -> Relation {
    guard statement.from.count == 1, case .table(let reference) = statement.from[0] else {
      throw .sql(.featureNotSupported, "only a single relation is allowed in CREATE STATISTICS")
    }
    let table = try session.names.relation(named: reference.name)
    guard table.kind == .table || table.kind == .materializedView else {
      throw .sql(.wrongObjectType, "cannot define statistics for relation \"\(table.name)\"")
    }
    try session.privileges.requireOwner(of: .relation(table))
    try session.names.rejectSystemRelation(table)
    try session.lock(table.id, .shareUpdateExclusive)
    return table
  }

  private func addKeys(_ keys: [Expression], of table: Relation, to entry: inout CatalogEntry)
    throws(EngineError)
  {
    guard keys.count <= 8 else {
      throw .sql(.tooManyColumns, "cannot have more than 8 columns in statistics")
    }
    for key in keys {
      guard case .column(let reference) = key.kind else {
        if entry.expressions.contains(where: { $0.text == Deparser.text(key) }) {
          throw .sql(.duplicateColumn, "duplicate expression in statistics definition")
        }
        try entry.add(key, over: table, in: "statistics expressions", session)
        continue
      }
      guard let index = table.attribute(named: reference.column.text) else {
        throw .undefinedColumn(reference.column.text, at: .none)
      }
      if entry.listedColumns.contains(index) {
        throw .sql(.duplicateColumn, "duplicate column name in statistics definition")
      }
      entry.listedColumns.append(index)
      entry.requiredColumns.insert(ColumnAddress(relation: table.id, attribute: index))
    }
    if entry.requiredColumns.isEmpty { throw .unsupported("a statistics object without a column") }
  }

  private func kinds(of statement: CreateStatisticsStatement, hasColumn: Bool) throws(EngineError)
    -> [String]
  {
    let (known, given) = (Self.kinds.map(\.name), statement.kinds.map(\.text))
    if let wrong = given.first(where: { !known.contains($0) }) {
      throw .syntax("unrecognized statistics kind \"\(wrong)\"")
    }
    guard statement.expressions.count == 1 else {
      return known.filter { given.isEmpty || given.contains($0) }
    }
    if hasColumn {
      throw .sql(.invalidObjectDefinition, "extended statistics require at least 2 columns")
    }
    guard given.isEmpty else {
      throw .sql(
        .featureNotSupported,
        "when building statistics on a single expression, statistics kinds may not be specified")
    }
    return []
  }

  func setTarget(_ target: Int64, of name: QualifiedName, ifExists: Bool) throws(EngineError)
    -> Outcome
  {
    guard target >= -1 else {
      throw .sql(.invalidParameterValue, "statistics target \(target) is too low")
    }
    if target > 10_000 {
      session.warn("lowering statistics target to 10000", code: .invalidParameterValue)
    }
    if var entry = try session.namedEntries.find(name, .statistics, ifExists: ifExists) {
      entry["target"] = target < 0 ? nil : String(min(target, 10_000))
      session.catalogEditor.put(.entry(entry))
    }
    return session.tag("ALTER STATISTICS")
  }

  func table(of entry: CatalogEntry) -> Relation? {
    entry.requiredColumns.first.flatMap { session.catalog.relation($0.relation) }
  }

  /// The key list as SQL: the columns, then the expressions.
  func keysText(of entry: CatalogEntry) -> String {
    guard let table = table(of: entry) else { return "" }
    let expressions = entry.expressions.compactMap { stored -> String? in
      guard let text = session.printer.text(of: stored, on: table.id, as: nil, style: .pretty),
        let syntax = try? SQLParser.parseExpression(text)
      else { return nil }
      return if case .call = syntax.kind { text } else { "(\(text))" }
    }
    return (entry.listedColumns.map { Deparser.quoted(table.columns[$0].name) } + expressions)
      .joined(separator: ", ")
  }

  /// Copies a table's statistics objects for LIKE … INCLUDING STATISTICS.
  func copy(from source: Relation, to table: Relation) throws(EngineError) {
    for entry in session.catalog.entries(of: .statistics)
    where self.table(of: entry)?.id == source.id {
      let text = "CREATE STATISTICS\(clauses(of: entry, on: table))"
      if case .createStatistics(let statement)? = try SQLParser.parse(text).first?.statement {
        let notices = session.notices
        _ = try create(statement)
        session.notices = notices
      }
    }
  }

  func definition(of entry: CatalogEntry) -> String {
    "CREATE STATISTICS " + session.printer.qualifiedName(.entry(entry))
      + (table(of: entry).map { clauses(of: entry, on: $0) } ?? "")
  }

  private func clauses(of entry: CatalogEntry, on table: Relation) -> String {
    let kinds = entry[all: "kinds"]
    let list =
      [0, Self.kinds.count].contains(kinds.count) ? "" : " (\(kinds.joined(separator: ", ")))"
    return
      "\(list) ON \(keysText(of: entry)) FROM \(session.describer.displayName(.relation(table)))"
  }
}
