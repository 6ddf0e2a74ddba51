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
/// **Source:** PostgreSQL 15, `RewriteQuery`. **Differs:** an action is joined with the write's
/// rows only if its result depends on that. Otherwise it runs for each of them, within one command.
/// An INSERT computes its rows only once, and is refused if that would matter for a volatile value.
final class RuleSet {
  /// OLD and NEW, as rows of the base relation.
  typealias Change = (old: [SQLValue]?, new: [SQLValue]?)
  /// See ``ModifyNode/RuleTarget``.
  typealias Target = (
    relation: ObjectID, columns: [any Evaluator]?, isFiltered: Bool, volatileAttributes: [Int]
  )
  /// The rows of a SELECT action.
  typealias QueryResult = (columns: [PlanColumn], rows: [[SQLValue]])
  /// Counts the rows of the write's WHERE clause without its target, as one command sees them.
  /// Returns nil if the clause reads the target.
  typealias UnjoinedCount = (ExecutionContext) throws(EngineError) -> Int?
  /// One run of an action. `change` is the index of its written row, if it has exactly one.
  private typealias Call = (change: Int?, values: RuleScope.Arguments)

  private struct Rule {
    let compiled: CompiledTrigger
    let relation: Relation
    let columns: [any Evaluator]?
    let isFiltered: Bool
    /// The generated columns that it reads. The write computes them only after its triggers.
    let generated: [(attribute: Int, value: any Evaluator)]
    /// The columns of NEW that it reads and that have a volatile value.
    let volatileAttributes: [Int]

    var isInstead: Bool { compiled.definition.timing != .after }
  }

  private let rules: [Rule]
  private let operation: Trigger.Operation
  private let statement: ExecutionContext
  private var commandCount = 0
  /// Whether RETURNING reads FROM or USING, so that each returned row needs its written row.
  var needsSourceRows = false
  /// The row count of the last INSTEAD action that has the write's own kind.
  private(set) var affectedCount = 0
  /// The rows that an action's RETURNING has supplied, as rows of the relation.
  private(set) var returned: [(change: Int?, row: [SQLValue])] = []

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
          Rule(
            compiled: rule, relation: relation, columns: target.columns,
            isFiltered: target.isFiltered, generated: generated,
            volatileAttributes: target.volatileAttributes.filter {
              let address = ColumnAddress(relation: relation.id, attribute: $0)
              return rule.definition.dependencies.columns.contains(address)
            }))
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
    try refuseRepeatedValues()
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

  /// PostgreSQL substitutes the INSERT's expressions for NEW, so each command evaluates them again.
  private func refuseRepeatedValues() throws(EngineError) {
    for rule in rules {
      for attribute in rule.volatileAttributes {
        let readers = rules.filter { $0.volatileAttributes.contains(attribute) }
        guard !replacesWrite || readers.flatMap(\.compiled.actions).count > 1 else { continue }
        throw .sql(
          .featureNotSupported,
          "rule \"\(rule.compiled.definition.name)\" reads the volatile value of "
            + "NEW.\(rule.relation.columns[attribute].name), which is not supported",
          hint: "Use a trigger, which sees the inserted value.",
          detail: "PostgreSQL would evaluate it again, and the rule would get another value.")
      }
    }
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
    context.operatorState.shared = ExecutionContext.OperatorState()
    return context
  }

  /// The context in which one call of a nested action takes part in a command.
  func context(of call: ExecutionContext, in command: ExecutionContext) -> ExecutionContext {
    if command === statement { return call }
    if call === statement { return command }
    let context = ExecutionContext(
      session: call.session, visibility: command.visibility, parameters: call.parameters)
    context.afterTriggers = command.afterTriggers
    context.operatorState.shared = command.operatorState.shared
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
    wantsRows: Bool = false, unjoinedCount: UnjoinedCount,
    _ read: (ExecutionContext) throws(EngineError) -> [Change]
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
          let action = wantsRows ? action : action.withoutReturning
          let (plan, calls) = try plan(action, rule, changes, command, unjoinedCount)
          let count = try run(plan, rule, calls, command)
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

  /// Plans an action for the write's rows, and lists the runs of that plan.
  private func plan(
    _ action: Statement, _ rule: Rule, _ changes: [Change], _ command: ExecutionContext,
    _ unjoinedCount: UnjoinedCount
  ) throws(EngineError) -> (PreparedPlan, [Call]) {
    let session = statement.session
    var calls: [Call] = []
    for (number, change) in changes.enumerated() {
      try command.checkInterrupt()
      if let values = try arguments(of: rule, change, command) { calls.append((number, values)) }
    }
    var use = RuleRowUse(.single)
    var bound = try bind(action, rule, RuleScope(rule.compiled)) {
      use = RuleRowUse($0, select: action.topSelect) { name in
        guard case .relation(let relation)? = session.names.findRelation(name) else { return false }
        return relation.kind == .view
      }
      return $0
    }
    // PostgreSQL joins an action with the target only if the rule or the WHERE clause reads it.
    if !use.readsOld, !use.readsNew, !rule.isFiltered, try !conditionReadsRow(rule),
      let count = try unjoinedCount(command)
    {
      let values = try arguments(of: rule, (nil, nil), command)
      calls = values.map { Array(repeating: (nil, $0), count: count) } ?? []
    }
    let once: [Call] = [(nil, [.null, .null])]
    if calls.count != 1, use.combinesRows || use.hasSharedEffects && !calls.isEmpty {
      let canJoin = use.combinesRows || !needsSourceRows || !action.hasReturning
      if canJoin, let joined = try bindJoined(action, rule, calls) {
        (bound, calls) = (joined, once)
      } else if use.hasSharedEffects, !calls.isEmpty {
        let parts = SharedRuleParts(of: action)
        bound = try bind(action, rule, RuleScope(rule.compiled), sharing: parts) { $0 }
      }
    }
    if calls.isEmpty {
      (bound, calls) = (try bind(action, rule, RuleScope(rule.compiled), \.withoutInputRows), once)
    }
    let plan = try asOwner(of: rule) { () throws(EngineError) in
      let plan = try PreparedPlan(bound, bound.planner(session))
      try plan.authorize(session)
      return plan
    }
    return (plan, calls)
  }

  private func conditionReadsRow(_ rule: Rule) throws(EngineError) -> Bool {
    guard let condition = rule.compiled.definition.condition else { return false }
    let compiler = TriggerCompiler(session: statement.session)
    return try !compiler.bindCondition(condition, rule.relation).columns.isEmpty
  }

  /// Binds an action as one statement over all written rows.
  /// - Returns: nil if the action cannot have a FROM clause, or has a meaning only row by row: it
  ///   reads OLD or NEW in WITH or LIMIT, or beside an aggregate without grouping it. PostgreSQL
  ///   would not have created the latter.
  private func bindJoined(_ action: Statement, _ rule: Rule, _ calls: [Call]) throws(EngineError)
    -> BoundStatement?
  {
    guard let joined = action.joiningWrittenRows else { return nil }
    let scope = RuleScope(rule.compiled, rows: calls.map(\.values))
    do throws(EngineError) {
      let bound = try bind(joined, rule, scope) { $0 }
      return scope.readsParameters ? nil : bound
    } catch {
      guard error.sqlState == .groupingError else { throw error }
      return nil
    }
  }

  private func bind(
    _ action: Statement, _ rule: Rule, _ scope: RuleScope, sharing parts: SharedRuleParts? = nil,
    _ shaping: @escaping (LogicalPlan) -> LogicalPlan
  ) throws(EngineError) -> BoundStatement {
    try asOwner(of: rule) { () throws(EngineError) in
      let binder = Binder(
        session: statement.session, parameterTypes: [scope.rowType, scope.rowType])
      (binder.variables, binder.sharedRuleParts) = (scope, parts)
      return try BoundStatement(action, binder) { query, _ in
        BoundQuery(plan: shaping(query.plan), columns: query.columns, source: query.source)
      }
    }
  }

  /// An action has the privileges of the relation's owner.
  private func asOwner<T>(of rule: Rule, _ work: () throws(EngineError) -> T) throws(EngineError)
    -> T
  {
    let session = statement.session
    let (outer, owner) = (
      session.security.ruleOwner, session.privileges.owner(of: rule.relation.id)
    )
    session.security.ruleOwner = owner
    defer { session.security.ruleOwner = outer }
    return try work()
  }

  /// - Returns: the number of affected rows.
  private func run(
    _ plan: PreparedPlan, _ rule: Rule, _ calls: [Call], _ command: ExecutionContext
  ) throws(EngineError) -> Int {
    let enclosing = statement.operatorState.enclosingRules + [rule.compiled.definition.id]
    let shared = ExecutionContext.OperatorState()
    func context(_ call: Call) -> ExecutionContext {
      let context = plan.context(call.values, command.session, command.visibility)
      context.afterTriggers = command.afterTriggers
      context.operatorState.enclosingRules = enclosing
      context.operatorState.shared = shared
      return context
    }
    func keep(_ rows: [[SQLValue]], of change: Int?) throws(EngineError) {
      for row in rows { returned.append((change, try converted(row, of: plan, to: rule.relation))) }
    }
    if let nested = plan.node.rowOperator as? RowChanges, nested.hasRules {
      let contexts = calls.map(context)
      for (call, rows) in zip(calls, try nested.runWithRules(contexts)) {
        try keep(rows, of: call.change)
      }
      statement.ruleResults += contexts[0].ruleResults
      return contexts.reduce(0) { $0 + $1.affectedCount }
    }
    var (count, selected) = (0, [[SQLValue]]())
    try command.asOneWrite { () throws(EngineError) in
      for call in calls {
        try command.checkInterrupt()
        let context = context(call)
        let batch = try plan.node.collect(context)
        let rows = (0..<batch.count).map { batch.row($0) }
        count += context.affectedCount
        if plan.isQuery { selected += rows.map { row in plan.outputPositions.map { row[$0] } } }
        if plan.statement.hasReturning { try keep(rows, of: call.change) }
      }
    }
    if plan.isQuery { statement.ruleResults.append((plan.columns, selected)) }
    return count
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

extension Statement {
  var hasReturning: Bool {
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
