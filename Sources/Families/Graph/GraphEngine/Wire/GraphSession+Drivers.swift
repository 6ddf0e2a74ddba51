import EngineAPI

/// Queries as drivers send them: parameters and answers keep their types.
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
    if request.beginsTransaction { return try begin() }
    let options = request.options
    isReadOnly = options.isReadOnly
    packedForm = .init(
      hasElementIDs: !options.isLegacy, usesUTC: !options.isLegacy || options.usesUTC)
    if let limit = options.timeoutMilliseconds {
      database.environment.budget.startTimer(milliseconds: limit)
    }
    defer {
      database.environment.budget.stopTimer()
      database.resumeWaits()
    }
    return try run(request.query, request.parameters)
  }

  /// What SHOW lists, for whoever has asked.
  func outcome(of table: Listings.Table) -> Outcome {
    guard let packedForm else { return .rows(table.rows) }
    var writer = PackStreamWriter(database.store, packedForm)
    for row in table.values {
      let start = writer.begin()
      writer.write(.list(row))
      writer.end(start)
    }
    return PackStreamResult(columns: table.names, rows: writer.bytes).outcome
  }

  /// How a query would run.
  func outcome(of plan: PlanSnapshot) -> Outcome {
    packedForm == nil ? .plan(plan.figure()) : PackStreamResult(plan: plan).outcome
  }

  func outcome(of effect: SchemaChange.Effect) -> Outcome {
    guard packedForm != nil else { return .tag(effect.words, notices: []) }
    return PackStreamResult(kind: .schema, counts: effect.count.map { [($0, 1)] } ?? []).outcome
  }
}

extension GraphAnswer {
  /// The answer with what is remarked of its query, and the plan if that was asked for.
  func packed(
    _ query: CompiledQuery, _ notifications: [GraphValue], plan: PlanSnapshot?
  ) -> Outcome {
    let kind: PackStreamResult.Kind =
      !query.isWriting ? .reading : query.columns == nil ? .writing : .readingAndWriting
    return PackStreamResult(
      columns: query.columns?.map(\.name) ?? [], rows: packedRows, kind: kind, counts: counts.named,
      notifications: notifications, plan: plan
    ).outcome
  }
}
