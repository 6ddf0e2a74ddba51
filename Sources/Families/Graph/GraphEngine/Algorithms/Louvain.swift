import EngineAPI

/// Finds communities: nodes move to the neighbouring community that they fit best, then communities
/// become nodes, and so on.
///
/// **Source:** Blondel, Guillaume, Lambiotte, Lefebvre: "Fast unfolding of communities in large
/// networks", 2008. Differs: nodes are visited in order and the smaller community wins a tie, so
/// answers repeat.
enum Louvain {
  /// - Parameter graph: undirected.
  /// - Returns: each node's community, named by the smallest place in it.
  static func communities(_ graph: ProjectedGraph, levels: Int, _ context: QueryContext)
    throws(EngineError) -> [Int]
  {
    var edges = (0..<graph.count).map { node -> [Int: Double] in
      var weights: [Int: Double] = [:]
      for place in graph.starts[node]..<graph.starts[node + 1] {
        weights[Int(graph.neighbours[place]), default: 0] += graph.weight(at: place)
      }
      return weights
    }
    var members = Array(0..<graph.count)
    for _ in 0..<levels {
      try context.poll(taking: edges.count * 64)
      let moved = try moves(edges, context)
      let names = Set(moved).sorted()
      if names.count == edges.count { break }
      let places = Dictionary(uniqueKeysWithValues: names.enumerated().map { ($1, $0) })
      members = members.map { places[moved[$0]] ?? 0 }
      var merged = [[Int: Double]](repeating: [:], count: names.count)
      for (node, weights) in edges.enumerated() {
        for (neighbour, weight) in weights {
          merged[places[moved[node]] ?? 0][places[moved[neighbour]] ?? 0, default: 0] += weight
        }
      }
      edges = merged
    }
    var first: [Int: Int] = [:]
    for (node, community) in members.enumerated() where first[community] == nil {
      first[community] = node
    }
    return members.map { first[$0] ?? 0 }
  }

  private static func moves(_ edges: [[Int: Double]], _ context: QueryContext) throws(EngineError)
    -> [Int]
  {
    let degrees = edges.map { $0.values.reduce(0, +) }
    let total = degrees.reduce(0, +)
    var community = Array(edges.indices)
    guard total > 0 else { return community }
    var sums = degrees
    for _ in 0..<10 {
      var hasMoved = false
      for node in edges.indices {
        try context.step()
        var links: [Int: Double] = [:]
        for (neighbour, weight) in edges[node] where neighbour != node {
          links[community[neighbour], default: 0] += weight
        }
        let own = community[node]
        sums[own] -= degrees[node]
        func gain(_ target: Int) -> Double {
          (links[target] ?? 0) - sums[target] * degrees[node] / total
        }
        var best = (community: own, gain: gain(own))
        for target in links.keys.sorted() where gain(target) > best.gain + 1e-12 {
          best = (target, gain(target))
        }
        sums[best.community] += degrees[node]
        if best.community != own {
          community[node] = best.community
          hasMoved = true
        }
      }
      if !hasMoved { break }
    }
    return community
  }
}
