import Core

/// The nodes that have a label, by their numbers.
///
/// A node that loses the label stays in the list until many have: so whoever reads it asks the
/// node.
struct LabelScan {
  private(set) var nodes: [UInt32] = []
  private(set) var staleCount = 0

  /// How many nodes have the label.
  var count: Int { nodes.count - staleCount }

  /// - Parameter isStale: of a node that is in the list, whether it had lost the label.
  mutating func insert(_ node: UInt32) {
    guard let last = nodes.last, last >= node else { return nodes.append(node) }
    let index = nodes.partitionPoint { $0 < node }
    if nodes[index] == node { staleCount -= 1 } else { nodes.insert(node, at: index) }
  }

  /// - Parameter hasLabel: whether a node still has it, for cleaning up.
  mutating func remove(_ node: UInt32, hasLabel: (UInt32) -> Bool) {
    staleCount += 1
    guard staleCount > 64, staleCount > nodes.count / 2 else { return }
    nodes.removeAll { !hasLabel($0) }
    staleCount = 0
  }
}
