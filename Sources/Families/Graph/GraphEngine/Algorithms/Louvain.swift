import EngineAPI

/// Finds communities: nodes move to the neighboring community that raises the modularity most, then
/// each community becomes a node of the next level.
///
/// **Source:** Blondel, Guillaume, Lambiotte, Lefebvre: "Fast unfolding of communities in large
/// networks", 2008. **Differs:** nodes are visited in order and the smaller community wins a tie,
/// so results are deterministic.
struct Louvain {
  struct Level {
    /// Each node's community, identified by a node that started in it.
    var communities: [Int]
    var modularity: Double
  }

  var levelCountMax: Int
  var iterationCountMax: Int
  /// The minimum gain in modularity. A smaller gain ends a level, or the whole run.
  var tolerance: Double

  /// - Parameters:
  ///   - graph: if it is directed, a node sees only its outgoing links, as in GDS.
  ///   - initial: each node's initial community, identified by one of its nodes.
  /// - Returns: at least one level.
  func levels(of graph: ProjectedGraph, from initial: [Int], _ context: QueryContext)
    throws(EngineError) -> [Level]
  {
    var (graph, communities) = (graph, initial)
    // The node of the current level that each original node belongs to, and the reverse.
    var (members, names) = (Array(0..<graph.count), Array(0..<graph.count))
    var levels: [Level] = []
    while levels.count < levelCountMax {
      try context.poll(taking: graph.count * 64 + graph.neighbors.count * 32)
      let modularity = try optimize(&communities, in: graph, context)
      let used = Set(communities).sorted()
      if used.count == graph.count, !levels.isEmpty { break }
      let gain = levels.last.map { modularity - $0.modularity } ?? .infinity
      levels.append(
        Level(communities: members.map { names[communities[$0]] }, modularity: modularity))
      guard gain > tolerance else { break }
      var indexes = communities
      for (index, community) in used.enumerated() { indexes[community] = index }
      let next = communities.map { indexes[$0] }
      graph = Self.condensed(graph, into: next, count: used.count)
      (members, names) = (members.map { next[$0] }, used.map { names[$0] })
      communities = Array(used.indices)
    }
    return levels
  }

  private static func condensed(_ graph: ProjectedGraph, into groups: [Int], count: Int)
    -> ProjectedGraph
  {
    var offsets: [Int: Int] = [:]
    var (links, weights): ([ProjectedGraph.Link], [Double]) = ([], [])
    for node in 0..<graph.count {
      for link in graph.links(of: node) {
        let (start, end) = (groups[node], groups[graph.neighbor(at: link)])
        if let offset = offsets[start * count + end] {
          weights[offset] += graph.weight(at: link)
        } else {
          offsets[start * count + end] = links.count
          links.append((Int32(start), Int32(end)))
          weights.append(graph.weight(at: link))
        }
      }
    }
    return ProjectedGraph(count: count, links, weights: weights)
  }

  /// - Returns: the modularity afterward.
  private func optimize(
    _ communities: inout [Int], in graph: ProjectedGraph, _ context: QueryContext
  ) throws(EngineError) -> Double {
    let degrees = (0..<graph.count).map {
      graph.links(of: $0).reduce(0) { $0 + graph.weight(at: $1) }
    }
    let total = degrees.reduce(0, +)
    guard total != 0 else { return 0 }
    var sums = [Double](repeating: 0, count: graph.count)
    for node in 0..<graph.count { sums[communities[node]] += degrees[node] }
    var modularity = Self.modularity(of: communities, in: graph, sums, total)
    for _ in 0..<iterationCountMax {
      for node in 0..<graph.count {
        try context.step()
        var links: [Int: Double] = [:]
        for link in graph.links(of: node) where graph.neighbor(at: link) != node {
          links[communities[graph.neighbor(at: link)], default: 0] += graph.weight(at: link)
        }
        sums[communities[node]] -= degrees[node]
        func gain(_ target: Int) -> Double {
          (links[target] ?? 0) - sums[target] * degrees[node] / total
        }
        var best = communities[node]
        for target in links.keys.sorted() where gain(target) > gain(best) + 1e-12 { best = target }
        sums[best] += degrees[node]
        communities[node] = best
      }
      let before = modularity
      modularity = Self.modularity(of: communities, in: graph, sums, total)
      guard modularity - before > tolerance else { break }
    }
    return modularity
  }

  private static func modularity(
    of communities: [Int], in graph: ProjectedGraph, _ sums: [Double], _ total: Double
  ) -> Double {
    var inside = 0.0
    for node in 0..<graph.count {
      for link in graph.links(of: node)
      where communities[graph.neighbor(at: link)] == communities[node] {
        inside += graph.weight(at: link)
      }
    }
    return inside / total - sums.reduce(0) { $0 + $1 * $1 } / (total * total)
  }
}
