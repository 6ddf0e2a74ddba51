import DocumentEngine
import EngineAPI
import Topologies

/// The shard key and the chunks of a sharded collection.
///
/// Invariant: the chunks are in the order of their lower bounds, and the first starts at MinKey.
struct ShardLayout: Equatable {
  struct Chunk: Equatable {
    /// The chunk's inclusive lower bound. For a hashed key it is a hash.
    var lowerBound: BSONValue
    var shard: Int
  }

  var namespace: Namespace
  var field: String
  var isHashed: Bool
  var chunks = [Chunk(lowerBound: .minKey, shard: 0)]
  /// Set during a migration: a shard may have copies of documents that it does not own.
  var hasOrphans = false

  var key: ShardKeyPattern { ShardKeyPattern(field: field) }
  var pattern: BSONDocument { BSONDocument([(field, isHashed ? "hashed" : 1)]) }
  /// The shards that own a chunk.
  var shards: [Int] { Set(chunks.map(\.shard)).sorted() }

  /// The position of a shard key value among the chunks. The hash function is Loupe's own.
  func point(of value: BSONValue) -> BSONValue {
    guard isHashed else { return value }
    return .int64(Int64(bitPattern: StableHash.hash(ShardKey(value).displayText)))
  }

  func chunkIndex(at point: BSONValue) -> Int {
    chunks.lastIndex { BSONOrder.compare($0.lowerBound, point) <= 0 } ?? 0
  }

  func shard(of value: BSONValue) -> Int { chunks[chunkIndex(at: point(of: value))].shard }

  func shard(ofDocument document: BSONDocument) -> Int { shard(of: document[field] ?? .null) }

  func upperBound(ofChunk index: Int) -> BSONValue {
    index + 1 < chunks.count ? chunks[index + 1].lowerBound : .maxKey
  }

  /// The shards whose chunks overlap the range that a filter allows for the key.
  func shards(matching filter: BSONDocument) -> [Int] {
    guard !isHashed, let condition = filter[field]?.document else { return shards }
    func bound(_ names: String...) -> BSONValue? {
      names.lazy.compactMap { condition[$0] }.first { $0.document == nil && $0.array == nil }
    }
    let first = bound("$gt", "$gte").map(chunkIndex) ?? 0
    var last = bound("$lt", "$lte").map(chunkIndex) ?? chunks.count - 1
    if let limit = bound("$lt"), BSONOrder.compare(limit, chunks[last].lowerBound) == 0 {
      last -= 1
    }
    return Set(chunks[first...max(first, last)].map(\.shard)).sorted()
  }

  /// One chunk per shard: equal ranges of hashes, or ranges with equal document counts.
  func balanced(over shardCount: Int, documents: [BSONDocument]) -> ShardLayout {
    var layout = self
    let values =
      isHashed ? [] : documents.map { $0[field] ?? .null }.sorted { BSONOrder.compare($0, $1) < 0 }
    for shard in 1..<max(1, shardCount) where isHashed || !values.isEmpty {
      let offset = UInt64.max / UInt64(shardCount) * UInt64(shard)
      let bound: BSONValue =
        isHashed
        ? .int64(Int64(bitPattern: offset &+ 1 << 63)) : values[values.count * shard / shardCount]
      let previous = layout.chunks.count == 1 ? values.first : layout.chunks.last?.lowerBound
      guard BSONOrder.compare(previous ?? .minKey, bound) < 0 else { continue }
      layout.chunks.append(Chunk(lowerBound: bound, shard: layout.chunks.count))
    }
    return layout
  }
}

// The BSON encoding of a layout in the ``ShardCatalog``.
extension ShardLayout {
  var document: BSONDocument {
    let list: [BSONValue] = chunks.map { ["min": $0.lowerBound, "shard": .integer($0.shard)] }
    return [
      "database": .string(namespace.database), "collection": .string(namespace.collection),
      "field": .string(field), "hashed": .bool(isHashed), "orphans": .bool(hasOrphans),
      "chunks": .array(list),
    ]
  }

  init?(_ document: BSONDocument, shardCount: Int) {
    guard let database = document["database"]?.text, let name = document["collection"]?.text,
      let field = document["field"]?.text, let list = document["chunks"]?.array, !list.isEmpty
    else { return nil }
    var chunks: [Chunk] = []
    for chunk in list {
      guard let bound = chunk.document?["min"], let shard = chunk.document?["shard"]?.integer,
        (0..<shardCount).contains(shard)
      else { return nil }
      chunks.append(Chunk(lowerBound: bound, shard: shard))
    }
    self.init(
      namespace: Namespace(database: database, collection: name), field: field,
      isHashed: document["hashed"] == true, chunks: chunks, hasOrphans: document["orphans"] == true)
  }
}
