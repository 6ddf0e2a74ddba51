/// The range of the ring that one Merkle tree node covers. Level 0 is the whole ring.
package struct MerkleRange: Hashable, Sendable {
  var level: Int
  var index: Int

  static let root = MerkleRange(level: 0, index: 0)

  /// The left half of the range. The right half has the next index.
  var firstChild: MerkleRange { MerkleRange(level: level + 1, index: index * 2) }

  func contains(_ position: UInt64) -> Bool {
    level == 0 || Int(position >> UInt64(64 - level)) == index
  }
}

/// A Merkle tree over a replica's cells (Dynamo §4.7). Two replicas find a differing range by
/// exchanging two hashes per level.
///
/// **Differs:** the tree is not stored. A range's hash is the sum of its cells' hashes, computed on
/// demand.
enum MerkleTree {
  static func hash(
    of range: MerkleRange, _ cells: some Sequence<(key: Int, cell: Cell)>
  ) -> UInt64 {
    var sum: UInt64 = 0
    for (key, cell) in cells where range.contains(HashRing.position(ofKey: key)) {
      sum &+= cell.digest(ofKey: key)
    }
    return sum
  }
}
