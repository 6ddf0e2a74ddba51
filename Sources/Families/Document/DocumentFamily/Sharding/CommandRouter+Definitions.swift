import DocumentEngine
import EngineAPI
import Topologies

/// Commands that modify, list and report statistics on collections and indexes.
extension CommandRouter {
  /// The fields of statistics that are sums over the shards.
  private static let additiveFields: Set = [
    "size", "count", "storageSize", "totalIndexSize", "totalSize", "indexSizes", "objects",
    "dataSize", "indexSize", "numObjects", "nrecords", "keysPerIndex", "sizeOnDisk",
  ]

  // MARK: - DDL commands

  func define(_ key: ShardKeyPattern) throws(EngineError) -> BSONDocument {
    if command.name == "convertToCapped" { throw ShardingErrors.convertToCapped }
    if command["capped"]?.isTrue == true { throw ShardingErrors.capped(namespace) }
    if command["index"]?.document?["unique"]?.isTrue == true {
      throw ShardingErrors.unsupported("making an existing index unique")
    }
    if let change = command["index"]?.document, change["prepareUnique"]?.isTrue == true {
      for index in definition(of: namespace)?.indexes ?? []
      where !key.allows(index: index.setting("unique", true)) {
        let isSameKey = BSONOrder.compare(index["key"] ?? .null, change["keyPattern"] ?? .null) == 0
        guard isSameKey || index["name"] == change["name"] else { continue }
        let error = ShardingErrors.uniqueIndex(index, key)
        throw .server(.invalidOptions, error.message, hint: error.hint)
      }
    }
    for index in command["indexes"]?.array ?? [] {
      if let index = index.document,
        !key.allows(index: index.setting("collation", collation(index["collation"]) ?? .null))
      {
        throw ShardingErrors.uniqueIndex(index, key)
      }
    }
    try transport.synchronizeCatalogs()
    switch command.name {
    case "createIndexes": return try createIndexes()
    case "create": break
    case "dropDatabase": try awaitLocks { $0.database == namespace.database }
    default: try awaitLocks { $0 == namespace }
    }
    return try runEverywhere()[0]
  }

  /// Waits or fails where DDL on some collections would, but before any shard has changed.
  /// Dropping an empty list of indexes needs the same lock, and changes nothing.
  private func awaitLocks(on isAffected: (Namespace) -> Bool) throws(EngineError) {
    for (node, namespaces) in transport.busyShards {
      for locked in namespaces where isAffected(locked) {
        var probe: BSONDocument = ["dropIndexes": .string(locked.collection), "index": .array([])]
        if let limit = command["maxTimeMS"] { probe.append("maxTimeMS", limit) }
        do throws(EngineError) {
          _ = try scatter([node], "lock \(locked.collection)") { (shard, _) throws(EngineError) in
            try shard.run(probe, in: locked.database)
          }
        } catch {
          // Other errors apply only to the probe: a view, for example, has no indexes.
          if error.isUnavailable || [.conflict, .interrupted].contains(error.category) {
            throw error
          }
        }
      }
    }
  }

  func rename() throws(EngineError) -> BSONDocument {
    let keys = ["renameCollection", "to"].map { field -> ShardKeyPattern? in
      let parts = (command[field]?.text ?? "").split(separator: ".", maxSplits: 1).map(String.init)
      return transport.key(of: Namespace(database: parts.first ?? "", collection: parts.last ?? ""))
    }
    guard keys[0] == keys[1] else {
      throw ShardingErrors.unsupported("renaming a collection to a name with another shard key")
    }
    guard keys[0] != nil else { return try run(on: transport.shards[0]) }
    try transport.synchronizeCatalogs()
    try awaitLocks { [command["renameCollection"]?.text, command["to"]?.text].contains($0.text) }
    return try runEverywhere()[0]
  }

  /// An index build can fail on one shard's documents. The others then drop their new indexes.
  private func createIndexes() throws(EngineError) -> BSONDocument {
    let before = definition(of: namespace)?.indexes ?? []
    do throws(EngineError) { return try runEverywhere()[0] } catch {
      guard !before.isEmpty, transport.transaction == nil else { throw error }
      _ = try scatter(transport.shards, "drop the new indexes") { (shard, _) throws(EngineError) in
        let added = (shard.collection(namespace)?.indexes ?? []).filter { !before.contains($0) }
        guard !added.isEmpty else { return }
        let names = BSONValue.array(added.compactMap { $0["name"] })
        try shard.run(
          ["dropIndexes": .string(namespace.collection), "index": names], in: namespace.database)
      }
      throw error
    }
  }

  // MARK: - Listings and statistics

  func listDefinitions() throws(EngineError) -> BSONDocument {
    _ = try transport.defaultShard()
    let namespaces = transport.shardedNamespaces.filter { $0.database == namespace.database }
    return try command.runLocally(over: namespaces.compactMap(definition))
  }

  func listDatabases() throws(EngineError) -> BSONDocument {
    try transport.synchronizeCatalogs()
    let replies = try runEverywhere()
    let lists = replies.map { $0["databases"]?.array?.compactMap(\.document) ?? [] }
    let databases = lists[0].map { first in
      Self.sum(lists.joined().filter { $0["name"] == first["name"] })
    }
    let reply = replies[0].setting("databases", .array(databases.map { .document($0) }))
    guard reply["totalSize"] != nil else { return reply }
    let total = Int64(databases.sum(of: "sizeOnDisk"))
    return reply.setting("totalSize", .int64(total)).setting("totalSizeMb", .int64(total >> 20))
  }

  /// `collStats`, `dbStats`, `dataSize` and `validate`.
  func statistics() throws(EngineError) -> BSONDocument {
    try transport.synchronizeCatalogs()
    let replies = try runEverywhere()
    var reply = Self.sum(replies)
    if let average = reply["avgObjSize"] {
      let scale = reply["scaleFactor"]?.double ?? 1
      let size = (reply["size"] ?? reply["dataSize"])?.double ?? 0
      let count = (reply["count"] ?? reply["objects"])?.double ?? 0
      reply = reply.setting("avgObjSize", Self.number(size * scale / max(1, count), like: average))
    }
    guard let invalid = replies.first(where: { $0["valid"] == false }) else { return reply }
    return invalid
  }

  /// The first reply, with its additive fields summed over all replies.
  private static func sum(_ replies: [BSONDocument], addsAll: Bool = false) -> BSONDocument {
    BSONDocument(
      (replies.first ?? [:]).map { name, value in
        guard addsAll || additiveFields.contains(name) else { return (name, value) }
        let values = replies.compactMap { $0[name] }
        if value.document != nil {
          return (name, .document(sum(values.compactMap(\.document), addsAll: true)))
        }
        return (name, number(values.reduce(0) { $0 + ($1.double ?? 0) }, like: value))
      })
  }

  private static func number(_ number: Double, like other: BSONValue) -> BSONValue {
    guard let whole = Int(exactly: number.rounded(.down)) else { return .double(number) }
    switch other {
    case .int32: return .integer(whole)
    case .int64: return .int64(Int64(whole))
    default: return .double(number)
    }
  }
}
