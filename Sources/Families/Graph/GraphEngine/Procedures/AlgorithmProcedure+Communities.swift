import EngineAPI

/// Community detection.
extension AlgorithmProcedure {
  static let communities = [weakComponents, strongComponents, labelPropagation, louvain, triangles]

  private static func columns(of noun: String) -> [GraphProcedure.Column] {
    [("nodeId", .integer), ("\(noun)Id", .integer)]
  }

  private static func statistics(of noun: String) -> [GraphProcedure.Column] {
    [("\(noun)Count", .integer), ("\(noun)Distribution", .map)]
  }

  /// - Parameter isConsecutive: renumbers the communities from 0, in the order of their nodes.
  private static func result(
    _ noun: String, _ ids: [Int64], _ graph: ProjectedGraph, isConsecutive: Bool,
    statistics: GraphMap = [:]
  ) -> Result {
    var indexes: [Int64: Int] = [:]
    var sizes: [Double] = []
    let values = ids.map { id -> GraphValue in
      let index = indexes[id, default: sizes.count]
      if index == sizes.count {
        indexes[id] = index
        sizes.append(0)
      }
      sizes[index] += 1
      return isConsecutive ? .count(index) : .integer(id)
    }
    return Result(rows: graph.rows(values)) {
      var statistics = statistics
      statistics.set("\(noun)Count", .count(sizes.count))
      statistics.set("\(noun)Distribution", distribution(of: sizes) { .integer(Int64($0)) })
      return statistics
    }
  }

  private static func seeding(_ options: Options) throws(EngineError)
    -> (property: String?, isConsecutive: Bool)
  {
    let (property, isConsecutive) = (
      try options.text("seedProperty"), try options.boolean("consecutiveIds") ?? false
    )
    guard property == nil || !isConsecutive else {
      throw .argument("Seeding and the 'consecutiveIds' option cannot be used at the same time.")
    }
    return (property, isConsecutive)
  }

  /// Each node's initial community: its seed, or else a unique number greater than all seeds.
  private static func seeds(_ property: String?, _ graph: ProjectedGraph) throws(EngineError)
    -> [Int64]
  {
    guard let property else { return graph.nodes.map { Int64($0.number) } }
    let seeds = try graph.numbers(of: property).map { (number) throws(EngineError) -> Int64? in
      guard let number else { return nil }
      guard let seed = Int64(exactly: number), (0..<1 << 53).contains(seed) else {
        throw .procedure("The seed property `\(property)` must hold integers from 0 to 2^53 - 1")
      }
      return seed
    }
    let first = (seeds.compactMap { $0 }.max() ?? -1) + 1
    return zip(seeds, graph.nodes).map { $0 ?? first + Int64($1.number) }
  }

  private static let weakComponents = AlgorithmProcedure(
    name: "wcc", summary: "weakly connected components", columns: columns(of: "component"),
    statistics: statistics(of: "component"), sizeKey: "minComponentSize"
  ) { (options) throws(EngineError) in
    let (seed, isConsecutive) = try seeding(options)
    let threshold = try options.number("threshold")
    return { (graph, _) throws(EngineError) in
      guard threshold == nil || graph.isWeighted || graph.neighbors.isEmpty else {
        throw .argument("Specifying a threshold requires `relationshipWeightProperty` to be set.")
      }
      var ids = try seeds(seed, graph)
      let roots = GraphAlgorithms.components(graph, above: threshold, groups: ids)
      for (node, root) in roots.enumerated() { ids[root] = min(ids[root], ids[node]) }
      return result("component", roots.map { ids[$0] }, graph, isConsecutive: isConsecutive)
    }
  }

  private static let strongComponents = AlgorithmProcedure(
    name: "scc", summary: "strongly connected components", columns: columns(of: "component"),
    statistics: statistics(of: "component"), acceptsWeights: false
  ) { (options) throws(EngineError) in
    let isConsecutive = try options.boolean("consecutiveIds") ?? false
    return { (graph, _) throws(EngineError) in
      let ids = GraphAlgorithms.strongComponents(graph).map { Int64(graph.nodes[$0].number) }
      return result("component", ids, graph, isConsecutive: isConsecutive)
    }
  }

  private static let labelPropagation = AlgorithmProcedure(
    name: "labelPropagation", summary: "communities found by label propagation",
    columns: columns(of: "community"), statistics: convergenceColumns + statistics(of: "community"),
    sizeKey: "minCommunitySize"
  ) { (options) throws(EngineError) in
    let (seed, isConsecutive) = try seeding(options)
    let iterations = try options.integer("maxIterations", in: 1 ... .max) ?? 10
    let nodeWeight = try options.text("nodeWeightProperty")
    return { (graph, context) throws(EngineError) in
      var labels = try seeds(seed, graph)
      let (count, hasConverged) = try GraphAlgorithms.propagate(
        &labels, in: graph,
        nodeWeights: try nodeWeight.map { (name) throws(EngineError) in try graph.numbers(of: name)
        }, iterations: iterations,
        context)
      return result(
        "community", labels, graph, isConsecutive: isConsecutive,
        statistics: ["ranIterations": .count(count), "didConverge": .boolean(hasConverged)])
    }
  }

  private static let louvain = AlgorithmProcedure(
    name: "louvain", summary: "communities found by maximizing modularity",
    columns: columns(of: "community") + [("intermediateCommunityIds", .list)],
    statistics: [("modularity", .float), ("modularities", .list), ("ranLevels", .integer)]
      + statistics(of: "community"), sizeKey: "minCommunitySize"
  ) { (options) throws(EngineError) in
    let (seed, isConsecutive) = try seeding(options)
    let louvain = Louvain(
      levelCountMax: try options.integer("maxLevels", in: 1 ... .max) ?? 10,
      iterationCountMax: try options.integer("maxIterations", in: 1 ... .max) ?? 10,
      tolerance: try options.number("tolerance", in: 0 ... .infinity) ?? 0.0001)
    let listsLevels = try options.boolean("includeIntermediateCommunities") ?? false
    guard !listsLevels || !isConsecutive else {
      throw .argument(
        "`includeIntermediateCommunities` and `consecutiveIds` cannot be used at the same time.")
    }
    return { (graph, context) throws(EngineError) in
      let ids = try seeds(seed, graph)
      var first: [Int64: Int] = [:]
      for (node, id) in ids.enumerated().reversed() { first[id] = node }
      let levels = try louvain.levels(
        of: graph, from: ids.map { first[$0] ?? 0 }, context)
      let last = levels[levels.count - 1]
      var result = result(
        "community", last.communities.map { ids[$0] }, graph, isConsecutive: isConsecutive,
        statistics: [
          "modularity": .float(last.modularity), "ranLevels": .count(levels.count),
          "modularities": .list(levels.map { .float($0.modularity) }),
        ])
      for node in 0..<graph.count {
        result.rows[node].append(
          listsLevels ? .list(levels.map { .integer(ids[$0.communities[node]]) }) : .null)
      }
      if listsLevels { result.storedColumn = 2 }
      return result
    }
  }

  private static let triangles = AlgorithmProcedure(
    name: "triangleCount", summary: "the number of triangles that include each node",
    columns: [("nodeId", .integer), ("triangleCount", .integer)],
    statistics: [("globalTriangleCount", .integer), ("nodeCount", .integer)], acceptsWeights: false
  ) { (options) throws(EngineError) in
    let degreeMax = try options.integer("maxDegree", in: 2 ... .max) ?? .max
    return { (graph, context) throws(EngineError) in
      guard graph.isUndirected else {
        throw .procedure(
          "TriangleCount requires relationship projections to be UNDIRECTED. The selected "
            + "relationships are not all undirected.",
          hint: "Project them with {TYPE: {orientation: 'UNDIRECTED'}}.")
      }
      let counts = try GraphAlgorithms.triangles(graph, degreeMax: degreeMax, context)
      return Result(rows: graph.rows(counts.map { .count($0) })) {
        [
          "globalTriangleCount": .count(counts.reduce(0) { $0 + max(0, $1) } / 3),
          "nodeCount": .count(counts.count),
        ]
      }
    }
  }
}
