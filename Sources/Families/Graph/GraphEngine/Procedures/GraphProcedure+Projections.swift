import EngineAPI

/// The GDS graph catalog.
extension GraphProcedure {
  static let projectionProcedures = [
    project, drop, list, streaming(isSingle: true), streaming(isSingle: false), writeProperties,
    writeRelationships,
  ]

  private static let project = GraphProcedure(
    name: "gds.graph.project", summary: "projects a named graph for algorithms",
    parameters: [
      .text("graphName"), .any("nodeProjection"), .any("relationshipProjection"),
      .map("configuration"),
    ],
    columns: [
      ("nodeProjection", .map), ("relationshipProjection", .map), ("graphName", .text),
      ("nodeCount", .integer), ("relationshipCount", .integer), ("projectMillis", .integer),
    ]
  ) { (arguments, frame, emit) throws(EngineError) in
    let name = ValueText.plain(arguments[0])
    guard frame.context.projections[name] == nil else {
      throw .procedure(
        "A graph with name '\(name)' already exists.",
        hint: "CALL gds.graph.drop(\(ValueText.text(of: arguments[0]))) removes it.")
    }
    let projection = try NativeProjection(
      nodes: arguments[1], relationships: arguments[2], arguments[3])
    let start = frame.context.elapsedMilliseconds
    var graph = try projection.load(frame.context)
    let duration = GraphValue.integer(frame.context.elapsedMilliseconds - start)
    let literals = arguments.map(GraphWriter.literal).joined(separator: ", ")
    graph.origin = ("CALL gds.graph.project(\(literals));", frame.store.version)
    frame.context.projections[name] = graph
    _ = try emit(
      projection.description
        + [arguments[0], .count(graph.nodes.count), .count(graph.relationshipCount), duration])
  }

  private static let graphColumns: [Column] = [
    ("graphName", .text), ("database", .text), ("nodeCount", .integer),
    ("relationshipCount", .integer), ("density", .float),
  ]

  private static func row(_ name: String, _ graph: GraphProjection) -> [GraphValue] {
    let count = Double(graph.nodes.count)
    return [
      .text(name), .text("neo4j"), .count(graph.nodes.count), .count(graph.relationshipCount),
      .float(count > 1 ? Double(graph.relationshipCount) / (count * (count - 1)) : 0),
    ]
  }

  private static let drop = GraphProcedure(
    name: "gds.graph.drop", summary: "drops a projected graph",
    parameters: [.text("graphName"), .init("failIfMissing", .boolean, or: .boolean(true))],
    columns: graphColumns
  ) { (arguments, frame, emit) throws(EngineError) in
    let (name, catalog) = (ValueText.plain(arguments[0]), frame.context.projections)
    if arguments[1].isTrue { _ = try catalog.graph(named: arguments[0]) }
    guard let graph = catalog[name] else { return }
    catalog[name] = nil
    _ = try emit(row(name, graph))
  }

  private static let list = GraphProcedure(
    name: "gds.graph.list", summary: "lists the projected graphs",
    parameters: [.init("graphName", .text, or: .null)], columns: graphColumns
  ) { (arguments, frame, emit) throws(EngineError) in
    for (name, graph) in frame.context.projections.sorted
    where arguments[0].isNull || name.isSameName(as: ValueText.plain(arguments[0])) {
      guard try emit(row(name, graph)) else { return }
    }
  }

  private static func names(_ value: GraphValue) throws(EngineError) -> [String] {
    guard let names = Options.texts(value) else {
      throw .type("Expected a String or a List of Strings, not \(value.typeNameWithArticle)")
    }
    return names
  }

  private static let nodeLabels = Parameter("nodeLabels", .any, or: .texts(["*"]))

  private static func streaming(isSingle: Bool) -> GraphProcedure {
    let name = "gds.graph.\(isSingle ? "nodeProperty" : "nodeProperties").stream"
    return GraphProcedure(
      name: name, summary: "streams projected node properties, one row for each value",
      parameters: [
        .text("graphName"), isSingle ? .text("nodeProperty") : .any("nodeProperties"), nodeLabels,
        .map("configuration"),
      ],
      columns: [("nodeId", .integer)] + (isSingle ? [] : [("nodeProperty", .text)])
        + [("propertyValue", .any), ("nodeLabels", .list)]
    ) { (arguments, frame, emit) throws(EngineError) in
      let graph = try frame.context.projections.graph(named: arguments[0])
      let listsLabels = try Options.readGDS(arguments[3], of: name) {
        (options) throws(EngineError) in try options.boolean("listNodeLabels") ?? false
      }
      let keys = try names(arguments[1])
      let columns = try keys.map { (key) throws(EngineError) in try graph.values(of: key) }
      for index in try graph.indexes(labeled: try names(arguments[2])) {
        let labels = graph.labels.filter { listsLabels && $0.members[index] }.map(\.name)
        let id = GraphValue.integer(Int64(graph.nodes[index].number))
        for (key, values) in zip(keys, columns) where !values[index].isNull {
          try frame.context.step()
          let row = [id] + (isSingle ? [] : [.text(key)]) + [values[index], .texts(labels)]
          guard try emit(row) else { return }
        }
      }
    }
  }

  private static func checkWriting(_ configuration: GraphValue, of owner: String)
    throws(EngineError)
  {
    try Options.readGDS(configuration, of: owner) { (options) throws(EngineError) in
      try options.acceptWithoutEffect("writeConcurrency", as: .integer)
    }
  }

  private static let writeProperties = GraphProcedure(
    name: "gds.graph.nodeProperties.write",
    summary: "writes projected node properties to the database",
    parameters: [.text("graphName"), .any("nodeProperties"), nodeLabels, .map("configuration")],
    columns: [
      ("graphName", .text), ("nodeProperties", .list), ("propertiesWritten", .integer),
      ("writeMillis", .integer),
    ], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let graph = try frame.context.projections.graph(named: arguments[0])
    try checkWriting(arguments[3], of: "gds.graph.nodeProperties.write")
    let (keys, indexes) = (
      try names(arguments[1]), try graph.indexes(labeled: try names(arguments[2]))
    )
    var count = 0
    let start = frame.context.elapsedMilliseconds
    for name in keys {
      let (values, key) = (try graph.values(of: name), frame.store.keys.intern(name))
      for index in indexes where !values[index].isNull {
        try frame.context.step()
        try frame.context.transaction.set(key, of: .node(graph.nodes[index]), to: values[index])
        count += 1
      }
    }
    _ = try emit([
      arguments[0], .texts(keys), .count(count),
      .integer(frame.context.elapsedMilliseconds - start),
    ])
  }

  private static let writeRelationships = GraphProcedure(
    name: "gds.graph.relationship.write", summary: "writes projected relationships to the database",
    parameters: [
      .text("graphName"), .text("relationshipType"),
      .init("relationshipProperty", .text, or: .text("")), .map("configuration"),
    ],
    columns: [
      ("graphName", .text), ("relationshipType", .text), ("relationshipProperty", .text),
      ("relationshipsWritten", .integer), ("propertiesWritten", .integer),
      ("writeMillis", .integer),
    ], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let graph = try frame.context.projections.graph(named: arguments[0])
    try checkWriting(arguments[3], of: "gds.graph.relationship.write")
    let name = ValueText.plain(arguments[2])
    var count = 0
    let start = frame.context.elapsedMilliseconds
    for set in try graph.relationships(typed: [ValueText.plain(arguments[1])]) {
      let values = name.isEmpty ? nil : try set.values(of: name)
      for (offset, link) in set.links.enumerated() {
        try frame.context.step()
        _ = try frame.context.transaction.createRelationship(
          frame.store.types.intern(set.type), from: graph.nodes[Int(link.start)],
          to: graph.nodes[Int(link.end)],
          properties: values.map {
            [Property(key: frame.store.keys.intern(name), value: .float($0[offset]))]
          } ?? [])
      }
      count += set.links.count
    }
    _ = try emit([
      arguments[0], arguments[1], name.isEmpty ? .null : arguments[2], .count(count),
      .count(name.isEmpty ? 0 : count), .integer(frame.context.elapsedMilliseconds - start),
    ])
  }
}

extension GraphFunction {
  static let projectionFunctions: [GraphFunction] = [
    .many("gds.util.nodeProperty", 3...4, .any) { (arguments, frame) throws(EngineError) in
      let graph = try frame.context.projections.graph(named: arguments[0])
      let values = try graph.values(of: ValueText.plain(arguments[2]))
      guard let index = graph.nodes.index(of: arguments[1]) else {
        throw .procedure("Node id \(ValueText.excerpt(of: arguments[1])) does not exist.")
      }
      guard arguments.count > 3, ValueText.plain(arguments[3]) != "*" else { return values[index] }
      guard
        let label = graph.labels.first(where: {
          $0.name.isSameName(as: ValueText.plain(arguments[3]))
        })
      else { throw .procedure("The graph has no label \(ValueText.excerpt(of: arguments[3]))") }
      return label.members[index] ? values[index] : .null
    },
    .many("gds.graph.exists", 1...1, .boolean) { (arguments, frame) throws(EngineError) in
      .boolean(frame.context.projections[ValueText.plain(arguments[0])] != nil)
    },
  ]
}
