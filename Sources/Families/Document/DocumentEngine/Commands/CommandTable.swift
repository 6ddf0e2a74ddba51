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
      "find": ReadCommands.find, "aggregate": ReadCommands.aggregate,
      "distinct": ReadCommands.distinct, "getMore": ReadCommands.getMore,
      "killCursors": ReadCommands.killCursors,
      "insert": WriteCommands.insert, "update": WriteCommands.update,
      "delete": WriteCommands.delete,
      "findAndModify": WriteCommands.findAndModify, "findandmodify": WriteCommands.findAndModify,
      "create": DDLCommands.create, "createIndexes": DDLCommands.createIndexes,
      "commitTransaction": Administration.commitTransaction,
      "abortTransaction": Administration.abortTransaction,
    ]
    for (name, handler) in transactional {
      entries[name] = Entry(handler: handler, isTransactional: true)
    }
    for topic in [DDLCommands.table, Administration.table, AccessControl.table, Statistics.table] {
      for (name, handler) in topic { entries[name] = Entry(handler: handler) }
    }
    for name in Administration.constantReplies.keys {
      entries[name] = Entry(handler: Administration.constantReply)
    }
    for name in ["mapReduce", "mapreduce"] { entries[name] = Entry(handler: MapReduce.run) }
    entries["count"] = Entry(handler: ReadCommands.count)
    entries["explain"] = Entry(handler: Explainer.explain)
    for name in IneffectiveSettings.commandNames {
      guard let handler = entries[name]?.handler else { continue }
      entries[name]?.handler = IneffectiveSettings.noting(handler)
    }
    for name in CommandRestrictions.commandNames {
      guard let handler = entries[name]?.handler else { continue }
      entries[name]?.handler = CommandRestrictions.checking(handler)
    }
    return entries
  }()

  /// The entry that a cluster client uses for a command it does not recognize, so that it can
  /// forward the command.
  static let unknown = Entry(handler: { (command) throws(EngineError) in
    throw unknownCommandError(command.name)
  })

  static func unknownCommandError(_ name: String) -> EngineError {
    .server(
      .commandNotFound, "no such command: '\(name)'" + MissingFeature.remark(about: name),
      hint: NearestName.hint(name, among: entries.keys.sorted()))
  }
}
