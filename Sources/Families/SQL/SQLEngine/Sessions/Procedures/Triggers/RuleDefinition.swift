import EngineAPI
import SQLSyntax

/// CREATE RULE: statements that run instead of, or in addition to, another statement.
///
/// A rule is stored as a row-level trigger that runs its statements. This covers rules on views and
/// the common uses of rules on tables:
///
///     ON INSERT TO view DO INSTEAD …      INSTEAD OF trigger
///     ON DELETE TO table DO INSTEAD …     BEFORE trigger that skips the row
///     … DO ALSO …                         AFTER trigger
///
/// **Source:** PostgreSQL 15, manual, "Rules on INSERT, UPDATE, and DELETE". Differs: PostgreSQL
/// rewrites the statement, and runs the rule's actions once for all rows.
enum RuleDefinition {
  /// Generates the trigger function that runs a rule's statements.
  static func routine(of trigger: Trigger) throws(EngineError) -> Routine {
    var lines: [String] = []
    for action in try SQLParser.parse(trigger.rule ?? "").map(\.statement) {
      let text = try text(of: action.withoutReturning)
      lines.append(action.isQuery ? "PERFORM * FROM (\(text)) AS \"rule\";" : text + ";")
    }
    let row = trigger.operations.first == .delete ? "OLD" : "NEW"
    // Returning NULL from a BEFORE trigger makes the statement skip the row.
    let result = trigger.timing == .before ? "NULL" : row
    let source = "BEGIN \(lines.joined(separator: " ")) RETURN \(result); END"
    return Routine(
      id: trigger.id, schema: Catalog.systemSchema, name: trigger.name, kind: .function,
      parameters: [], result: SQLType(.trigger), language: .plpgsql,
      body: try RoutineBuilder.body(.plpgsql, source), source: source)
  }

  /// The stored text of the statements after DO; empty for NOTHING.
  static func text(of actions: [Statement]) throws(EngineError) -> String {
    var texts: [String] = []
    for action in actions { texts.append(try text(of: action)) }
    return texts.joined(separator: "; ")
  }

  private static func text(of action: Statement) throws(EngineError) -> String {
    guard let text = Deparser.text(action) else {
      throw .unsupported("this statement in a rule")
    }
    return text
  }
}

extension Statement {
  /// The statement without RETURNING, because the rule's trigger returns the row itself.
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

extension RoutineRunner: RoutineCaller {
  func routine(ofRule rule: Trigger) throws(EngineError) -> Routine {
    try RuleDefinition.routine(of: rule)
  }
}
