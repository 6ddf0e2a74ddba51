import EngineAPI

/// The dispatch table that maps command names to handlers.
enum CommandTable {
  typealias Handler = @Sendable (Command) throws(EngineError) -> BSONDocument

  struct Entry: Sendable {
    var handler: Handler
    /// Whether the command is allowed in a transaction.
    var isTransactional = false
  }

  static let entries: [String: Entry] = {
    var entries: [String: Entry] = [:]
    let transactional: [String: Handler] = [
      "find": Reading.find, "aggregate": Reading.aggregate,
      "distinct": Reading.distinct, "getMore": Reading.getMore, "killCursors": Reading.killCursors,
      "insert": Writing.insert, "update": Writing.update, "delete": Writing.delete,
      "findAndModify": Writing.findAndModify, "findandmodify": Writing.findAndModify,
      "create": Defining.create, "createIndexes": Defining.createIndexes,
      "commitTransaction": Administration.commitTransaction,
      "abortTransaction": Administration.abortTransaction,
    ]
    for (name, handler) in transactional {
      entries[name] = Entry(handler: handler, isTransactional: true)
    }
    for topic in [Defining.table, Administration.table, AccessControl.table, Statistics.table] {
      for (name, handler) in topic { entries[name] = Entry(handler: handler) }
    }
    for name in Administration.answers.keys {
      entries[name] = Entry(handler: Administration.answer)
    }
    for name in ["mapReduce", "mapreduce"] { entries[name] = Entry(handler: MapReduce.run) }
    entries["count"] = Entry(handler: Reading.count)
    entries["explain"] = Entry(handler: Explaining.explain)
    return entries
  }()

  /// The entry that a cluster client uses for a command it does not recognize, so that it can
  /// forward the command.
  static let unknown = Entry(handler: { (command) throws(EngineError) in
    throw refuse(command.name)
  })

  static func refuse(_ name: String) -> EngineError {
    .server(
      .commandNotFound, "no such command: '\(name)'",
      hint: NearestName.hint(name, among: entries.keys.sorted()))
  }
}
