import EngineAPI
import SQLSyntax

/// The FROM clause.
extension DefinitionAnalyzer {
  private typealias Item = (layout: Layout, names: PrintScope.Names)

  /// Adds the items of FROM or USING to the scope.
  func from(_ items: [TableExpression], keyword: String = " FROM ") throws(EngineError) -> Layout {
    var layouts: [Layout] = []
    for syntax in items {
      let found = try item(syntax)
      scope.names = scope.names + found.names
      layouts.append(found.layout)
    }
    guard !layouts.isEmpty else { return Layout() }
    return "\(Layout.clause(keyword, plus: 2))\(Layout.items(layouts, areOutputs: false))"
  }

  private func item(_ syntax: TableExpression) throws(EngineError) -> Item {
    try session.checkStack()
    switch syntax {
    case .table(let reference): return try table(reference)
    case .query(let reference): return try subquery(reference)
    case .function(let reference): return try functions(reference)
    case .join(let join): return try self.join(join)
    }
  }

  /// Evaluates `work` with the current scope's names temporarily replaced.
  func withNames<T>(_ names: PrintScope.Names, _ work: () throws(EngineError) -> T)
    throws(EngineError) -> T
  {
    let (level, before) = (scope, scope.names)
    level.names = names
    defer { level.names = before }
    return try work()
  }

  // MARK: - Tables and subqueries

  private func table(_ reference: TableReference) throws(EngineError) -> Item {
    let name = reference.name.name.text
    if reference.name.schema == nil, let columns = scope.commonTable(named: name) {
      let table = add(columns, reference.alias, named: name)
      if reference.alias == nil { table.entry.baseName = name }
      return ("\(Deparser.quoted(name))\(Layout(.alias(table.entry)))", PrintScope.Names(table))
    }
    let relation = try relation(named: reference.name)
    let table = add(relation, reference.alias, written: name)
    let only = reference.isOnly ? "ONLY " : ""
    var layout: Layout = "\(only)\(displayName(relation))\(Layout(.alias(table.entry)))"
    if let sample = reference.sample {
      let shares = try analyze(sample.arguments).map { bare(coerced($0, to: .float4)) }
      layout += " TABLESAMPLE \(Deparser.quoted(sample.method.name.text)) (\(list: shares))"
      if let seed = sample.seed {
        layout += " REPEATABLE (\(bare(coerced(try analyze(seed), to: .float8))))"
      }
    }
    return (layout, PrintScope.Names(table))
  }

  /// A relation's name, schema-qualified if a CTE would hide it.
  func displayName(_ relation: Relation) -> Layout {
    let hidden = scope.chain.flatMap(\.commonTableNames)
    return name(of: relation.id) { session, object in
      !hidden.contains(object.name) && session.describer.isVisible(object)
    }
  }

  /// Adds an entry for a relation.
  /// - Parameter written: the relation's name as written in the definition.
  func add(_ relation: Relation, _ alias: TableAlias?, written: String) -> PrintScope.Table {
    let live = relation.liveColumns
    let entry = FromEntry(alias?.name?.text ?? relation.name, columns: live.map(\.column.name))
    entry.baseName = alias == nil ? relation.name : nil
    entry.source = (relation.id, 0)
    entry.isLockable = true
    let kept =
      storedNames.columns[relation.id]
      ?? live.map { NameTable.Column(name: $0.column.name, attribute: $0.index) }
    let aliases = alias?.columns.map(\.text) ?? []
    var columns: [PrintScope.Column] = []
    for (position, column) in kept.enumerated() {
      guard let index = live.firstIndex(where: { $0.index == column.attribute }) else { continue }
      if position < aliases.count {
        entry.preferredColumns[index] = aliases[position]
        entry.source?.aliasCount = index + 1
      }
      let name = position < aliases.count ? aliases[position] : column.name
      columns.append(PrintScope.Column(name, entry, index, live[index].column.type))
    }
    let later = live.indices.filter { index in !kept.contains { $0.attribute == live[index].index }
    }
    scope.entries.append(entry)
    return PrintScope.Table(
      name: alias?.name?.text ?? written, entry: entry, columns: columns,
      addedLater: later.map { PrintScope.Column("", entry, $0, live[$0].column.type) },
      rowType: session.names.rowType(of: relation), relation: alias == nil ? relation.id : nil)
  }

  /// Adds an entry for the outputs of a query or function.
  func add(_ outputs: [PrintScope.Column], _ alias: TableAlias?, named fallback: String)
    -> PrintScope.Table
  {
    let aliases = alias?.columns.map(\.text) ?? []
    let names = aliases + outputs.dropFirst(aliases.count).map(\.name)
    let entry = FromEntry(alias?.name?.text ?? fallback, columns: names)
    if aliases.isEmpty { entry.baseColumns = names }
    scope.entries.append(entry)
    let columns = outputs.enumerated().map { index, output in
      var column = PrintScope.Column(names[index], entry, index, output.value.type)
      column.value.fields = output.value.fields
      return column
    }
    return PrintScope.Table(name: entry.preferredName, entry: entry, columns: columns)
  }

  private func subquery(_ reference: SubqueryReference) throws(EngineError) -> Item {
    let inner = try withNames(reference.isLateral ? scope.names : PrintScope.Names()) {
      () throws(EngineError) in try query(reference.query, .visible)
    }
    let table = add(inner.columns, reference.alias, named: "unnamed_subquery")
    table.entry.isLockable = true
    let lateral = reference.isLateral ? "LATERAL " : ""
    return ("\(lateral)(\(inner.layout))\(Layout(.alias(table.entry)))", PrintScope.Names(table))
  }

  // MARK: - Functions

  private func functions(_ reference: FunctionReference) throws(EngineError) -> Item {
    let items = reference.functions.flatMap(FromBinder.expandingUnnest)
    let before = scope.referenceCount
    var calls: [TypedExpression] = []
    var columns: [PrintScope.Column] = []
    var listed: [Layout] = []
    var definitions: [PrintScope.Column] = []
    for item in items {
      let call = withDefaultType(try analyze(item.expression))
      definitions = try defined(item.definitions + (reference.alias?.definitions ?? []))
      let alias = items.count == 1 ? reference.alias?.name?.text : nil
      let own =
        fields(of: call)?.map { PrintScope.Column($0.name, $0.type) }
        ?? [PrintScope.Column(alias ?? QueryBinder.outputName(of: item.expression), call.type)]
      columns += definitions.isEmpty ? own : definitions
      calls.append(call)
      let parts = definitions.map { column -> Layout in
        "\(Deparser.quoted(column.name)) \(typeName(column.value.type))"
      }
      listed.append(parts.isEmpty ? asCall(call) : "\(asCall(call)) AS (\(list: parts))")
    }
    if reference.withOrdinality { columns.append(PrintScope.Column("ordinality", .int8)) }
    var table = add(
      columns, reference.alias, named: QueryBinder.outputName(of: items[0].expression))
    table.entry.baseColumns = nil
    table.isScalarFunction =
      columns.count == 1 && session.access.typeInfo(calls[0].type.id)?.isComposite != true
    if columns.count == fields(of: calls[0])?.count { table.rowType = calls[0].type }
    var layout: Layout = "ROWS FROM(\(list: listed))"
    if items.count == 1, definitions.isEmpty || !reference.withOrdinality {
      layout = asCall(calls[0])
      if !definitions.isEmpty {
        table.entry.columnTypes = definitions.map(\.value.type)
      }
    } else if let arrays = try unnestedArrays(items) {
      layout = "UNNEST(\(list: arrays))"
    }
    if reference.isLateral || scope.referenceCount > before { layout = "LATERAL \(layout)" }
    if reference.withOrdinality { layout += " WITH ORDINALITY" }
    return ("\(layout)\(Layout(.alias(table.entry)))", PrintScope.Names(table))
  }

  private func defined(_ columns: [FunctionColumn]) throws(EngineError) -> [PrintScope.Column] {
    try columns.map { (column) throws(EngineError) in
      PrintScope.Column(column.name.text, try type(named: column.type))
    }
  }

  private func asCall(_ value: TypedExpression) -> Layout {
    value.isWrittenAsCall ? value.layout : "CAST(\(bare(value)) AS \(typeName(value.type)))"
  }

  /// The arguments, if every function is `unnest`.
  private func unnestedArrays(_ items: [FunctionReference.Item]) throws(EngineError) -> [Layout]? {
    var arrays: [Layout] = []
    for item in items {
      guard case .call(let call) = item.expression.kind, call.name.name.text == "unnest",
        item.definitions.isEmpty
      else { return nil }
      arrays += try analyze(call.arguments.map(\.value)).map(\.layout)
    }
    return arrays
  }

  // MARK: - Joins

  private func join(_ syntax: Join) throws(EngineError) -> Item {
    let start = scope.entries.count
    let left = try item(syntax.left)
    let right = try withNames(scope.names + left.names) { () throws(EngineError) in
      try item(syntax.right)
    }
    var names = left.names + right.names
    var merged: [String] = []
    var condition: Layout = syntax.kind == .inner || syntax.kind == .cross ? "" : " ON TRUE"
    switch syntax.condition {
    case .none: break
    case .on(let test):
      let value = try withNames(names) { () throws(EngineError) in try self.condition(test) }
      condition = " ON \(enclosed(bare(value)))"
    case .using(let list, _): merged = list.map(\.text)
    case .natural:
      merged = left.names.columns.filter { !$0.isAddedLater }.map(\.name)
        .filter(right.names.columns.map(\.name).contains)
    }
    let entry = try addJoin(syntax, merging: merged, in: &names, from: start)
    if !merged.isEmpty {
      let list = merged.indices.map { Layout(.column(FromEntry.Column(entry: entry, index: $0))) }
      condition = " USING (\(list: list))"
      if case .using(_, let alias?) = syntax.condition {
        condition += " AS \(Deparser.quoted(alias.text))"
      }
    }
    var rightLayout = right.layout
    if isPretty, case .join(let inner) = syntax.right, inner.alias == nil {
      rightLayout = "(\(rightLayout))"
    }
    let keyword = Layout.clause(Self.keyword(syntax, isCross: condition.isEmpty), plus: 4)
    let layout: Layout = "\(left.layout)\(keyword)\(rightLayout)\(condition)"
    return (syntax.alias == nil ? enclosed(layout) : "(\(layout))\(Layout(.alias(entry)))", names)
  }

  private static func keyword(_ join: Join, isCross: Bool) -> String {
    switch join.kind {
    case .inner, .cross: isCross ? " CROSS JOIN " : " JOIN "
    case .left: " LEFT JOIN "
    case .right: " RIGHT JOIN "
    case .full: " FULL JOIN "
    }
  }

  /// Adds the entry of a join, and turns the names of its two sides into those of the join.
  private func addJoin(
    _ syntax: Join, merging merged: [String], in names: inout PrintScope.Names, from start: Int
  ) throws(EngineError) -> FromEntry {
    let pairs = merged.map { name in names.columns.filter { $0.name == name } }
    guard pairs.allSatisfy({ $0.count == 2 }) else { throw .internalError("an ambiguous USING") }
    let others = names.columns.filter { !merged.contains($0.name) }
    let inputs = syntax.alias == nil ? pairs : pairs + others.map { [$0] }
    var written = inputs.map { $0[0].name }
    let aliased = zip(written.indices.filter { !written[$0].isEmpty }, syntax.alias?.columns ?? [])
    for (index, alias) in aliased { written[index] = alias.text }
    let entry = FromEntry(syntax.alias?.name?.text ?? "", columns: written)
    entry.join = FromEntry.Join(
      inputs: inputs.map { $0.compactMap(\.origin) }, members: Array(scope.entries[start...]),
      aliased: aliased.map(\.0), addedLater: written.indices.filter { written[$0].isEmpty })
    scope.entries.append(entry)
    var columns: [PrintScope.Column] = []
    for (index, input) in inputs.enumerated() {
      let (values, type) = try unified(input.map(\.value))
      var column = PrintScope.Column(entry.printedColumns[index], entry, index, type)
      if syntax.alias == nil {
        // The merged column is one of its inputs if that needs no cast.
        let sides = syntax.kind == .full ? [] : syntax.kind == .left ? [0] : [0, 1]
        let side = (syntax.kind == .right ? [1] : sides).first { values[$0].isColumn }
        if let side, input[side].value.type == type {
          column.value = values[side]
        } else {
          entry.join?.hasBareColumn = true
        }
      }
      columns.append(column)
    }
    if let alias = syntax.alias?.name?.text {
      let table = PrintScope.Table(
        name: alias, entry: entry, columns: columns.filter { !$0.isAddedLater })
      names = PrintScope.Names(tables: [table], columns: columns)
      return entry
    }
    names.columns = columns + others
    if case .using(_, let alias?) = syntax.condition {
      let named = FromEntry(alias.text, columns: merged)
      names.tables.append(PrintScope.Table(name: alias.text, entry: named, columns: columns))
    }
    return entry
  }
}
