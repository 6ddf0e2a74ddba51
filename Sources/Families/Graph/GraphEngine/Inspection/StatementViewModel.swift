import EngineAPI

/// A session's record of its last statement, for `\why`.
struct LastStatement {
  var text: [UInt8]
  var parameters: GraphMap
  /// The query plan; nil unless the statement was a query that ran or was explained.
  var plan: PlanViewModel?
  /// The store's version, if the query ran and changed nothing.
  var storeVersion: Int?
  /// What a query has changed.
  var changes = ""
  /// The result of a `PROFILE`, until the prompt has taken it.
  var profiled: Outcome?
  var error: EngineError?
  /// Whether it is waiting for another session's write transaction.
  var isBlocked = false
  /// If it has waited, the lowest node ID that was not committed when it started.
  var firstConcurrentNode: Int?
  var wasInTransaction = false
}

/// `\why` after a statement that has no plan to show.
struct StatementViewModel: ViewModel {
  var statement: String
  var conclusion: String

  var claim: Claim? { Claim(conclusion, .observation) }

  func figure() -> Figure {
    .panel(
      Figure.Panel(title: "statement", subject: "cypher", body: .text(statement), claim: claim))
  }
}

extension GraphSession: IndexSearchSupport {
  private func explanation(of error: EngineError) -> String {
    var text = "the statement failed with \(error.code)"
    if last?.wasInTransaction == true, transaction == nil {
      text += ", which ended its transaction"
    }
    if RemovedSyntax(rawValue: error.message) != nil {
      return "\(text); Neo4j 5 has removed this syntax: \(error.message)"
    }
    guard error.code == "ExecutionFailed", let hint = error.hint else { return text }
    return "\(text). \(hint)"
  }

  /// Runs a query that only reads again, and counts the rows of its operators.
  private func profile(_ query: Query, of last: LastStatement) -> [PlanLine]? {
    let words = last.text.split { !ASCII.isWord($0) }.map {
      String(decoding: $0, as: UTF8.self).lowercased()
    }
    guard !query.isWriting, last.plan?.lines.contains(where: { $0.work != nil }) == false,
      !words.contains(where: ["call", "load", "rand", "randomuuid", "apoc"].contains),
      database.pausedQueries.isEmpty
    else { return nil }
    let compiler = QueryCompiler(
      database.store, source: last.text, StackMeter(sizeBytes: database.environment.stackSizeBytes),
      database.environment.budget, choices: database.choices, isProfiling: true)
    guard let compiled = try? compiler.query(query), !compiler.readsServers else { return nil }
    let viewModel = PlanViewModel(lines: compiler.plan, query: "")
    let context = makeContext(
      last.parameters, transaction ?? GraphTransaction(database.store, committingTo: database),
      random: SeededRandom(seed: 0))
    let plan = PlanCache.Plan(compiled, compiler, viewModel, notifications: [])
    guard (try? GraphQueryResult(of: plan, context, packing: nil)) != nil else { return nil }
    return viewModel.with(context.work).lines
  }

  /// Nil unless the statement is a query that is short enough to analyze.
  func parsed(_ last: LastStatement) -> (Query, GraphStatement.Mode)? {
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    guard last.text.count <= PlanCache.textSizeBytesMax,
      var parser = try? CypherParser(last.text, meter),
      case .query(let query, let mode)? = try? parser.statement()
    else { return nil }
    return (query, mode)
  }

  func indexSearch() -> IndexSearch? { GraphIndexTrial.search(for: self) }

  func why() -> (any ViewModel)? {
    guard let last else { return nil }
    guard var plan = last.plan else {
      let conclusion =
        last.error.map(explanation)
        ?? (last.isBlocked
          ? "the statement is waiting for another transaction, because Loupe allows one writer "
            + "at a time" : "this statement did not run a query, so it has no plan")
      return StatementViewModel(
        statement: Excerpt.line(of: last.text[...], lengthMax: 300), conclusion: conclusion)
    }
    guard let (query, _) = parsed(last) else { return plan }
    let diagnosis = MatchDiagnosis(query, last.parameters, database.store)
    // Diagnose the query only if the graph has not changed since it ran.
    if last.storeVersion == database.store.version,
      database.writer == nil || database.writer === self
    {
      plan.emptyReason = diagnosis.emptyReason
      // A counted run reads row by row, so a LIMIT would stop it earlier than the real one.
      let hasStopped = plan.scans?.contains { $0.readCount < $0.nodeCount } == true
      if !hasStopped, let lines = profile(query, of: last) {
        (plan.lines, plan.isCountedAgain) = (lines, true)
      }
    }
    // The summary has cypher-shell's plural even for one.
    let changes = last.changes.lowercased().split(separator: ", ").map { part -> String in
      guard part.contains(" 1 "), part.hasSuffix("s") else { return String(part) }
      return part.hasSuffix("ies") ? part.dropLast(3) + "y" : String(part.dropLast())
    }
    plan.changes = changes.isEmpty ? nil : changes.joined(separator: ", ")
    plan.indexReason = plan.filteredScan.flatMap(diagnosis.indexReason)
    return plan
  }
}
