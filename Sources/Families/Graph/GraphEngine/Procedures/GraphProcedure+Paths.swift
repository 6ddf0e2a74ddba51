import EngineAPI

/// APOC's path expansions.
extension GraphProcedure {
  private static func expanding(
    _ name: String, _ summary: String, _ column: Column, visitsNodesOnce: Bool,
    _ row: @escaping @Sendable (GraphPath) -> GraphValue
  ) -> GraphProcedure {
    GraphProcedure(
      name: name, summary: summary, parameters: [.any("startNode"), .map("config")],
      columns: [column]
    ) { (arguments, frame, emit) throws(EngineError) in
      var expander = try PathExpander(arguments[1], of: name, frame.context)
      if visitsNodesOnce { expander.uniqueness = .nodeGlobal }
      var isEmpty = true
      try expander.expand(from: arguments[0], frame) { (path) throws(EngineError) in
        isEmpty = false
        return try emit([row(path)])
      }
      if isEmpty, expander.isOptional { _ = try emit([.null]) }
    }
  }

  static let pathProcedures: [GraphProcedure] = [
    GraphProcedure(
      name: "apoc.path.expand", summary: "expands paths from a node, filtered by type and label",
      parameters: [
        .any("startNode"), .init("relFilter", .text, or: .null),
        .init("labelFilter", .text, or: .null), .init("minDepth", .integer),
        .init("maxDepth", .integer),
      ], columns: [("path", .path)]
    ) { (arguments, frame, emit) throws(EngineError) in
      let options: GraphMap = [
        "relationshipFilter": arguments[1], "labelFilter": arguments[2], "minLevel": arguments[3],
        "maxLevel": arguments[4],
      ]
      try PathExpander(.map(options), of: "apoc.path.expand", frame.context)
        .expand(from: arguments[0], frame) { (path) throws(EngineError) in try emit([.path(path)]) }
    },
    expanding(
      "apoc.path.expandConfig", "expands paths from a node, as configured", ("path", .path),
      visitsNodesOnce: false
    ) { .path($0) },
    expanding(
      "apoc.path.spanningTree", "one path to each node that can be reached", ("path", .path),
      visitsNodesOnce: true
    ) { .path($0) },
    expanding(
      "apoc.path.subgraphNodes", "the nodes that can be reached", ("node", .node),
      visitsNodesOnce: true
    ) { path in path.nodes.last.map { .node($0) } ?? .null },
    GraphProcedure(
      name: "apoc.path.subgraphAll",
      summary: "the reachable nodes and the relationships between them",
      parameters: [.any("startNode"), .map("config")],
      columns: [("nodes", .list), ("relationships", .relationships)]
    ) { (arguments, frame, emit) throws(EngineError) in
      var expander = try PathExpander(arguments[1], of: "apoc.path.subgraphAll", frame.context)
      expander.uniqueness = .nodeGlobal
      var nodes = NumberTable()
      try expander.expand(from: arguments[0], frame) { (path) throws(EngineError) in
        if let last = path.nodes.last { _ = nodes.insert(last.number) }
        return true
      }
      let links = nodes.numbers.flatMap { node in
        frame.store.outgoing[Int(node)].links.filter { nodes.index(of: $0.neighbor) != nil }
          .map(\.relationship)
      }
      _ = try emit([
        .list(nodes.numbers.map { .node(NodeID(number: $0)) }),
        .list(links.sorted().map { .relationship(RelationshipID(number: $0)) }),
      ])
    },
  ]
}
