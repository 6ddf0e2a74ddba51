import EngineAPI

/// Compares nodes by the neighbors that they point to.
///
/// **Source:** Neo4j Graph Data Science manual, "Node Similarity".
struct NodeSimilarity {
  typealias Pair = (first: Int, second: Int, score: Double)

  private enum Metric: String, CaseIterable {
    case jaccard = "JACCARD"
    case overlap = "OVERLAP"
    case cosine = "COSINE"
  }

  private let metric: Metric
  private let cutoff: Double
  private let degrees: (min: Int, max: Int)
  /// The number of pairs to keep per node; `totalCount` is the overall limit.
  private let countPerNode: Int
  private let totalCount: Int?
  private let keepsLowest: (perNode: Bool, overall: Bool)

  init(_ options: Options) throws(EngineError) {
    metric = try options.choice("similarityMetric", of: Metric.self) ?? .jaccard
    cutoff = try options.number("similarityCutoff", in: 0...1) ?? 1e-42
    degrees = (
      try options.integer("degreeCutoff", in: 1 ... .max) ?? 1,
      try options.integer("upperDegreeCutoff", in: 1 ... .max) ?? .max
    )
    let topK = try options.integer("topK", in: 1 ... .max)
    let bottomK = try options.integer("bottomK", in: 1 ... .max)
    let topN = try options.integer("topN", in: 0 ... .max) ?? 0
    let bottomN = try options.integer("bottomN", in: 0 ... .max) ?? 0
    guard topK == nil && topN == 0 || bottomK == nil && bottomN == 0 else {
      throw .argument(
        "Invalid parameter combination: \(topK == nil ? "topN" : "topK") combined with "
          + (bottomK == nil ? "bottomN" : "bottomK"))
    }
    countPerNode = topK ?? bottomK ?? 10
    totalCount = max(topN, bottomN) > 0 ? max(topN, bottomN) : nil
    keepsLowest = (bottomK != nil || bottomN > 0, bottomN > 0)
    // Components only exclude pairs with a similarity of 0.
    if cutoff > 0 {
      try options.acceptWithoutEffect("useComponents", as: .boolean)
    } else {
      try options.accept("useComponents", onlyAs: false)
    }
  }

  func pairs(in graph: ProjectedGraph, _ context: QueryContext) throws(EngineError)
    -> (pairs: [Pair], comparedCount: Int)
  {
    let compared = (0..<graph.count).filter {
      graph.links(of: $0).count >= degrees.min && graph.links(of: $0).count <= degrees.max
    }
    // Each compared node's distinct neighbors, and for each neighbor the nodes that point to it.
    var vectors = [[(node: Int, weight: Double)]](repeating: [], count: graph.count)
    var sources = vectors
    var sizes = [Double](repeating: 0, count: graph.count)
    for node in compared {
      for link in graph.links(of: node) {
        let (neighbor, weight) = (graph.neighbor(at: link), graph.weight(at: link))
        guard neighbor != node, sources[neighbor].last?.node != node else { continue }
        vectors[node].append((neighbor, weight))
        sources[neighbor].append((node, weight))
        sizes[node] += metric == .cosine ? weight * weight : weight
      }
    }
    var pairs: [Pair] = []
    for node in compared {
      var shared: [Int: Double] = [:]
      for (neighbor, weight) in vectors[node] {
        for other in sources[neighbor] {
          try context.step()
          shared[other.node, default: 0] +=
            metric == .cosine ? weight * other.weight : min(weight, other.weight)
        }
      }
      let others = cutoff > 0 ? Array(shared.keys) : compared
      let found = others.map { (node, $0, score(shared[$0] ?? 0, sizes[node], sizes[$0])) }
        .filter { $0.1 != node && $0.2 >= cutoff }
      pairs += Self.best(countPerNode, of: found, lowest: keepsLowest.perNode)
      try context.poll(taking: min(countPerNode, found.count) * 128)
    }
    if let totalCount { pairs = Self.best(totalCount, of: pairs, lowest: keepsLowest.overall) }
    return (pairs, compared.count)
  }

  private func score(_ shared: Double, _ first: Double, _ second: Double) -> Double {
    switch metric {
    case .jaccard: shared / (first + second - shared)
    case .overlap: shared / min(first, second)
    case .cosine: shared / (first.squareRoot() * second.squareRoot())
    }
  }

  private static func best(_ count: Int, of pairs: [Pair], lowest: Bool) -> [Pair] {
    let sign: Double = lowest ? 1 : -1
    let sorted = pairs.sorted {
      (sign * $0.score, $0.first, $0.second) < (sign * $1.score, $1.first, $1.second)
    }
    return Array(sorted.prefix(count))
  }
}
