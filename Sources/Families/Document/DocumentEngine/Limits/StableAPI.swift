import EngineAPI

/// The commands, options and stages that `apiStrict: true` allows.
///
/// **Source:** MongoDB 7.0 manual, "Stable API", and `listCommands` of a 7.0 server.
enum StableAPI {
  private static let commands: Set<String> = [
    "abortTransaction", "aggregate", "authenticate", "collMod", "commitTransaction", "count",
    "create", "createIndexes", "delete", "drop", "dropDatabase", "dropIndexes", "endSessions",
    "explain", "find", "findAndModify", "getMore", "hello", "insert", "killCursors",
    "listCollections", "listDatabases", "listIndexes", "ping", "refreshSessions", "saslContinue",
    "saslStart", "update",
  ]
  private static let excludedFields: [String: Set<String>] = [
    "find": [
      "awaitData", "max", "min", "noCursorTimeout", "oplogReplay", "returnKey", "showRecordId",
      "tailable",
    ],
    "create": ["autoIndexId", "indexOptionDefaults", "storageEngine", "size", "max"],
  ]
  private static let excludedStages: Set<String> = [
    "$currentOp", "$indexStats", "$listLocalSessions", "$listSessions", "$planCacheStats",
  ]

  static func check(_ command: BSONDocument, named name: String, _ strictness: Strictness)
    throws(EngineError)
  {
    guard command["apiStrict"] == true, command["apiVersion"] == "1",
      let message = violation(in: command, named: name)
    else { return }
    try strictness.refuse(
      .server(
        .apiStrictError, message,
        hint: "apiStrict allows only the Stable API. Send this command from a client without it."))
  }

  private static func violation(in command: BSONDocument, named name: String) -> String? {
    guard commands.contains(name) else {
      return "Provided apiStrict:true, but the command \(name) is not in API Version 1."
    }
    if let excluded = excludedFields[name],
      let field = command.names.first(where: excluded.contains)
    {
      let owner = name == "find" ? "FindCommandRequest" : name
      return "BSON field '\(owner).\(field)' is not allowed with apiStrict:true."
    }
    for index in command["indexes"]?.array ?? []
    where index.document?["key"]?.document?.contains(where: { $0.value == "text" }) == true {
      return "text indexes cannot be created with apiStrict: true"
    }
    for (stage, value) in command["pipeline"]?.stages ?? [] {
      if excludedStages.contains(stage) {
        return "\(stage) is not allowed with 'apiStrict: true' in API Version 1"
      }
      if stage == "$collStats", value.document?.removing("count").isEmpty == false {
        return "only the 'count' option to $collStats is supported in API Version 1"
      }
    }
    return nil
  }
}
