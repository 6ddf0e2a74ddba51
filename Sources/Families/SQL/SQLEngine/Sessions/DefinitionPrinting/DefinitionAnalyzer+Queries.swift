import EngineAPI
import SQLSyntax

/// Queries: WITH, set operations, VALUES, ORDER BY and LIMIT.
extension DefinitionAnalyzer {
  struct AnalyzedQuery {
    var layout: Layout
    var columns: [PrintScope.Column]
  }

  /// How the enclosing context uses a query's outputs.
  struct OutputUse {
    /// Whether the output names matter, so that even `?column?` is printed.
    var areNamesVisible: Bool
    /// The names of a view's columns, which replace the query's own.
    var names: [String] = []
    /// Whether a set operation or INSERT decides the types of literals.
    var resolvesLiteralTypes = false
    /// Names that the query's tables must avoid.
    var reserved: [String] = []
    /// The recursive CTE whose columns the first branch defines.
    var commonTable: (syntax: CommonTableExpression, scope: PrintScope)?

    static var visible: OutputUse { OutputUse(areNamesVisible: true) }
    static var unnamed: OutputUse { OutputUse(areNamesVisible: false) }
  }

  /// Analyzes a statement in a scope of its own.
  func inScope(reserving reserved: [String] = [], _ work: () throws(EngineError) -> AnalyzedQuery)
    throws(EngineError) -> AnalyzedQuery
  {
    try session.checkStack()
    let outer = scope
    scope = PrintScope(parent: outer)
    defer { scope = outer }
    var result = try work()
    let around = outer.parent == nil && !reserved.isEmpty ? outer.entries : []
    let entries =
      (around.isEmpty ? reserved.map { FromEntry($0, columns: []) } : around) + scope.entries
    result.layout = "\(Layout(.beginQuery(entries)))\(result.layout)\(Layout(.endQuery))"
    return result
  }

  func query(_ syntax: Query, _ use: OutputUse) throws(EngineError) -> AnalyzedQuery {
    if case .nested(let inner) = syntax.body, let merged = Self.merged(inner, into: syntax) {
      return try query(merged, use)
    }
    return try inScope(reserving: use.reserved) { () throws(EngineError) in
      let prefix = try with(syntax.with)
      var result: AnalyzedQuery
      switch syntax.body {
      case .select(let core): result = try select(core, use)
      case .values(let rows): result = try values(rows, use)
      case .setOperation, .nested: result = try branch(syntax.body, use)
      }
      let suffix: Layout = "\(try orderBy(syntax, result.columns))\(try limits(syntax))"
      result.layout = "\(prefix)\(result.layout)\(suffix)\(locks(syntax.locking))"
      return result
    }
  }

  /// Merges nested clauses, so that `(SELECT … ORDER BY a) LIMIT 1` becomes one query.
  private static func merged(_ inner: Query, into outer: Query) -> Query? {
    guard inner.with == nil || outer.with == nil, inner.orderBy.isEmpty || outer.orderBy.isEmpty,
      inner.limit == nil || outer.limit == nil, inner.offset == nil || outer.offset == nil
    else { return nil }
    var result = inner
    result.with = inner.with ?? outer.with
    result.orderBy += outer.orderBy
    result.limit = inner.limit ?? outer.limit
    result.offset = inner.offset ?? outer.offset
    result.locking += outer.locking
    return result
  }

  // MARK: - WITH

  func with(_ clause: WithClause?) throws(EngineError) -> Layout {
    guard let clause else { return Layout() }
    scope.commonTableNames = clause.items.map(\.name.text)
    var pending = clause.items
    var parts: [Layout] = []
    while !pending.isEmpty {
      let next = clause.isRecursive ? pending.firstIndex { !Self.reads($0, pending) } ?? 0 : 0
      parts.append(try commonTable(pending.remove(at: next), isRecursive: clause.isRecursive))
    }
    let keyword = clause.isRecursive ? "WITH RECURSIVE " : "WITH "
    let end = Layout.line(before: -Layout.clauseIndent)
    return "\(Layout.statement(keyword))\(list: parts)\(end)"
  }

  private static func reads(_ item: CommonTableExpression, _ others: [CommonTableExpression])
    -> Bool
  {
    var found = false
    var mapping = SyntaxMapping()
    mapping.table = { table in
      if table.name.name != item.name, others.contains(where: { $0.name == table.name.name }) {
        found = true
      }
      return table
    }
    _ = mapping.map(item.statement)
    return found
  }

  private func commonTable(_ item: CommonTableExpression, isRecursive: Bool) throws(EngineError)
    -> Layout
  {
    var use = OutputUse.visible
    if isRecursive { use.commonTable = (item, scope) }
    let inner = try statement(item.statement, use)
    var columns = Self.columns(of: item, inner.columns)
    func names(_ list: [Identifier]) -> String {
      list.map { Deparser.quoted($0.text) }.joined(separator: ", ")
    }
    var layout: Layout = "\(names([item.name]))"
    if !item.columns.isEmpty { layout += "(\(names(item.columns)))" }
    let mode = item.isMaterialized.map { $0 ? "MATERIALIZED " : "NOT MATERIALIZED " } ?? ""
    layout += " AS \(mode)(\(Layout.line())\(inner.layout)\(Layout.line()))"
    if let search = item.search {
      layout += " SEARCH \(search.isBreadthFirst ? "BREADTH" : "DEPTH") FIRST BY "
      layout += "\(names(search.columns)) SET \(names([search.sequenceColumn]))"
      let type = SQLType(search.isBreadthFirst ? .record : .recordArray)
      columns.append(PrintScope.Column(search.sequenceColumn.text, type))
    }
    if let cycle = item.cycle {
      let (marks, type) = try unified(try analyze([cycle.markValue, cycle.markDefault]))
      layout += " CYCLE \(names(cycle.columns)) SET \(names([cycle.markColumn]))"
      if marks.map({ identity(of: $0.layout) }) != ["true", "false"] {
        layout += " TO \(bare(marks[0])) DEFAULT \(bare(marks[1]))"
      }
      layout += " USING \(names([cycle.pathColumn]))"
      columns.append(PrintScope.Column(cycle.markColumn.text, type))
      columns.append(PrintScope.Column(cycle.pathColumn.text, SQLType(.recordArray)))
    }
    scope.commonTables[item.name.text] = columns
    return layout
  }

  private static func columns(of item: CommonTableExpression, _ outputs: [PrintScope.Column])
    -> [PrintScope.Column]
  {
    outputs.enumerated().map { index, output in
      var column = output
      if index < item.columns.count { column.name = item.columns[index].text }
      if column.value.type.id == .unknown { column.value.type = .text }
      return column
    }
  }

  // MARK: - Set operations

  private func branch(_ body: QueryBody, _ outer: OutputUse) throws(EngineError) -> AnalyzedQuery {
    try session.checkStack()
    var use = OutputUse(areNamesVisible: outer.areNamesVisible, names: outer.names)
    guard case .setOperation(let operation) = body else {
      use.resolvesLiteralTypes = outer.resolvesLiteralTypes
      var result = try query(Query(body), use)
      if case .nested = body { result.layout = "(\(result.layout))" }
      return result
    }
    use.resolvesLiteralTypes = true
    var left = try branch(operation.left, use)
    if let (item, level) = outer.commonTable {
      level.commonTables[item.name.text] = Self.columns(of: item, left.columns)
    }
    use.areNamesVisible = false
    var right = try branch(operation.right, use)
    let (open, close) = (Layout.line(before: 8), Layout.line(before: -8))
    if case .setOperation(let inner) = operation.left,
      inner.kind != operation.kind || inner.isAll != operation.isAll
    {
      left.layout = "(\(open)\(left.layout)\(close)) "
    } else {
      left.layout += .lineOrSpace()
    }
    if case .setOperation = operation.right {
      right.layout = "(\(open)\(right.layout)\(close))"
    } else {
      right.layout = "\(Layout.line())\(right.layout)"
    }
    let word =
      operation.kind == .union ? "UNION" : operation.kind == .except ? "EXCEPT" : "INTERSECT"
    return AnalyzedQuery(
      layout: "\(left.layout)\(word) \(operation.isAll ? "ALL " : "")\(right.layout)",
      columns: try zip(left.columns, right.columns).map(common))
  }

  /// An output column of a set operation. In the inputs, only literals show their coerced type.
  private func common(_ a: PrintScope.Column, _ b: PrintScope.Column) throws(EngineError)
    -> PrintScope.Column
  {
    let id = try OverloadResolution.commonType(
      [a.value.type.id, b.value.type.id], context: "UNION", catalog: session.access)
    let isKept = a.value.type == b.value.type && a.value.type.id == id
    for side in [a, b] { resolveLiteralType(side.value, as: SQLType(id)) }
    var column = PrintScope.Column(a.name, isKept ? a.value.type : SQLType(id))
    column.value.fields = a.value.fields
    return column
  }

  // MARK: - VALUES

  func valuesList(_ rows: [[TypedExpression]]) -> Layout {
    let lists = rows.map { row -> Layout in
      "(\(Layout(joining: row.map(bareListed), separator: ",")))"
    }
    return "VALUES \(list: lists)"
  }

  private func values(_ syntax: [[Expression]], _ use: OutputUse) throws(EngineError)
    -> AnalyzedQuery
  {
    var rows = try syntax.map(expanded)
    var outputs: [PrintScope.Column] = []
    for index in rows.first?.indices ?? 0..<0 {
      let (column, type) = try unified(rows.map { $0[index] })
      for (row, value) in column.enumerated() { rows[row][index] = value }
      outputs.append(PrintScope.Column("column\(index + 1)", type))
    }
    let table = add(outputs, nil, named: "*VALUES*")
    scope.names = PrintScope.Names(table)
    guard !use.names.isEmpty, use.names != outputs.map(\.name) else {
      return AnalyzedQuery(
        layout: "\(Layout.statement(""))\(valuesList(rows))", columns: table.columns)
    }
    var layout: Layout = "\(Layout.statement("SELECT"))\(outputList(table.columns, use))"
    layout += "\(Layout.clause(" FROM ", plus: 2))(\(valuesList(rows)))"
    return AnalyzedQuery(layout: "\(layout)\(Layout(.alias(table.entry)))", columns: table.columns)
  }

  // MARK: - ORDER BY, LIMIT and locking clauses

  private func orderBy(_ query: Query, _ outputs: [PrintScope.Column]) throws(EngineError) -> Layout
  {
    guard !query.orderBy.isEmpty else { return Layout() }
    var seen: Set<String> = []
    var keys: [Layout] = []
    for syntax in query.orderBy {
      let layout: Layout
      switch query.body {
      case .select, .values: layout = key(try sortValue(syntax.expression, outputs))
      case .setOperation, .nested:
        guard let index = Self.output(syntax.expression, outputs) else {
          throw .unsupported("this ORDER BY in a definition")
        }
        layout = "\(String(index + 1))"
      }
      let direction = syntax.direction == .descending ? " DESC" : ""
      if seen.insert(identity(of: layout) + direction).inserted {
        keys.append(sortKey(layout, syntax))
      }
    }
    return "\(Layout.clause(" ORDER BY ", plus: 1))\(list: keys)"
  }

  private func limits(_ query: Query) throws(EngineError) -> Layout {
    func count(_ syntax: Expression) throws(EngineError) -> TypedExpression {
      coerced(try analyze(syntax), to: .int8)
    }
    var layout = Layout()
    if let offset = query.offset {
      layout += "\(Layout.clause(" OFFSET ", plus: 0))\(bare(try count(offset)))"
    }
    guard let limit = query.limit else { return layout }
    let value = try count(limit.count ?? Expression(.literal(.null)))
    if limit.withTies {
      return "\(layout)\(Layout.clause(" FETCH FIRST ", plus: 0))(\(bare(value))) ROWS WITH TIES"
    }
    let text = value.constant?.value?.isNull == true ? "ALL" : bare(value)
    return "\(layout)\(Layout.clause(" LIMIT ", plus: 0))\(text)"
  }

  private func locks(_ clauses: [LockingClause]) -> Layout {
    var layout = Layout()
    for clause in clauses {
      let named = clause.tables.compactMap { try? table(named: $0).entry }
      let wait = clause.wait == .noWait ? " NOWAIT" : clause.wait == .block ? "" : " SKIP LOCKED"
      for entry in clause.tables.isEmpty ? scope.entries.filter(\.isLockable) : named {
        layout += Layout.clause(" " + clause.strength.rowLock.keywords, plus: 0)
        layout += " OF \(Layout(.name(entry)))\(wait)"
      }
    }
    return layout
  }
}
