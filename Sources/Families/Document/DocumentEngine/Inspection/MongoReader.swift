import EngineAPI
import Storage

/// The views of a real MongoDB server that one node of the built-in engine has too.
package var mongoViews: [ServerView] {
  [
    ServerView(
      Topic("doc.oplog", "the operation log (oplog), which change streams read", pane: 2),
      read: OperationLogViewModel.read),
    ServerView(
      Topic("doc.plan", "the plan of a session's last query", syntax: "[SESSION]"),
      read: PlanViewModel.read),
  ]
}

extension ServerInspection {
  /// Runs a command with a short time limit.
  /// - Parameter role: the built-in role that allows it.
  package func run(_ command: BSONDocument, in database: String, role: String) throws(EngineError)
    -> BSONDocument
  {
    var command = command
    command.append("maxTimeMS", 1000)
    command.append("$db", .string(database))
    let reply = try BSONDocument(checking: try server.requestBytes([command.bytes]))
    guard reply["ok"]?.isTrue != true else { return reply }
    let grant = "db.grantRolesToUser(USER, [{role: '\(role)', db: '\(database)'}])"
    throw EngineError(
      reply["codeName"]?.text ?? "view", .unsupported,
      reply["code"]?.integer == 13
        ? "this view needs the role \(role)" : reply["errmsg"]?.text ?? "the server refused",
      hint: reply["code"]?.integer == 13 ? "An administrator can run `\(grant)`." : nil)
  }

  /// The newest entries of the oplog, oldest first.
  package func newestOperations(count: Int) throws(EngineError) -> [BSONDocument] {
    let reply = try run(
      [
        "find": "oplog.rs", "sort": ["$natural": -1], "limit": .integer(count), "singleBatch": true,
      ], in: "local", role: "read")
    return (reply.value(at: "cursor.firstBatch")?.array ?? []).compactMap(\.document).reversed()
  }
}

extension OperationLogViewModel {
  @Sendable fileprivate static func read(_ inspection: ServerInspection, _: [String])
    throws(EngineError) -> ServerReading
  {
    let newest = try inspection.newestOperations(count: 10)
    guard !newest.isEmpty else {
      throw EngineError("view", .unsupported, "only a member of a replica set has an oplog")
    }
    let sizes = try inspection.run(["collStats": "oplog.rs"], in: "local", role: "read")
    return ServerReading(
      OperationLogViewModel(newest, sizes),
      conclusion:
        "the oplog keeps about \(ByteText.size(sizes["maxSize"]?.integer ?? 0)); a member "
        + "or a change stream that falls further behind cannot catch up from it")
  }

  private init(_ documents: [BSONDocument], _ sizes: BSONDocument) {
    (newest, freeName) = (documents.compactMap(Entry.init), "")
    operationCount = max(newest.count, sizes["count"]?.integer ?? 0)
    (sizeBytes, sizeLimitBytes) = (sizes["size"]?.integer ?? 0, sizes["maxSize"]?.integer ?? 0)
  }
}

extension PlanViewModel {
  /// The fields of a command that belong to its session, and that `explain` refuses or ignores.
  private static let sessionFields = [
    "lsid", "txnNumber", "autocommit", "startTransaction", "$db", "$readPreference", "readConcern",
    "writeConcern", "maxTimeMS",
  ]

  @Sendable fileprivate static func read(_ inspection: ServerInspection, _ arguments: [String])
    throws(EngineError) -> ServerReading
  {
    guard let bytes = try inspection.session(named: arguments.first)?.lastQuery else {
      throw EngineError("view", .reference, "no query has run in this session")
    }
    let sent = try BSONDocument(checking: bytes)
    let command = sessionFields.reduce(sent["explain"]?.document ?? sent) { $0.removing($1) }
    // At this verbosity, the server does not run the command.
    let reply = try inspection.run(
      ["explain": .document(command), "verbosity": "queryPlanner"],
      in: sent["$db"]?.text ?? "test", role: command["find"] == nil ? "readWrite" : "read")
    let source = reply["stages"]?.array?.first?.document?["$cursor"]?.document ?? reply
    guard let planner = source["queryPlanner"]?.document else {
      throw EngineError("view", .unsupported, "the server reports no single plan for this command")
    }
    let model = PlanViewModel(planner, command: command.firstName ?? "")
    let words =
      model.index.map { "the planner chooses the index \($0)" }
      ?? (model.stages.last == "COLLSCAN"
        ? "no index is used, so the query scans the collection" + untriedFields(planner) : nil)
    return ServerReading(
      model, gaps: ["the numbers of keys and documents read, which need explain('executionStats')"],
      conclusion: words ?? "the plan begins with the stage \(model.stages.last ?? "")")
  }

  /// No index is tried on a server, so this only names the fields that the filter tests.
  private static func untriedFields(_ planner: BSONDocument) -> String {
    func paths(in filter: BSONDocument) -> [String] {
      filter.flatMap { field in
        field.name.hasPrefix("$")
          ? (field.value.array ?? []).compactMap(\.document).flatMap(paths) : [field.name]
      }
    }
    let tested = Set(paths(in: planner["parsedQuery"]?.document ?? [:])).sorted()
    return tested.isEmpty ? "" : "; an index on \(tested.inProse) may help (not tried)"
  }

  /// A plan's stages along its first inputs.
  private static func chain(from plan: BSONDocument?) -> [BSONDocument] {
    guard let plan = plan?["queryPlan"]?.document ?? plan else { return [] }
    let input =
      plan["inputStage"] ?? plan["inputStages"]?.array?.first
      ?? plan["shards"]?.array?.first?.document?["winningPlan"]
    return [plan] + chain(from: input?.document)
  }

  private init(_ planner: BSONDocument, command: String) {
    let chain = Self.chain(from: planner["winningPlan"]?.document)
    (namespace, self.command) = (planner["namespace"]?.text ?? "", command)
    filter = planner["parsedQuery"].map { ExtendedJSONWriter.text(of: $0) } ?? "{}"
    (stages, index) = (chain.compactMap { $0["stage"]?.text }, chain.last?["indexName"]?.text)
    bounds = (chain.last?["indexBounds"]?.document ?? [:]).map { name, ranges in
      name + ": " + (ranges.array ?? []).prefix(4).compactMap(\.text).joined(separator: ", ")
    }
    rejected = (planner["rejectedPlans"]?.array ?? []).compactMap {
      Self.chain(from: $0.document).last?["indexName"]?.text
    }
    (isCovered, isSorted) = (stages.contains("PROJECTION_COVERED"), stages.contains("SORT"))
    (keysExamined, documentsExamined, returned, isPlanOnly) = (0, 0, 0, true)
    joins = []
  }
}
