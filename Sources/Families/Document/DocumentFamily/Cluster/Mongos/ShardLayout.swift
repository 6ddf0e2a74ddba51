import DocumentEngine
import EngineAPI
import Topologies

/// The shard key and the chunks of a sharded collection.
///
/// Invariant: the chunks are in the order of their lower bounds, and the first starts at MinKey.
struct ShardLayout: Equatable {
  struct Chunk: Equatable {
    /// The chunk's inclusive lower bound, with a value for each field. A hashed field has a hash.
    var lowerBound: [BSONValue]
    var shard: Int
  }

  /// The most combinations of listed values that targeting examines.
  private static let prefixCountMax = 10_000

  var namespace: Namespace
  let key: ShardKeyPattern
  var chunks: [Chunk]
  /// Set during a migration: a shard may have copies of documents that it does not own.
  var hasOrphans = false
  /// Set during a rename: a shard may still store the collection under this name.
  var formerName: String?
  /// False for layouts of earlier versions, which hash values as they are.
  private(set) var normalizesKeys = true

  /// A layout whose only chunk is on the primary shard.
  init(namespace: Namespace, key: ShardKeyPattern) {
    (self.namespace, self.key) = (namespace, key)
    chunks = [Chunk(lowerBound: key.fields.map { _ in .minKey }, shard: 0)]
  }

  var isUnfinished: Bool { hasOrphans || formerName != nil }
  var formerNamespace: Namespace? {
    formerName.map { Namespace(database: namespace.database, collection: $0) }
  }
  /// The shards that own a chunk.
  var shards: [Int] { Set(chunks.map(\.shard)).sorted() }

  /// The position of a key, or of its first fields, among the chunks. The hash function is Loupe's
  /// own.
  func point(of value: [BSONValue]) -> [BSONValue] {
    zip(key.fields, value).map { field, value in
      guard field == key.hashedField else { return value }
      let text = ShardKey(normalizesKeys ? value.normalizedForSharding : value).displayText
      return .int64(Int64(bitPattern: StableHash.hash(text)))
    }
  }

  /// The chunk of a point. For a prefix, it is the last chunk that can contain the prefix.
  func chunkIndex(at point: [BSONValue]) -> Int {
    chunks.lastIndex { ShardKeyPattern.compare($0.lowerBound, point) <= 0 } ?? 0
  }

  func shard(of value: [BSONValue]) -> Int { chunks[chunkIndex(at: point(of: value))].shard }

  func shard(ofDocument document: BSONDocument) -> Int { shard(of: key.value(in: document)) }

  func upperBound(ofChunk index: Int) -> [BSONValue] {
    index + 1 < chunks.count ? chunks[index + 1].lowerBound : key.fields.map { _ in .maxKey }
  }

  /// The lowest point that starts with a prefix.
  private func start(of prefix: [BSONValue]) -> [BSONValue] {
    prefix + key.fields.dropFirst(prefix.count).map { _ in .minKey }
  }

  // MARK: - Targeting

  /// The shards whose chunks overlap the keys that a filter allows; at least one.
  func shards(matching filter: BSONDocument, collation: BSONValue?) -> [Int] {
    let found = Set(chunkIndexes(matching: filter, collation).map { chunks[$0].shard })
    return found.isEmpty ? [chunks[0].shard] : found.sorted()
  }

  /// As an index does, this uses the values of the key's first fields and a range of the next one.
  private func chunkIndexes(matching filter: BSONDocument, _ collation: BSONValue?) -> Set<Int> {
    var prefixes: [[BSONValue]] = [[]]
    var bounds: [(comparison: String, value: BSONValue)] = []
    for field in key.fields {
      guard let values = ShardKeyPattern.values(of: field, in: filter, collation: collation),
        prefixes.count * values.count <= Self.prefixCountMax,
        normalizesKeys || values.allSatisfy({ $0.document == nil })
      else {
        if field != key.hashedField {
          bounds = ShardKeyPattern.bounds(of: field, in: filter, collation: collation)
        }
        break
      }
      prefixes = prefixes.flatMap { prefix in values.map { prefix + [$0] } }
    }
    var found = Set<Int>()
    for prefix in prefixes.map(point) {
      var (first, last) = (chunkIndex(at: start(of: prefix)), chunkIndex(at: prefix))
      for (comparison, value) in bounds {
        let (bound, lowest) = (prefix + [value], start(of: prefix + [value]))
        switch comparison {
        case "$gt": first = max(first, chunkIndex(at: bound))
        case "$gte": first = max(first, chunkIndex(at: lowest))
        case "$lte": last = min(last, chunkIndex(at: bound))
        default:
          let index = chunks.lastIndex { ShardKeyPattern.compare($0.lowerBound, lowest) < 0 }
          last = min(last, index ?? 0)
        }
      }
      if first <= last { found.formUnion(first...last) }
    }
    guard let branches = filter["$or"]?.array else { return found }
    return found.intersection(
      branches.flatMap { chunkIndexes(matching: $0.document ?? [:], collation) })
  }

  // MARK: - Balancing

  private var startsWithHash: Bool { key.hashedField == key.fields[0] }

  private func sortedPoints(of documents: [BSONDocument]) -> [[BSONValue]] {
    documents.map { point(of: key.value(in: $0)) }.sorted { ShardKeyPattern.compare($0, $1) < 0 }
  }

  /// One chunk per shard: equal ranges of hashes, or ranges with equal document counts.
  func balanced(over shardCount: Int, documents: [BSONDocument]) -> ShardLayout {
    var layout = self
    layout.chunks = [Chunk(lowerBound: start(of: []), shard: 0)]
    let points = startsWithHash ? [] : sortedPoints(of: documents)
    var previous = points.first ?? start(of: [])
    for shard in 1..<max(1, shardCount) where startsWithHash || !points.isEmpty {
      let offset = UInt64.max / UInt64(shardCount) * UInt64(shard)
      let bound =
        startsWithHash
        ? start(of: [.int64(Int64(bitPattern: offset &+ 1 << 63))])
        : points[points.count * shard / shardCount]
      guard ShardKeyPattern.compare(previous, bound) < 0 else { continue }
      layout.chunks.append(Chunk(lowerBound: bound, shard: layout.chunks.count))
      previous = bound
    }
    return layout
  }

  /// Gives a new last shard its share of the documents, from the shards that have more than theirs.
  /// - Parameter documents: the documents of each shard, including the new one.
  func fillingLastShard(_ documents: [[BSONDocument]]) -> ShardLayout {
    let (target, share) = (documents.count - 1, documents.joined().count / documents.count)
    var (layout, missingCount) = (self, share)
    for (source, own) in documents.enumerated() {
      let points = sortedPoints(of: own)
      // Documents with equal keys stay together.
      let cut = points.indices.dropFirst(max(1, share, points.count - missingCount)).first {
        ShardKeyPattern.compare(points[$0 - 1], points[$0]) < 0
      }
      guard let cut else { continue }
      missingCount -= points.count - cut
      layout.split(at: points[cut])
      for index in layout.chunkIndex(at: points[cut])..<layout.chunks.count
      where layout.chunks[index].shard == source {
        layout.chunks[index].shard = target
      }
    }
    return layout == self && startsWithHash ? balanced(over: target + 1, documents: []) : layout
  }

  /// Starts a chunk at a point, unless one starts there.
  mutating func split(at point: [BSONValue]) {
    let index = chunkIndex(at: point)
    guard ShardKeyPattern.compare(chunks[index].lowerBound, point) != 0 else { return }
    chunks.insert(Chunk(lowerBound: point, shard: chunks[index].shard), at: index + 1)
  }
}

// The BSON encoding of a layout in the ``ShardCatalog``. Earlier versions wrote `field` and
// `hashed` instead of `key`, and a single value as each `min`.
extension ShardLayout {
  var document: BSONDocument {
    let list: [BSONValue] = chunks.map {
      ["min": .array($0.lowerBound), "shard": .integer($0.shard)]
    }
    return [
      "database": .string(namespace.database), "collection": .string(namespace.collection),
      "key": .document(key.document), "normalized": .bool(normalizesKeys),
      "orphans": .bool(hasOrphans), "formerName": formerName.map(BSONValue.string) ?? .null,
      "chunks": .array(list),
    ]
  }

  init?(_ document: BSONDocument, shardCount: Int) {
    let kind: BSONValue = document["hashed"] == true ? "hashed" : 1
    let pattern = document["key"]?.document ?? [document["field"]?.text ?? "": kind]
    guard let database = document["database"]?.text, let name = document["collection"]?.text,
      let key = try? ShardKeyPattern(parsing: pattern), let list = document["chunks"]?.array,
      !list.isEmpty
    else { return nil }
    self.init(namespace: Namespace(database: database, collection: name), key: key)
    (hasOrphans, formerName) = (document["orphans"] == true, document["formerName"]?.text)
    (normalizesKeys, chunks) = (document["normalized"] == true, [])
    for chunk in list {
      guard let bound = chunk.document?["min"].map({ $0.array ?? [$0] }),
        bound.count == key.fields.count, let shard = chunk.document?["shard"]?.integer,
        (0..<shardCount).contains(shard)
      else { return nil }
      chunks.append(Chunk(lowerBound: bound, shard: shard))
    }
  }
}
