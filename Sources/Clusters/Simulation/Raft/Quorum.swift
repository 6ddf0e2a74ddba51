/// Majority quorums. Any two majorities of the same nodes overlap.
///
/// An empty set agrees to everything, so an absent outgoing configuration blocks no decision.
package enum Quorum {
  enum Result: Equatable, Sendable {
    case pending, won, lost
  }

  package static func size(of nodeCount: Int) -> Int { nodeCount / 2 + 1 }

  /// The highest index that a majority of `nodes` has reached.
  /// - Parameter reached: returns a node's index, or 0 if it is unknown.
  /// - Returns: `.max` if `nodes` is empty.
  /// - Complexity: O(n²) with no allocation, which is fine because n is small.
  static func committed(by nodes: NodeSet, _ reached: (Int) -> Int) -> Int {
    if nodes.isEmpty { return .max }
    let quorum = size(of: nodes.count)
    var best = 0
    var candidates = nodes.bits
    while candidates != 0 {
      let index = reached(candidates.trailingZeroBitCount)
      candidates &= candidates - 1
      guard index > best else { continue }
      var count = 0
      var others = nodes.bits
      while others != 0 {
        if reached(others.trailingZeroBitCount) >= index { count += 1 }
        others &= others - 1
      }
      if count >= quorum { best = index }
    }
    return best
  }

  /// - Parameter votes: returns a node's vote, or nil if it has not voted.
  static func result(of nodes: NodeSet, _ votes: (Int) -> Bool?) -> Result {
    if nodes.isEmpty { return .won }
    var (yes, missing) = (0, 0)
    for node in nodes.nodes {
      switch votes(node) {
      case true?: yes += 1
      case nil: missing += 1
      case false?: break
      }
    }
    let quorum = size(of: nodes.count)
    return yes >= quorum ? .won : yes + missing >= quorum ? .pending : .lost
  }
}
