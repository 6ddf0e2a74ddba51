import DocumentEngine
import EngineAPI

/// The `$out` or `$merge` stage that ends a pipeline.
struct OutputStage {
  let stage: BSONDocument
  let target: Namespace

  /// - Returns: nil unless the command runs such a pipeline.
  init?(endOf command: InterceptedCommand) {
    guard command.name == "aggregate", command["explain"]?.isTrue != true,
      let stage = command["pipeline"]?.array?.last?.document,
      let value = stage["$out"] ?? stage["$merge"]
    else { return nil }
    let into = value.document?["into"] ?? value
    self.stage = stage
    target = Namespace(
      database: into.document?["db"]?.text ?? command.database,
      collection: into.text ?? into.document?["coll"]?.text ?? "")
  }

  var isMerge: Bool { stage["$merge"] != nil }

  /// Whether a result can match only a document with its own shard key, and leaves that unchanged.
  func preserves(_ key: ShardKeyPattern) -> Bool {
    guard isMerge else { return true }
    let options = stage["$merge"]?.document ?? [:]
    let on = options["on"] ?? "_id"
    return key.fields.allSatisfy { (on.array ?? [on]).contains(.string($0)) }
      && (options["whenMatched"]?.array == nil || key.fields == ["_id"])
  }
}

/// The router computes a pipeline's results, and the shards that own them run its last stage.
extension CommandRouter {
  func aggregate(into output: OutputStage) throws(EngineError) -> BSONDocument {
    guard transport.transaction == nil else {
      throw .server(
        .operationNotSupportedInTransaction,
        "$out, $merge and $changeStream cannot be used in a transaction")
    }
    let target = output.target
    let key = transport.isSharded(target) ? transport.key(of: target) : nil
    if let key, !output.preserves(key) {
      throw .server(
        .commandNotSupported, "a $merge that can change the shard key \(key.text) is not supported",
        hint: "List \(key.quotedFields) in 'on', and do not use a pipeline as 'whenMatched'.")
    }
    var query = command
    let stages = Array((command["pipeline"]?.array ?? []).dropLast())
    query.document = command.document.setting("pipeline", .array(stages)).removing("writeConcern")
    var results = try query.documents { () throws(EngineError) in
      try CommandRouter(query, transport).run()
    }
    guard let key else {
      _ = try send(aggregation(of: results, [.document(output.stage)]), to: [transport.shards[0]])
      return try command.reply(withCursorOver: [])
    }
    if key.fields.contains("_id") { results = results.map(command.withGeneratedID) }
    if results.contains(where: key.isArray) { throw ShardingErrors.insertedArray(key) }
    try key.checkIDs(of: results, collation: definition(of: target)?.options["collation"])
    let parts = Dictionary(grouping: results) { transport.shard(of: key.value(in: $0), in: target) }
    try write(parts, with: output)
    return try command.reply(withCursorOver: [])
  }

  /// If one shard rejects its part of an `$out`, all shards get their old documents back.
  private func write(_ parts: [Int: [BSONDocument]], with output: OutputStage) throws(EngineError) {
    let (target, stages) = (output.target, [BSONValue.document(output.stage)])
    let nodes = output.isMerge && !parts.isEmpty ? parts.keys.sorted() : transport.shards
    var restoring: [Int: (command: BSONDocument, database: String)] = [:]
    _ = try scatter(output.isMerge ? [] : nodes, "keep the old \(target.collection)") {
      (shard, node) throws(EngineError) in
      guard shard.collection(target) != nil else {
        return restoring[node] = (["drop": .string(target.collection)], target.database)
      }
      let request = aggregation(of: try shard.documents(in: target), stages)
      restoring[node] = (request.setting("bypassDocumentValidation", true), namespace.database)
    }
    var written: [Int] = []
    do throws(EngineError) {
      _ = try scatter(nodes, "write \(target.collection)") { (shard, node) throws(EngineError) in
        try shard.run(aggregation(of: parts[node] ?? [], stages), in: namespace.database)
        if !output.isMerge { written.append(node) }
      }
    } catch {
      _ = try scatter(written, "restore \(target.collection)") {
        (shard, node) throws(EngineError) in
        if let (request, database) = restoring[node] { try shard.run(request, in: database) }
      }
      throw error
    }
    if !parts.isEmpty { try transport.createEverywhere(target) }
  }
}
