import EngineAPI

/// Community detection over a projected graph.
enum GraphAlgorithms {
  /// Each node's weakly connected component, identified by its smallest node.
  /// - Parameter groups: nodes with the same value start in the same component.
  static func components(_ graph: ProjectedGraph, above threshold: Double?, groups: [Int64])
    -> [Int]
  {
    var first: [Int64: Int] = [:]
    var parents = groups.enumerated().map { node, group in
      if first[group] == nil { first[group] = node }
      return first[group, default: node]
    }
    func root(_ node: Int) -> Int {
      var node = node
      while parents[node] != node {
        parents[node] = parents[parents[node]]
        node = parents[node]
      }
      return node
    }
    for node in 0..<graph.count {
      for link in graph.links(of: node) where threshold.map({ graph.weight(at: link) > $0 }) ?? true
      {
        let (first, second) = (root(node), root(graph.neighbor(at: link)))
        if first != second { parents[max(first, second)] = min(first, second) }
      }
    }
    return (0..<graph.count).map(root)
  }

  /// Finds the strongly connected components: sets of mutually reachable nodes.
  ///
  /// **Source:** Tarjan, "Depth-first search and linear graph algorithms", 1972; implemented
  /// iteratively.
  static func strongComponents(_ graph: ProjectedGraph) -> [Int] {
    var (order, low) = (
      [Int](repeating: -1, count: graph.count), [Int](repeating: 0, count: graph.count)
    )
    var component = [Int](repeating: -1, count: graph.count)
    var (stack, calls, clock): ([Int], [(node: Int, next: Int)], Int) = ([], [], 0)
    for root in 0..<graph.count where order[root] < 0 {
      calls.append((root, graph.links(of: root).lowerBound))
      while let (node, next) = calls.last {
        if order[node] < 0 {
          (order[node], low[node]) = (clock, clock)
          clock += 1
          stack.append(node)
        }
        if next < graph.links(of: node).upperBound {
          calls[calls.count - 1].next += 1
          let neighbor = graph.neighbor(at: next)
          if order[neighbor] < 0 {
            calls.append((neighbor, graph.links(of: neighbor).lowerBound))
          } else if component[neighbor] < 0 {
            low[node] = min(low[node], order[neighbor])
          }
          continue
        }
        calls.removeLast()
        if let caller = calls.last?.node { low[caller] = min(low[caller], low[node]) }
        guard low[node] == order[node] else { continue }
        var members: [Int] = []
        while let member = stack.popLast() {
          members.append(member)
          if member == node { break }
        }
        let name = members.min() ?? node
        for member in members { component[member] = name }
      }
    }
    return component
  }

  /// Label propagation. Each node in turn takes the label with the greatest weight among its
  /// outgoing neighbors; the smallest label wins a tie.
  ///
  /// **Source:** Raghavan, Albert, Kumara: "Near linear time algorithm to detect community
  /// structures", 2007.
  static func propagate(
    _ labels: inout [Int64], in graph: ProjectedGraph, nodeWeights: [Double?]?, iterations: Int,
    _ context: QueryContext
  ) throws(EngineError) -> Convergence {
    for iteration in 1...iterations {
      try context.poll()
      var hasChanged = false
      for node in 0..<graph.count {
        try context.step()
        var votes: [Int64: Double] = [:]
        for link in graph.links(of: node) {
          let neighbor = graph.neighbor(at: link)
          let vote = graph.weight(at: link) * (nodeWeights?[neighbor] ?? 1)
          votes[labels[neighbor], default: 0] += vote
        }
        let best = votes.filter { !$0.value.isNaN }.max { ($0.value, $1.key) < ($1.value, $0.key) }
        guard let label = best?.key, label != labels[node] else { continue }
        labels[node] = label
        hasChanged = true
      }
      if !hasChanged { return (iteration, true) }
    }
    return (iterations, false)
  }

  typealias Convergence = (iterationCount: Int, hasConverged: Bool)

  /// How many triangles contain each node; -1 for a node whose degree exceeds `degreeMax`.
  /// - Precondition: the graph is undirected.
  static func triangles(_ graph: ProjectedGraph, degreeMax: Int, _ context: QueryContext)
    throws(EngineError) -> [Int]
  {
    let degrees = (0..<graph.count).map { graph.links(of: $0).count }
    // Count each triangle once, from its node with the smallest degree.
    let later = (0..<graph.count).map { node in
      Set(graph.neighbors(of: node).map(Int.init))
        .filter { (degrees[node], node) < (degrees[$0], $0) && degrees[$0] <= degreeMax }.sorted()
    }
    var counts = degrees.map { $0 > degreeMax ? -1 : 0 }
    var marks = [Int](repeating: -1, count: graph.count)
    for node in 0..<graph.count {
      for neighbor in later[node] { marks[neighbor] = node }
      for neighbor in later[node] {
        try context.step()
        for third in later[neighbor] where marks[third] == node {
          counts[node] += 1
          counts[neighbor] += 1
          counts[third] += 1
        }
      }
    }
    return counts
  }
}
