/// The strongly connected components of a directed graph.
///
/// **Source:** R. Tarjan, "Depth-First Search and Linear Graph Algorithms", without recursion.
struct Components {
  private static let none = -1

  /// The component number of each node.
  private(set) var numbers: [Int]
  /// The node count of each component.
  private(set) var sizes: [Int] = []

  /// - Parameters:
  ///   - nodes: the nodes of the subgraph to examine.
  ///   - successors: returns a node's successors, which may include nodes outside the subgraph.
  init(of nodes: some Sequence<Int>, nodeCount: Int, successors: (Int) -> [Int]) {
    numbers = Array(repeating: Self.none, count: nodeCount)
    var isMember = [Bool](repeating: false, count: nodeCount)
    for node in nodes { isMember[node] = true }
    var order = [Int](repeating: Self.none, count: nodeCount)
    var lowest = order
    var next = 0
    var open: [Int] = []
    var path: [(node: Int, left: ArraySlice<Int>)] = []
    func enter(_ node: Int) {
      (order[node], lowest[node]) = (next, next)
      next += 1
      open.append(node)
      path.append((node, successors(node).filter { isMember[$0] }[...]))
    }
    for start in isMember.indices where isMember[start] && order[start] == Self.none {
      enter(start)
      while let (node, left) = path.last {
        if let successor = left.first {
          path[path.count - 1].left = left.dropFirst()
          if order[successor] == Self.none {
            enter(successor)
          } else if numbers[successor] == Self.none {
            lowest[node] = min(lowest[node], order[successor])
          }
          continue
        }
        path.removeLast()
        if let parent = path.last?.node { lowest[parent] = min(lowest[parent], lowest[node]) }
        guard lowest[node] == order[node], let first = open.lastIndex(of: node) else { continue }
        for member in open[first...] { numbers[member] = sizes.count }
        sizes.append(open.count - first)
        open.removeSubrange(first...)
      }
    }
  }

  var hasCycle: Bool { sizes.contains { $0 > 1 } }

  /// Whether two nodes are in the same strongly connected component.
  func areInSameComponent(_ node: Int, _ other: Int) -> Bool {
    numbers[node] != Self.none && numbers[node] == numbers[other]
  }

  /// The nodes of each component that has more than one node, and therefore a cycle.
  var cycles: [[Int]] {
    var members = [[Int]](repeating: [], count: sizes.count)
    for (node, number) in numbers.enumerated() where number != Self.none {
      members[number].append(node)
    }
    return members.filter { $0.count > 1 }
  }
}
