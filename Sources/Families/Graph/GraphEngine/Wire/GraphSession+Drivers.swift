import Core

/// Queries as drivers send them: parameters and answers keep their types.
extension GraphSession {
  /// Runs a query.
  /// - Parameter words: the query, and as maps of PackStream its parameters and how it is to run.
  ///   `legacy` wants nodes without the ids that are texts, `utc` moments in UTC all the same,
  ///   `read` refuses to write, and `timeout` ends the query after so many milliseconds.
  /// - Returns: a ``PackedAnswer``.
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try checkFree()
    guard let text = words.first else { throw .syntax("Unexpected end of input") }
    let parameters = try PackedReader.map(words.count > 1 ? words[1] : [])
    let options = try PackedReader.map(words.count > 2 ? words[2] : [])
    for entry in parameters.entries where entry.value.isNested(deeperThan: Lists.depthMax) {
      throw .tooDeep()
    }
    func isSet(_ name: String) -> Bool {
      if case .boolean(true)? = options[name] { true } else { false }
    }
    isReadOnly = isSet("read")
    packedForm = .init(hasElementIDs: !isSet("legacy"), usesUTC: !isSet("legacy") || isSet("utc"))
    if case .integer(let limit)? = options["timeout"], limit > 0 {
      database.environment.budget.startTimer(milliseconds: limit)
    }
    defer {
      database.environment.budget.stopTimer()
      database.resumeWaits()
    }
    return try run(text, parameters)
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
    return PackedAnswer(columns: table.names, rows: writer.bytes).outcome
  }

  /// How a query would run.
  func outcome(of plan: PlanSnapshot) -> Outcome {
    packedForm == nil ? .plan(plan.figure()) : PackedAnswer(plan: plan).outcome
  }

  func outcome(of effect: SchemaChange.Effect) -> Outcome {
    guard packedForm != nil else { return .tag(effect.words, notices: []) }
    return PackedAnswer(kind: .schema, counts: effect.count.map { [($0, 1)] } ?? []).outcome
  }
}

extension GraphAnswer {
  /// The answer with what is remarked of its query, and the plan if that was asked for.
  func packed(
    _ query: CompiledQuery, _ notifications: [GraphValue], plan: PlanSnapshot?
  ) -> Outcome {
    let kind: PackedAnswer.Kind =
      !query.isWriting ? .reading : query.columns == nil ? .writing : .readingAndWriting
    return PackedAnswer(
      columns: query.columns?.map(\.name) ?? [], rows: packedRows, kind: kind, counts: counts.named,
      notifications: notifications, plan: plan
    ).outcome
  }
}
