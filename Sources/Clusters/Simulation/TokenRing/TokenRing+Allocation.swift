import EngineAPI

extension TokenRing {
  /// A ring of random tokens, as in Dynamo (§4.2).
  init(nodeCount: Int, randomTokensPerNode: Int, seed: UInt64 = 0) {
    let entries = (0..<nodeCount).flatMap { node in
      let nodeSeed = StableHash.hash(UInt64(node + 1), seed: seed ^ 0x7269_6E67)
      return (0..<randomTokensPerNode).map { number in
        let hash = StableHash.hash(StableHash.hash(UInt64(number), seed: nodeSeed))
        return Entry(token: Self.token(ofHash: hash), node: node)
      }
    }
    self.init(entries, locations: Array(repeating: NodeLocation(), count: nodeCount))
    assert(hasDistinctTokens, "tokens are distinct")
  }

  /// A balanced ring. Single tokens are evenly spaced, as an operator would set `initial_token`.
  /// The tokens do not depend on the seed, so a key has the same replicas in every run.
  ///
  /// **Differs:** Cassandra picks random tokens, or optimizes them for a given replication factor.
  package init(locations: [NodeLocation], tokensPerNode: Int) {
    let count = locations.count * tokensPerNode
    let spacing = UInt64.max / UInt64(count) &+ (count.nonzeroBitCount == 1 ? 1 : 0)
    var random = SeededRandom(seed: UInt64(count))
    // The data centers alternate, so that the nodes of each one are evenly spaced too.
    func sortKey(_ node: Int) -> (Int, Int) {
      (locations[..<node].count { $0.dataCenter == locations[node].dataCenter }, node)
    }
    var entries: [Entry] = []
    for _ in 0..<tokensPerNode {
      var order = locations.indices.sorted { sortKey($0) < sortKey($1) }
      if tokensPerNode > 1 { random.shuffle(&order) }
      for node in order {
        let jitter = tokensPerNode > 1 ? random.next() % (spacing / 4) : 0
        let offset = UInt64(entries.count) &* spacing &+ jitter
        entries.append(Entry(token: Int64.min &+ Int64(bitPattern: offset), node: node))
      }
    }
    self.init(entries, locations: locations)
    assert(hasDistinctTokens, "tokens are distinct")
  }

  /// The ring with one more node. Each new token splits the widest range of the node that owns the
  /// most, and no existing token moves.
  package func adding(_ location: NodeLocation, tokenCount: Int) -> TokenRing {
    let (node, nodeCount) = (locations.count, nodes.count + 1)
    let fairWidth = UInt64.max / UInt64(nodeCount * tokenCount)
    var widths = entries.indices.map(width(at:))
    var added: [Entry] = []
    for _ in 0..<tokenCount {
      var loads = [Double](repeating: 0, count: locations.count)
      for (entry, width) in zip(entries, widths) { loads[entry.node] += Double(width) }
      let widest = entries.indices.max {
        (loads[entries[$0].node], widths[$0]) < (loads[entries[$1].node], widths[$1])
      }
      guard let index = widest else { break }
      // The new token takes the start of the range, and the old token keeps `widths[index]`.
      widths[index] -= tokenCount == 1 ? widths[index] / 2 : min(fairWidth, widths[index] / 8 * 7)
      added.append(
        Entry(token: entries[index].token &- Int64(bitPattern: widths[index]), node: node))
    }
    let ring = TokenRing(entries + added, locations: locations + [location])
    assert(ring.hasDistinctTokens, "tokens are distinct")
    return ring
  }
}
