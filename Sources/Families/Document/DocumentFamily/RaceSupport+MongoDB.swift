import DocumentEngine
import EngineAPI
import Experiments
import Topologies

extension RaceSupport {
  /// A full capped collection overwrites its oldest documents, and in time all of today's.
  private static let emptyingCappedCollections = """
    db.adminCommand({listDatabases: 1}).databases.filter(d => d.name != 'local').forEach(d => { \
    const own = db.getSiblingDB(d.name); \
    own.getCollectionInfos().filter(c => c.options?.capped) \
    .forEach(c => own.getCollection(c.name).deleteMany({})) })
    """

  private static let singleDocumentMethods: Set<Substring> = [
    "insertone", "findone", "updateone", "replaceone", "deleteone", "findoneandupdate",
    "findoneandreplace", "findoneanddelete", "findandmodify",
  ]

  /// The update operators that have a condition of their own.
  private static let conditionalOperators: Set<Substring> = [
    "setoninsert", "addtoset", "pull", "pullall", "max", "min",
  ]

  static let mongoDB: RaceSupport = {
    var support = RaceSupport()
    support.stepper = { (text, session, client) throws(EngineError) in
      let script = SteppedScript(in: session) { (text) throws(EngineError) in
        try client.submit(text)
      }
      guard let script else { return try client.submit(text) }
      var hasSent = false
      return try script.run(text) { (command, isInTransaction, send) throws(EngineError) in
        if exchange(&hasSent, with: true) { try client.pause() }
        guard !isInTransaction, let upsert = Upsert(command) else { return try send(command) }
        return try upsert.run(as: client, send)
      }
    }
    // The stepper splits a script between its commands, and a command is atomic for one document.
    support.isAtomic = { text, _ in
      text.ranges(of: "db.").count == 1
        && words(of: text).contains(where: singleDocumentMethods.contains)
    }
    // Two upserts can both insert, unless a unique index such as that of `_id` stops one.
    support.hiddenRace = { text in
      let words = words(of: text)
      let isUpsert = zip(words, words.dropFirst()).contains { $0 == "upsert" && $1 == "true" }
      return isUpsert && !words.contains("_id") ? .insideStatement : nil
    }
    support.retryableCodes = ["WriteConflict"]
    support.rollback = { session, submit in
      SteppedScript(in: session, submit: submit)?.abortTransactions()
    }
    support.matchCountFields = ["matchedCount", "deletedCount"]
    support.isRedundantWrite = { text, value in
      let words = Set(RaceSupport.words(of: text))
      let scalars = value.scalars
      guard words.isDisjoint(with: conditionalOperators) else { return false }
      // These return the document, or null.
      if !words.isDisjoint(with: ["findoneandupdate", "findoneandreplace", "findandmodify"]) {
        return !scalars.isEmpty
      }
      return zip(scalars, scalars.dropFirst()).contains { $0 == "matchedCount" && $1 != "0" }
    }
    support.eviction = { (run) throws(EngineError) in _ = try run(emptyingCappedCollections) }
    support.listing = { [all = support.listing] (engine, names) throws(EngineError) in
      try all(engine, names).compactMap { entry -> DataEntry? in
        guard case .query(let text)? = entry.contents,
          !["admin", "config", "local"].contains(where: {
            text.hasPrefix("db.getSiblingDB(\"\($0)\"")
          })
        else { return nil }
        // The order of an array would count, whereas that of a cursor's documents does not.
        assert(text.hasSuffix(".toArray()"))
        let query = String(text.dropLast(".toArray()".count))
        return DataEntry(entry.name, detail: entry.detail, contents: .query(query))
      }
    }
    return support
  }()
}

/// An upsert in MongoDB's two steps: a query, and then an insert if nothing has matched. Without a
/// unique index, concurrent upserts can therefore both insert.
private struct Upsert {
  private let command: BSONDocument
  /// The part of the command that has the filter.
  private let statement: BSONDocument
  private let filter: BSONDocument

  init?(_ command: BSONDocument) {
    let updates = command["updates"]?.array?.compactMap(\.document) ?? [command]
    guard updates.count == 1, updates[0]["upsert"]?.isTrue == true,
      let filter = (updates[0]["q"] ?? updates[0]["query"])?.document
    else { return nil }
    (self.command, statement, self.filter) = (command, updates[0], filter)
  }

  func run(as client: any SteppingClient, _ send: SteppedScript.Send) throws(EngineError)
    -> BSONDocument
  {
    if try hasMatch(send) { return try send(command) }
    try client.pause()
    guard try hasMatch(send) else { return try send(command) }
    // The server retries after a duplicate key only if the filter just tests fields for equality.
    let isRetried = filter.allSatisfy { name, value in
      let test = value.document?.firstName ?? ""
      return !name.hasPrefix("$") && (test == "$eq" || !test.hasPrefix("$"))
    }
    do throws(EngineError) {
      let reply = try send(insertion)
      if reply["writeErrors"] == nil || !isRetried { return reply }
    } catch {
      guard isRetried, error.code == "DuplicateKey" else { throw error }
    }
    return try send(command)
  }

  /// The command with a condition that no document meets, and that adds no field to the new one.
  private var insertion: BSONDocument {
    let never = BSONValue.document(filter.setting("loupe absent", .document(["$in": .array([])])))
    guard statement["q"] != nil else { return command.setting("query", never) }
    return command.setting("updates", .array([.document(statement.setting("q", never))]))
  }

  private func hasMatch(_ send: SteppedScript.Send) throws(EngineError) -> Bool {
    var count: BSONDocument = [
      "count": command[command.firstName ?? ""] ?? .null, "query": .document(filter),
    ]
    if let collation = statement["collation"] { count.append("collation", collation) }
    return try send(count)["n"]?.integer != 0
  }
}
