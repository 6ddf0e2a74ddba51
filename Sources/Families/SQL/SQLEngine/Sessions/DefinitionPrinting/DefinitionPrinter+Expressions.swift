import EngineAPI
import SQLSyntax

/// The expressions of tables, indexes, domains, triggers and policies.
///
/// An expression that ``DefinitionAnalyzer`` cannot analyze is printed as it was written.
extension DefinitionPrinter {
  /// The result of `pg_get_expr`; nil if the expression no longer exists.
  func text(of stored: StoredExpression, style: Deparser.Style) -> String? {
    switch session.catalog.objects[stored.object] {
    case .relation(let relation): return text(stored.kind, stored.part, of: relation, style)
    case .index(let index):
      guard let relation = session.catalog.relation(index.relation) else { return nil }
      if stored.kind == .indexPredicate { return predicateText(of: index, style: style) }
      return list(
        index.declaredKeyOrder.map { index.keys[$0] }.compactMap { key in
          key.syntax.flatMap {
            key.attribute == nil ? expression($0, key.bound, in: relation, style).text : nil
          }
        })
    case .type(let type):
      if stored.kind == .domainDefault { return defaultText(of: type, style: style) }
      guard let checks = type.domain?.checks, checks.indices.contains(stored.part) else {
        return nil
      }
      return text(of: checks[stored.part], in: type, style: style)
    case .entry(let entry) where entry.kind == .policy:
      let policy = Policy(entry)
      let condition = stored.kind == .policyFilter ? policy.filter : policy.check
      return text(of: condition, on: policy.table, style: style)
    case .routine(let routine):
      return routine.parameters.compactMap { defaultText(of: $0, in: routine) }
        .joined(separator: ", ")
    default: return nil
    }
  }

  private func text(
    _ kind: StoredExpression.Kind, _ part: Int, of relation: Relation, _ style: Deparser.Style
  ) -> String? {
    switch kind {
    case .columnDefault where relation.columns.indices.contains(part):
      return defaultText(of: relation.columns[part], in: relation, style: style)
    case .check:
      guard
        case .check(let syntax, let bound)? = relation.constraints.first(where: { $0.id == part })?
          .kind
      else { return nil }
      return expression(syntax, bound, as: .bool, in: relation, style).text
    case .partitionKeys:
      let keys = relation.partitioning?.keys.filter { $0.attribute == nil } ?? []
      return list(keys.map { expression($0.syntax, $0.bound, in: relation, style).text })
    case .triggerCondition:
      return relation.triggers.first { $0.id == part }
        .flatMap { conditionText(of: $0, in: relation, style: style) }
    default: return nil
    }
  }

  /// An expression over the columns of one table.
  /// - Parameter type: the type that it is assigned to.
  /// - Returns: also whether an index or partition key can hold it without parentheses.
  func expression(
    _ syntax: Expression, _ bound: BoundExpression, as type: SQLType? = nil, in relation: Relation,
    _ style: Deparser.Style
  ) -> (text: String, isCall: Bool) {
    var syntax = syntax
    // The collation of a key is printed as an attribute of the key.
    while type == nil, case .collate(let operand, _) = syntax.kind { syntax = operand }
    return text(of: syntax, DefinitionContext(table: relation, bound, as: type), style)
  }

  private func text(
    of syntax: Expression, _ context: DefinitionContext, _ style: Deparser.Style,
    wrapping: LayoutRenderer.Wrapping = .column(0), indent: Int = 0
  ) -> (text: String, isCall: Bool) {
    let analyzer = DefinitionAnalyzer(context, session, style: style)
    analyzer.wrapping = wrapping
    guard let value = try? analyzer.topLevel(syntax, indent: indent) else {
      return (Deparser.text(syntax, style: style), false)
    }
    return (analyzer.text(of: value.layout), value.isWrittenAsCall)
  }

  /// An expression that starts a new line has no space before it.
  private func list(_ texts: [String]) -> String {
    texts.dropFirst().reduce(texts.first ?? "") { $0 + ($1.hasPrefix("\n") ? "," : ", ") + $1 }
  }

  /// The expression of an index or partition key, in parentheses unless it is a call.
  func keyText(
    _ syntax: Expression, _ bound: BoundExpression, in relation: Relation, _ style: Deparser.Style
  ) -> String {
    let (text, isCall) = expression(syntax, bound, in: relation, style)
    return isCall ? text : "(\(text))"
  }

  func predicateText(of index: IndexDefinition, style: Deparser.Style) -> String? {
    guard let (syntax, bound) = index.predicate,
      let relation = session.catalog.relation(index.relation)
    else { return nil }
    return expression(syntax, bound, as: .bool, in: relation, style).text
  }

  /// The default or generation expression of a column; nil if it has none.
  func defaultText(
    of column: RelationColumn, in relation: Relation, style: Deparser.Style = .catalog
  ) -> String? {
    guard column.hasDefault, let value = column.defaultValue else { return nil }
    if let sequence = value.sequence, session.catalog.objects[sequence] != nil {
      let name = TypedConstant(session.oids.value(of: sequence), SQLType(.regclass))
      return "nextval(\(name.text(.always, session)))"
    }
    return expression(value.syntax, value.bound, as: column.type, in: relation, style).text
  }

  // MARK: - Domains and functions

  func defaultText(of domain: UserType, style: Deparser.Style = .catalog) -> String? {
    domain.domain?.defaultValue.map { text(of: $0, DefinitionContext(domain: domain), style).text }
  }

  func text(
    of check: UserType.Domain.Check, in domain: UserType, style: Deparser.Style = .catalog
  ) -> String {
    text(of: check.syntax, DefinitionContext(domain: domain, check), style).text
  }

  func defaultText(of parameter: Routine.Parameter, in routine: Routine) -> String? {
    let context = DefinitionContext(homeSchema: routine.schema, type: parameter.type)
    return parameter.defaultValue.map { text(of: $0, context, .catalog, wrapping: .oneLine).text }
  }

  // MARK: - Triggers and policies

  func conditionText(of trigger: Trigger, in relation: Relation, style: Deparser.Style) -> String? {
    let context = DefinitionContext(triggerOn: relation)
    return trigger.condition.map { text(of: $0, context, style, indent: Layout.clauseIndent).text }
  }

  func text(
    of condition: PolicyCondition?, on table: ObjectID, as type: SQLType? = .bool,
    style: Deparser.Style = .catalog
  )
    -> String?
  {
    guard let condition, let relation = session.catalog.relation(table),
      let syntax = try? SQLText.expression(condition.text, for: session)
    else { return condition?.text }
    return text(of: syntax, DefinitionContext(table: relation, condition, as: type), style).text
  }
}

extension RelationColumn {
  /// Whether the column has a row in pg_attrdef. `DEFAULT NULL` has none unless it needs a cast.
  var hasDefault: Bool {
    guard let value = defaultValue, identity == nil else { return false }
    guard case .constant(.null, _) = value.bound, !value.isGenerated else { return true }
    return type.modifier != SQLType.noModifier && type.id != .interval
  }
}
