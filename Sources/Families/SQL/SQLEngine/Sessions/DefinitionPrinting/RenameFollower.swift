import EngineAPI
import SQLSyntax

/// Updates stored definitions when an object that they reference is renamed or moved.
///
/// Definitions are stored as syntax, with names. Before the change, each definition that mentions
/// the old name is analyzed into a ``Layout``, which refers to objects by ID. Afterward the layout
/// is rendered with the new names. If the stored syntax no longer yields this text, the parsed text
/// replaces it.
final class RenameFollower {
  private enum Syntax {
    case expression(Expression)
    case statement(Statement)
  }

  /// Identifies a definition by its owning object and its position within that object.
  private struct Site: Hashable {
    var object: ObjectID
    var position = 0
  }

  private let session: SQLSession
  private var layouts: [Site: Layout] = [:]
  private var site = Site(object: 0)
  /// The spellings of the old name; nil after the change.
  private var oldSpellings: [String]?
  private var isChanged = false

  private init(_ session: SQLSession) { self.session = session }

  /// Runs a statement that changes a name.
  /// - Parameter name: the old name; nil if no definition can contain it.
  static func following(
    _ name: String?, in session: SQLSession, _ change: () throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    guard let name else { return try change() }
    let follower = RenameFollower(session)
    // Quotes inside of the name are doubled or escaped in the text.
    follower.oldSpellings = name.split { "'\"\\".contains($0) }.map { $0.lowercased() }
    for object in session.catalog.contents(ofDatabase: session.databaseID) {
      follower.visit(object)
    }
    let outcome = try change()
    follower.oldSpellings = nil
    for id in Set(follower.layouts.keys.map(\.object)).sorted() {
      if let object = session.catalog.objects[id] { follower.visit(object) }
    }
    return outcome
  }

  // MARK: - Updating one definition

  /// Before the change, records the layout. Afterward, returns the text that replaces the syntax.
  private func follow(_ syntax: Syntax, _ context: DefinitionContext) -> String? {
    site.position += 1
    if let oldSpellings {
      let text =
        switch syntax {
        case .expression(let expression): Deparser.text(expression).lowercased()
        case .statement(let statement): Deparser.text(statement)?.lowercased() ?? ""
        }
      let hasName = oldSpellings.allSatisfy { text.utf8.firstRange(of: $0.utf8) != nil }
      // `*` mentions columns without naming them.
      if hasName || text.contains("*") { layouts[site] = layout(of: syntax, context) }
      return nil
    }
    guard let before = layouts[site] else { return nil }
    let after = layout(of: syntax, context)
    return session.withPortableText {
      let text = LayoutRenderer.text(of: before, session, .oneLine)
      return text == after.map { LayoutRenderer.text(of: $0, session, .oneLine) } ? nil : text
    }
  }

  private func layout(of syntax: Syntax, _ context: DefinitionContext) -> Layout? {
    let analyzer = DefinitionAnalyzer(context, session, style: .catalog)
    analyzer.isForStorage = true
    defer { analyzer.references.correct(analyzer.literals) }
    switch syntax {
    case .expression(let expression): return try? analyzer.topLevel(expression).layout
    case .statement(let statement): return try? analyzer.storedLayout(of: statement)
    }
  }

  private func followed(_ syntax: Expression, _ context: DefinitionContext) -> Expression {
    guard let text = follow(.expression(syntax), context),
      let parsed = try? SQLText.expression(text, for: session)
    else { return syntax }
    isChanged = true
    return parsed
  }

  private func followed(_ syntax: Statement, _ context: DefinitionContext) -> Statement {
    guard let text = follow(.statement(syntax), context),
      let parsed = try? SQLParser.parse(text).first?.statement
    else { return syntax }
    isChanged = true
    return parsed
  }

  // MARK: - Definitions of each kind of object

  private func visit(_ object: CatalogObject) {
    (site, isChanged) = (Site(object: object.id), false)
    let result: CatalogObject =
      switch object {
      case .relation(let relation): .relation(followed(relation))
      case .index(let index): .index(followed(index))
      case .type(let type): .type(followed(type))
      case .routine(let routine): .routine(followed(routine))
      case .entry(let entry) where entry.kind == .policy: .entry(followed(Policy(entry)).entry)
      default: object
      }
    if isChanged { session.catalogEditor.put(result) }
  }

  private func followed(_ old: Relation) -> Relation {
    var new = old
    if let view = old.view,
      case .query(let query) = followed(.query(view.query), DefinitionContext(view: old)), isChanged
    {
      let binder = Binder(session: session)
      binder.lookup.readsRows = false
      if let bound = try? binder.queries.bindQuery(query, parent: nil) {
        new.view = Relation.View(
          query: query, names: binder.lookup.resolvedNames, checkOption: view.checkOption,
          columns: binder.planColumns.namedColumns(in: bound.plan))
      }
    }
    for (index, column) in old.liveColumns {
      guard let value = column.defaultValue, value.sequence == nil else { continue }
      let context = DefinitionContext(table: old, value.bound, as: column.type)
      new.columns[index].defaultValue?.syntax = followed(value.syntax, context)
    }
    for (index, constraint) in old.constraints.enumerated() {
      guard case .check(let syntax, let bound) = constraint.kind else { continue }
      let context = DefinitionContext(table: old, bound, as: .bool)
      new.constraints[index].kind = .check(followed(syntax, context), bound)
    }
    for (index, key) in (old.partitioning?.keys ?? []).enumerated() where key.attribute == nil {
      let context = DefinitionContext(table: old, key.bound)
      new.partitioning?.keys[index].syntax = followed(key.syntax, context)
    }
    new.triggers = old.triggers.map { followed($0, DefinitionContext(triggerOn: old)) }
    return new
  }

  private func followed(_ old: Trigger, _ context: DefinitionContext) -> Trigger {
    var new = old
    new.condition = old.condition.map { followed($0, context) }
    if let parsed = old.rule.flatMap({ try? SQLParser.parse($0) }) {
      let actions = parsed.map { followed($0.statement, context) }
      if isChanged { new.rule = (try? RuleDefinition.text(of: actions)) ?? old.rule }
    }
    return new
  }

  private func followed(_ old: IndexDefinition) -> IndexDefinition {
    guard let table = session.catalog.relation(old.relation) else { return old }
    var new = old
    for (index, key) in old.keys.enumerated() where key.attribute == nil {
      let context = DefinitionContext(table: table, key.bound)
      new.keys[index].syntax = key.syntax.map { followed($0, context) }
    }
    new.predicate = old.predicate.map {
      (followed($0.syntax, DefinitionContext(table: table, $0.bound, as: .bool)), $0.bound)
    }
    return new
  }

  private func followed(_ old: UserType) -> UserType {
    guard var domain = old.domain else { return old }
    domain.defaultValue = domain.defaultValue.map { followed($0, DefinitionContext(domain: old)) }
    for (index, check) in domain.checks.enumerated() {
      domain.checks[index].syntax = followed(check.syntax, DefinitionContext(domain: old, check))
    }
    var new = old
    new.domain = domain
    return new
  }

  private func followed(_ old: Routine) -> Routine {
    var new = old
    for (index, parameter) in old.parameters.enumerated() {
      let context = DefinitionContext(homeSchema: old.schema, type: parameter.type)
      new.parameters[index].defaultValue = parameter.defaultValue.map { followed($0, context) }
    }
    if old.source.isEmpty, case .statements(let statements) = old.body {
      new.body = .statements(statements.map { followed($0, DefinitionContext(bodyOf: old)) })
    }
    return new
  }

  private func followed(_ old: Policy) -> Policy {
    guard let table = session.catalog.relation(old.table) else { return old }
    func followed(condition: PolicyCondition) -> PolicyCondition {
      guard let syntax = try? SQLText.expression(condition.text, for: session) else {
        return condition
      }
      let now = self.followed(syntax, DefinitionContext(table: table, condition))
      return now == syntax ? condition : (try? session.policies.condition(now, table)) ?? condition
    }
    var new = old
    (new.filter, new.check) = (
      old.filter.map(followed(condition:)), old.check.map(followed(condition:))
    )
    return new
  }
}

extension ObjectAddress {
  /// The name by which expressions and queries refer to an object of a kind, if they can.
  func nameInDefinitions(_ kind: ObjectKind) -> String? {
    switch self {
    case .name(let name): [.index, .database, .role].contains(kind) ? nil : name.name.text
    case .function(let signature): signature.name.name.text
    case .type(let type): type.name.name.text
    case .column(_, let column): column.text
    default: nil
    }
  }
}
