import EngineAPI
import SQLSyntax

/// Runs CREATE RULE and DROP RULE. A rule is stored as a trigger; see ``RuleDefinition``.
struct RuleCommands {
  let session: SQLSession

  func createRule(_ statement: CreateRuleStatement) throws(EngineError) -> Outcome {
    var relation = try session.names.relation(named: statement.table)
    guard relation.kind == .table || relation.kind == .view else {
      throw .sql(
        .wrongObjectType, "relation \"\(relation.name)\" cannot have rules",
        at: statement.table.span)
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
        .duplicateObject, "rule \"\(name)\" for relation \"\(relation.name)\" already exists",
        at: statement.name.span)
    }
    try checkActions(of: statement)
    let isView = relation.kind == .view
    var trigger = Trigger(
      id: existing.map { relation.triggers[$0].id } ?? session.database.newObjectID(), name: name,
      timing: isView && statement.isInstead ? .insteadOf : statement.isInstead ? .before : .after,
      operations: [operation], isForEachRow: true, routine: 0)
    var resolver = DefinitionResolver(session)
    let context = DefinitionContext(triggerOn: relation)
    if let condition = statement.condition {
      let columns = try session.triggers.bindCondition(condition, relation).columns
      for id in columns where operation == (id < relation.columns.count ? .insert : .delete) {
        let row = operation == .insert ? "old" : "new"
        throw .sql(.undefinedTable, "invalid reference to FROM-clause entry for table \"\(row)\"")
      }
      trigger.condition = try resolver.resolved(condition, context)
    }
    trigger.rule = try RuleDefinition.text(
      of: statement.actions.map { (action) throws(EngineError) in
        try resolver.resolved(action, context)
      })
    trigger.dependencies = resolver.needs
    if operation != .update { try rejectAbsentRow(in: trigger, on: relation) }
    if let existing {
      relation.triggers[existing] = trigger
    } else {
      relation.triggers.append(trigger)
    }
    session.catalogEditor.put(.relation(relation))
    return session.tag("CREATE RULE")
  }

  /// An INSERT has no OLD, and a DELETE has no NEW.
  private func rejectAbsentRow(in rule: Trigger, on relation: Relation) throws(EngineError) {
    let compiled = try CompiledTrigger(rule, of: relation, session)
    let scope = RuleScope(compiled)
    for action in compiled.actions where action.isPlanned {
      let binder = Binder(session: session, parameterTypes: [scope.rowType, scope.rowType])
      (binder.variables, binder.lookup.readsRows) = (scope, false)
      let use: RuleRowUse
      do throws(EngineError) { use = RuleRowUse(try binder.bindStatement(action).plan) } catch {
        if error.sqlState == .lockNotAvailable
          || [.conflict, .interrupted].contains(error.category)
        {
          throw error
        }
        // The action may write to a view that gets its own rules later.
        continue
      }
      if rule.operations == [.insert], use.readsOld {
        throw .sql(.invalidObjectDefinition, "ON INSERT rule cannot use OLD")
      }
      if rule.operations == [.delete], use.readsNew {
        throw .sql(.invalidObjectDefinition, "ON DELETE rule cannot use NEW")
      }
    }
  }

  private func checkActions(of statement: CreateRuleStatement) throws(EngineError) {
    for case .notify in statement.actions where statement.condition != nil {
      throw .sql(
        .invalidObjectDefinition,
        "rules with WHERE conditions can only have SELECT, INSERT, UPDATE, or DELETE actions")
    }
  }

  func dropRules(_ statement: DropStatement) throws(EngineError) -> Outcome {
    for case .on(let name, let table) in statement.objects {
      guard case .relation(let relation)? = session.names.findRelation(table) else {
        guard statement.ifExists else { throw .undefinedTable(table.name.text, at: table.span) }
        session.notice("relation \"\(table.name.text)\" does not exist, skipping")
        continue
      }
      guard relation.triggers.contains(where: { $0.rule != nil && $0.name == name.text }) else {
        let message = "rule \"\(name.text)\" for relation \"\(relation.name)\" does not exist"
        guard statement.ifExists else { throw .sql(.undefinedObject, message, at: name.span) }
        session.notice(message + ", skipping")
        continue
      }
      session.catalogEditor.change(relation.id) {
        $0.triggers.removeAll { $0.rule != nil && $0.name == name.text }
      }
    }
    return session.tag("DROP RULE")
  }
}

extension Relation {
  /// - Parameter kind: a trigger or a rule, which have separate names.
  func requireUnusedName(_ new: String, for kind: ObjectKind) throws(EngineError) {
    guard triggers.contains(where: { $0.name == new && ($0.rule != nil) == (kind == .rule) }) else {
      return
    }
    throw .sql(
      .duplicateObject, "\(kind.rawValue) \"\(new)\" for relation \"\(name)\" already exists")
  }

  /// The index in ``triggers`` of a trigger or a rule.
  func position(of kind: ObjectKind, named name: Identifier) throws(EngineError) -> Int {
    let found = triggers.firstIndex { $0.name == name.text && ($0.rule != nil) == (kind == .rule) }
    if let found { return found }
    throw .sql(
      .undefinedObject,
      "\(kind.rawValue) \"\(name.text)\" for \(kind == .rule ? "relation" : "table") "
        + "\"\(self.name)\" does not exist", at: name.span)
  }
}
