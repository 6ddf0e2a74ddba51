import EngineAPI
import Simulation

/// The Merkle trees of two replicas over the same ranges, and the result of comparing them.
struct MerkleComparison {
  let nodes: [Int]
  let trees: [MerkleTree]
  /// The indexes of the leaves that differ, in ascending order.
  let leaves: [Int]
  /// The tokens of those leaves that both nodes replicate.
  let ranges: [ClosedRange<Int64>]
  let hashComparisonCount: Int
  /// The streams in both directions; none unless a repair made this comparison.
  var streams: [RangeStream] = []

  /// Compares each pair of replicas that has a tree.
  static func all(in group: RingCluster.RepairGroup, _ trees: [Int: MerkleTree]) -> [Self] {
    let replicas = group.replicas.compactMap { node in trees[node].map { (node: node, tree: $0) } }
    return replicas.enumerated().flatMap { index, one in
      replicas[(index + 1)...].map { other in
        let found = one.tree.differences(from: other.tree)
        return MerkleComparison(
          nodes: [one.node, other.node], trees: [one.tree, other.tree],
          leaves: found.ranges.map { MerkleTree.leaf(of: $0.lowerBound) },
          ranges: intersection(found.ranges, group.ranges),
          hashComparisonCount: found.comparisonCount)
      }
    }
  }

  /// Intersects two lists of ranges, which must be in ascending order.
  private static func intersection(_ one: [ClosedRange<Int64>], _ other: [ClosedRange<Int64>])
    -> [ClosedRange<Int64>]
  {
    one.flatMap { range in
      other[other.partitionPoint { $0.upperBound < range.lowerBound }...]
        .prefix { $0.lowerBound <= range.upperBound }.map { $0.clamped(to: range) }
    }
  }
}

extension Replica {
  func validationTree(of table: UInt32, in ranges: [ClosedRange<Int64>]) throws(EngineError)
    -> MerkleTree
  {
    var tree = MerkleTree()
    try forEachPartition(of: table, in: ranges) { tree.add(token: $0.token, hash: $0.digest) }
    return tree
  }
}
