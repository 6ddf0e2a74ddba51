import EngineAPI

/// APOC procedures that create and update entities with computed labels, types and property keys.
extension GraphProcedure {
  private static func labels(_ value: GraphValue) throws(EngineError) -> [String] {
    switch value {
    case .text(let name): return [String(decoding: name, as: UTF8.self)]
    default: return (try Lists.values(of: value) ?? []).filter { !$0.isNull }.map(ValueText.plain)
    }
  }

  /// Accepts a single entity or a list of entities.
  private static func entities(_ value: GraphValue) throws(EngineError) -> [GraphValue] {
    switch value {
    case .node, .relationship: [value]
    default: (try Lists.values(of: value) ?? []).filter { !$0.isNull }
    }
  }

  /// Builds a procedure that updates each given entity and returns it.
  private static func changing(
    _ name: String, _ summary: String, _ parameters: [Parameter], _ column: (String, ValueType),
    _ change:
      @escaping @Sendable (GraphValue, [GraphValue], Frame) throws(EngineError) -> Void
  ) -> GraphProcedure {
    GraphProcedure(
      name: name, summary: summary, parameters: parameters,
      columns: [column], isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      for entity in try entities(arguments[0]) {
        try change(entity, arguments, frame)
        guard try emit([entity]) else { return }
      }
    }
  }

  private static func changingLabels(
    _ name: String, _ summary: String,
    _ change: @escaping @Sendable ([String], [String]) -> [String]
  ) -> GraphProcedure {
    changing(name, summary, [.any("nodes"), .any("labels")], ("node", .node)) {
      (entity, arguments, frame) throws(EngineError) in
      guard case .node(let id) = entity else { throw .type("Only nodes have labels") }
      let names = change(frame.store.labelNames(of: id), try labels(arguments[1]))
      try frame.context.transaction.setLabels(of: id, to: frame.store.labelSet(names))
    }
  }

  private static func setOne(_ name: String, _ column: (String, ValueType)) -> GraphProcedure {
    changing(
      name, "sets a property whose name is computed",
      [.any("entities"), .text("key"), .any("value")], column
    ) {
      (entity, arguments, frame) throws(EngineError) in
      try frame.context.transaction.set(
        frame.store.keys.intern(ValueText.plain(arguments[1])), of: entity,
        to: try QueryCompiler.storable(arguments[2]))
    }
  }

  private static func setSeveral(_ name: String, _ column: (String, ValueType)) -> GraphProcedure {
    changing(
      name, "sets properties from lists of keys and values",
      [.any("entities"), .list("keys"), .list("values")], column
    ) {
      (entity, arguments, frame) throws(EngineError) in
      let (keys, values) = (
        try Lists.values(of: arguments[1]) ?? [], try Lists.values(of: arguments[2]) ?? []
      )
      for (key, value) in zip(keys, values) {
        try frame.context.transaction.set(
          frame.store.keys.intern(ValueText.plain(key)), of: entity,
          to: try QueryCompiler.storable(value))
      }
    }
  }

  private static func removeSeveral(_ name: String, _ column: (String, ValueType)) -> GraphProcedure
  {
    changing(name, "removes properties", [.any("entities"), .list("keys")], column) {
      (entity, arguments, frame) throws(EngineError) in
      for key in try Lists.values(of: arguments[1]) ?? [] {
        try frame.context.transaction.set(
          frame.store.keys.intern(ValueText.plain(key)), of: entity, to: .null)
      }
    }
  }

  static let creatingProcedures: [GraphProcedure] = [
    GraphProcedure(
      name: "apoc.create.node", summary: "creates a node with dynamic labels",
      parameters: [.any("labels"), .map("props")], columns: [("node", .node)], isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      _ = try emit([try node(arguments[0], arguments[1], frame)])
    },
    GraphProcedure(
      name: "apoc.create.nodes", summary: "creates nodes from a list of maps",
      parameters: [.any("labels"), .list("props")], columns: [("node", .node)], isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      for map in try Lists.values(of: arguments[1]) ?? [] {
        guard try emit([try node(arguments[0], map, frame)]) else { return }
      }
    },
    GraphProcedure(
      name: "apoc.create.relationship", summary: "creates a relationship with a dynamic type",
      parameters: [.node("from"), .text("relType"), .map("props"), .node("to")],
      columns: [("rel", .relationship)],
      isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      guard case .node(let start) = arguments[0], case .node(let end) = arguments[3] else {
        throw .type("apoc.create.relationship() needs two nodes")
      }
      let id = try frame.context.transaction.createRelationship(
        frame.store.types.intern(ValueText.plain(arguments[1])), from: start, to: end,
        properties: try QueryCompiler.properties(of: arguments[2], frame))
      _ = try emit([.relationship(id)])
    },
    GraphProcedure(
      name: "apoc.create.uuids", summary: "random identifiers",
      parameters: [.init("count", .integer)], columns: [("row", .integer), ("uuid", .text)]
    ) { (arguments, frame, emit) throws(EngineError) in
      guard case .integer(let count) = arguments[0], let make = GraphFunction.all["randomuuid"],
        case .many(let uuid) = make.body
      else { throw .type("apoc.create.uuids() takes a number") }
      for row in 0..<max(0, count) {
        try frame.context.step()
        guard try emit([.integer(row), try uuid([], frame)]) else { return }
      }
    },
    changingLabels("apoc.create.addLabels", "adds dynamic labels") { $0 + $1 },
    changingLabels("apoc.create.setLabels", "replaces all labels") { $1 },
    changingLabels("apoc.create.removeLabels", "removes dynamic labels") { old, gone in
      old.filter { !gone.containsName($0) }
    },
    setOne("apoc.create.setProperty", ("node", .node)),
    setOne("apoc.create.setRelProperty", ("rel", .relationship)),
    setSeveral("apoc.create.setProperties", ("node", .node)),
    setSeveral("apoc.create.setRelProperties", ("rel", .relationship)),
    removeSeveral("apoc.create.removeProperties", ("node", .node)),
    removeSeveral("apoc.create.removeRelProperties", ("rel", .relationship)),
    mergeNode, mergeRelationship,
  ]

  private static func node(_ names: GraphValue, _ properties: GraphValue, _ frame: Frame)
    throws(EngineError) -> GraphValue
  {
    .node(
      try frame.context.transaction.createNode(
        labelSet: frame.store.labelSet(try labels(names)),
        properties: properties.isNull ? [] : try QueryCompiler.properties(of: properties, frame)))
  }

  // MERGE with computed names is implemented by generating the text of a MERGE query.

  private static func map(_ value: GraphValue, as parameter: String) throws(EngineError) -> String {
    guard case .map(let map) = value else {
      throw .type("The identifying properties must be a Map, not \(value.typeNameWithArticle)")
    }
    guard !map.entries.isEmpty else { return "" }
    let parts = map.entries.map {
      "\(ValueText.name($0.name)): $\(parameter).\(ValueText.name($0.name))"
    }
    return " {" + parts.joined(separator: ", ") + "}"
  }

  private static func merge(_ text: String, _ parameters: GraphMap, _ frame: Frame, _ emit: Emit)
    throws(EngineError)
  {
    let query = try NestedQuery(.text(text), mayWrite: true, frame.context)
    for row in try query.rows(parameters, frame.context) { guard try emit(row) else { return } }
  }

  private static let mergeNode = GraphProcedure(
    name: "apoc.merge.node", summary: "MERGE with dynamic labels",
    parameters: [
      .any("labels"), .init("identProps", .map), .map("onCreateProps"), .map("onMatchProps"),
    ], columns: [("node", .node)], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    if case .list(let given) = arguments[0], given.contains(where: \.isNull) {
      throw .argument("The labels of apoc.merge.node must not contain null")
    }
    let names = try labels(arguments[0]).map { ":" + ValueText.name($0) }.joined()
    let identity = try map(arguments[1], as: "ident")
    guard !identity.isEmpty else {
      throw .argument("you need to supply at least one identifying property for a merge")
    }
    try merge(
      "MERGE (n\(names)\(identity)) ON CREATE SET n += $created ON MATCH SET n += $matched "
        + "RETURN n", ["ident": arguments[1], "created": arguments[2], "matched": arguments[3]],
      frame, emit)
  }

  private static let mergeRelationship = GraphProcedure(
    name: "apoc.merge.relationship", summary: "MERGE with a dynamic type",
    parameters: [
      .node("startNode"), .text("relType"), .map("identProps"), .map("onCreateProps"),
      .node("endNode"), .map("onMatchProps"),
    ], columns: [("rel", .relationship)], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let type = ValueText.name(ValueText.plain(arguments[1]))
    try merge(
      "WITH $a AS a, $b AS b MERGE (a)-[r:\(type)\(try map(arguments[2], as: "ident"))]->(b) "
        + "ON CREATE SET r += $created ON MATCH SET r += $matched RETURN r",
      [
        "a": arguments[0], "b": arguments[4], "ident": arguments[2], "created": arguments[3],
        "matched": arguments[5],
      ], frame, emit)
  }
}
