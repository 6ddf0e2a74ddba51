import EngineAPI
import SQLSyntax

/// The rules that one write applies, and the series of commands that they turn it into.
///
///     INSERT            the write itself ─► each action
///     UPDATE, DELETE    each action ─► the write itself
///
/// Each command sees the earlier ones, and has its own ``AfterTriggerQueue``. The write skips the
/// rows that an INSTEAD rule takes.
///
/// **Source:** PostgreSQL 15, `RewriteQuery`. **Differs:** an action is not joined with the write's
/// rows, but runs for each of them, within one command. An INSERT computes its rows only once.
final class RuleSet {
  /// OLD and NEW, as rows of the base relation.
  typealias Change = (old: [SQLValue]?, new: [SQLValue]?)
  /// See ``ModifyNode/RuleTarget``.
  typealias Target = (relation: ObjectID, columns: [any Evaluator]?)

  private struct Rule {
    let compiled: CompiledTrigger
    let relation: Relation
    let columns: [any Evaluator]?
    /// The generated columns that it reads. The write computes them only after its triggers.
    let generated: [(attribute: Int, value: any Evaluator)]

    var isInstead: Bool { compiled.definition.timing != .after }
  }

  private let rules: [Rule]
  private let operation: Trigger.Operation
  private let statement: ExecutionContext
  private var commandCount = 0
  /// If the write has no WHERE, the number of times that it runs. An action that reads neither OLD
  /// nor NEW then runs as often, because PostgreSQL does not join it with the written table.
  var unconditionalCallCount: Int?
  /// The row count of the last INSTEAD action that has the write's own kind.
  private(set) var affectedCount = 0
  /// The rows that an action's RETURNING has supplied, as rows of the relation.
  private(set) var returned: [(change: Int, row: [SQLValue])] = []

  init(_ targets: [Target], _ operation: Trigger.Operation, _ statement: ExecutionContext)
    throws(EngineError)
  {
    let session = statement.session
    var rules: [Rule] = []
    for target in targets {
      guard let relation = session.catalog.relation(target.relation) else { continue }
      let compiler = ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
      for rule in try session.writePlans.triggers(of: relation, session)
      where rule.isRule && rule.definition.operations == [operation] {
        var generated: [(attribute: Int, value: any Evaluator)] = []
        for (index, column) in relation.liveColumns where column.isGenerated {
          let address = ColumnAddress(relation: relation.id, attribute: index)
          guard rule.definition.dependencies.columns.contains(address),
            let value = column.defaultValue
          else { continue }
          generated.append((index, try compiler.compile(value.bound)))
        }
        rules.append(
          Rule(compiled: rule, relation: relation, columns: target.columns, generated: generated))
      }
    }
    (self.rules, self.operation, self.statement) = (rules, operation, statement)
  }

  /// Whether an unconditional INSTEAD rule leaves nothing of the write.
  var replacesWrite: Bool { rules.contains { $0.isInstead && $0.compiled.condition == nil } }

  /// Refuses the statements that PostgreSQL cannot rewrite.
  func validate(hasReturning: Bool) throws(EngineError) {
    let enclosing = statement.operatorState.enclosingRules
    if let rule = rules.first(where: { enclosing.contains($0.compiled.definition.id) }) {
      throw .sql(
        .invalidObjectDefinition,
        "infinite recursion detected in rules for relation \"\(rule.relation.name)\"")
    }
    let actions = rules.flatMap(\.compiled.actions)
    // An action with WITH runs row by row, so its commands would be interleaved.
    let hasWith =
      statement.afterTriggers.hasWritesInWith
      || !enclosing.isEmpty && !statement.operatorState.commonTables.isEmpty
    if hasWith, actions.count + (replacesWrite ? 0 : 1) > 1 {
      throw .sql(
        .featureNotSupported,
        "WITH cannot be used in a query that is rewritten by rules into multiple queries")
    }
    guard hasReturning, let rule = rules.first(where: \.isInstead),
      !replacesWrite || actions.count(where: \.hasReturning) != 1
    else { return }
    let word = operation.rawValue
    throw .sql(
      .featureNotSupported,
      "cannot perform \(word) RETURNING on relation \"\(rule.relation.name)\"",
      hint: "You need an unconditional ON \(word) DO INSTEAD rule with a RETURNING clause.")
  }

  /// Starts the next command. The first one is the statement itself.
  func nextCommand() -> ExecutionContext {
    commandCount += 1
    guard commandCount > 1, let transaction = statement.session.transaction else {
      return statement
    }
    transaction.commandID += 1
    let seen = statement.visibility
    let visibility = Visibility(
      manager: seen.manager, snapshot: seen.snapshot, transactionID: seen.transactionID,
      command: transaction.commandID)
    let context = ExecutionContext(
      session: statement.session, visibility: visibility, parameters: statement.parameters)
    context.operatorState.commonTables = statement.operatorState.commonTables
    return context
  }

  /// The context in which one call of a nested action takes part in a command.
  func context(of call: ExecutionContext, in command: ExecutionContext) -> ExecutionContext {
    if command === statement { return call }
    if call === statement { return command }
    let context = ExecutionContext(
      session: call.session, visibility: command.visibility, parameters: call.parameters)
    context.afterTriggers = command.afterTriggers
    return context
  }

  /// Whether an INSTEAD rule takes a row away from the write.
  func diverts(_ change: Change, _ context: ExecutionContext) throws(EngineError) -> Bool {
    for rule in rules where rule.isInstead {
      if try arguments(of: rule, change, context) != nil { return true }
    }
    return false
  }

  /// - Parameter read: gives the write's rows, as one command sees them.
  func runActions(
    wantsRows: Bool = false, _ read: (ExecutionContext) throws(EngineError) -> [Change]
  ) throws(EngineError) {
    for rule in rules {
      for action in rule.compiled.actions {
        if case .notify(let channel, let payload) = action {
          try notify(channel.text, payload ?? "")
          continue
        }
        let command = nextCommand()
        let changes = try read(command)
        do throws(EngineError) {
          let count = try run(wantsRows ? action : action.withoutReturning, rule, changes, command)
          if rule.isInstead, action.commandName == operation.rawValue { affectedCount = count }
        } catch {
          throw error.withoutPosition
        }
      }
    }
  }

  /// NOTIFY runs once, even if the write has no rows.
  private func notify(_ channel: String, _ payload: String) throws(EngineError) {
    let session = statement.session
    for query in try SQLParser.parse("SELECT pg_catalog.pg_notify($1, $2)") {
      let plan = try PreparedPlan(query.statement, session, parameterTypes: [.text, .text])
      _ = try plan.node.collect(
        plan.context([.text(channel), .text(payload)], session, statement.visibility))
    }
  }

  /// - Returns: the number of affected rows.
  private func run(
    _ action: Statement, _ rule: Rule, _ changes: [Change], _ command: ExecutionContext
  ) throws(EngineError) -> Int {
    var matches: [(change: Int, values: [SQLValue])] = []
    for (number, change) in changes.enumerated() {
      try command.checkInterrupt()
      if let values = try arguments(of: rule, change, command) { matches.append((number, values)) }
    }
    guard !matches.isEmpty || rule.compiled.condition == nil else { return 0 }
    let (plan, use) = try prepare(action, rule)
    for node in use.aggregations where matches.count != 1 {
      let calls = matches.map { plan.context($0.values, command.session, command.visibility) }
      if try hasSeparateGroups(node, calls) { continue }
      throw .unsupported("an aggregate over OLD or NEW for a write of \(matches.count) rows")
        .withHint("Replace the rule with a statement trigger that has a transition table.")
    }
    if let count = unconditionalCallCount, !use.readsOld, !use.readsNew,
      rule.compiled.condition == nil, !action.hasReturning || !matches.isEmpty
    {
      matches = Array(repeating: (0, [.null, .null]), count: count)
    }
    guard !matches.isEmpty else { return 0 }
    let enclosing = statement.operatorState.enclosingRules + [rule.compiled.definition.id]
    func call(_ values: [SQLValue]) -> ExecutionContext {
      let context = plan.context(values, command.session, command.visibility)
      context.afterTriggers = command.afterTriggers
      context.operatorState.enclosingRules = enclosing
      return context
    }
    func keep(_ rows: [[SQLValue]], of change: Int) throws(EngineError) {
      for row in rows { returned.append((change, try converted(row, of: plan, to: rule.relation))) }
    }
    if let nested = plan.node.rowOperator as? RowChanges, nested.hasRules {
      let calls = matches.map { call($0.values) }
      for (match, rows) in zip(matches, try nested.runWithRules(calls)) {
        try keep(rows, of: match.change)
      }
      return calls.reduce(0) { $0 + $1.affectedCount }
    }
    var count = 0
    try command.asOneWrite { () throws(EngineError) in
      for match in matches {
        try command.checkInterrupt()
        let context = call(match.values)
        let rows = try plan.node.collect(context)
        count += context.affectedCount
        if action.hasReturning { try keep((0..<rows.count).map { rows.row($0) }, of: match.change) }
      }
    }
    return count
  }

  /// Whether each group belongs to one written row, so that the action can run row by row.
  private func hasSeparateGroups(_ node: AggregateNode, _ calls: [ExecutionContext])
    throws(EngineError) -> Bool
  {
    guard !node.keys.isEmpty, node.sets == nil else { return false }
    let keys = node.keys.map(\.expression).filter {
      $0.columns.isEmpty && !$0.hasSubquery && !$0.isVolatile
    }
    guard !keys.isEmpty, !calls.isEmpty else { return calls.isEmpty }
    var columns: [ColumnVector] = []
    for key in keys {
      let evaluator = try ExpressionCompiler([], statement.session.plainPlanner()).compile(key)
      let values = try calls.map { (call) throws(EngineError) in try evaluator.value([], call) }
      columns.append(ColumnVector(values, type: key.type))
    }
    var groups = KeyTable(types: keys.map(\.type.comparedAs))
    _ = try groups.insert(columns, count: calls.count, statement.budget)
    return groups.count == calls.count
  }

  /// Plans an action with the privileges of the relation's owner.
  private func prepare(_ action: Statement, _ rule: Rule) throws(EngineError) -> (
    PreparedPlan, RuleRowUse
  ) {
    let session = statement.session
    let (outer, owner) = (
      session.security.ruleOwner, session.privileges.owner(of: rule.relation.id)
    )
    session.security.ruleOwner = owner
    defer { session.security.ruleOwner = outer }
    let scope = RuleScope(rule.compiled)
    let binder = Binder(session: session, parameterTypes: [scope.rowType, scope.rowType])
    binder.variables = scope
    let bound = try BoundStatement(action, binder)
    let plan = try PreparedPlan(bound, bound.planner(session))
    try plan.authorize(session)
    return (plan, RuleRowUse(bound.query.plan))
  }

  /// The values of OLD and NEW; nil if they fail the rule's condition.
  private func arguments(of rule: Rule, _ change: Change, _ context: ExecutionContext)
    throws(EngineError) -> [SQLValue]?
  {
    var (old, new) = change
    if let row = new {
      for item in rule.generated { new?[item.attribute] = try item.value.value(row, context) }
    }
    if let columns = rule.columns {
      if let row = old { old = try columns.values(row, context) }
      if let row = new { new = try columns.values(row, context) }
    }
    if let condition = rule.compiled.condition {
      let nulls = [SQLValue](repeating: .null, count: rule.relation.columns.count)
      guard try condition.isTrue((old ?? nulls) + (new ?? nulls), context) else { return nil }
    }
    return [rule.compiled.record(old), rule.compiled.record(new)]
  }

  private func converted(_ values: [SQLValue], of plan: PreparedPlan, to relation: Relation)
    throws(EngineError) -> [SQLValue]
  {
    let live = relation.liveColumns
    guard plan.columns.count == live.count else {
      let word = plan.columns.count < live.count ? "few" : "many"
      throw .sql(.invalidObjectDefinition, "RETURNING list has too \(word) entries")
    }
    var row = [SQLValue](repeating: .null, count: relation.columns.count)
    for (position, (index, column)) in live.enumerated() {
      row[index] = try statement.session.converter.converted(
        values[plan.outputPositions[position]], from: plan.columns[position].type, to: column.type)
    }
    return row
  }
}

/// How a bound action uses OLD and NEW.
struct RuleRowUse {
  private(set) var readsOld = false
  private(set) var readsNew = false
  /// The aggregations outside of subqueries that read them, and so may need all rows at once.
  private(set) var aggregations: [AggregateNode] = []

  init(_ action: LogicalPlan) {
    var pending = [action]
    while let plan = pending.popLast() {
      pending += plan.subplans
      let numbers = plan.expressions.flatMap(\.parameterNumbers)
      (readsOld, readsNew) = (readsOld || numbers.contains(1), readsNew || numbers.contains(2))
    }
    pending = [action]
    while let plan = pending.popLast() {
      pending += plan.inputs
      guard case .aggregate(let node) = plan else { continue }
      let numbers = node.calls.flatMap(\.expressions).flatMap(\.parameterNumbers)
      if !numbers.isEmpty { aggregations.append(node) }
    }
  }
}

/// Resolves OLD and NEW to the two parameters of a rule's action.
final class RuleScope: VariableScope {
  let conflict = VariableConflict.useColumn
  let rowType: SQLType
  private let rowFields: [TypeInfo.Field]

  init(_ rule: CompiledTrigger) { (rowType, rowFields) = (SQLType(rule.rowType), rule.fields) }

  func variable(_ name: String) -> BoundExpression? {
    ["old", "new"].firstIndex(of: name).map { .parameter($0 + 1, rowType) }
  }

  func variable(_ qualifiers: [String], _ name: String) throws(EngineError) -> BoundExpression? {
    nil
  }

  func fields(ofParameter number: Int) -> [TypeInfo.Field]? { rowFields }
}

extension Statement {
  fileprivate var hasReturning: Bool {
    switch self {
    case .insert(let insert): !insert.returning.isEmpty
    case .update(let update): !update.returning.isEmpty
    case .delete(let delete): !delete.returning.isEmpty
    default: false
    }
  }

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
