import EngineAPI

/// APOC's virtual nodes and relationships, which appear in results but are not stored.
extension GraphProcedure {
  fileprivate static func node(_ labels: GraphValue, _ map: GraphValue, _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    let names: [String] =
      if case .text(let name) = labels {
        [String(decoding: name, as: UTF8.self)]
      } else {
        (try Lists.values(of: labels) ?? []).filter { !$0.isNull }.map(ValueText.plain)
      }
    try frame.context.poll(taking: 128)
    let properties = map.isNull ? [] : try QueryCompiler.properties(of: map, frame)
    return .node(
      try frame.store.virtual.add(VirtualGraph.Node(labels: names, properties: properties)))
  }

  fileprivate static func relationship(_ arguments: [GraphValue], _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    guard case .node(let start) = arguments[0], case .node(let end) = arguments[3] else {
      throw .type("apoc.create.vRelationship() needs two nodes")
    }
    try frame.context.poll(taking: 128)
    let properties =
      arguments[2].isNull ? [] : try QueryCompiler.properties(of: arguments[2], frame)
    return .relationship(
      try frame.store.virtual.add(
        VirtualGraph.Relationship(
          type: ValueText.plain(arguments[1]), start: start, end: end, properties: properties)))
  }

  /// Builds a virtual node from a map such as `{_labels: ['Person'], name: 'Ann'}`.
  private static func nodeFromMap(_ value: GraphValue, _ frame: Frame) throws(EngineError)
    -> GraphValue
  {
    let map = GraphMap(value)
    return try node(
      map["_labels"] ?? .list([]),
      .map(GraphMap(entries: map.entries.filter { $0.name != "_labels" })), frame)
  }

  static let virtualProcedures: [GraphProcedure] = [
    GraphProcedure(
      name: "apoc.create.vNode", summary: "returns a virtual node",
      parameters: [.any("labels"), .map("props")], columns: [("node", .node)]
    ) { (arguments, frame, emit) throws(EngineError) in
      _ = try emit([try node(arguments[0], arguments[1], frame)])
    },
    GraphProcedure(
      name: "apoc.create.vNodes", summary: "returns virtual nodes from a list of maps",
      parameters: [.any("labels"), .list("props")], columns: [("node", .node)]
    ) { (arguments, frame, emit) throws(EngineError) in
      for map in try Lists.values(of: arguments[1]) ?? [] {
        guard try emit([try node(arguments[0], map, frame)]) else { return }
      }
    },
    GraphProcedure(
      name: "apoc.create.vRelationship", summary: "returns a virtual relationship",
      parameters: [.node("from"), .text("relType"), .map("props"), .node("to")],
      columns: [("rel", .relationship)]
    ) { (arguments, frame, emit) throws(EngineError) in
      _ = try emit([try relationship(arguments, frame)])
    },
    GraphProcedure(
      name: "apoc.create.vPattern",
      summary: "returns two virtual nodes and a relationship between them",
      parameters: [.map("from"), .text("relType"), .map("props"), .init("to", .map)],
      columns: [("from", .node), ("rel", .relationship), ("to", .node)]
    ) { (arguments, frame, emit) throws(EngineError) in
      let (from, to) = (try nodeFromMap(arguments[0], frame), try nodeFromMap(arguments[3], frame))
      let link = try relationship([from, arguments[1], arguments[2], to], frame)
      _ = try emit([from, link, to])
    },
  ]
}

extension GraphFunction {
  static let virtualNames = virtualFunctions.map { $0.name.lowercased() }

  static let virtualFunctions: [GraphFunction] = [
    .many("apoc.create.vNode", 1...2, .node) { (arguments, frame) throws(EngineError) in
      try GraphProcedure.node(arguments[0], arguments.count > 1 ? arguments[1] : .null, frame)
    },
    .many("apoc.create.vRelationship", 4...4, .relationship) {
      (arguments, frame) throws(EngineError) in try GraphProcedure.relationship(arguments, frame)
    },
    .many("apoc.create.virtual.fromNode", 2...2, .node) { (arguments, frame) throws(EngineError) in
      guard case .node(let id) = arguments[0] else { return .null }
      let names = (try Lists.values(of: arguments[1]) ?? []).map(ValueText.plain)
      let properties = try Entities.properties(of: arguments[0], frame).entries
        .filter { names.contains($0.name) }
      return try GraphProcedure.node(
        .list(frame.store.labelNames(of: id).map { .text($0) }),
        .map(GraphMap(entries: properties)), frame)
    },
  ]
}
