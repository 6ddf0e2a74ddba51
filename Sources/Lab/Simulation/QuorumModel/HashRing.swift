import EngineAPI

/// Consistent hashing: each node owns some tokens on a ring, and a key belongs to the node with the
/// next token (Dynamo §4.2).
///
///     0 ├──n2──┼──n1──┼─────n3─────┼──n2──┼──n1──┤ 2⁶⁴
///                          ▲ key → n3, then n2, then n1
///
/// Many tokens per node (virtual nodes) even out the load, and spread the keys of a departing node
/// over all the others.
///
/// **Source:** D. Karger et al., "Consistent Hashing and Random Trees", 1997; G. DeCandia et al.,
/// "Dynamo: Amazon's Highly Available Key-value Store", 2007.
struct HashRing: Equatable, Sendable {
  /// A ring position and its owner. The token covers the keys after the previous token, up to its
  /// own position.
  struct Token: Equatable, Sendable {
    var position: UInt64
    var node: Int
  }

  let tokenCountPerNode: Int
  private let seed: UInt64
  /// The tokens, sorted by position.
  private(set) var tokens: [Token] = []
  private(set) var nodes: [Int] = []

  init(nodes: some Sequence<Int>, tokenCountPerNode: Int, seed: UInt64 = 0) {
    self.tokenCountPerNode = tokenCountPerNode
    self.seed = seed
    for node in nodes { appendTokens(of: node) }
    tokens.sort { ($0.position, $0.node) < ($1.position, $1.node) }
  }

  private mutating func appendTokens(of node: Int) {
    nodes.append(node)
    for number in 0..<tokenCountPerNode {
      // Hash the node and then the token number, so that consecutive numbers land far apart.
      let own = StableHash.hash(UInt64(node) &+ 1, seed: seed ^ 0x7269_6E67)
      tokens.append(
        Token(position: StableHash.hash(StableHash.hash(UInt64(number), seed: own)), node: node))
    }
  }

  /// The ring with one more node. Keys move only to the new node.
  func adding(_ node: Int) -> HashRing {
    var ring = self
    ring.appendTokens(of: node)
    ring.tokens.sort { ($0.position, $0.node) < ($1.position, $1.node) }
    return ring
  }

  static func position(ofKey key: Int) -> UInt64 { StableHash.hash(UInt64(bitPattern: Int64(key))) }

  /// The index of the first token at or after `position`, wrapping around the ring.
  /// - Complexity: O(log tokens).
  private func tokenIndex(at position: UInt64) -> Int {
    let low = tokens.partitionPoint { $0.position < position }
    return low == tokens.count ? 0 : low
  }

  func owner(at position: UInt64) -> Int { tokens[tokenIndex(at: position)].node }

  /// The distinct nodes clockwise from a position (Dynamo §4.3). The first N are the replicas, and
  /// the others are fallbacks.
  func preferenceList(at position: UInt64) -> [Int] {
    var (index, found) = (tokenIndex(at: position), [Int]())
    found.reserveCapacity(nodes.count)
    for _ in tokens.indices where found.count < nodes.count {
      let node = tokens[index].node
      if !found.contains(node) { found.append(node) }
      index = index + 1 == tokens.count ? 0 : index + 1
    }
    return found
  }

  /// The fraction of the ring that each node owns.
  var shares: [Int: Double] {
    var shares: [Int: Double] = [:]
    var previous = tokens.last?.position ?? 0
    for token in tokens {
      shares[token.node, default: 0] += Double(token.position &- previous) / 0x1p64
      previous = token.position
    }
    return shares
  }
}

/// Alternatives to the hash ring for mapping keys to nodes.
enum KeyPlacement {
  /// Jump consistent hash: needs no table and balances evenly, but nodes can be added or removed
  /// only at the end.
  ///
  /// **Source:** J. Lamping, E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014.
  static func jump(_ key: UInt64, nodeCount: Int) -> Int {
    var key = key
    var (node, next) = (-1, 0)
    while next < nodeCount {
      node = next
      key = key &* 2_862_933_555_777_941_757 &+ 1
      next = Int(Double(node + 1) * (Double(1 << 31) / Double((key >> 33) + 1)))
    }
    return node
  }

  /// Rendezvous (highest random weight) hashing: the key goes to the node with the highest hash of
  /// key and node.
  ///
  /// **Source:** D. G. Thaler, C. V. Ravishankar, 1998.
  static func rendezvous(_ key: UInt64, nodeCount: Int) -> Int {
    var best = (weight: UInt64(0), node: 0)
    for node in 0..<nodeCount {
      let weight = StableHash.hash(key, seed: UInt64(node) &+ 1)
      if weight > best.weight { best = (weight, node) }
    }
    return best.node
  }
}
