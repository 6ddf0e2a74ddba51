import EngineAPI

/// APOC procedures that convert relationships and properties to nodes, and back.
extension GraphProcedure {
  private static let outputColumns: [(name: String, type: ValueType)] = [
    ("input", .integer), ("output", .node), ("error", .text),
  ]

  static let cloneNodes = GraphProcedure(
    name: "apoc.refactor.cloneNodes", summary: "copies nodes, optionally with their relationships",
    parameters: [
      .any("nodes"), .init("withRelationships", .boolean, or: .boolean(false)),
      .init("skipProperties", .list, or: .list([])),
    ],
    columns: outputColumns, isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let (store, transaction) = (frame.store, frame.context.transaction)
    let skipped = try Lists.values(of: arguments[2]) ?? []
    let keys = skipped.map { store.keys.intern(ValueText.plain($0)) }
    for node in try nodes(in: arguments[0]) {
      guard store.contains(node) else { throw .deleted("Node with id \(node.number)") }
      let copy = try transaction.createNode(
        labelSet: store.labelSetOfNode[Int(node.number)],
        properties: store.properties(of: node).filter { !keys.contains($0.key) })
      if arguments[1].isTrue {
        let out = store.outgoing[Int(node.number)].links.map(\.relationship)
        let incoming = store.incoming[Int(node.number)].links.filter { $0.neighbor != node.number }
        for number in out + incoming.map(\.relationship) {
          try frame.context.step()
          let id = RelationshipID(number: number)
          let ends = store.ends(of: id)
          _ = try transaction.createRelationship(
            store.relationships[Int(number)].type, from: ends.start == node ? copy : ends.start,
            to: ends.end == node ? copy : ends.end, properties: store.properties(of: id))
        }
      }
      guard try emit([.integer(Int64(node.number)), .node(copy), .null]) else { return }
    }
  }

  /// `(a)-[r]->(b)` becomes `(a)-[:IN]->(r)-[:OUT]->(b)`.
  static let extractNode = GraphProcedure(
    name: "apoc.refactor.extractNode", summary: "replaces a relationship with a node",
    parameters: [.any("rels"), .list("labels"), .text("outType"), .text("inType")],
    columns: outputColumns,
    isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let (store, transaction) = (frame.store, frame.context.transaction)
    let labels = (try Lists.values(of: arguments[1]) ?? []).filter { !$0.isNull }.map(
      ValueText.plain)
    let types = arguments[2...].map { store.types.intern(ValueText.plain($0)) }
    for id in try relationships(in: arguments[0]) {
      guard store.contains(id) else { throw .deleted("Relationship with id \(id.number)") }
      let ends = store.ends(of: id)
      let node = try transaction.createNode(
        labelSet: store.labelSet(labels), properties: store.properties(of: id))
      _ = try transaction.createRelationship(types[1], from: ends.start, to: node, properties: [])
      _ = try transaction.createRelationship(types[0], from: node, to: ends.end, properties: [])
      try transaction.delete(id)
      guard try emit([.integer(Int64(id.number)), .node(node), .null]) else { return }
    }
  }

  /// The inverse of `extractNode`: replaces a node between two others with a relationship.
  static let collapseNode = GraphProcedure(
    name: "apoc.refactor.collapseNode",
    summary: "collapses a node between two others into a relationship",
    parameters: [.any("nodes"), .text("relType")],
    columns: [("input", .integer), ("output", .relationship), ("error", .text)], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let (store, transaction) = (frame.store, frame.context.transaction)
    let type = store.types.intern(ValueText.plain(arguments[1]))
    for node in try nodes(in: arguments[0]) {
      let number = GraphValue.integer(Int64(node.number))
      guard store.contains(node) else { throw .deleted("Node with id \(node.number)") }
      let (incoming, outgoing) = (
        store.incoming[Int(node.number)].links, store.outgoing[Int(node.number)].links
      )
      guard incoming.count == 1, outgoing.count == 1 else {
        let text = GraphValue.text(
          "Node \(node.number) must have exactly one incoming and one outgoing relationship")
        guard try emit([number, .null, text]) else { return }
        continue
      }
      var properties: [Property] = []
      let sources = [outgoing[0], incoming[0]].map {
        store.properties(of: RelationshipID(number: $0.relationship))
      }
      for property in sources.joined() + store.properties(of: node) {
        properties.removeAll { $0.key == property.key }
        properties.append(property)
      }
      let ends = (NodeID(number: incoming[0].neighbor), NodeID(number: outgoing[0].neighbor))
      try transaction.detach(node)
      let new = try transaction.createRelationship(
        type, from: ends.0, to: ends.1, properties: properties)
      try transaction.delete(node)
      guard try emit([number, .relationship(new), .null]) else { return }
    }
  }

  /// Links nodes with the same property value to a shared category node that holds the value.
  static let categorize = GraphProcedure(
    name: "apoc.refactor.categorize",
    summary: "creates a category node for each value of a property",
    parameters: [
      .text("sourceKey"), .text("type"), .init("outgoing", .boolean), .text("label"),
      .text("targetKey"), .list("copiedKeys"), .init("batchSize", .integer, or: .null),
    ], columns: [("count", .integer)], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let names = arguments.map { ValueText.name(ValueText.plain($0)) }
    let copied = (try Lists.values(of: arguments[5]) ?? []).map(ValueText.plain)
    let isOut = if case .boolean(false) = arguments[2] { false } else { true }
    let link = isOut ? "(n)-[:\(names[1])]->(c)" : "(n)<-[:\(names[1])]-(c)"
    // With one key for both, an existing category must not lose its own value.
    let exception = names[0].isSameName(as: names[4]) ? "AND NOT n:\(names[3]) " : ""
    let text =
      "MATCH (n) WHERE n.\(names[0]) IS NOT NULL \(exception)"
      + "MERGE (c:\(names[3]) {\(names[4]): n.\(names[0])}) MERGE \(link) RETURN n, c"
    let rows = try NestedQuery(.text(text), mayWrite: true, frame.context)
      .rows(GraphMap(), frame.context)
    for row in rows {
      try frame.context.step()
      for name in copied { try moveProperty(name, from: row[0], to: row[1], frame) }
      try frame.context.transaction.set(
        frame.store.keys.intern(ValueText.plain(arguments[0])), of: row[0], to: .null)
    }
    _ = try emit([.count(rows.count)])
  }

  /// Moves a property to a category, unless that has another value for it.
  private static func moveProperty(
    _ name: String, from node: GraphValue, to category: GraphValue, _ frame: Frame
  ) throws(EngineError) {
    guard let value = try Entities.properties(of: node, frame)[name] else { return }
    let key = frame.store.keys.intern(name)
    if let existing = try Entities.properties(of: category, frame)[name] {
      guard GraphValue.equals(existing, value) == true else { return }
    } else {
      try frame.context.transaction.set(key, of: category, to: value)
    }
    try frame.context.transaction.set(key, of: node, to: .null)
  }

  static let normalizeAsBoolean = GraphProcedure(
    name: "apoc.refactor.normalizeAsBoolean",
    summary: "converts a property to a boolean, and removes values that match neither list",
    parameters: [.any("entity"), .text("propertyKey"), .list("trueValues"), .list("falseValues")],
    columns: [], isWriting: true
  ) { (arguments, frame, _) throws(EngineError) in
    let key = frame.store.keys.intern(ValueText.plain(arguments[1]))
    let value = try Entities.properties(of: arguments[0], frame)[ValueText.plain(arguments[1])]
    guard let value else { return }
    let lists = (
      try Lists.values(of: arguments[2]) ?? [], try Lists.values(of: arguments[3]) ?? []
    )
    let truth: GraphValue =
      Lists.contains(lists.0, value) == true
      ? .boolean(true) : Lists.contains(lists.1, value) == true ? .boolean(false) : .null
    try frame.context.transaction.set(key, of: arguments[0], to: truth)
  }
}
