import EngineAPI
import SQLSyntax

/// The queries of views, rules and SQL function bodies.
extension DefinitionPrinter {
  /// The query of a view, with current names; nil for another relation.
  /// - Parameter wrapColumn: the width up to which the items of a list share a line.
  func viewDefinition(of relation: Relation, style: Deparser.Style = .catalog, wrapColumn: Int = 0)
    -> String?
  {
    guard let view = relation.view else { return nil }
    let analyzer = DefinitionAnalyzer(DefinitionContext(view: relation), session, style: style)
    analyzer.wrapping = .column(wrapColumn)
    let names = relation.columns.map(\.name)
    let use = DefinitionAnalyzer.OutputUse(
      areNamesVisible: true, names: names, reserved: ["old", "new"])
    guard let query = try? analyzer.query(view.query, use) else {
      return Deparser.text(view.query, columnNames: names, style: style) + ";"
    }
    return analyzer.text(of: query.layout) + ";"
  }

  /// The `_RETURN` rule, which represents a view's query in pg_rewrite.
  func ruleDefinition(ofView view: Relation, style: Deparser.Style) -> String? {
    viewDefinition(of: view, style: style).map {
      ruleHead("_RETURN", "SELECT", view, style) + " DO INSTEAD " + $0
    }
  }

  func ruleDefinition(of rule: Trigger, in relation: Relation, style: Deparser.Style = .catalog)
    -> String
  {
    var text = ruleHead(rule.name, rule.operations.first?.rawValue ?? "", relation, style)
    if let condition = conditionText(of: rule, in: relation, style: style) {
      text += "\n   WHERE " + condition
    }
    text += rule.timing == .after ? " DO " : " DO INSTEAD "
    let actions = ((try? SQLParser.parse(rule.rule ?? "")) ?? []).map { parsed in
      let analyzer = DefinitionAnalyzer(
        DefinitionContext(triggerOn: relation), session, style: style)
      let use = DefinitionAnalyzer.OutputUse(areNamesVisible: true, reserved: ["old", "new"])
      return (try? analyzer.statement(parsed.statement, use)).map { analyzer.text(of: $0.layout) }
        ?? (try? RuleDefinition.text(of: [parsed.statement])) ?? ""
    }
    if actions.count > 1 { return text + "(\(actions.map { $0 + ";\n" }.joined()));" }
    if actions.first?.first == "\n" { text.removeLast() }
    return text + (actions.first ?? "NOTHING") + ";"
  }

  private func ruleHead(_ name: String, _ event: String, _ table: Relation, _ style: Deparser.Style)
    -> String
  {
    let object = CatalogObject.relation(table)
    return "CREATE RULE \(Deparser.quoted(name)) AS\n    ON \(event) TO "
      + (style == .pretty ? session.describer.displayName(object) : qualifiedName(object))
  }

  /// `RETURN …` or `BEGIN ATOMIC … END`; nil if the body is a string.
  func sqlBody(of routine: Routine) -> String? {
    guard routine.language == .sql, routine.source.isEmpty,
      case .statements(let statements) = routine.body
    else { return nil }
    let analyzer = DefinitionAnalyzer(DefinitionContext(bodyOf: routine), session, style: .catalog)
    if routine.isReturnBody, case .query(let query)? = statements.first,
      case .select(let core) = query.body, let item = core.items.first
    {
      analyzer.wrapping = .oneLine
      let value = try? analyzer.analyze(item.expression)
      return "RETURN "
        + (value.map { analyzer.text(of: analyzer.listed(analyzer.withDefaultType($0))) }
          ?? Deparser.text(item.expression))
    }
    let lines = statements.map { syntax in
      (try? analyzer.statement(syntax, .unnamed)).map {
        analyzer.text(of: "\(Layout(.indent(1)))\($0.layout)")
      } ?? Deparser.text(syntax) ?? ""
    }
    return "BEGIN ATOMIC\n" + lines.map { $0 + ";\n" }.joined() + "END"
  }
}
