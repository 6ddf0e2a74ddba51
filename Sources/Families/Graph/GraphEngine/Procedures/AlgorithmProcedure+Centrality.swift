import EngineAPI

/// Centrality and similarity.
extension AlgorithmProcedure {
  static let centralities = [pageRank, degree, betweenness, similarity]

  static let convergenceColumns: [GraphProcedure.Column] = [
    ("ranIterations", .integer), ("didConverge", .boolean),
  ]

  private static let scoreColumns: [GraphProcedure.Column] = [
    ("nodeId", .integer), ("score", .float),
  ]

  private static func result(
    _ scores: [Double], _ graph: ProjectedGraph,
    _ convergence: GraphAlgorithms.Convergence = (0, true)
  ) -> Result {
    Result(rows: graph.rows(scores.map { .float($0) })) {
      [
        "centralityDistribution": distribution(of: scores),
        "ranIterations": .count(convergence.iterationCount),
        "didConverge": .boolean(convergence.hasConverged),
      ]
    }
  }

  private static let pageRank = AlgorithmProcedure(
    name: "pageRank", summary: "PageRank: how often a random walk visits each node",
    columns: scoreColumns, statistics: convergenceColumns + [("centralityDistribution", .map)]
  ) { (options) throws(EngineError) in
    let damping = try options.number("dampingFactor", in: 0...1.0.nextDown) ?? 0.85
    let iterations = try options.integer("maxIterations", in: 1 ... .max) ?? 20
    let tolerance = try options.number("tolerance", in: 0 ... .infinity) ?? 1e-7
    let scaler = try options.choice("scaler", of: Centrality.Scaler.self) ?? .none
    let sources = nodes(options.value("sourceNodes"))
    return { (graph, context) throws(EngineError) in
      let (scores, convergence) = try Centrality.pageRank(
        graph, damping: damping, iterations: iterations, tolerance: tolerance,
        sources: try sources.map { (node) throws(EngineError) in
          try graph.index(of: node, "sourceNodes")
        }, context)
      return result(scaler.scaled(scores), graph, convergence)
    }
  }

  /// Accepts a single node or a list of nodes.
  static func nodes(_ value: GraphValue?) -> [GraphValue] {
    if case .list(let values)? = value { values } else { value.map { [$0] } ?? [] }
  }

  private static let degree = AlgorithmProcedure(
    name: "degree", summary: "how many relationships a node has", columns: scoreColumns,
    statistics: [("centralityDistribution", .map)]
  ) { (options) throws(EngineError) in
    let orientation = try options.choice("orientation", of: ProjectedGraph.Orientation.self)
    return { (graph, _) throws(EngineError) in
      result((0..<graph.count).map(graph.oriented(orientation ?? .natural).weightedDegree), graph)
    }
  }

  private static let betweenness = AlgorithmProcedure(
    name: "betweenness", summary: "how many shortest paths pass through a node",
    columns: scoreColumns, statistics: [("centralityDistribution", .map)]
  ) { (options) throws(EngineError) in
    let size = try options.integer("samplingSize", in: 0 ... .max) ?? .max
    let seed = try options.integer("samplingSeed")
    return { (graph, context) throws(EngineError) in
      var random =
        seed.map { SeededRandom(seed: UInt64(truncatingIfNeeded: $0)) } ?? context.random.split()
      let sources = Centrality.sample(of: graph, size: size, &random)
      return result(try Centrality.betweenness(graph, from: sources, context), graph)
    }
  }

  private static let similarity = AlgorithmProcedure(
    name: "nodeSimilarity", summary: "pairs of nodes that share many neighbors", output: .pairs,
    columns: [("node1", .integer), ("node2", .integer), ("similarity", .float)],
    statistics: [
      ("nodesCompared", .integer), ("similarityPairs", .integer), ("similarityDistribution", .map),
    ]
  ) { (options) throws(EngineError) in
    let similarity = try NodeSimilarity(options)
    return { (graph, context) throws(EngineError) in
      let (pairs, comparedCount) = try similarity.pairs(in: graph, context)
      return Result(
        rows: pairs.map { [graph.id(of: $0.first), graph.id(of: $0.second), .float($0.score)] }
      ) {
        [
          "nodesCompared": .count(comparedCount), "similarityPairs": .count(pairs.count),
          "similarityDistribution": distribution(of: pairs.map(\.score)),
        ]
      }
    }
  }
}
