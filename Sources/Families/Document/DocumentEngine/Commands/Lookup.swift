import EngineAPI

/// `{_id: 5}`, the commonest of all queries: it needs no plan, and no test of what it finds.
///
/// **Source:** MongoDB 8.0, db/exec/express: express plans for equalities with `_id`.
extension Command {
  /// Looks for the one document that a filter asks for by its `_id`, and tells of it (`\why`).
  /// - Returns: nil if the filter asks for anything else. Otherwise the record, or nil within if
  ///   there is none.
  func lookUp(_ filter: BSONDocument, _ collection: Collection) -> Int?? {
    guard let found = filter.withView({ Self.find($0, collection, context.collation) }) else {
      return nil
    }
    trace = CommandTrace(lookingUp: found, filter, collection)
    return .some(found)
  }

  /// The same, with no word of it.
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
    way = QueryPlan(path: .identity(record: record), needsSort: false)
    collectionCount = collection.records.count
    if record != nil { (keysExamined, documentsExamined, returned) = (1, 1, 1) }
  }
}

extension DocumentEngine {
  /// What a `find` that needs no more than its answer leaves behind, as any command does.
  func noteLookup(_ trace: CommandTrace, _ client: ClientSession) throws(EngineError) {
    try heal()
    commandCounts["find", default: 0] += 1
    _ = takeRandom()
    client.trace = trace
    client.trace?.command = "find"
    client.lastCommand = .traced
    lastClient = client
  }

  /// The plan of an update. Loops ask for the same one again and again, so the last is kept.
  func updatePlan(_ update: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> UpdatePlan
  {
    if let lastUpdate, lastUpdate.document == update { return lastUpdate.plan }
    let plan = try UpdatePlan(.document(update), arrayFilters: [], lets: [:], context)
    lastUpdate = plan.isReusable ? (update, plan) : nil
    return plan
  }
}
