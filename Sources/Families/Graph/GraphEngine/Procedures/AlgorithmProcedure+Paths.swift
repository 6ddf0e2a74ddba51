import EngineAPI

/// Lowest-cost paths.
extension AlgorithmProcedure {
  static let paths = [dijkstra, aStar]

  private static let pathColumns: [GraphProcedure.Column] = [
    ("index", .integer), ("sourceNode", .integer), ("targetNode", .integer), ("totalCost", .float),
    ("nodeIds", .list), ("costs", .list), ("path", .path),
  ]

  private static let dijkstra = AlgorithmProcedure(
    name: "shortestPath.dijkstra", summary: "the lowest-cost path between two nodes",
    output: .paths, columns: pathColumns
  ) { (options) throws(EngineError) in
    let source = try node("sourceNode", options)
    var targets = nodes(options.value("targetNodes"))
    if targets.isEmpty { targets = [try node("targetNode", options)] }
    return { (graph, context) throws(EngineError) in
      try search(graph, from: source, to: targets, context)
    }
  }

  /// As in GDS, the estimate is the great-circle distance to the target in nautical miles.
  private static let aStar = AlgorithmProcedure(
    name: "shortestPath.astar",
    summary: "the lowest-cost path, found by A* using latitude and longitude", output: .paths,
    columns: pathColumns
  ) { (options) throws(EngineError) in
    let (source, target) = (try node("sourceNode", options), try node("targetNode", options))
    let latitude = try options.required("latitudeProperty", options.text)
    let longitude = try options.required("longitudeProperty", options.text)
    return { (graph, context) throws(EngineError) in
      let (ys, xs) = (try graph.numbers(of: latitude), try graph.numbers(of: longitude))
      func point(_ node: Int) -> Point? {
        guard let x = xs[node], let y = ys[node] else { return nil }
        return Point(system: .wgs84, coordinates: [x, y])
      }
      guard let end = point(try graph.index(of: target, "targetNode")) else {
        throw .procedure("The target node has no coordinates")
      }
      return try search(graph, from: source, to: [target], context) {
        (point($0)?.distance(to: end) ?? 0) / 1852
      }
    }
  }

  private static func node(_ key: String, _ options: Options) throws(EngineError) -> GraphValue {
    try options.required(key) { (key) throws(EngineError) in
      try options.value(key, "a Node or its ID") { $0.isContainer ? nil : $0 }
    }
  }

  private static func search(
    _ graph: ProjectedGraph, from source: GraphValue, to targets: [GraphValue],
    _ context: QueryContext, estimating estimate: ((Int) -> Double)? = nil
  ) throws(EngineError) -> Result {
    let start = try graph.index(of: source, "sourceNode")
    let ends = Set(
      try targets.map { (node) throws(EngineError) in try graph.index(of: node, "targetNode") })
    var search = PathSearch(graph)
    try search.run(from: start, to: ends, estimating: estimate, context)
    var rows: [[GraphValue]] = []
    for end in search.order where ends.contains(end) {
      let nodes = search.path(to: end)
      try context.charge(nodes.count * 256)
      // The relationships are virtual, and each carries the cumulative cost to its end node.
      var path = GraphPath(from: graph.nodes[start])
      for (from, to) in zip(nodes, nodes.dropFirst()) {
        let cost = Property(
          key: context.store.keys.mention("cost"), value: .float(search.costs[to]))
        let link = VirtualGraph.Relationship(
          type: "PATH_\(rows.count)", start: graph.nodes[from], end: graph.nodes[to],
          properties: [cost])
        path.append(try context.store.virtual.add(link), to: graph.nodes[to])
      }
      rows.append([
        .count(rows.count), graph.id(of: start), graph.id(of: end), .float(search.costs[end]),
        .list(nodes.map(graph.id)), .list(nodes.map { .float(search.costs[$0]) }), .path(path),
      ])
    }
    return Result(rows: rows)
  }
}
