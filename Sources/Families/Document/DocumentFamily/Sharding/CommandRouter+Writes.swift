import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// `insert`, `update`, `delete` and `findAndModify`.
///
/// The router targets every statement of a batch before it runs the first, so a batch that it
/// cannot route has no effect. A write to several shards is not atomic.
///
/// **Source:** MongoDB 7.0 manual, "Targeted Operations vs. Broadcast Operations" and "Change a
/// Document's Shard Key Value".
extension CommandRouter {
  /// One update, delete or `findAndModify`, with the shards that can have its documents.
  private struct Write {
    var filter: BSONDocument
    var collation: BSONValue?
    var hint: BSONValue?
    var variables: BSONValue?
    /// Nil for a delete.
    var update: BSONValue?
    var isMulti = false
    var isUpsert: Bool
    var nodes: [Int] = []
    /// The only shard key value that the filter allows.
    var exactKey: [BSONValue]?
  }

  /// The first error ends a transaction.
  private var isOrdered: Bool { command["ordered"] != false || transport.transaction != nil }

  // MARK: - Inserts

  func insert(_ key: ShardKeyPattern) throws(EngineError) -> BSONDocument {
    let list = command["documents"]?.array ?? []
    // Forward an invalid command to a shard, which reports the error.
    guard (1...100_000).contains(list.count), !namespace.collection.isEmpty else {
      return try run(on: try transport.defaultShard())
    }
    let documents = list.map { value in
      value.document.map { .document(command.withGeneratedID($0)) } ?? value
    }
    if documents.contains(where: { key.isArray(in: $0.document ?? [:]) }) {
      return try routingFailure(ShardingErrors.insertedArray(key), ofBatchOf: list.count)
    }
    try key.checkIDs(of: documents.compactMap(\.document), collation: collation(nil))
    try transport.createEverywhere(namespace)
    let owners = documents.map { owner(of: key.value(in: $0.document ?? [:]), key) }
    let header = command.document.removing("documents")
    var reply = WriteReply()
    var start = 0
    // An ordered batch must stop at its first error, so each round goes to one shard.
    while start < owners.count, !isOrdered || reply.errors.isEmpty {
      let end = owners[start...].firstIndex { isOrdered && $0 != owners[start] } ?? owners.count
      let replies = try scatter(NodeSet(owners[start..<end]).nodes) {
        (shard, node) throws(EngineError) in
        let indexes = (start..<end).filter { owners[$0] == node }
        let part = header.setting("documents", .array(indexes.map { documents[$0] }))
        return (try shard.run(part, in: namespace.database), indexes)
      }
      for (part, indexes) in replies { reply.add(part, indexes: indexes) }
      start = end
    }
    return reply.document(for: command.name)
  }

  /// Reports a batch that cannot be routed. A write error would imply that the statements before it
  /// have run, so a batch of several fails as a whole.
  private func routingFailure(_ error: EngineError, ofBatchOf count: Int) throws(EngineError)
    -> BSONDocument
  {
    guard count == 1 else { throw error }
    var reply = WriteReply()
    reply.add(error, at: 0)
    return reply.document(for: command.name)
  }

  // MARK: - Updates and deletes

  func writeBatch(_ key: ShardKeyPattern) throws(EngineError) -> BSONDocument {
    let statements = try command.statements()
    guard !statements.isEmpty else { return try run(on: try transport.defaultShard()) }
    let isUpdate = command.name == "update"
    var writes: [Write] = []
    for statement in statements {
      let write = Write(
        filter: statement["q"]?.document ?? [:],
        collation: collation(statement["collation"]), hint: statement["hint"],
        variables: statement["c"] ?? command["let"], update: isUpdate ? statement["u"] : nil,
        isMulti: isUpdate ? statement["multi"]?.isTrue == true : statement["limit"]?.integer != 1,
        isUpsert: isUpdate && statement["upsert"]?.isTrue == true)
      do throws(EngineError) { writes.append(try targeted(write, key)) } catch {
        return try routingFailure(error, ofBatchOf: statements.count)
      }
    }
    let field = command.name + "s"
    let header = command.document.removing(field)
    var reply = WriteReply()
    for (index, write) in writes.enumerated() where !isOrdered || reply.errors.isEmpty {
      switch try run(write, as: header.setting(field, [.document(statements[index])]), key) {
      case .failure(let error): reply.add(error, at: index)
      case .success(let replies):
        // The other shards keep their changes, and a statement reports one error.
        let failed = replies.filter { !$0.writeErrors.isEmpty }.prefix(1)
        for one in replies.filter(\.writeErrors.isEmpty) + failed {
          reply.add(one, indexes: [index])
        }
      }
    }
    return reply.document(for: command.name)
  }

  func findAndModify(_ key: ShardKeyPattern) throws(EngineError) -> BSONDocument {
    let write = Write(
      filter: command["query"]?.document ?? [:], collation: collation(command["collation"]),
      hint: command["hint"], variables: command["let"], update: command["update"],
      isUpsert: command["upsert"]?.isTrue == true && command["update"] != nil)
    let routed: Write
    do throws(EngineError) { routed = try targeted(write, key) } catch {
      // An invalid option is reported first. A shard finds it in a command that matches nothing.
      let filter: BSONValue = ["$and": [.document(write.filter), ["_id": ["$in": []]]]]
      var probe = command.document.setting("query", filter).removing("txnNumber")
      if write.isUpsert { probe.set("upsert", false) }
      if transport.transaction == nil { _ = try send(probe, to: [try transport.defaultShard()]) }
      throw error
    }
    return try run(routed, as: command.document, key).get()[0]
  }

  /// - Throws: if the write needs one shard and its filter does not select one.
  private func targeted(_ write: Write, _ key: ShardKeyPattern) throws(EngineError) -> Write {
    var write = write
    write.nodes = nodes(for: write.filter, collation: write.collation, key)
    write.exactKey = key.exactValue(in: write.filter, collation: write.collation)
    if write.isUpsert, let id = write.exactKey?.first {
      try key.checkIDs(of: [["_id": id]], collation: collation(nil))
    }
    if write.exactKey != nil { return write }
    if write.isUpsert { throw ShardingErrors.untargetedUpsert(key) }
    guard !write.isMulti, write.nodes.count > 1, definition(of: namespace) != nil,
      ShardKeyPattern.id.exactValue(in: write.filter, collation: write.collation) == nil
    else { return write }
    throw ShardingErrors.untargeted(command.name, shardCount: write.nodes.count, key)
  }

  /// Runs one statement.
  /// - Returns: the replies of the shards, or the reason why the statement had no effect.
  private func run(_ write: Write, as document: BSONDocument, _ key: ShardKeyPattern)
    throws(EngineError) -> Result<[BSONDocument], EngineError>
  {
    if write.isUpsert { try transport.createEverywhere(namespace) }
    let candidates = try narrowedNodes(of: write, key)
    // The filter of a retried write may no longer match on the shard that has its reply.
    let nodes =
      write.nodes.first { transport.hasApplied(document, on: $0) }.map { [$0] } ?? candidates
    guard write.update != nil, write.isUpsert || key.mayChange(by: write.update) else {
      return .success(try send(document, to: nodes))
    }
    var rejection: EngineError?
    var changed: (old: BSONDocument?, new: BSONDocument)?
    let check: DocumentShard.UpdateCheck = { (old, new) throws(EngineError) in
      let error =
        Self.error(changing: old, to: new, by: write, key) ?? moveError(new, from: nodes, key)
      guard let error else { return changed = (old, new) }
      rejection = error
      throw error
    }
    let replies: [BSONDocument]
    do throws(EngineError) {
      if write.isMulti, transport.transaction == nil {
        _ = try scatter(nodes, "check the shard key") { (shard, _) throws(EngineError) in
          try shard.dryRun(document, in: namespace.database, check: check)
        }
        if let rejection { return .failure(rejection) }
        changed = nil
      }
      replies = try scatter(nodes) { (shard, _) throws(EngineError) in
        try shard.run(document, in: namespace.database, check: check)
      }
    } catch {
      guard let rejection else { throw error }
      return .failure(rejection)
    }
    if let rejection { return .failure(rejection) }
    guard nodes.count == 1, replies[0].writeErrors.isEmpty, let changed,
      let error = try move(changed.new, replacing: changed.old, from: nodes[0], key)
    else { return .success(replies) }
    return .failure(error)
  }

  /// Targets a single-document write or an upsert by first querying its candidate shards.
  private func narrowedNodes(of write: Write, _ key: ShardKeyPattern) throws(EngineError) -> [Int] {
    guard write.nodes.count > 1, !write.isMulti || write.isUpsert else { return write.nodes }
    let find: BSONDocument = [
      "find": .string(namespace.collection), "filter": .document(write.filter), "limit": 1,
      "collation": write.collation ?? .null, "let": write.variables ?? .null,
    ]
    let matches = try scatter(write.nodes, "look for a match") { (shard, node) -> Int? in
      // The write reports an error in the filter.
      let found = try? shard.fetch(
        write.hint.map { find.setting("hint", $0) } ?? find, in: namespace.database)
      return found?.isEmpty == true ? nil : node
    }.compactMap { $0 }
    guard let first = matches.first else {
      return [write.exactKey.map { transport.shard(of: $0, in: namespace) } ?? write.nodes[0]]
    }
    return write.isMulti ? matches : [first]
  }

  // MARK: - Shard key changes

  private static func error(
    changing old: BSONDocument?, to new: BSONDocument, by write: Write, _ key: ShardKeyPattern
  ) -> EngineError? {
    if key.isArray(in: new) { return ShardingErrors.updatedArray(key) }
    guard let old, ShardKeyPattern.compare(key.value(in: old), key.value(in: new)) != 0 else {
      return nil
    }
    if write.isMulti { return ShardingErrors.multiUpdateOfKey }
    return write.exactKey == nil ? ShardingErrors.keyUpdateWithoutKey(key) : nil
  }

  /// Without a transaction across shards, a failover during the move could lose the document.
  private func moveError(_ new: BSONDocument, from nodes: [Int], _ key: ShardKeyPattern)
    -> EngineError?
  {
    guard !transport.movesDocuments,
      !nodes.contains(transport.shard(of: key.value(in: new), in: namespace))
    else { return nil }
    return .server(
      .commandNotSupported, "an update that moves a document to another shard is not supported",
      hint: "Insert the document with its new \(key.quotedFields), and delete the old one.")
  }

  /// Moves an updated or upserted document to its owner, if that is another shard.
  /// - Returns: the owner's reason for rejecting the document. The update is then undone.
  /// - Throws: if the owner is down, also after undoing the update.
  private func move(
    _ new: BSONDocument, replacing old: BSONDocument?, from node: Int, _ key: ShardKeyPattern
  ) throws(EngineError) -> EngineError? {
    guard transport.shard(of: key.value(in: new), in: namespace) != node else { return nil }
    var failure: EngineError?
    do throws(EngineError) {
      _ = try scatter([owner(of: key.value(in: new), key)], "insert the moved document") {
        (shard, _) throws(EngineError) in
        try shard.insert([new], into: namespace)
      }
    } catch { failure = error }
    _ = try scatter([node], failure == nil ? "delete the moved document" : "undo the update") {
      (shard, _) throws(EngineError) in
      try shard.delete([new], from: namespace)
      if failure != nil, let old { try shard.insert([old], into: namespace) }
    }
    if let failure, failure.category != .constraint { throw failure }
    return failure
  }
}
