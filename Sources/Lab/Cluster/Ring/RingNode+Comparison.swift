import Core

extension RingNode {
  /// What this node and another one both are replicas of.
  private func cells(sharedWith other: Int) -> [(key: Int, cell: Cell)] {
    guard options.replicaCount < nodeCount else { return keyedCells }
    return keyedCells.filter { entry in
      let replicas = ring.preferences(at: HashRing.position(ofKey: entry.key))
        .prefix(options.replicaCount)
      return replicas.contains(id) && replicas.contains(other)
    }
  }

  /// Begins to compare everything with a node drawn at random: one hash.
  mutating func beginComparison(_ effects: inout Changes) {
    if let interval = options.comparisonInterval {
      effects.setTimer(Self.comparisonTimer, after: interval)
    }
    guard nodeCount > 1 else { return }
    let drawn = effects.random.below(nodeCount - 1)
    beginComparison(with: drawn < id ? drawn : drawn + 1, &effects)
  }

  mutating func beginComparison(with other: Int, _ effects: inout Changes) {
    hashCount += 1
    let hash = MerkleTree.hash(of: .root, cells(sharedWith: other))
    effects.send(.compare(.root, [hash]), to: other)
  }

  /// Goes on where hashes differ: with those of the two halves, or at the bottom with the cells.
  mutating func compare(
    _ hashes: [UInt64], from first: HashTreePlace, with other: Int, _ effects: inout Changes
  ) {
    let shared = cells(sharedWith: other)
    for (offset, theirs) in hashes.enumerated() {
      let place = HashTreePlace(level: first.level, index: first.index + offset)
      guard MerkleTree.hash(of: place, shared) != theirs else { continue }
      guard place.level < options.treeDepth else {
        sendRange(place, to: other, wantsAnswer: true, &effects)
        continue
      }
      let left = place.firstChild
      let right = HashTreePlace(level: left.level, index: left.index + 1)
      hashCount += 2
      effects.send(
        .compare(left, [MerkleTree.hash(of: left, shared), MerkleTree.hash(of: right, shared)]),
        to: other)
    }
  }

  func sendRange(
    _ place: HashTreePlace, to other: Int, wantsAnswer: Bool, _ effects: inout Changes
  ) {
    let cells = cells(sharedWith: other).filter { entry in
      place.holds(HashRing.position(ofKey: entry.key))
    }
    effects.send(
      .exchange(
        place, cells.map { .init(key: $0.key, cell: $0.cell) }, wantsAnswer: wantsAnswer),
      to: other)
  }
}
