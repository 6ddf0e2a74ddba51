import EngineAPI
import SQLSyntax

/// INSERT, UPDATE and DELETE in rules and function bodies.
extension DefinitionAnalyzer {
  func statement(_ syntax: Statement, _ use: OutputUse) throws(EngineError) -> AnalyzedQuery {
    if case .query(let inner) = syntax { return try query(inner, use) }
    return try inScope(reserving: use.reserved) { () throws(EngineError) in
      let (layout, returning) =
        switch syntax {
        case .insert(let change): (try insert(change), change.returning)
        case .update(let change): (try update(change), change.returning)
        case .delete(let change): (try delete(change), change.returning)
        default: throw EngineError.unsupported("this statement in a definition")
        }
      let columns = try outputs(returning, use)
      guard !columns.isEmpty else { return AnalyzedQuery(layout: layout, columns: []) }
      let list: Layout = "\(Layout.clause(" RETURNING", plus: 1))\(outputList(columns, use))"
      return AnalyzedQuery(layout: "\(layout)\(list)", columns: columns)
    }
  }

  private func target(_ reference: TableReference) throws(EngineError)
    -> (layout: Layout, table: PrintScope.Table)
  {
    let relation = try relation(named: reference.name)
    let table = add(relation, reference.alias, written: reference.name.name.text)
    scope.names = PrintScope.Names(table)
    let name: Layout = "\(reference.isOnly ? "ONLY " : "")\(displayName(relation))"
    return ("\(name)\(Layout(.alias(table.entry)))", table)
  }

  private func delete(_ syntax: DeleteStatement) throws(EngineError) -> Layout {
    var layout: Layout = "\(try with(syntax.with))\(Layout.statement("DELETE FROM "))"
    layout += try target(syntax.table).layout
    return "\(layout)\(try from(syntax.using, keyword: " USING "))\(try filter(syntax.filter))"
  }

  private func update(_ syntax: UpdateStatement) throws(EngineError) -> Layout {
    let start: Layout = "\(try with(syntax.with))\(Layout.statement("UPDATE "))"
    let (name, table) = try target(syntax.table)
    let sources = try from(syntax.from)
    let list = try assignments(syntax.assignments, table)
    return "\(start)\(name) SET \(list)\(sources)\(try filter(syntax.filter))"
  }

  private func assignments(_ list: [Assignment], _ table: PrintScope.Table) throws(EngineError)
    -> Layout
  {
    func single(_ target: AssignmentTarget, _ value: TypedExpression) throws(EngineError) -> Layout
    {
      let (name, type) = try destination(target, table)
      return "\(name) = \(bare(assigned(value, to: type)))"
    }
    var parts: [Layout] = []
    for assignment in list {
      switch assignment {
      case .single(let target, let value): parts.append(try single(target, try analyze(value)))
      case .multiple(let targets, let source):
        if case .row(let values, _) = source.kind {
          for pair in zip(targets, try expanded(values)) {
            parts.append(try single(pair.0, pair.1))
          }
          continue
        }
        let names = try targets.map { (one) throws(EngineError) in try destination(one, table).0 }
        parts.append("(\(list: names)) = \(try analyze(source).layout)")
      }
    }
    return Layout(joining: parts)
  }

  /// The column, element or field that a value is assigned to, and its type.
  private func destination(_ target: AssignmentTarget, _ table: PrintScope.Table)
    throws(EngineError) -> (Layout, SQLType)
  {
    guard let column = table.columns.first(where: { $0.name == target.column.text }),
      let origin = column.origin
    else { throw .undefinedColumn(target.column.text, at: .none) }
    var layout = Layout(.column(origin))
    var value = column.value
    for step in target.path {
      switch step {
      case .field(let name):
        layout += ".\(Deparser.quoted(name.text))"
        value = try field(name.text, of: value)
      case .subscripted(let part):
        layout += try subscripts([part], of: value.type)
        value = try subscripted(value, [part])
      }
    }
    return (layout, value.type)
  }

  private func insert(_ syntax: InsertStatement) throws(EngineError) -> Layout {
    var layout: Layout = "\(try with(syntax.with))\(Layout.statement("INSERT INTO "))"
    let relation = try relation(named: syntax.table)
    let table = add(relation, syntax.alias.map { TableAlias($0) }, written: syntax.table.name.text)
    layout += displayName(relation)
    layout += "\(Layout(.targetAlias(table.entry))) "
    var targets = try syntax.columns.map { (one) throws(EngineError) in try destination(one, table)
    }
    if targets.isEmpty {
      targets = table.columns.compactMap { column in
        column.origin.map { (Layout(.column($0)), column.value.type) }
      }
    }
    var source: (layout: Layout, count: Int) = ("DEFAULT VALUES", 0)
    if case .query(let rows) = syntax.source { source = try inserted(rows, targets.map(\.1)) }
    if source.count > 0 { layout += "(\(list: targets.prefix(source.count).map(\.0))) " }
    if let overriding = syntax.overriding {
      layout += "OVERRIDING \(overriding == .system ? "SYSTEM" : "USER") VALUE "
    }
    layout += source.layout
    scope.names = PrintScope.Names(table)
    if let conflict = syntax.onConflict { layout += try onConflict(conflict, relation, table) }
    return layout
  }

  private func inserted(_ syntax: Query, _ types: [SQLType]) throws(EngineError) -> (Layout, Int) {
    guard case .values(let written) = syntax.body, syntax == Query(syntax.body) else {
      let inner = try query(syntax, OutputUse(areNamesVisible: false, resolvesLiteralTypes: true))
      return (inner.layout, inner.columns.count)
    }
    let rows = try written.map(expanded).map { zip($0, types).map(assigned) }
    guard rows.count == 1 else { return (valuesList(rows), rows.first?.count ?? 0) }
    let keyword = Layout.clause("VALUES (", plus: 2)
    return ("\(keyword)\(list: rows[0].map(bareListed)))", rows[0].count)
  }

  private func onConflict(
    _ syntax: InsertStatement.OnConflict, _ relation: Relation, _ table: PrintScope.Table
  ) throws(EngineError) -> Layout {
    var layout: Layout = " ON CONFLICT"
    switch syntax.target {
    case nil: break
    case .constraint(let name): layout += " ON CONSTRAINT \(Deparser.quoted(name.text))"
    case .index(let elements, let predicate):
      var keys: [Layout] = []
      for element in elements {
        let value = try analyze(element.expression)
        var key = value.isColumn || value.isWrittenAsCall ? bare(value) : "(\(bare(value)))"
        if let name = element.collation { key += " COLLATE \(collationName(name))" }
        if let name = element.operatorClass { key += " \(Deparser.text(name))" }
        keys.append(key)
      }
      layout += Layout("(\(list: keys))\(try filter(predicate))").withoutQualifiers
    }
    guard case .update(let list, let condition) = syntax.action else {
      return "\(layout) DO NOTHING"
    }
    let excluded = add(relation, TableAlias(Identifier("excluded")), written: "excluded")
    scope.names.tables.append(excluded)
    defer { scope.names = PrintScope.Names(table) }
    return "\(layout) DO UPDATE SET \(try assignments(list, table))\(try filter(condition))"
  }
}
