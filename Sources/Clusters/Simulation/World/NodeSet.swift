/// A set of up to 64 nodes, stored as a bitmask.
package struct NodeSet: Hashable, Sendable {
  static let nodeCountMax = 64

  private(set) var bits: UInt64 = 0

  package init() {}

  package init(_ nodes: some Sequence<Int>) {
    for node in nodes { insert(node) }
  }

  /// The set of the nodes in `0..<count`.
  package init(count: Int) { self.init(0..<count) }

  package var isEmpty: Bool { bits == 0 }
  package var count: Int { bits.nonzeroBitCount }

  package func contains(_ node: Int) -> Bool { bits & (1 << UInt64(node)) != 0 }

  package mutating func insert(_ node: Int) { bits |= 1 << UInt64(node) }

  package mutating func remove(_ node: Int) { bits &= ~(1 << UInt64(node)) }

  /// The size of the symmetric difference of two sets.
  func distance(to other: NodeSet) -> Int { (bits ^ other.bits).nonzeroBitCount }

  package func union(_ other: NodeSet) -> NodeSet {
    var all = self
    all.bits |= other.bits
    return all
  }

  package func intersection(_ other: NodeSet) -> NodeSet {
    var common = self
    common.bits &= other.bits
    return common
  }

  /// The members, in ascending order.
  package var nodes: [Int] {
    var nodes: [Int] = []
    var left = bits
    while left != 0 {
      nodes.append(left.trailingZeroBitCount)
      left &= left - 1
    }
    return nodes
  }
}
