extension Murmur3 {
  /// The shard as Elasticsearch 7 computes it: hashes are spread over `number_of_routing_shards`,
  /// by default the largest `count × 2ⁿ` up to 1,024, and each shard takes a range of these.
  static func shard(of routing: String, count: Int, routingCount: Int?) -> Int {
    let total = max(count, routingCount ?? Self.routingCount(for: count))
    return shard(of: routing, count: total) / (total / count)
  }

  /// The default `number_of_routing_shards`.
  static func routingCount(for shardCount: Int) -> Int {
    var count = 2 * shardCount
    while count <= 512 { count *= 2 }
    return count
  }

  /// The hash of a routing value, which defaults to the document ID, modulo `count`.
  static func shard(of routing: String, count: Int) -> Int {
    let remainder = Int(hash(routing)) % count
    return remainder < 0 ? remainder + count : remainder
  }
}
