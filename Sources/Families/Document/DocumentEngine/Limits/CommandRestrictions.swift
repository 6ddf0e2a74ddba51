import EngineAPI

/// Commands that Loupe can run, but that a member of a MongoDB 7.0 replica set refuses.
enum CommandRestrictions {
  private static let adminNames: [String] = [
    "currentOp", "killOp", "getParameter", "replSetGetStatus", "replSetGetConfig", "fsync",
    "getCmdLineOpts", "getLog", "top", "logRotate",
  ]
  static let commandNames: [String] =
    adminNames + [
      "aggregate", "count", "listCollections", "listDatabases", "listIndexes", "createIndexes",
      "createUser", "enableSharding", "mapReduce", "mapreduce", "reIndex",
    ]
  private static let pipelineDepthMax = 20

  static func checking(_ handler: @escaping CommandTable.Handler) -> CommandTable.Handler {
    { (command) throws(EngineError) in
      if let error = readConcernError(of: command) ?? violation(in: command) {
        try command.context.budget.strictness.refuse(error)
      }
      return try handler(command)
    }
  }

  private static func readConcernError(of command: Command) -> EngineError? {
    guard let level = command["readConcern"]?.document?["level"]?.text, command["autocommit"] == nil
    else { return nil }
    let isSupported =
      if command.name != "aggregate" {
        level != "snapshot"
      } else if command["pipeline"]?.stages.first?.name == "$changeStream" {
        level == "majority"
      } else {
        level != "linearizable" || !command.document.isWriteCommand
      }
    guard !isSupported else { return nil }
    return .server(
      .invalidOptions,
      "Command \(command.name) does not support { readConcern: { level: \"\(level)\" } } :: caused"
        + " by :: read concern not supported", hint: "Omit the read concern.")
  }

  private static func violation(in command: Command) -> EngineError? {
    switch command.name {
    case "aggregate": return violation(inPipeline: command["pipeline"] ?? .null, depth: 0)
    case "createIndexes":
      guard command["commitQuorum"]?.integer ?? 0 > 1, command.engine.replica == nil,
        case .single = command.client.replicaNodes
      else { return nil }
      return .server(
        .unsatisfiableCommitQuorum, "Not enough data-bearing nodes to satisfy commit quorum",
        hint: "The replica set has one member. Omit commitQuorum.")
    case "createUser" where command["pwd"] == nil:
      return .server(
        .badValue,
        "Must provide a 'pwd' field for all user documents, except those with '$external' as the"
          + " user's source db")
    case "enableSharding" where command.engine.interceptor == nil:
      return .server(
        .commandNotFound, "no such command: 'enableSharding'", hint: "Only mongos has this command."
      )
    case "mapReduce", "mapreduce":
      let output = command["out"]?.document ?? [:]
      if output["nonAtomic"] == false {
        return .server(.badValue, "nonAtomic field value must be true")
      }
      guard output["sharded"] == true, output["replace"] != nil else { return nil }
      return .server(
        .invalidOptions, "Combination of 'out.sharded' and 'replace' output mode is not supported.")
    case "reIndex":
      return .server(
        .illegalOperation, "reIndex is only allowed on a standalone mongod instance.",
        hint: "Drop the index and create it again.")
    default:
      guard command.database != "admin", adminNames.contains(command.name) else { return nil }
      return .server(
        .unauthorized, "\(command.name) may only be run against the admin database.",
        hint: "Use db.adminCommand().")
    }
  }

  private static func violation(inPipeline pipeline: BSONValue, depth: Int) -> EngineError? {
    guard depth <= pipelineDepthMax else {
      return .server(
        .maxSubPipelineDepthExceeded,
        "Maximum number of nested sub-pipelines exceeded. Limit is \(pipelineDepthMax)")
    }
    for stage in pipeline.array ?? [] {
      guard let name = stage.document?.firstName,
        ["$lookup", "$graphLookup", "$unionWith", "$facet"].contains(name),
        let fields = stage.document?[name]?.document
      else { continue }
      if let from = fields["from"]?.document, let database = from["db"]?.text,
        database != "config", database != "local"
      {
        return .server(
          .failedToParse,
          "\(name) with syntax {from: {db:<>, coll:<>},..} is not supported for db: \(database) and"
            + " coll: \(from["coll"]?.text ?? "")",
          hint: "A join reads only collections of the same database.")
      }
      for (field, nested) in fields where name == "$facet" || field == "pipeline" {
        if let error = violation(inPipeline: nested, depth: depth + (name == "$facet" ? 0 : 1)) {
          return error
        }
      }
    }
    return nil
  }
}
