import EngineAPI
import SQLSyntax

/// Runs CREATE TRIGGER and DROP TRIGGER.
struct TriggerCommands {
  let session: SQLSession

  func createTrigger(_ statement: CreateTriggerStatement) throws(EngineError) -> Outcome {
    var relation = try session.names.relation(named: statement.table)
    try checkKind(statement, relation)
    let name = statement.name.text
    let existing = relation.triggers.firstIndex { $0.name == name }
    if existing != nil, !statement.orReplace {
      throw .sql(
        .duplicateObject, "trigger \"\(name)\" for relation \"\(relation.name)\" already exists",
        at: statement.name.span)
    }
    var trigger = Trigger(
      id: existing.map { relation.triggers[$0].id } ?? session.database.newObjectID(), name: name,
      timing: statement.timing.kind, operations: [], isForEachRow: statement.forEachRow,
      routine: try triggerRoutine(statement))
    try apply(statement, to: &trigger, relation)
    if let index = existing {
      dropClones(of: [relation.triggers[index]], below: relation.id)
      relation.triggers[index] = trigger
    } else {
      relation.triggers.append(trigger)
    }
    session.catalogEditor.put(.relation(relation))
    if relation.isPartitioned, trigger.isForEachRow {
      for child in session.catalog.children(of: relation.id) {
        try session.partitions.cloneDefinitions(child, from: relation.id, indexes: [], newKeys: [])
      }
    }
    return session.tag("CREATE TRIGGER")
  }

  private func checkKind(_ statement: CreateTriggerStatement, _ relation: Relation)
    throws(EngineError)
  {
    let span = statement.table.span
    switch relation.kind {
    case .table:
      if statement.timing == .insteadOf {
        throw .sql(
          .wrongObjectType, "\"\(relation.name)\" is a table", at: span,
          detail: "Tables cannot have INSTEAD OF triggers.")
      }
    case .view:
      if statement.timing != .insteadOf, statement.forEachRow {
        throw .sql(
          .wrongObjectType, "\"\(relation.name)\" is a view", at: span,
          detail: "Views cannot have row-level BEFORE or AFTER triggers.")
      }
      if statement.events.contains(.truncate) {
        throw .sql(
          .wrongObjectType, "\"\(relation.name)\" is a view", at: span,
          detail: "Views cannot have TRUNCATE triggers.")
      }
    default:
      throw .sql(.wrongObjectType, "relation \"\(relation.name)\" cannot have triggers", at: span)
    }
    if statement.timing == .insteadOf { try checkInstead(statement) }
    if statement.forEachRow, statement.events.contains(.truncate) {
      throw .sql(.featureNotSupported, "TRUNCATE FOR EACH ROW triggers are not supported")
    }
  }

  private func checkInstead(_ statement: CreateTriggerStatement) throws(EngineError) {
    guard statement.forEachRow else {
      throw .sql(
        .featureNotSupported, "INSTEAD OF triggers must be FOR EACH ROW", at: statement.name.span)
    }
    if let condition = statement.condition {
      throw .sql(
        .featureNotSupported, "INSTEAD OF triggers cannot have WHEN conditions", at: condition.span)
    }
    for case .update(let columns) in statement.events where !columns.isEmpty {
      throw .sql(
        .featureNotSupported, "INSTEAD OF triggers cannot have column lists", at: columns[0].span)
    }
  }

  private func triggerRoutine(_ statement: CreateTriggerStatement) throws(EngineError) -> ObjectID {
    let signature = FunctionSignature(name: statement.function, parameters: [])
    guard let routine = try session.routineCommands.findRoutine(signature, .function) else {
      throw session.routineCommands.missingRoutine(signature, .function)
    }
    try session.privileges.require(.execute, on: .routine(routine))
    guard routine.result.id == .trigger else {
      throw .sql(.invalidObjectDefinition, "function \(routine.name) must return type trigger")
    }
    return routine.id
  }

  private func apply(
    _ statement: CreateTriggerStatement, to trigger: inout Trigger, _ relation: Relation
  ) throws(EngineError) {
    for event in statement.events {
      switch event {
      case .insert: trigger.operations.append(.insert)
      case .delete: trigger.operations.append(.delete)
      case .truncate: trigger.operations.append(.truncate)
      case .update(let columns):
        trigger.operations.append(.update)
        for column in columns {
          let index = try relation.existingAttribute(column)
          if trigger.columns.contains(index) {
            throw .sql(
              .duplicateColumn, "column \"\(column.text)\" specified more than once",
              at: column.span)
          }
          trigger.columns.append(index)
        }
      }
    }
    trigger.arguments = statement.arguments
    trigger.isConstraint = statement.isConstraint
    if let other = statement.referencedTable {
      trigger.referencedTable = try session.names.relation(named: other).id
    }
    trigger.isDeferrable =
      statement.constraintTiming.isDeferrable
      ?? (statement.constraintTiming.isInitiallyDeferred == true)
    trigger.isInitiallyDeferred = statement.constraintTiming.isInitiallyDeferred ?? false
    if let condition = statement.condition {
      try check(condition, of: trigger, relation)
      var resolver = DefinitionResolver(session)
      trigger.condition = try resolver.resolved(condition, DefinitionContext(triggerOn: relation))
      trigger.dependencies = resolver.needs
    }
    try applyTransitions(statement, to: &trigger)
  }

  private func check(_ condition: Expression, of trigger: Trigger, _ relation: Relation)
    throws(EngineError)
  {
    let bound = try session.triggers.bindCondition(condition, relation)
    if bound.hasSubquery {
      throw .sql(
        .featureNotSupported, "cannot use subquery in trigger WHEN condition", at: condition.span)
    }
    let count = relation.columns.count
    let usesOld = bound.columns.contains { $0 < count }
    let usesNew = bound.columns.contains { $0 >= count }
    if !trigger.isForEachRow, usesOld || usesNew {
      throw .sql(
        .invalidObjectDefinition,
        "statement trigger's WHEN condition cannot reference column values", at: condition.span)
    }
    if usesOld, trigger.operations.contains(.insert) {
      throw .sql(
        .invalidObjectDefinition, "INSERT trigger's WHEN condition cannot reference OLD values",
        at: condition.span)
    }
    if usesNew, trigger.operations.contains(.delete) {
      throw .sql(
        .invalidObjectDefinition, "DELETE trigger's WHEN condition cannot reference NEW values",
        at: condition.span)
    }
    let generated = relation.liveColumns.filter { $0.column.defaultValue?.isGenerated == true }
    if trigger.timing == .before,
      generated.contains(where: { bound.columns.contains(count + $0.index) })
    {
      throw .sql(
        .invalidObjectDefinition,
        "BEFORE trigger's WHEN condition cannot reference NEW generated columns",
        at: condition.span)
    }
  }

  private func applyTransitions(
    _ statement: CreateTriggerStatement, to trigger: inout Trigger
  ) throws(EngineError) {
    for transition in statement.transitions {
      guard transition.isTable else {
        throw .sql(
          .featureNotSupported, "ROW variable naming in the REFERENCING clause is not supported"
        )
        .withHint("Use OLD TABLE or NEW TABLE for naming transition tables.")
      }
      guard trigger.timing == .after else {
        throw .sql(
          .invalidObjectDefinition,
          "transition table name can only be specified for an AFTER trigger")
      }
      if trigger.operations.contains(.truncate) {
        throw .sql(
          .invalidObjectDefinition, "TRUNCATE triggers with transition tables are not supported")
      }
      if trigger.operations.count > 1 {
        throw .sql(
          .featureNotSupported,
          "transition tables cannot be specified for triggers with more than one event")
      }
      if !trigger.columns.isEmpty {
        throw .sql(
          .featureNotSupported,
          "transition tables cannot be specified for triggers with column lists")
      }
      if transition.isNew {
        guard !trigger.operations.contains(.delete) else {
          throw .sql(
            .invalidObjectDefinition,
            "NEW TABLE can only be specified for an INSERT or UPDATE trigger")
        }
        trigger.newTable = transition.name.text
      } else {
        guard !trigger.operations.contains(.insert) else {
          throw .sql(
            .invalidObjectDefinition,
            "OLD TABLE can only be specified for a DELETE or UPDATE trigger")
        }
        trigger.oldTable = transition.name.text
      }
    }
    if trigger.newTable != nil, trigger.newTable == trigger.oldTable {
      throw .sql(.invalidObjectDefinition, "OLD TABLE name and NEW TABLE name cannot be the same")
    }
  }

  func dropTriggers(_ statement: DropStatement) throws(EngineError) -> Outcome {
    for case .on(let name, let table) in statement.objects {
      guard case .relation(var relation)? = session.names.findRelation(table) else {
        guard statement.ifExists else { throw missingRelation(table) }
        session.notice("relation \"\(table.name.text)\" does not exist, skipping")
        continue
      }
      guard let index = relation.triggers.firstIndex(where: { $0.name == name.text }) else {
        guard statement.ifExists else {
          throw .sql(
            .undefinedObject,
            "trigger \"\(name.text)\" for table \"\(relation.name)\" does not exist",
            at: name.span)
        }
        session.notice(
          "trigger \"\(name.text)\" for relation \"\(relation.name)\" does not exist, skipping")
        continue
      }
      if relation.triggers[index].parent != nil {
        throw .sql(
          .dependentObjectsStillExist,
          "cannot drop trigger \(name.text) on table \(relation.name) because trigger "
            + "\(name.text) on table \(parentName(relation)) requires it",
          hint: "You can drop trigger \(name.text) on table \(parentName(relation)) instead.")
      }
      let trigger = relation.triggers.remove(at: index)
      if relation.isPartitioned, trigger.isForEachRow {
        try session.lockHierarchy(of: relation.id, .accessExclusive)
      }
      session.catalogEditor.put(.relation(relation))
      dropClones(of: [trigger], below: relation.id)
    }
    return session.tag("DROP TRIGGER")
  }

  private func parentName(_ relation: Relation) -> String {
    relation.parents.first.flatMap { session.catalog.relation($0)?.name } ?? ""
  }

  /// Recursively drops the clones of triggers from the partitions of a table.
  func dropClones(of triggers: [Trigger], below id: ObjectID) {
    func isClone(_ other: Trigger) -> Bool { triggers.contains { $0.id == other.parent } }
    for child in session.catalog.children(of: id) {
      let clones = session.catalog.relation(child)?.triggers.filter(isClone) ?? []
      guard !clones.isEmpty else { continue }
      session.catalogEditor.change(child) { $0.triggers.removeAll(where: isClone) }
      dropClones(of: clones, below: child)
    }
  }

  private func missingRelation(_ name: QualifiedName) -> EngineError {
    .undefinedTable(name.name.text, at: name.span)
  }
}

extension TableAlteration {
  /// Applies ENABLE TRIGGER or DISABLE TRIGGER.
  func setTriggers(
    _ scope: AlterTableAction.TriggerScope, _ state: AlterTableAction.TriggerState
  ) throws(EngineError) {
    let new = Trigger.State(state)
    if case .named(let name) = scope {
      builder.relation.triggers[try builder.relation.position(of: .trigger, named: name)].state =
        new
      return
    }
    if case .all = scope {
      try requireReferenceTriggers()
      builder.relation.skipsForeignKeyChecks = new == .disabled || new == .replica
    }
    for (index, trigger) in builder.relation.triggers.enumerated() where trigger.rule == nil {
      builder.relation.triggers[index].state = new
    }
  }

  /// Requires a superuser if the table has foreign keys, which PostgreSQL enforces with system
  /// triggers.
  private func requireReferenceTriggers() throws(EngineError) {
    guard !session.roles.isSuperuser else { return }
    func refuse(_ letter: String, _ constraint: Constraint) -> EngineError {
      .sql(
        .insufficientPrivilege,
        "permission denied: \"RI_ConstraintTrigger_\(letter)_\(constraint.id)\" is a system trigger"
      )
    }
    for id in session.catalog.referrers(of: before.id).sorted() {
      for constraint in session.catalog.relation(id)?.constraints ?? [] {
        if case .foreignKey(let key) = constraint.kind, key.target == before.id {
          throw refuse("a", constraint)
        }
      }
    }
    for constraint in before.constraints {
      if case .foreignKey = constraint.kind { throw refuse("c", constraint) }
    }
  }
}

extension CreateTriggerStatement.Timing {
  fileprivate var kind: Trigger.Timing {
    switch self {
    case .before: .before
    case .after: .after
    case .insteadOf: .insteadOf
    }
  }
}
