import EngineAPI
import SQLSyntax

/// Dispatches each kind of statement to the type that runs it.
extension SQLSession {
  func perform(_ statement: Statement, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    try refuseIfReadOnly(statement)
    if replication != nil { try refuseOnStandby(statement) }
    try gateway?.prepare(for: statement)
    guard statement.isDefinition else { return try dispatch(statement, values) }
    return try define { () throws(EngineError) in
      let first = transaction?.catalogChanges.count ?? 0
      let outcome = try dispatch(statement, values)
      try DefinitionLimits(session: self).check(statement, changesFrom: first)
      return outcome
    }
  }

  private func dispatch(_ statement: Statement, _ values: [SQLValue]) throws(EngineError) -> Outcome
  {
    try OwnershipCheck(session: self).requireOwnership(for: statement)
    try resolving { () throws(EngineError) in
      try StatementLocks(session: self).takeLocks(for: statement)
    }
    switch statement {
    case .query(let query) where query.intoClause != nil:
      return try tables.selectInto(query, values)
    case .update(let update):
      guard let special = CatalogUpdate(update) else { return try performPlan(statement, values) }
      return try special.run(values, self)
    case .query, .insert, .delete, .merge: return try performPlan(statement, values)
    case .call(let call): return try routineCommands.callProcedure(call, values)
    case .doBlock(let statement): return try routineCommands.performBlock(statement)
    case .copy(let statement): return try CopyCommand(session: self).copy(statement)
    case .set(let statement): return try settingCommands.set(statement)
    case .show(let statement): return try settingCommands.show(statement)
    case .lock: return tag("LOCK TABLE")
    case .setConstraints(let statement): return try setConstraints(statement)
    case .reset(let statement): return try settingCommands.reset(statement)
    case .prepare(let statement): return try prepared.prepare(statement)
    case .execute(let statement): return try prepared.execute(statement)
    case .deallocate(let name): return try prepared.deallocate(name)
    case .explain(let statement):
      return try engine.inspector.explain(statement, values, self)
    case .declareCursor(let statement): return try cursors.declare(statement, values)
    case .fetch(let statement): return try cursors.fetch(statement)
    case .closeCursor(let name): return try cursors.close(name)
    case .discard(let target): return try discard(target)
    case .listen(let channel): return notifications.listen(channel)
    case .unlisten(let channel): return notifications.unlisten(channel)
    case .notify(let channel, let payload):
      try notifications.notify(channel.text, payload: payload ?? "")
      return tag("NOTIFY")
    default: return try performDefinition(statement, values)
    }
  }

  private func performDefinition(_ statement: Statement, _ values: [SQLValue]) throws(EngineError)
    -> Outcome
  {
    switch statement {
    case .createTable(let statement): return try tables.createTable(statement)
    case .createTableAs(let statement): return try tables.createTableAs(statement, values)
    case .createView(let statement): return try views.createView(statement)
    case .createIndex(let statement): return try indexes.createIndex(statement)
    case .createSequence(let statement): return try sequenceCommands.createSequence(statement)
    case .createSchema(let statement): return try schemas.createSchema(statement, values)
    case .createType(let statement): return try types.createType(statement)
    case .createDomain(let statement): return try domains.createDomain(statement)
    case .createExtension(let statement): return try extensions.createExtension(statement)
    case .createFunction(let statement): return try routineCommands.createFunction(statement)
    case .alterFunction(let statement): return try routineCommands.alterFunction(statement)
    case .createTrigger(let statement): return try triggerCommands.createTrigger(statement)
    case .drop(let statement): return try performDrop(statement)
    case .alterTable(let statement): return try alterTable.alter(statement)
    case .alterSequence(let statement): return try sequenceCommands.alter(statement)
    case .alterDomain(let statement): return try domains.alter(statement)
    case .alterEnum(let statement): return try types.alter(statement)
    case .rename(let statement): return try renamer.rename(statement)
    case .setSchema(let statement): return try renamer.setSchema(statement)
    case .setOwner(let statement): return try owners.setOwner(statement)
    case .truncate(let statement): return try TruncateCommand(session: self).truncate(statement)
    case .refresh(let statement): return try tables.refresh(statement)
    case .comment(let statement): return try CommentCommand(session: self).comment(statement)
    case .createLanguage(let statement): return try createLanguage(statement)
    case .createRule(let statement): return try rules.createRule(statement)
    case .createCast(let statement): return try casts.createCast(statement)
    case .createStatistics(let statement): return try statisticsObjects.create(statement)
    case .alterStatistics(let name, let ifExists, let target):
      return try statisticsObjects.setTarget(target, of: name, ifExists: ifExists)
    case .publication(let statement): return try publications.run(statement)
    case .searchMapping(let statement): return try textSearch.alter(statement)
    case .define(let statement) where statement.kind == .aggregate:
      return try AggregateCommands(session: self).createAggregate(statement)
    case .define(let statement) where statement.kind == .collation:
      return try collationCommands.create(statement)
    case .define(let statement) where statement.kind.isOfTextSearch:
      return try textSearch.createSearchObject(statement)
    default: return try performAccess(statement)
    }
  }

  /// Runs the statements for roles, privileges and databases.
  private func performAccess(_ statement: Statement) throws(EngineError) -> Outcome {
    switch statement {
    case .createRole(let statement): return try roleCommands.createRole(statement)
    case .alterRole(let statement): return try roleCommands.alterRole(statement)
    case .grant(let statement): return try grants.grant(statement)
    case .grantRole(let statement): return try roleCommands.grantRole(statement)
    case .defaultPrivileges(let statement):
      return try DefaultPrivilegeCommands(session: self).alter(statement)
    case .reassignOwned(let roles, let role): return try owners.reassignOwned(from: roles, to: role)
    case .dropOwned(let roles, let behavior): return try owners.dropOwned(by: roles, behavior)
    case .policy(let statement): return try policies.policy(statement)
    case .createDatabase(let statement): return try databases.createDatabase(statement)
    case .alterDatabase(let statement) where statement.set != nil || statement.reset != nil:
      return try StoredSettingCommands(session: self).alterDatabase(statement)
    case .alterDatabase(let statement): return try databases.alterDatabase(statement)
    default: return try performMaintenance(statement)
    }
  }

  private func createLanguage(_ statement: CreateLanguageStatement) throws(EngineError) -> Outcome {
    guard ["plpgsql", "sql"].contains(statement.name.text) else {
      throw .unsupported("LANGUAGE \(statement.name.text)", at: statement.name.span)
    }
    guard statement.orReplace else {
      throw .sql(
        .duplicateObject, "language \"\(statement.name.text)\" already exists",
        at: statement.name.span)
    }
    return tag("CREATE LANGUAGE")
  }

  private func performDrop(_ written: DropStatement) throws(EngineError) -> Outcome {
    let statement = skippingMissingTypes(in: written)
    return switch statement.kind {
    case .trigger: try triggerCommands.dropTriggers(statement)
    case let kind where kind.isRoutine: try routineCommands.dropRoutines(statement)
    case .policy: try policies.dropPolicies(statement)
    case .rule: try rules.dropRules(statement)
    case .database: try databases.dropDatabase(statement)
    case let kind where kind.entryKind != nil: try namedEntries.drop(statement)
    case .collation: try collationCommands.drop(statement)
    case .cast: try casts.dropCasts(statement)
    case .role, .user, .group: try roleCommands.dropRoles(statement)
    default: try dropper.drop(statement)
    }
  }

  private func performMaintenance(_ statement: Statement) throws(EngineError) -> Outcome {
    switch statement {
    case .analyze(let statement):
      try VacuumCommand(session: self).check("ANALYZE", statement.options, statement.tables)
      try AnalyzeCommand(session: self).analyze(statement)
      return tag("ANALYZE")
    case .vacuum(let statement):
      try VacuumCommand(session: self).check("VACUUM", statement.options, statement.tables)
      return try VacuumCommand(session: self).vacuum(statement)
    case .checkpoint:
      try engine.checkpoint()
      for shard in engine.router?.runningShards ?? [] { try shard.engine.checkpoint() }
      return tag("CHECKPOINT")
    case .alterSystem(let name, let values): return try alterSystem(name, values)
    case .reindex(let statement): return try ReindexCommand(session: self).reindex(statement)
    case .cluster(let statement): return try ClusterCommand(session: self).cluster(statement)
    default: throw .unsupported(statement.commandName)
    }
  }

  /// Plans and runs a query or DML statement.
  func performPlan(_ statement: Statement, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    let (plan, parameters) = try self.plan(statement, values)
    return try plan.run(parameters, self)
  }

  /// Plans a statement for one run.
  /// - Returns: the plan and its parameters.
  func plan(_ statement: Statement, _ values: [SQLValue]) throws(EngineError) -> (
    StatementPlan, [SQLValue]
  ) {
    let bound = try BoundStatement(
      statement, Binder(session: self, parameterTypes: parameterTypes(of: values)))
    let parameters = try typed(values, for: bound)
    return (try StatementPlan(bound, for: parameters, self), parameters)
  }

  /// Converts the parameters that came as untyped text to the types that the statement gives them.
  func typed(_ values: [SQLValue], for bound: BoundStatement) throws(EngineError) -> [SQLValue] {
    let types = parameterTypes(of: values)
    var parameters: [SQLValue] = []
    var evaluation = evaluation
    for (index, (value, type)) in zip(values, bound.parameterTypes).enumerated() {
      guard case .text(let text) = value, let type, types[index] == nil else {
        parameters.append(value)
        continue
      }
      parameters.append(try TextForm.parse(text, as: type, &evaluation))
    }
    return parameters
  }

  func discard(_ target: DiscardTarget) throws(EngineError) -> Outcome {
    switch target {
    case .plans:
      plans = PlanCache()
      prepared.forgetPlans()
      return tag("DISCARD PLANS")
    case .sequences:
      sequences = SessionSequences()
      return tag("DISCARD SEQUENCES")
    case .temporary:
      try temporaryTables.dropAll()
      return tag("DISCARD TEMP")
    case .all:
      try preventInTransactionBlock("DISCARD ALL")
      cursors.removeAll()
      prepared.removeAll()
      _ = try settingCommands.reset(.sessionAuthorization)
      _ = try settingCommands.reset(.all)
      _ = notifications.unlisten(nil)
      access.releaseAllLocks()
      sequences = SessionSequences()
      try temporaryTables.dropAll()
      return tag("DISCARD ALL")
    }
  }
}

extension ObjectKind {
  fileprivate var isOfTextSearch: Bool {
    [.textSearchConfiguration, .textSearchDictionary, .textSearchParser, .textSearchTemplate]
      .contains(self)
  }
}
