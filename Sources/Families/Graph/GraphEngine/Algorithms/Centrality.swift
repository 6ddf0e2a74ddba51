import EngineAPI

/// Centrality algorithms, which score the importance of each node.
enum Centrality {
  /// PageRank. Each iteration propagates the score deltas of the previous one. As in GDS, scores
  /// are not divided by the number of nodes, and setting the initial scores counts as the first
  /// iteration.
  ///
  /// **Source:** Brin, Page: "The anatomy of a large-scale hypertextual Web search engine", 1998.
  /// - Parameter sources: where the random walk restarts; empty for all nodes.
  static func pageRank(
    _ graph: ProjectedGraph, damping: Double, iterations: Int, tolerance: Double, sources: [Int],
    _ context: QueryContext
  ) throws(EngineError) -> (scores: [Double], GraphAlgorithms.Convergence) {
    var scores = [Double](repeating: sources.isEmpty ? 1 - damping : 0, count: graph.count)
    for source in sources { scores[source] = 1 - damping }
    let degrees = (0..<graph.count).map(graph.weightedDegree)
    var changes = scores
    for iteration in 1..<iterations {
      try context.poll(taking: graph.count * 8)
      var received = [Double](repeating: 0, count: graph.count)
      for node in 0..<graph.count
      where degrees[node] > 0 && (iteration == 1 || changes[node] > tolerance) {
        let share = changes[node] / degrees[node]
        for link in graph.links(of: node) where graph.weight(at: link) > 0 {
          received[graph.neighbor(at: link)] += share * graph.weight(at: link)
        }
      }
      changes = received.map { damping * $0 }
      for node in 0..<graph.count { scores[node] += changes[node] }
      if !changes.contains(where: { $0 > tolerance }) { return (scores, (iteration, true)) }
    }
    return (scores, (iterations, false))
  }

  /// How many shortest paths from the sources pass through each node.
  ///
  /// **Source:** Brandes, "A faster algorithm for betweenness centrality", 2001.
  static func betweenness(_ graph: ProjectedGraph, from sources: [Int], _ context: QueryContext)
    throws(EngineError) -> [Double]
  {
    var scores = [Double](repeating: 0, count: graph.count)
    var (pathCounts, shares) = (scores, scores)
    var search = PathSearch(graph)
    // An undirected path is found from both of its ends.
    let factor = graph.isUndirected ? 0.5 : 1
    for source in sources {
      try search.run(from: source, context)
      func isOnShortestPath(_ node: Int, _ link: Int) -> Bool {
        let neighbor = graph.neighbor(at: link)
        return search.ranks[neighbor] > search.ranks[node]
          && search.costs[neighbor] == search.costs[node] + graph.weight(at: link)
      }
      for node in search.order { (pathCounts[node], shares[node]) = (0, 0) }
      pathCounts[source] = 1
      for node in search.order {
        for link in graph.links(of: node) where isOnShortestPath(node, link) {
          pathCounts[graph.neighbor(at: link)] += pathCounts[node]
        }
      }
      for node in search.order.dropFirst().reversed() {
        for link in graph.links(of: node) where isOnShortestPath(node, link) {
          let neighbor = graph.neighbor(at: link)
          shares[node] += pathCounts[node] / pathCounts[neighbor] * (1 + shares[neighbor])
        }
        scores[node] += shares[node] * factor
      }
    }
    return scores
  }

  /// Samples nodes without replacement, with probability proportional to their degree.
  ///
  /// **Source:** Efraimidis, Spirakis, "Weighted random sampling with a reservoir", 2006.
  static func sample(of graph: ProjectedGraph, size: Int, _ random: inout SeededRandom) -> [Int] {
    guard size < graph.count else { return Array(0..<graph.count) }
    let keys = (0..<graph.count).map { node in
      Math.log(Double(1 + random.below(1 << 30)) / Double(1 + 1 << 30))
        / Double(graph.links(of: node).count)
    }
    return keys.indices.sorted { (keys[$1], $0) < (keys[$0], $1) }.prefix(size).sorted()
  }

  /// The values of PageRank's `scaler`.
  enum Scaler: String, CaseIterable {
    case none = "None"
    case minMax = "MinMax"
    case max = "Max"
    case mean = "Mean"
    case log = "Log"
    case center = "Center"
    case standardScore = "StdScore"
    case l1Norm = "L1Norm"
    case l2Norm = "L2Norm"

    func scaled(_ scores: [Double]) -> [Double] {
      guard let low = scores.min(), let high = scores.max() else { return [] }
      let mean = scores.reduce(0, +) / Double(scores.count)
      func squares(around center: Double) -> Double {
        scores.reduce(0) { $0 + ($1 - center) * ($1 - center) }
      }
      let (offset, divisor): (Double, Double) =
        switch self {
        case .none, .log: (0, 1)
        case .minMax: (low, high - low)
        case .max: (0, high)
        case .mean: (mean, high - low)
        case .center: (mean, 1)
        case .standardScore: (mean, (squares(around: mean) / Double(scores.count)).squareRoot())
        case .l1Norm: (0, scores.reduce(0, +))
        case .l2Norm: (0, squares(around: 0).squareRoot())
        }
      return scores.map {
        self == .log ? Math.log($0) : divisor < 1e-15 ? 0 : ($0 - offset) / divisor
      }
    }
  }
}
