extension ClusterView {
  /// The routing table of a single node: it has every primary, and cannot hold their replicas.
  init(singleNode catalog: Catalog, host: String) {
    self.init()
    let node = ClusterNames.singleNode
    state.join(node, incarnation: 1)
    (master, addresses[node]) = (node, (host, 0))
    let primary = ShardRouting.Copy(node: node, id: 0, isPrimary: true, isStarted: true)
    for index in catalog.indices.values {
      let shards = (0..<index.shardCount).map {
        ShardRouting(id: index.shardID($0), term: 1, inSync: [node], copies: [primary])
      }
      state.indices[index.name] = IndexRouting(
        replicaCount: index.replicaCount, delayMilliseconds: 0, shards: shards)
    }
  }
}

extension SearchIndex {
  /// Whether several shards share one set of segments, as they do on a single node.
  var sharesSegments: Bool { access == nil && shardCount > 1 }

  /// The searchable documents, including nested ones, whose routing hash selects each shard.
  var routedCounts: [Int] {
    var counts = [Int](repeating: 0, count: shardCount)
    for reader in readers {
      let segment = reader.segment
      for document in 0..<segment.count where reader.live[UInt32(document)] {
        guard let root = segment.stored[Int(segment.roots[document])] else { continue }
        counts[shardNumber(of: root.routing ?? root.id)] += 1
      }
    }
    return counts
  }
}
