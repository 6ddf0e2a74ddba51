import DocumentEngine
import EngineAPI
import Topologies

/// Moves documents between shards.
///
/// A migration holds its database's lock. It marks the collection as having orphans, copies the
/// documents, stores the new chunks, deletes the originals, and removes the mark. After a failure
/// at any step, the next command on the collection deletes the documents that are on wrong shards.
extension MongosCommand {
  private static let batchCountMax = 10_000
  private static let majority: BSONValue = ["w": "majority"]

  func move(from old: ShardLayout, to new: ShardLayout, _ exchange: ShardExchange)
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
    if command.name != "split" {
      model.catalog.writesBeforeMigration[namespace] = model.shards.compactMap(model.freshestMember)
        .reduce(into: [[UInt8]: Int]()) { $0.merge($1.store.appliedWrites, uniquingKeysWith: max) }
    }
    guard !moving.isEmpty else { return try save(new, hasOrphans: false, exchange) }
    try save(old, hasOrphans: true, exchange)
    for shard in new.shards {
      let list: [BSONValue] = moving.filter { $0.shard == shard }.map { .document($0.document) }
      let insert: BSONDocument = [
        "insert": .string(namespace.collection), "bypassDocumentValidation": true,
        "bypassEmptyTsReplacement": true,
      ]
      try write(insert, "documents", list, to: shard, namespace, exchange)
    }
    try save(new, hasOrphans: true, exchange)
    try removeOrphans(of: new, exchange)
  }

  func removeOrphans(of layout: ShardLayout, _ exchange: ShardExchange) throws(EngineError) {
    let namespace = layout.namespace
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

  func save(_ layout: ShardLayout, hasOrphans: Bool, _ exchange: ShardExchange)
    throws(EngineError)
  {
    var saved = layout
    saved.hasOrphans = hasOrphans
    try model.catalog.save(saved)
    model.cluster.changes += 1
  }

  func fetch(_ namespace: Namespace, from shards: [Int], _ exchange: ShardExchange)
    throws(EngineError) -> [[BSONDocument]]
  {
    try exchange.scatter(shards, "find") { (shard, _) throws(EngineError) in
      try shard.documents(in: namespace)
    }
  }

  func write(
    _ header: BSONDocument, _ field: String, _ list: [BSONValue], to shard: Int,
    _ namespace: Namespace, _ exchange: ShardExchange
  ) throws(EngineError) {
    for start in stride(from: 0, to: list.count, by: Self.batchCountMax) {
      let batch = Array(list[start...].prefix(Self.batchCountMax))
      try write(header.setting(field, .array(batch)), to: [shard], namespace, exchange)
    }
  }

  /// - Throws: unless a majority of each shard has the whole write.
  func write(
    _ command: BSONDocument, to shards: [Int], _ namespace: Namespace, _ exchange: ShardExchange
  ) throws(EngineError) {
    let command = command.setting("writeConcern", Self.majority)
    exchange.throwsConcernErrors = true
    _ = try exchange.scatter(shards, "write") { (shard, _) throws(EngineError) in
      try shard.runStrictly(command, in: namespace.database)
    }
  }
}
