import Core
import SQLSyntax

/// CREATE RULE: statements that run in place of another, or beside it.
///
/// A rule is kept as a trigger that runs its statements for each row, which does what rules on
/// views and the usual ones on tables are made for:
///
///     ON INSERT TO view DO INSTEAD …      INSTEAD OF trigger
///     ON DELETE TO table DO INSTEAD …     BEFORE trigger that lets the row be
///     … DO ALSO …                         AFTER trigger
///
/// **Source:** PostgreSQL 15, manual, "Rules on INSERT, UPDATE, and DELETE". Differs: PostgreSQL
/// rewrites the statement, and runs the rule's once for all rows.
enum RuleDefinition {
  /// The function of a rule's trigger, which runs its statements.
  static func routine(of trigger: Trigger) throws(EngineError) -> Routine {
    var lines: [String] = []
    for action in try SQLParser.parse(trigger.rule ?? "").map(\.statement) {
      let text = try text(of: action)
      lines.append(action.isQuery ? "PERFORM * FROM (\(text)) AS \"rule\";" : text + ";")
    }
    let row = trigger.operations.first == .delete ? "OLD" : "NEW"
    // No row: the statement leaves this one as it is.
    let result = trigger.timing == .before ? "NULL" : row
    let source = "BEGIN \(lines.joined(separator: " ")) RETURN \(result); END"
    return Routine(
      id: trigger.id, schema: Catalog.systemSchema, name: trigger.name, kind: .function,
      parameters: [], result: SQLType(.trigger), language: .plpgsql,
      body: try RoutineBuilder.body(.plpgsql, source), source: source)
  }

  /// The statements behind DO, as they are kept; none for NOTHING.
  static func text(of actions: [Statement]) throws(EngineError) -> String {
    var texts: [String] = []
    for action in actions { texts.append(try text(of: action)) }
    return texts.joined(separator: "; ")
  }

  private static func text(of action: Statement) throws(EngineError) -> String {
    guard let text = Deparser.text(action.withoutReturning) else {
      throw .unsupported("this statement in a rule")
    }
    return text
  }
}

extension Statement {
  /// What a rule gives back is the row itself.
  fileprivate var withoutReturning: Statement {
    switch self {
    case .insert(var insert):
      insert.returning = []
      return .insert(insert)
    case .update(var update):
      update.returning = []
      return .update(update)
    case .delete(var delete):
      delete.returning = []
      return .delete(delete)
    default: return self
    }
  }
}

extension SQLSession {
  func createRule(_ statement: CreateRuleStatement) throws(EngineError) -> Outcome {
    var relation = try relation(named: statement.table)
    guard relation.kind == .table || relation.kind == .view else {
      throw .sql(
        "42809", "relation \"\(relation.name)\" cannot have rules", at: statement.table.span)
    }
    let operation: Trigger.Operation
    switch statement.event {
    case .insert: operation = .insert
    case .update: operation = .update
    case .delete: operation = .delete
    case .select: throw .unsupported("a rule ON SELECT, which is a view", at: statement.name.span)
    }
    let name = statement.name.text
    let existing = relation.triggers.firstIndex { $0.rule != nil && $0.name == name }
    if existing != nil, !statement.orReplace {
      throw .sql(
        "42710", "rule \"\(name)\" for relation \"\(relation.name)\" already exists",
        at: statement.name.span)
    }
    let isView = relation.kind == .view
    var trigger = Trigger(
      id: existing.map { relation.triggers[$0].id } ?? database.newObjectID(), name: name,
      timing: isView && statement.isInstead ? .insteadOf : statement.isInstead ? .before : .after,
      operations: [operation], isForEachRow: true, routine: 0)
    if let condition = statement.condition {
      _ = try bindTriggerCondition(condition, relation)
      trigger.condition = condition
    }
    trigger.rule = try RuleDefinition.text(of: statement.actions)
    _ = try RuleDefinition.routine(of: trigger)
    if let existing {
      relation.triggers[existing] = trigger
    } else {
      relation.triggers.append(trigger)
    }
    put(.relation(relation))
    return tag("CREATE RULE")
  }

  func dropRules(_ statement: DropStatement) throws(EngineError) -> Outcome {
    for case .on(let name, let table) in statement.objects {
      guard case .relation(let relation)? = findRelation(table) else {
        guard statement.ifExists else { throw .undefinedTable(table.name.text, at: table.span) }
        notices.append("relation \"\(table.name.text)\" does not exist, skipping")
        continue
      }
      guard relation.triggers.contains(where: { $0.rule != nil && $0.name == name.text }) else {
        let message = "rule \"\(name.text)\" for relation \"\(relation.name)\" does not exist"
        guard statement.ifExists else { throw .sql("42704", message, at: name.span) }
        notices.append(message + ", skipping")
        continue
      }
      change(relation.id) { $0.triggers.removeAll { $0.rule != nil && $0.name == name.text } }
    }
    return tag("DROP RULE")
  }
}
