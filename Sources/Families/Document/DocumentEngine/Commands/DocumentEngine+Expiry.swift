import EngineAPI

/// A period in which the TTL monitor would find nothing, unless the data changes.
struct ExpiryIdlePeriod {
  var endMilliseconds: Int64
  var lengthMilliseconds: Int64
  /// The engine's change counter when the period was computed.
  var changeCounter: Int
}

/// The TTL monitor. It runs once a minute, as MongoDB's does, but skips minutes without work: each
/// pass looks twice as far ahead as the one before, so a century takes a few dozen passes.
extension DocumentEngine {
  private static let minuteMilliseconds: Int64 = 60_000

  /// The minute before which no document expires, or nil if unknown.
  var expiryIdleUntil: Int64? {
    expiryIdle.flatMap { $0.changeCounter == changeCounter ? $0.endMilliseconds : nil }
  }

  func runExpiryMonitor(_ now: Int64) throws(EngineError) {
    // Secondaries receive the primary's deletes through the oplog.
    guard walFailure == nil, replica == nil || replica?.primaryTerm != nil else { return }
    let context = context(for: "admin", catalog)
    // Interrupts are meant for statements. One here would leave deletes out of the journal.
    context.isInterruptible = false
    context.countsIndexUse = false
    let wasIdle = expiryIdleUntil != nil
    let writer = DocumentWriter(self, nil, context)
    for collection in catalog.sorted {
      for record in try expired(in: collection, at: now, limit: .max, context) {
        // A document written by an open transaction is skipped until the next pass.
        do throws(EngineError) { try writer.remove(record, from: collection) } catch { continue }
      }
    }
    try writer.finish(isDurable: false)
    if writer.changeCount > 0 { replica?.didExpireDocuments() }
    let before = expiryIdle?.lengthMilliseconds ?? 0
    var length: Int64 = 0
    // Looking ahead is worthwhile only while there are no writes.
    if wasIdle, writer.changeCount == 0 {
      length = min(max(before * 2, Self.minuteMilliseconds), Self.minuteMilliseconds << 30)
      let last = Self.nextMinute(now) + length - 1
      for collection in catalog.sorted where length > 0 {
        if try !expired(in: collection, at: last, limit: 1, context).isEmpty { length = 0 }
      }
    }
    expiryIdle = ExpiryIdlePeriod(
      endMilliseconds: Self.nextMinute(now) + length, lengthMilliseconds: length,
      changeCounter: changeCounter)
  }

  /// Returns the records that have expired by the given time. A record appears once for each index
  /// that expires it.
  private func expired(
    in collection: Collection, at time: Int64, limit: Int, _ context: CommandContext
  ) throws(EngineError) -> [Int] {
    func filter(_ path: String, _ seconds: Int) -> BSONDocument {
      let condition: BSONValue = ["$lte": .date(time - Int64(seconds) * 1000)]
      return BSONDocument([(path, condition)])
    }
    var filters: [(BSONDocument, Collation?)] = []
    for definition in collection.indexes.map(\.definition) {
      guard let seconds = definition.expireAfterSeconds else { continue }
      var due = filter(definition.fields[0].path, seconds)
      // A partial index expires only the documents that are in it.
      if let partial = definition.partialFilter { due.append("$and", [.document(partial)]) }
      filters.append((due, definition.collation))
    }
    if let field = collection.timeSeries?["timeField"]?.text,
      let seconds = collection.options["expireAfterSeconds"]?.integer
    {
      filters.append((filter(field, min(max(seconds, 0), Int(Int32.max))), nil))
    }
    var records: [Int] = []
    for (filter, collation) in filters {
      context.collation = collation
      let query = try PreparedQuery(
        collection, filter, sort: [:], hint: nil, context, try Query.scope([:], context))
      records += try query.records(limit: limit)
    }
    return records
  }
}
