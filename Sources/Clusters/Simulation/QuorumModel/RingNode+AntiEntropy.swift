import EngineAPI

/// Identifies a Merkle tree node in a message. Level 0 covers the whole ring.
package struct MerkleRange: Hashable, Sendable {
  var level: Int
  var index: Int

  static let root = MerkleRange(level: 0, index: 0)

  var isValid: Bool { 0...MerkleTree.depth ~= level && index >> level == 0 }
  var children: [MerkleRange] { [0, 1].map { Self(level: level + 1, index: index * 2 + $0) } }

  var leaves: Range<Int> {
    let count = 1 << (MerkleTree.depth - level)
    return index * count..<(index + 1) * count
  }
}

extension RingNode {
  /// The cells in a range that both nodes replicate.
  private func cells(in range: MerkleRange, sharedWith other: Int) -> [(key: Int, cell: Cell)] {
    keyedCells.filter { [leaves = range.leaves] key, _ in
      guard leaves.contains(MerkleTree.leaf(of: Self.token(of: key))) else { return false }
      guard options.replicaCount < nodeCount else { return true }
      let replicas = preferenceList(of: key).prefix(options.replicaCount)
      return replicas.contains(id) && replicas.contains(other)
    }
  }

  /// The subtree of a range. Unlike in Dynamo, it is built on demand.
  private func tree(of range: MerkleRange, sharedWith other: Int) -> MerkleTree {
    let hashes = cells(in: range, sharedWith: other).map { key, cell in
      (Self.token(of: key), cell.digest(ofKey: key))
    }
    var tree = MerkleTree()
    for (token, hash) in hashes.sorted(by: <) { tree.add(token: token, hash: hash) }
    return tree
  }

  /// Starts anti-entropy with a random peer by sending the root of the Merkle tree (§4.7).
  mutating func startAntiEntropy(_ effects: inout Changes) {
    if let interval = options.antiEntropyInterval {
      effects.setTimer(Self.antiEntropyTimer, after: interval)
    }
    guard nodeCount > 1 else { return }
    let drawn = effects.random.below(nodeCount - 1)
    startAntiEntropy(with: drawn < id ? drawn : drawn + 1, &effects)
  }

  mutating func startAntiEntropy(with other: Int, _ effects: inout Changes) {
    hashCount += 1
    let hash = tree(of: .root, sharedWith: other).hash(of: MerkleRange.root.leaves)
    effects.send(.merkleHashes(.root, [hash]), to: other)
  }

  /// Descends where hashes differ: sends the children's hashes, or at a leaf the cells (§4.7).
  mutating func handleMerkleHashes(
    _ hashes: [UInt64], from first: MerkleRange, with other: Int, _ effects: inout Changes
  ) {
    for (offset, theirs) in hashes.enumerated() {
      let range = MerkleRange(level: first.level, index: first.index + offset)
      let tree = tree(of: range, sharedWith: other)
      guard tree.hash(of: range.leaves) != theirs else { continue }
      guard range.level < options.treeDepth else {
        sendRange(range, to: other, wantsResponse: true, &effects)
        continue
      }
      let children = range.children
      hashCount += children.count
      effects.send(.merkleHashes(children[0], children.map { tree.hash(of: $0.leaves) }), to: other)
    }
  }

  func sendRange(
    _ range: MerkleRange, to other: Int, wantsResponse: Bool, _ effects: inout Changes
  ) {
    let cells = cells(in: range, sharedWith: other).map(RingMessage.KeyedCell.init)
    effects.send(.syncRange(range, cells, wantsResponse: wantsResponse), to: other)
  }
}
