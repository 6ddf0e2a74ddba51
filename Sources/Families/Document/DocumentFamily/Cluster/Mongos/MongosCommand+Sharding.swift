import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Commands that the router handles locally, and commands that move documents between shards.
///
/// A migration holds its database's lock. It marks the collection as having orphans, copies the
/// documents, stores the new chunks, deletes the originals, and removes the mark. After a failure
/// at any step, the next command on the collection deletes the documents that are on wrong shards.
extension MongosCommand {
  private static let batchCountMax = 10_000
  private static let majority: BSONValue = ["w": "majority"]

  /// The collection whose layout the command changes.
  var changedNamespace: Namespace? {
    guard ["shardCollection", "split", "moveChunk"].contains(command.name) else { return nil }
    let parts = (command[command.name]?.text ?? "").split(separator: ".", maxSplits: 1)
    return Namespace(
      database: String(parts.first ?? ""), collection: String(parts.dropFirst().first ?? ""))
  }

  /// - Returns: nil for a command that needs a shard.
  func localReply() throws(EngineError) -> BSONDocument? {
    if command.document.isHello { return model.routerHello(command.document, at: node) }
    if command.name.hasPrefix("replSet") {
      throw .server(
        .commandNotFound, "\(command.name) is not supported through mongos",
        hint: "\\view doc.replication shows the replica set of each shard.")
    }
    if command.database == "local",
      command.document.isReadCommand || command.document.isWriteCommand
    {
      throw ShardingErrors.localDatabase
    }
    if command.database == "config", let name = command[command.name]?.text,
      ["shards", "chunks", "collections", "databases"].contains(name)
    {
      throw .server(
        .commandNotSupported, "the collection config.\(name) is not supported",
        hint: "sh.status() returns the shards and the chunks.")
    }
    switch command.name {
    case "isdbgrid":
      return ["isdbgrid": 1, "hostname": .string(model.cluster.address(of: node).host), "ok": 1.0]
    case "ping", "buildInfo", "buildinfo": return try command.runLocally()
    case "profile" where command["profile"]?.double ?? 0 > 0: throw ShardingErrors.profiling
    case "listShards": return ["shards": shardList, "ok": 1.0]
    case "shardingStatus":
      let collections = model.catalog.layouts.map { ($0.namespace.text, Self.status(of: $0)) }
      return ["shards": shardList, "collections": .document(BSONDocument(collections)), "ok": 1.0]
    case "enableSharding":
      guard command["primaryShard"] ?? "rs0" == "rs0" else {
        throw .server(.commandNotSupported, "the primary shard of every database is rs0")
      }
      return ["ok": 1.0]
    default: return nil
    }
  }

  private var shardList: BSONValue {
    .array(
      model.shards.map { shard -> BSONValue in
        let name = ReplicaSetConfiguration.name(ofShard: shard)
        let hosts = model.nodes(of: shard).map { model.cluster.address(of: $0).description }
        let host = "\(name)/\(hosts.joined(separator: ","))"
        return ["_id": .string(name), "host": .string(host), "state": 1]
      })
  }

  private static func status(of layout: ShardLayout) -> BSONValue {
    let chunks = layout.chunks.enumerated().map { index, chunk -> BSONValue in
      let lower = BSONDocument([(layout.field, chunk.lowerBound)])
      let upper = BSONDocument([(layout.field, layout.upperBound(ofChunk: index))])
      let shard = ReplicaSetConfiguration.name(ofShard: chunk.shard)
      return ["min": .document(lower), "max": .document(upper), "on shard": .string(shard)]
    }
    return ["shardKey": .document(layout.pattern), "chunks": .array(chunks)]
  }

  // MARK: - Changing a layout

  func changeLayout(done: @escaping (Reply) -> Void) {
    guard let namespace = changedNamespace else { return }
    let current = model.catalog.layout(of: namespace)
    let isInTransaction = model.primary(of: 0)?.store.hasUncommittedWrites == true
    ShardExchange(self).run(
      { [self] (exchange) throws(EngineError) in
        guard !namespace.collection.isEmpty, command.database == "admin" else {
          throw .server(
            .invalidNamespace, "\(command.name) needs the admin database and a full namespace",
            hint: "For example: sh.shardCollection('test.users', {_id: 'hashed'})")
        }
        // A deposed primary must not serve reads for its shard.
        exchange.readConcern = ["level": "linearizable"]
        if let current, current.hasOrphans { try removeOrphans(of: current, exchange) }
        if command.name == "shardCollection" {
          guard !isInTransaction else {
            throw .server(
              .lockTimeout, "Unable to shard a collection while a transaction is writing")
          }
          try shard(try requestedLayout(of: namespace), current: current, exchange)
          return ["collectionsharded": .string(namespace.text), "ok": 1.0]
        }
        guard var layout = current else {
          throw .server(.namespaceNotSharded, "Collection \(namespace.text) is not sharded.")
        }
        layout.hasOrphans = false
        try move(from: layout, to: try changingChunk(of: layout), exchange)
        return ["ok": 1.0]
      }, done: done)
  }

  private func checkOptions(_ known: [String]) throws(EngineError) {
    let common = [command.name, "lsid", "comment", "writeConcern", "apiVersion"]
    for name in command.document.names
    where !name.hasPrefix("$") && !(known + common).contains(name) {
      throw .server(
        .commandNotSupported, "the option '\(name)' of \(command.name) is not supported")
    }
  }

  private func requestedLayout(of namespace: Namespace) throws(EngineError) -> ShardLayout {
    try checkOptions(["key", "unique"])
    guard !["admin", "config", "local"].contains(namespace.database) else {
      throw .server(.illegalOperation, "can't shard collection \(namespace.text)")
    }
    let key = command["key"]?.document ?? [:]
    guard let field = key.firstName, !field.isEmpty,
      key[field] == "hashed" || key[field]?.double == 1
    else {
      throw .server(.badValue, "a shard key must be {FIELD: 1} or {FIELD: 'hashed'}")
    }
    guard key.count == 1, !field.contains("."), !field.hasPrefix("$") else {
      throw .server(.commandNotSupported, "compound and dotted shard keys are not supported")
    }
    if command["unique"]?.isTrue == true, key[field] == "hashed" {
      throw .server(.invalidOptions, "Hashed shard keys cannot be declared unique.")
    }
    return ShardLayout(namespace: namespace, field: field, isHashed: key[field] == "hashed")
  }

  private func changingChunk(of layout: ShardLayout) throws(EngineError) -> ShardLayout {
    let isSplit = command.name == "split"
    try checkOptions(isSplit ? ["middle"] : ["find", "to"])
    guard let value = command[isSplit ? "middle" : "find"]?.document?[layout.field] else {
      throw .server(.shardKeyNotFound, "the query must contain the shard key '\(layout.field)'")
    }
    guard value.array == nil else { throw .server(.badValue, "a shard key cannot be an array") }
    var changed = layout
    // As in MongoDB, the split point of a hashed key is a hash.
    let index = layout.chunkIndex(at: isSplit ? value : layout.point(of: value))
    if isSplit {
      guard !layout.isHashed || value.integer != nil else {
        throw .server(.badValue, "the split point of a hashed key must be a 64-bit integer")
      }
      guard BSONOrder.compare(layout.chunks[index].lowerBound, value) != 0, value != .maxKey else {
        throw .server(.badValue, "the new split key is a boundary key of an existing chunk")
      }
      changed.chunks.insert(
        ShardLayout.Chunk(lowerBound: value, shard: layout.chunks[index].shard), at: index + 1)
      return changed
    }
    let name = command["to"]?.text ?? ""
    guard
      let target = model.shards.first(where: { ReplicaSetConfiguration.name(ofShard: $0) == name })
    else { throw .server(.shardNotFound, "Shard \(name) not found") }
    changed.chunks[index].shard = target
    return changed
  }

  /// Creates the collection on every shard, and distributes its documents at once. MongoDB leaves
  /// that to its balancer.
  private func shard(_ layout: ShardLayout, current: ShardLayout?, _ exchange: ShardExchange)
    throws(EngineError)
  {
    let (namespace, key) = (layout.namespace, layout.key)
    if let current {
      guard current.pattern == layout.pattern else {
        throw .server(
          .alreadyInitialized, "sharding already enabled for collection \(namespace.text)")
      }
      guard current.chunks == layout.chunks else { return }
    }
    let documents = try fetch(namespace, from: [0], exchange)[0]
    let definition = exchange.definition(of: namespace)
    let (options, indexes) = (definition?.options ?? [:], definition?.indexes ?? [])
    if options["viewOn"] != nil || options["timeseries"] != nil {
      throw .server(.commandNotSupported, "a view or a time series collection cannot be sharded")
    }
    if options["capped"]?.isTrue == true { throw ShardingErrors.capped(namespace) }
    // The router compares keys byte by byte, so it would send queries to the wrong shard.
    guard options["collation"].isSimpleCollation else {
      throw .server(.commandNotSupported, "a collection with a default collation cannot be sharded")
    }
    if let index = indexes.first(where: { !key.allows(index: $0) }) {
      var error = ShardingErrors.existingUniqueIndex(index, of: namespace, key)
      error.hint = "Drop the index, or choose one of its fields as the shard key."
      throw error
    }
    if documents.contains(where: key.isArray) {
      throw ShardingErrors.existingArray(in: namespace, key)
    }
    if current == nil { try define(layout, options: options, indexes: indexes, exchange) }
    try move(
      from: layout, to: layout.balanced(over: model.shards.count, documents: documents), exchange)
  }

  private func define(
    _ layout: ShardLayout, options: BSONDocument, indexes: [BSONDocument], _ exchange: ShardExchange
  ) throws(EngineError) {
    let (namespace, name) = (layout.namespace, BSONValue.string(layout.namespace.collection))
    let others = Array(model.shards.dropFirst())
    var create: BSONDocument = ["create": name]
    for (field, value) in options { create.append(field, value) }
    // An earlier attempt may have left the collection behind.
    try write(["drop": name], to: others, namespace, exchange)
    try write(
      create, to: exchange.definition(of: namespace) == nil ? model.shards : others, namespace,
      exchange)
    var specifications = indexes.filter { $0["name"] != "_id_" }
    let isUnique = command["unique"]?.isTrue == true
    let hasIndex = indexes.contains {
      $0["key"]?.document?.firstName == layout.field && (!isUnique || $0["unique"]?.isTrue == true)
    }
    if !hasIndex, layout.field != "_id" {
      var index: BSONDocument = [
        "key": .document(layout.pattern),
        "name": .string(layout.field + (layout.isHashed ? "_hashed" : "_1")),
      ]
      if isUnique { index.append("unique", true) }
      specifications.append(index)
    }
    guard !specifications.isEmpty else { return }
    let list = BSONValue.array(specifications.map { .document($0) })
    try write(["createIndexes": name, "indexes": list], to: model.shards, namespace, exchange)
  }

  // MARK: - Moving documents

  private func move(from old: ShardLayout, to new: ShardLayout, _ exchange: ShardExchange)
    throws(EngineError)
  {
    let (namespace, sources) = (old.namespace, old.shards)
    var moving: [(shard: Int, document: BSONDocument)] = []
    for (source, documents) in zip(sources, try fetch(namespace, from: sources, exchange)) {
      for document in documents {
        let owner = new.shard(ofDocument: document)
        if owner != source { moving.append((owner, document)) }
      }
    }
    guard !moving.isEmpty else { return try save(new, hasOrphans: false, exchange) }
    try save(old, hasOrphans: true, exchange)
    for shard in new.shards {
      let list: [BSONValue] = moving.filter { $0.shard == shard }.map { .document($0.document) }
      let insert: BSONDocument = [
        "insert": .string(namespace.collection), "bypassDocumentValidation": true,
      ]
      try write(insert, "documents", list, to: shard, namespace, exchange)
    }
    try save(new, hasOrphans: true, exchange)
    try removeOrphans(of: new, exchange)
  }

  func removeOrphans(of layout: ShardLayout, _ exchange: ShardExchange) throws(EngineError) {
    let namespace = layout.namespace
    exchange.readConcern = ["level": "linearizable"]
    for (shard, documents) in try fetch(namespace, from: model.shards, exchange).enumerated() {
      let list = documents.filter { layout.shard(ofDocument: $0) != shard }.map {
        document -> BSONValue in
        let id: BSONValue = document["_id"] ?? .null
        return ["q": ["_id": ["$eq": id]], "limit": 1]
      }
      let delete: BSONDocument = ["delete": .string(namespace.collection)]
      try write(delete, "deletes", list, to: shard, namespace, exchange)
    }
    try save(layout, hasOrphans: false, exchange)
  }

  private func save(_ layout: ShardLayout, hasOrphans: Bool, _ exchange: ShardExchange)
    throws(EngineError)
  {
    var saved = layout
    saved.hasOrphans = hasOrphans
    try model.catalog.save(saved)
    model.cluster.changes += 1
  }

  private func fetch(_ namespace: Namespace, from shards: [Int], _ exchange: ShardExchange)
    throws(EngineError) -> [[BSONDocument]]
  {
    try exchange.scatter(shards, "find") { (shard, _) throws(EngineError) in
      try shard.documents(in: namespace)
    }
  }

  private func write(
    _ header: BSONDocument, _ field: String, _ list: [BSONValue], to shard: Int,
    _ namespace: Namespace, _ exchange: ShardExchange
  ) throws(EngineError) {
    for start in stride(from: 0, to: list.count, by: Self.batchCountMax) {
      let batch = Array(list[start...].prefix(Self.batchCountMax))
      try write(header.setting(field, .array(batch)), to: [shard], namespace, exchange)
    }
  }

  /// - Throws: unless a majority of each shard has the whole write.
  private func write(
    _ command: BSONDocument, to shards: [Int], _ namespace: Namespace, _ exchange: ShardExchange
  ) throws(EngineError) {
    let command = command.setting("writeConcern", Self.majority)
    exchange.throwsConcernErrors = true
    _ = try exchange.scatter(shards, "write") { (shard, _) throws(EngineError) in
      try shard.runStrictly(command, in: namespace.database)
    }
  }
}

extension DocumentCluster {
  /// A router's reply to `hello`.
  func routerHello(_ command: BSONDocument, at node: Int) -> BSONDocument {
    hello(command, at: node, isWritable: true, version: 0, ["msg": "isdbgrid"])
  }
}
