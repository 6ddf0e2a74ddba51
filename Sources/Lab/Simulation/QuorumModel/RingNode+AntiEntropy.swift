import EngineAPI

extension RingNode {
  /// The cells of the keys that both nodes replicate.
  private func cells(sharedWith other: Int) -> [(key: Int, cell: Cell)] {
    guard options.replicaCount < nodeCount else { return keyedCells }
    return keyedCells.filter { entry in
      let replicas = ring.preferenceList(at: HashRing.position(ofKey: entry.key))
        .prefix(options.replicaCount)
      return replicas.contains(id) && replicas.contains(other)
    }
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
    let hash = MerkleTree.hash(of: .root, cells(sharedWith: other))
    effects.send(.merkleHashes(.root, [hash]), to: other)
  }

  /// Descends where hashes differ: sends the children's hashes, or at a leaf the cells (§4.7).
  mutating func handleMerkleHashes(
    _ hashes: [UInt64], from first: MerkleRange, with other: Int, _ effects: inout Changes
  ) {
    let shared = cells(sharedWith: other)
    for (offset, theirs) in hashes.enumerated() {
      let range = MerkleRange(level: first.level, index: first.index + offset)
      guard MerkleTree.hash(of: range, shared) != theirs else { continue }
      guard range.level < options.treeDepth else {
        sendRange(range, to: other, wantsResponse: true, &effects)
        continue
      }
      let left = range.firstChild
      let right = MerkleRange(level: left.level, index: left.index + 1)
      hashCount += 2
      effects.send(
        .merkleHashes(
          left, [MerkleTree.hash(of: left, shared), MerkleTree.hash(of: right, shared)]),
        to: other)
    }
  }

  func sendRange(
    _ range: MerkleRange, to other: Int, wantsResponse: Bool, _ effects: inout Changes
  ) {
    let cells = cells(sharedWith: other).filter { entry in
      range.contains(HashRing.position(ofKey: entry.key))
    }
    effects.send(
      .syncRange(
        range, cells.map { .init(key: $0.key, cell: $0.cell) }, wantsResponse: wantsResponse),
      to: other)
  }
}
