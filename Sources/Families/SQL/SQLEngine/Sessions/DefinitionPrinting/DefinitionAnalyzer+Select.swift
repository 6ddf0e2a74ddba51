import EngineAPI
import SQLSyntax

/// SELECT, from its outputs to its WINDOW clause.
extension DefinitionAnalyzer {
  func select(_ core: SelectCore, _ use: OutputUse) throws(EngineError) -> AnalyzedQuery {
    let sources = try from(core.from)
    scope.windows = core.windows
    let columns = try outputs(core.items, use)
    var layout = Layout.statement("SELECT")
    switch core.distinct {
    case .all: break
    case .distinct: layout += " DISTINCT"
    case .on(let keys):
      let values = try keys.map { (key) throws(EngineError) in try sortValue(key, columns) }
      layout += " DISTINCT ON (\(list: distinctKeys(values)))"
    }
    layout += "\(outputList(columns, use))\(sources)\(try filter(core.filter))"
    if let clause = core.groupBy { layout += try groupBy(clause, columns) }
    if let having = core.having {
      layout += "\(Layout.clause(" HAVING ", plus: 0))\(bare(try condition(having)))"
    }
    let windows = try core.windows.map { (named) throws(EngineError) -> Layout in
      "\(Deparser.quoted(named.name.text)) AS \(try window(named.specification))"
    }
    if !windows.isEmpty { layout += "\(Layout.clause(" WINDOW ", plus: 1))\(list: windows)" }
    return AnalyzedQuery(layout: layout, columns: columns)
  }

  func filter(_ syntax: Expression?) throws(EngineError) -> Layout {
    guard let syntax else { return Layout() }
    return "\(Layout.clause(" WHERE ", plus: 1))\(bare(try condition(syntax)))"
  }

  // MARK: - Outputs

  func outputs(_ items: [SelectItem], _ use: OutputUse) throws(EngineError) -> [PrintScope.Column] {
    var columns: [PrintScope.Column] = []
    for item in items {
      if let expanded = try expansion(of: item.expression) {
        columns += expanded
        continue
      }
      let value = try analyze(item.expression)
      columns.append(
        PrintScope.Column(
          name: item.alias?.text ?? QueryBinder.outputName(of: item.expression),
          value: use.resolvesLiteralTypes ? value : withDefaultType(value)))
    }
    return columns
  }

  func outputList(_ columns: [PrintScope.Column], _ use: OutputUse) -> Layout {
    let items = columns.enumerated().map { index, column -> Layout in
      let name = index < use.names.count ? use.names[index] : column.name
      if case .column(let source) = column.value.form {
        return "\(column.value.layout)\(Layout(.label(name, unlessNameOf: source)))"
      }
      let isLabeled = use.areNamesVisible || name != "?column?"
      return "\(listed(column.value))\(isLabeled ? " AS " + Deparser.quoted(name) : "")"
    }
    return items.isEmpty ? Layout() : " \(Layout.items(items, areOutputs: true))"
  }

  /// The index of the output that a key refers to by name or by position.
  static func output(_ key: Expression, _ outputs: [PrintScope.Column]) -> Int? {
    switch key.kind {
    case .literal(.integer(let position)):
      return (1...max(Int64(outputs.count), 1)).contains(position) ? Int(position) - 1 : nil
    case .column(let reference) where reference.table == nil:
      return outputs.firstIndex { $0.name == reference.column.text }
    default: return nil
    }
  }

  func sortValue(_ key: Expression, _ outputs: [PrintScope.Column]) throws(EngineError)
    -> TypedExpression
  {
    guard let index = Self.output(key, outputs), index < outputs.count else {
      return withDefaultType(try analyze(key))
    }
    return withDefaultType(outputs[index].value)
  }

  private func distinctKeys(_ values: [TypedExpression]) -> [Layout] {
    var seen: Set<String> = []
    return values.map(key).filter { seen.insert(identity(of: $0)).inserted }
  }

  // MARK: - GROUP BY

  private func groupBy(_ clause: GroupByClause, _ outputs: [PrintScope.Column]) throws(EngineError)
    -> Layout
  {
    let keyword = Layout.clause(" GROUP BY " + (clause.isDistinct ? "DISTINCT " : ""), plus: 1)
    // A single grouping set is printed as an ordinary GROUP BY.
    let isSingle = clause.elements.map(Self.flattened).allSatisfy { sets in
      if case .expression? = sets.first { sets.count == 1 } else { sets == [.empty] }
    }
    var values: [TypedExpression] = []
    var parts: [Layout] = []
    for element in isSingle ? clause.elements.flatMap(Self.flattened) : clause.elements {
      if case .expression(let syntax) = element {
        let own = try groupValues(syntax, outputs)
        values += own
        parts += own.map(key)
      } else if element != .empty {
        parts.append(try groupingSet(element, outputs))
      }
    }
    if isSingle, !values.isEmpty { parts = distinctKeys(values) }
    return "\(keyword)\(list: parts.isEmpty ? ["()"] : parts)"
  }

  private static func flattened(_ element: GroupingElement) -> [GroupingElement] {
    if case .sets(let parts) = element { parts.flatMap(flattened) } else { [element] }
  }

  private func groupingSet(_ element: GroupingElement, _ outputs: [PrintScope.Column])
    throws(EngineError) -> Layout
  {
    func unit(_ syntax: Expression) throws(EngineError) -> Layout {
      let keys = distinctKeys(try groupValues(syntax, outputs))
      return keys.count == 1 ? keys[0] : "(\(list: keys))"
    }
    switch element {
    case .empty: return "()"
    case .expression(let syntax): return "(\(list: distinctKeys(try groupValues(syntax, outputs))))"
    case .rollup(let parts): return "ROLLUP(\(list: try parts.map(unit)))"
    case .cube(let parts): return "CUBE(\(list: try parts.map(unit)))"
    case .sets:
      let parts = try Self.flattened(element).map { (part) throws(EngineError) in
        try groupingSet(part, outputs)
      }
      return "GROUPING SETS (\(list: parts))"
    }
  }

  /// Unlike in ORDER BY, a column of FROM takes precedence over an output with the same name.
  private func groupValues(_ syntax: Expression, _ outputs: [PrintScope.Column]) throws(EngineError)
    -> [TypedExpression]
  {
    switch syntax.kind {
    case .row(let parts, isExplicit: false):
      var values: [TypedExpression] = []
      for part in parts { values += try groupValues(part, outputs) }
      return values
    case .column(let name) where scope.names.columns.contains { $0.name == name.column.text }:
      return [try analyze(syntax)]
    default: return [try sortValue(syntax, outputs)]
    }
  }
}
