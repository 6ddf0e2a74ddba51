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
  /// A place on the ring and whose it is: its keys are those behind the place before.
  struct Token: Equatable, Sendable {
    var position: UInt64
    var node: Int
  }

  let tokenCountPerNode: Int
  private let seed: UInt64
  /// By position.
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
      // Once for the node, once for the number: neighbouring numbers must not lie near each other.
      let own = StableHash.hash(UInt64(node) &+ 1, seed: seed ^ 0x7269_6E67)
      tokens.append(
        Token(position: StableHash.hash(StableHash.hash(UInt64(number), seed: own)), node: node))
    }
  }

  /// The same ring with another node: what it has got it has got from others.
  func adding(_ node: Int) -> HashRing {
    var ring = self
    ring.appendTokens(of: node)
    ring.tokens.sort { ($0.position, $0.node) < ($1.position, $1.node) }
    return ring
  }

  static func position(ofKey key: Int) -> UInt64 { StableHash.hash(UInt64(bitPattern: Int64(key))) }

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

  /// What part of the ring each node owns, by node.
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

/// Other ways to find the node of a key.
enum KeyPlacement {
  /// Jump consistent hash: no table, and as even as can be; nodes come and go at the end only.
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

  /// Highest random weight: every node draws a number for the key, the highest has it.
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
