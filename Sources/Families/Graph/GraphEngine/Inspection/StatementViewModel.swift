import EngineAPI

/// A session's record of its last statement, for `\why`.
struct LastStatement {
  var text: [UInt8]
  var parameters: GraphMap
  /// The query plan; nil unless the statement was a query that ran or was explained.
  var plan: PlanViewModel?
  /// The store's version, if the query ran and changed nothing.
  var storeVersion: Int?
  var error: EngineError?
  /// Whether it is waiting for another session's write transaction.
  var isBlocked = false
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

extension GraphSession {
  func why() -> (any ViewModel)? {
    guard let last else { return nil }
    guard var plan = last.plan else {
      let conclusion =
        last.error.map { "the statement failed with \($0.code)" }
        ?? (last.isBlocked
          ? "the statement is waiting for another transaction, because Loupe allows one writer "
            + "at a time" : "this statement did not run a query, so it has no plan")
      return StatementViewModel(
        statement: Excerpt.line(of: last.text[...], lengthMax: 300), conclusion: conclusion)
    }
    let meter = StackMeter(sizeBytes: database.environment.stackSizeBytes)
    guard last.text.count <= PlanCache.textSizeBytesMax,
      var parser = try? CypherParser(last.text, meter),
      case .query(let query, _)? = try? parser.statement()
    else { return plan }
    let diagnosis = MatchDiagnosis(query, last.parameters, database.store)
    // Diagnose the query only if the graph has not changed since it ran.
    if last.storeVersion == database.store.version,
      database.writer == nil || database.writer === self
    {
      plan.emptyReason = diagnosis.emptyReason
    }
    plan.indexReason = plan.filteredScan.flatMap(diagnosis.indexReason)
    return plan
  }
}
