import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Commands that the router handles locally, and commands that move documents between shards.
extension MongosCommand {
  /// The collection whose layout the command changes.
  var changedNamespace: Namespace? {
    let namespace = Self.namespace(command[command.name])
    switch command.name {
    case "shardCollection", "reshardCollection", "split", "moveChunk": return namespace
    case "renameCollection": return model.catalog.layout(of: namespace)?.namespace
    default: return nil
    }
  }

  private static func namespace(_ value: BSONValue?) -> Namespace {
    let parts = (value?.text ?? "").split(separator: ".", maxSplits: 1)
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
      let lower = BSONDocument(Array(zip(layout.key.fields, chunk.lowerBound)))
      let upper = BSONDocument(Array(zip(layout.key.fields, layout.upperBound(ofChunk: index))))
      let shard = ReplicaSetConfiguration.name(ofShard: chunk.shard)
      return ["min": .document(lower), "max": .document(upper), "on shard": .string(shard)]
    }
    return ["shardKey": .document(layout.key.document), "chunks": .array(chunks)]
  }

  // MARK: - Changing a layout

  /// - Parameter namespace: nil for `addShard`, which changes every layout.
  func changeLayout(of namespace: Namespace?, done: @escaping (Reply) -> Void) {
    ShardExchange(self).run(
      { [self] (exchange) throws(EngineError) in
        guard command.database == "admin" else {
          throw .server(
            .unauthorized, "\(command.name) may only be run against the admin database.")
        }
        guard namespace?.collection != "" else {
          throw .server(
            .invalidNamespace, "\(command.name) needs a full namespace",
            hint: "For example: sh.shardCollection('test.users', {_id: 'hashed'})")
        }
        if command.name != "split",
          model.shards.contains(where: { model.primary(of: $0)?.store.hasUncommittedWrites == true }
          )
        {
          throw .server(
            .lockTimeout, "Unable to run \(command.name) while a transaction is writing",
            hint: "Commit or abort the transaction first.")
        }
        // A deposed primary must not serve reads for its shard.
        exchange.readConcern = ["level": "linearizable"]
        for layout in model.catalog.layouts
        where namespace == nil || layout.namespace.database == namespace?.database {
          try repair(layout, exchange)
        }
        guard let namespace else { return try addShard(exchange) }
        let current = model.catalog.layout(of: namespace)
        if command.name == "shardCollection" {
          try shard(try requestedLayout(of: namespace), current: current, exchange)
          return ["collectionsharded": .string(namespace.text), "ok": 1.0]
        }
        guard let current else {
          throw .server(.namespaceNotSharded, "Collection \(namespace.text) is not sharded.")
        }
        switch command.name {
        case "reshardCollection": try reshard(current, exchange)
        case "renameCollection": try rename(current, exchange)
        default: try move(from: current, to: try changingChunk(of: current), exchange)
        }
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
    let key = try ShardKeyPattern(parsing: command["key"]?.document ?? [:])
    if command["unique"]?.isTrue == true, key.hashedField != nil {
      throw .server(.invalidOptions, "Hashed shard keys cannot be declared unique.")
    }
    return ShardLayout(namespace: namespace, key: key)
  }

  private func changingChunk(of layout: ShardLayout) throws(EngineError) -> ShardLayout {
    let (isSplit, key) = (command.name == "split", layout.key)
    try checkOptions(isSplit ? ["middle"] : ["find", "to"])
    let query = command[isSplit ? "middle" : "find"]?.document ?? [:]
    guard let value = key.exactValue(in: query, collation: nil) else {
      throw .server(
        .shardKeyNotFound, "the query must contain one value of the shard key \(key.quotedFields)")
    }
    var changed = layout
    if isSplit {
      // As in MongoDB, the split point of a hashed field is a hash.
      for (field, value) in zip(key.fields, value) where field == key.hashedField {
        guard value.integer != nil || value == .minKey || value == .maxKey else {
          throw .server(.badValue, "the split point of a hashed key must be a 64-bit integer")
        }
      }
      changed.split(at: value)
      guard changed != layout, value.contains(where: { $0 != .maxKey }) else {
        throw .server(.badValue, "the new split key is a boundary key of an existing chunk")
      }
      return changed
    }
    let name = command["to"]?.text ?? ""
    guard let target = model.shard(named: name) else {
      throw .server(.shardNotFound, "Shard \(name) not found")
    }
    changed.chunks[layout.chunkIndex(at: layout.point(of: value))].shard = target
    return changed
  }

  /// Creates the collection on every shard, and distributes its documents at once. MongoDB leaves
  /// that to its balancer.
  private func shard(_ layout: ShardLayout, current: ShardLayout?, _ exchange: ShardExchange)
    throws(EngineError)
  {
    let (namespace, key) = (layout.namespace, layout.key)
    if let current {
      guard current.key == key else {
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
    try check(layout, indexes: indexes, documents: documents)
    if current == nil {
      let others = Array(model.shards.dropFirst())
      // An earlier attempt may have left the collection behind.
      try write(["drop": .string(namespace.collection)], to: others, namespace, exchange)
      for command in Self.commands(creating: namespace, like: definition) {
        try write(command, to: definition == nil ? model.shards : others, namespace, exchange)
      }
      try createKeyIndex(of: layout, unlessAmong: indexes, exchange)
    }
    try move(
      from: layout, to: layout.balanced(over: model.shards.count, documents: documents), exchange)
  }

  /// Redistributes a collection by another key. As in MongoDB 7.0, the same key changes nothing.
  private func reshard(_ current: ShardLayout, _ exchange: ShardExchange) throws(EngineError) {
    guard command["unique"]?.isTrue != true else {
      throw .server(.badValue, "The unique field must be false")
    }
    let layout = try requestedLayout(of: current.namespace)
    guard layout.key != current.key else { return }
    let documents = Array(try fetch(layout.namespace, from: model.shards, exchange).joined())
    let indexes = exchange.definition(of: layout.namespace)?.indexes ?? []
    try check(layout, indexes: indexes, documents: documents)
    try createKeyIndex(of: layout, unlessAmong: indexes, exchange)
    try move(
      from: current, to: layout.balanced(over: model.shards.count, documents: documents), exchange)
  }

  private func check(_ layout: ShardLayout, indexes: [BSONDocument], documents: [BSONDocument])
    throws(EngineError)
  {
    if let index = indexes.first(where: { !layout.key.allows(index: $0) }) {
      var error = ShardingErrors.existingUniqueIndex(index, of: layout.namespace, layout.key)
      error.hint = "Drop the index, or choose one of its fields as the shard key."
      throw error
    }
    if documents.contains(where: layout.key.isArray) {
      throw ShardingErrors.existingArray(in: layout.namespace, layout.key)
    }
  }

  private static func commands(creating namespace: Namespace, like definition: GatheredCollection?)
    -> [BSONDocument]
  {
    let name = BSONValue.string(namespace.collection)
    var create: BSONDocument = ["create": name]
    for (field, value) in definition?.options ?? [:] { create.append(field, value) }
    let indexes = (definition?.indexes ?? []).filter { $0["name"] != "_id_" }
    guard !indexes.isEmpty else { return [create] }
    return [create, ["createIndexes": name, "indexes": .array(indexes.map { .document($0) })]]
  }

  private func createKeyIndex(
    of layout: ShardLayout, unlessAmong indexes: [BSONDocument], _ exchange: ShardExchange
  ) throws(EngineError) {
    let (key, isUnique) = (layout.key, command["unique"]?.isTrue == true)
    let hasIndex = indexes.contains { index in
      let fields = index["key"]?.document?.names ?? []
      return isUnique
        ? fields == key.fields && index["unique"]?.isTrue == true : fields.starts(with: key.fields)
    }
    guard !hasIndex, key.fields != ["_id"] else { return }
    let parts = key.fields.map { $0 + ($0 == key.hashedField ? "_hashed" : "_1") }
    var index: BSONDocument = [
      "key": .document(key.document), "name": .string(parts.joined(separator: "_")),
    ]
    if isUnique { index.append("unique", true) }
    // The default quorum would wait for a stopped secondary while the database is locked.
    let create: BSONDocument = [
      "createIndexes": .string(layout.namespace.collection), "indexes": [.document(index)],
      "commitQuorum": "majority",
    ]
    try write(create, to: model.shards, layout.namespace, exchange)
  }

  /// Stores the new name first, so that the next command finishes a rename that fails on a shard.
  private func rename(_ current: ShardLayout, _ exchange: ShardExchange) throws(EngineError) {
    try checkOptions(["to", "dropTarget"])
    let target = Self.namespace(command["to"])
    guard target.database == current.namespace.database else {
      throw .server(
        .commandNotSupported, "moving a sharded collection to another database is not supported")
    }
    try awaitPrimaries(exchange)
    guard exchange.definition(of: target) == nil else {
      guard command["dropTarget"]?.isTrue == true else {
        throw .server(.namespaceExists, "target namespace exists")
      }
      throw .server(
        .commandNotSupported, "dropTarget is not supported with a sharded collection",
        hint: "Drop the target first.")
    }
    // The primary shard validates the name.
    try write(["create": .string(target.collection)], to: [0], target, exchange)
    try write(["drop": .string(target.collection)], to: model.shards, target, exchange)
    var renamed = current
    (renamed.namespace, renamed.formerName) = (target, current.namespace.collection)
    try save(renamed, hasOrphans: false, exchange)
    try repair(renamed, exchange)
  }

  /// Starts the next replica set, and moves its share of each collection to it. Naming the newest
  /// shard again finishes a move that has failed.
  private func addShard(_ exchange: ShardExchange) throws(EngineError) -> BSONDocument {
    try checkOptions([])
    let next = ReplicaSetConfiguration.name(ofShard: model.shards.count)
    let name = command["addShard"]?.text ?? next
    guard name == next || model.shard(named: name) != nil else {
      throw .server(
        .operationFailed, "cannot add '\(name)', because Loupe starts each new shard itself",
        hint: "Run sh.addShard('\(next)').")
    }
    try awaitPrimaries(exchange)
    if name == next {
      try model.addShard { (shard) throws(EngineError) in
        for namespace in model.catalog.layouts.map(\.namespace) {
          for command in Self.commands(
            creating: namespace, like: exchange.definition(of: namespace))
          {
            try shard.run(command, in: namespace.database)
          }
        }
      }
      try awaitPrimaries(exchange)
    }
    let newest = model.shards.count - 1
    for layout in model.catalog.layouts
    where model.shard(named: name) == newest && !layout.shards.contains(newest) {
      let documents = try fetch(layout.namespace, from: model.shards, exchange)
      try move(from: layout, to: layout.fillingLastShard(documents), exchange)
    }
    return ["shardAdded": .string(name), "ok": 1.0]
  }

  /// Makes a linearizable read on every shard, after which its primary's catalog is current.
  private func awaitPrimaries(_ exchange: ShardExchange) throws(EngineError) {
    _ = try fetch(Namespace(database: "admin", collection: "version"), from: model.shards, exchange)
  }

  /// Finishes a migration or a rename.
  func repair(_ layout: ShardLayout, _ exchange: ShardExchange) throws(EngineError) {
    exchange.readConcern = ["level": "linearizable"]
    if layout.hasOrphans { try removeOrphans(of: layout, exchange) }
    guard let former = layout.formerNamespace else { return }
    try awaitPrimaries(exchange)
    let remaining = model.shards.filter {
      model.primary(of: $0)?.store.collection(layout.namespace) == nil
    }
    try write(
      ["renameCollection": .string(former.text), "to": .string(layout.namespace.text)],
      to: remaining, Namespace(database: "admin", collection: ""), exchange)
    var renamed = layout
    renamed.formerName = nil
    try save(renamed, hasOrphans: false, exchange)
  }
}

extension DocumentCluster {
  func shard(named name: String) -> Int? {
    shards.first { ReplicaSetConfiguration.name(ofShard: $0) == name }
  }

  /// A router's reply to `hello`.
  func routerHello(_ command: BSONDocument, at node: Int) -> BSONDocument {
    hello(command, at: node, isWritable: true, version: 0, ["msg": "isdbgrid"])
  }
}
