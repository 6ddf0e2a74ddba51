import EngineAPI

/// The Merkle tree that a replica builds for a repair. Each leaf covers an equal slice of the
/// tokens, and each inner node combines the hashes of its two children.
///
/// Only the leaves that contain data are stored, with running sums, so the hash of any node takes
/// two binary searches.
package struct MerkleTree: Sendable {
  /// The tree has 2^15 leaves.
  package static let depth = 15

  private var leaves: [Int] = []
  private var sums: [UInt64] = []

  package init() {}

  /// The index of the leaf that covers a token.
  package static func leaf(of token: Int64) -> Int {
    Int(UInt64(bitPattern: token ^ .min) >> UInt64(64 - depth))
  }

  /// Adds a partition. Tokens must come in ascending order.
  package mutating func add(token: Int64, hash: UInt64) {
    let leaf = Self.leaf(of: token)
    let sum = (sums.last ?? 0) &+ hash
    if leaves.last == leaf {
      sums[sums.count - 1] = sum
    } else {
      leaves.append(leaf)
      sums.append(sum)
    }
  }

  /// The hash of the node that covers a range of leaves; 0 if they have no data.
  package func hash(of range: Range<Int>) -> UInt64 {
    func sum(before leaf: Int) -> UInt64 {
      let count = leaves.partitionPoint { $0 < leaf }
      return count == 0 ? 0 : sums[count - 1]
    }
    return sum(before: range.upperBound) &- sum(before: range.lowerBound)
  }

  /// Compares two trees from the root, and descends only where the hashes differ.
  /// - Returns: the tokens of the leaves that differ, in ascending order.
  package func differences(from other: MerkleTree) -> (
    ranges: [ClosedRange<Int64>], comparisonCount: Int
  ) {
    var (ranges, comparisonCount) = ([ClosedRange<Int64>](), 0)
    var pending = [0..<1 << Self.depth]
    while let range = pending.popLast() {
      comparisonCount += 1
      guard hash(of: range) != other.hash(of: range) else { continue }
      if range.count == 1 {
        let lower = Int64(bitPattern: UInt64(range.lowerBound) << UInt64(64 - Self.depth)) ^ .min
        ranges.append(lower...lower + (1 << Int64(64 - Self.depth) - 1))
      } else {
        let middle = range.lowerBound + range.count / 2
        pending += [middle..<range.upperBound, range.lowerBound..<middle]
      }
    }
    return (ranges, comparisonCount)
  }
}
