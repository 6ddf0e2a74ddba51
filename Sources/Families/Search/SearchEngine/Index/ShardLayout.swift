import UnicodeText

/// Assigns documents to the shards of an index. An ID is unique only within a shard.
struct ShardLayout {
  /// An ID on one shard.
  struct Key: Hashable {
    let id: ExactText
    let shard: Int
  }

  static let single = ShardLayout(IndexSettings())

  let count: Int
  private let routingCount: Int?

  init(_ settings: IndexSettings) {
    count = settings.int("index.number_of_shards", 1)
    routingCount = settings["index.number_of_routing_shards"]?.int
  }

  func shard(of routing: String) -> Int {
    guard count > 1 else { return 0 }
    return min(count - 1, Murmur3.shard(of: routing, count: count, routingCount: routingCount))
  }

  func key(_ id: String, routing: String?) -> Key {
    Key(id: ExactText(id), shard: shard(of: routing ?? id))
  }

  /// Whether a request for the document's ID with this routing value reaches the document.
  func isOnShard(_ document: StoredDocument, of routing: String?) -> Bool {
    routing.map(ExactText.init) == document.routing.map(ExactText.init)
      || shard(of: routing ?? document.id) == shard(of: document.routing ?? document.id)
  }
}
