import EngineAPI

/// Runs queries sent by drivers, whose parameters and results keep their types.
extension GraphSession {
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try execute(request: try CypherRequest(storedWords: words))
  }

  /// - Returns: a ``PackStreamResult``.
  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? CypherRequest else {
      return try execute(words: request.storedWords)
    }
    try checkFree()
    let (options, now) = (request.options, database.environment.time.nowMilliseconds)
    if transaction == nil { metadata = options.metadata }
    if request.beginsTransaction {
      let outcome = try begin()
      pendingError = nil
      deadlineMilliseconds = options.timeoutMilliseconds.map { now + min($0, 1 << 50) }
      return outcome
    }
    hiddenNotifications = options.hiddenNotifications
    (isReadOnly, isOnSystem) = (options.isReadOnly, options.isOnSystem)
    packedForm = .init(
      hasElementIDs: !options.isLegacy, usesUTC: !options.isLegacy || options.usesUTC)
    let start = now - database.environment.time.queuedMilliseconds
    queryDeadlineMilliseconds = options.timeoutMilliseconds.map { start + min($0, 1 << 50) }
    if let deadline = deadlineMilliseconds ?? queryDeadlineMilliseconds {
      database.environment.budget.startTimer(milliseconds: deadline - now)
    }
    defer {
      database.environment.budget.stopTimer()
      database.resumeWaits()
    }
    return try run(request.query, request.parameters)
  }

  /// The result of EXPLAIN, formatted for the prompt or for a driver.
  func outcome(of plan: PlanViewModel, _ branches: [PlanBranch] = []) -> Outcome {
    packedForm == nil
      ? .plan(plan.figure()) : PackStreamResult(plan: plan, branches: branches).outcome
  }

  func outcome(of effect: SchemaChange.Effect, plan: PlanViewModel?) -> Outcome {
    guard packedForm != nil else {
      return plan.map { .plan($0.figure()) }
        ?? .tag(effect.message, notices: ineffectiveSettings.takeNotices().map { Notice($0) })
    }
    let counts = effect.counterName.map { [($0, 1)] } ?? []
    return PackStreamResult(
      kind: .schema, counts: counts,
      notifications: GraphQueryResult.visible(settingNotifications(), hiding: hiddenNotifications),
      plan: plan
    ).outcome
  }

  /// Takes the notices about settings without effect, as notifications.
  func settingNotifications() -> [GraphValue] {
    ineffectiveSettings.takeNotices().map { notice -> GraphValue in
      .map([
        "code": .text("Neo.ClientNotification.Statement.RuntimeUnsupportedWarning"),
        "title": .text("A setting has no effect."), "description": .text(notice),
        "severity": .text("INFORMATION"), "category": .text("UNSUPPORTED"),
      ])
    }
  }
}

extension GraphQueryResult {
  /// Encodes the result for a driver, with its notifications and the plan if one was requested.
  func packed(
    _ query: CompiledQuery, _ queryNotifications: [GraphValue], hiding hidden: [String],
    plan: PlanViewModel?, branches: [PlanBranch]
  ) -> Outcome {
    let kind: PackStreamResult.Kind =
      !query.isWriting ? .reading : query.columns == nil ? .writing : .readingAndWriting
    let warnings = notices.map { notice -> GraphValue in
      .map([
        "code": .text("Neo.ClientNotification.Procedure.ProcedureWarning"),
        "title": .text("The query used a procedure that generated a warning."),
        "description": .text(notice), "severity": .text("WARNING"), "category": .text("GENERIC"),
      ])
    }
    return PackStreamResult(
      columns: query.columns?.map(\.name) ?? [], rows: packedRows, kind: kind, counts: counts.named,
      notifications: Self.visible(queryNotifications + warnings, hiding: hidden), plan: plan,
      branches: branches
    ).outcome
  }

  static func visible(_ notifications: [GraphValue], hiding hidden: [String]) -> [GraphValue] {
    notifications.filter { notification in
      !["severity", "category"].contains {
        hidden.contains(ValueText.plain(GraphMap(notification)[$0] ?? .null))
      }
    }
  }
}
