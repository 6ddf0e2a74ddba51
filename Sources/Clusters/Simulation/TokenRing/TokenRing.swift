import EngineAPI

/// The data center and rack of a node, both counted from 0.
package struct NodeLocation: Equatable, Sendable {
  package var dataCenter: Int
  package var rack: Int

  package init(dataCenter: Int = 0, rack: Int = 0) {
    (self.dataCenter, self.rack) = (dataCenter, rack)
  }

  package var dataCenterName: String { "datacenter\(dataCenter + 1)" }
  package var rackName: String { "rack\(rack + 1)" }
}

/// The rule that selects the replicas of a token.
package enum ReplicationStrategy: Equatable, Sendable {
  /// The next distinct nodes on the ring, wherever they are.
  case simple(Int)
  /// A replication factor for each data center, with replicas on distinct racks if possible.
  case perDataCenter([Int])

  /// The replication factor over all data centers.
  package var factor: Int {
    switch self {
    case .simple(let factor): factor
    case .perDataCenter(let factors): factors.reduce(0, +)
    }
  }
}

/// Consistent hashing over signed 64-bit tokens. A node owns the range that ends at each of its
/// tokens: `(previous token, token]`. The lowest token also owns everything above the highest.
///
///          ┌──► -60 ─────► -10 ─────► 30 ─────► 80 ───┐
///          │    n1         n2    ▲    n3        n1    │
///          │                  token 5                 │
///          └──────────────────────────────────────────┘
///
/// The replicas of a token are its owner and the next distinct nodes clockwise. With three
/// replicas, token 5 is on n3, n1 and n2. A node with several tokens has virtual nodes (vnodes).
///
/// Invariants:
/// 1. The entries are sorted and never empty, so every token has an owner. `init` ensures this.
/// 2. Tokens are distinct. Asserted wherever tokens are allocated.
/// 3. A range's replicas are distinct nodes: as many as the replication factor, or all nodes (of
///    the data center) if there are fewer. Asserted in ``replicas(at:_:)``.
/// 4. Adding or removing a node moves no other node's token. `TokenRingTests` checks this.
///
/// **Source:** D. Karger et al., "Consistent Hashing and Random Trees", 1997;
/// Cassandra 4.0, `TokenMetadata`, `SimpleStrategy` and `NetworkTopologyStrategy`.
/// **Differs:** a ring is an immutable value, so a join or leave builds a second ring. Tokens are
/// allocated deterministically (`TokenRing+Allocation`).
package struct TokenRing: Equatable, Sendable {
  package struct Entry: Equatable, Sendable {
    package var token: Int64
    package var node: Int

    package init(token: Int64, node: Int) { (self.token, self.node) = (token, node) }
  }

  /// Sorted by token, and never empty.
  package let entries: [Entry]
  /// Indexed by node. It may include nodes that have no tokens.
  package let locations: [NodeLocation]

  package init(_ entries: [Entry], locations: [NodeLocation]) {
    precondition(!entries.isEmpty, "a ring has at least one token")
    self.entries = entries.sorted { $0.token < $1.token }
    self.locations = locations
  }

  /// The nodes that have tokens, in ascending order.
  package var nodes: [Int] { NodeSet(entries.map(\.node)).nodes }

  package func tokens(of node: Int) -> [Int64] { entries.filter { $0.node == node }.map(\.token) }

  /// Invariant 2, for assertions.
  var hasDistinctTokens: Bool {
    zip(entries, entries.dropFirst()).allSatisfy { $0.0.token < $0.1.token }
  }

  /// Maps unsigned hashes to tokens, preserving their order.
  static func token(ofHash hash: UInt64) -> Int64 { Int64(bitPattern: hash) ^ .min }

  /// The index of the entry whose range contains a token. Past the last entry, the ring wraps.
  package func index(of token: Int64) -> Int {
    let index = entries.partitionPoint { $0.token < token }
    return index == entries.count ? 0 : index
  }

  /// All tokens, split into the ranges of the entries. The range that wraps around is two parts.
  package var ranges: [ClosedRange<Int64>] { Self.ranges(endingAt: entries.map(\.token)) }

  /// All tokens, split after each of some distinct, sorted tokens.
  package static func ranges(endingAt tokens: [Int64]) -> [ClosedRange<Int64>] {
    var (ranges, lower) = ([ClosedRange<Int64>](), Int64.min)
    for token in tokens where token < .max {
      ranges.append(lower...token)
      lower = token + 1
    }
    return ranges + [lower...Int64.max]
  }

  /// The number of tokens in an entry's range, or `UInt64.max` for the whole ring.
  func width(at index: Int) -> UInt64 {
    guard entries.count > 1 else { return .max }
    let previous = entries[(index + entries.count - 1) % entries.count].token
    return UInt64(bitPattern: entries[index].token &- previous)
  }

  /// The replicas of an entry's range, in ring order.
  package func replicas(at index: Int, _ strategy: ReplicationStrategy) -> [Int] {
    let order = preferenceList(at: index)
    assert(Set(order).count == order.count, "a range's replicas are distinct nodes")
    guard case .perDataCenter(let factors) = strategy else {
      return Array(order.prefix(strategy.factor))
    }
    var chosen = NodeSet()
    for (dataCenter, factor) in factors.enumerated() {
      let local = order.filter { locations[$0].dataCenter == dataCenter }
      // A rack is used again only if there are fewer racks than replicas.
      var rackRepeatsLeft = factor - Set(local.map { locations[$0].rack }).count
      var (racks, count) = (Set<Int>(), 0)
      for node in local where count < factor {
        if !racks.insert(locations[node].rack).inserted {
          guard rackRepeatsLeft > 0 else { continue }
          rackRepeatsLeft -= 1
        }
        chosen.insert(node)
        count += 1
      }
      assert(count >= min(factor, local.count), "racks never reduce the number of replicas")
    }
    return order.filter(chosen.contains)
  }

  /// All distinct nodes, clockwise from an entry.
  package func preferenceList(at index: Int) -> [Int] {
    var (seen, order) = (NodeSet(), [Int]())
    for offset in entries.indices where order.count < locations.count {
      let node = entries[(index + offset) % entries.count].node
      if !seen.contains(node) { order.append(node) }
      seen.insert(node)
    }
    return order
  }

  /// The fraction of the ring that each node replicates, indexed by node. The fractions add up to
  /// the replication factor.
  package func ownership(_ strategy: ReplicationStrategy) -> [Double] {
    var shares = [Double](repeating: 0, count: locations.count)
    for index in entries.indices {
      for node in replicas(at: index, strategy) {
        shares[node] += Double(width(at: index)) / 0x1p64
      }
    }
    return shares
  }

  /// The ring without a node's tokens. Each of its ranges merges into the next one clockwise.
  package func removing(_ node: Int) -> TokenRing {
    TokenRing(entries.filter { $0.node != node }, locations: locations)
  }
}
