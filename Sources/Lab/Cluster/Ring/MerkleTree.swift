import Core

/// A range of the ring in a tree of halves: level 0 is all of it.
struct HashTreePlace: Hashable, Sendable {
  var level: Int
  var index: Int

  static let root = HashTreePlace(level: 0, index: 0)

  /// The left half; the right one is behind it.
  var firstChild: HashTreePlace { HashTreePlace(level: level + 1, index: index * 2) }

  func holds(_ position: UInt64) -> Bool {
    level == 0 || Int(position >> UInt64(64 - level)) == index
  }
}

/// Hashes over halves of halves of what a replica holds (a Merkle tree): two replicas that differ
/// in one range find it with two hashes a level, whatever they hold.
///
/// **Differs from** trees that are kept: here the hash of a range is the sum of those of its cells,
/// made when it is asked for.
enum MerkleTree {
  static func hash(
    of place: HashTreePlace, _ cells: some Sequence<(key: Int, cell: Cell)>
  ) -> UInt64 {
    var sum: UInt64 = 0
    for (key, cell) in cells where place.holds(HashRing.position(ofKey: key)) {
      sum &+= cell.digest(ofKey: key)
    }
    return sum
  }
}
