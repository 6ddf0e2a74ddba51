import EngineAPI

/// The fast path for `{_id: 5}`, the most common query, which needs neither planning nor filtering.
///
/// **Source:** MongoDB 8.0, db/exec/express: express plans for equality on `_id`.
extension Command {
  /// Finds the document that an `_id` equality filter selects, and records a trace for `\why`.
  /// - Returns: nil if the filter is anything else. Otherwise the record number, or `.some(nil)` if
  ///   no document matches.
  func lookUp(_ filter: BSONDocument, _ collection: Collection) -> Int?? {
    // The commands for users rely on this lookup.
    if context.budget.forces(.general), !collection.name.hasPrefix("admin.") { return nil }
    guard let found = filter.withView({ Self.find($0, collection, context.collation) }) else {
      return nil
    }
    trace = CommandTrace(lookingUp: found, filter, collection)
    if let recorder = engine.itemRecorder { collection.reportRead(found, index: 0, to: recorder) }
    return .some(found)
  }

  /// Like `lookUp`, but records no trace.
  static func find(_ filter: BSONView, _ collection: Collection, _ collation: Collation?) -> Int?? {
    var elements = filter.elements
    guard let field = elements.next(), field.isID, elements.next() == nil else { return nil }
    guard let found = collection.record(withID: field.view, collation) else { return nil }
    collection.indexes[0].definition.useCount += 1
    return .some(found)
  }
}

extension CommandTrace {
  init(lookingUp record: Int?, _ filter: BSONDocument, _ collection: Collection) {
    namespace = collection.name
    self.filter = filter
    plan = QueryPlan(path: .identity(record: record), needsSort: false)
    collectionCount = collection.records.count
    if record != nil { (keysExamined, documentsExamined, returned) = (1, 1, 1) }
  }
}

extension DocumentEngine {
  /// Does the usual per-command bookkeeping for a `find` that bypassed command execution.
  func noteLookup(_ trace: CommandTrace, _ client: ClientSession) throws(EngineError) {
    try recoverFromWALFailure()
    commandCounts["find", default: 0] += 1
    _ = takeRandom()
    client.trace = trace
    client.trace?.command = "find"
    client.lastCommand = .traced
    lastClient = client
  }

  /// Returns the compiled plan for an update. The last plan is cached, because loops repeat the
  /// same update.
  func updatePlan(_ update: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> UpdatePlan
  {
    if let lastUpdate, lastUpdate.document == update { return lastUpdate.plan }
    let plan = try UpdatePlan(.document(update), arrayFilters: [], lets: [:], context)
    lastUpdate = plan.isReusable ? (update, plan) : nil
    return plan
  }
}
