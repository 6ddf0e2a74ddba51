import EngineAPI

/// APOC's graph refactoring procedures.
///
/// A relationship's type and endpoints are immutable. Changing one of them replaces the
/// relationship with a new one that has a new ID.
extension GraphProcedure {
  static func nodes(in value: GraphValue) throws(EngineError) -> [NodeID] {
    let values = if case .node = value { [value] } else { try Lists.values(of: value) ?? [] }
    var nodes = NumberTable()
    for value in values where !value.isNull {
      guard case .node(let id) = value else {
        throw .type("Expected List<Node> but the list contains \(value.typeNameWithArticle)")
      }
      _ = nodes.insert(id.number)
    }
    return nodes.numbers.map(NodeID.init)
  }

  /// Resolves a value or a list of values to nodes. Each may be a node or a node ID.
  static func nodes(namedBy value: GraphValue) throws(EngineError) -> [NodeID] {
    let values = if case .list(let values) = value { values } else { [value] }
    return try values.filter { !$0.isNull }.map { (value) throws(EngineError) in
      switch value {
      case .node(let id): return id
      case .integer(let number): return NodeID(number: UInt32(exactly: number) ?? .max)
      default: throw .type("Expected a Node or its ID, not \(value.typeNameWithArticle)")
      }
    }
  }

  static func relationships(in value: GraphValue) throws(EngineError) -> [RelationshipID] {
    let values =
      if case .relationship = value { [value] } else { try Lists.values(of: value) ?? [] }
    var found = NumberTable()
    for value in values where !value.isNull {
      guard case .relationship(let id) = value else {
        throw .type(
          "Expected List<Relationship> but the list contains \(value.typeNameWithArticle)")
      }
      _ = found.insert(id.number)
    }
    return found.numbers.map(RelationshipID.init)
  }

  /// Replaces a relationship with a copy that has a different type or endpoints. A nil argument
  /// keeps the original value.
  static func replace(
    _ id: RelationshipID, type: String? = nil, from start: NodeID? = nil, to end: NodeID? = nil,
    _ frame: Frame
  ) throws(EngineError) -> RelationshipID {
    let store = frame.store
    guard store.contains(id) else { throw .deleted("Relationship with id \(id.number)") }
    let ends = store.ends(of: id)
    let new = try frame.context.transaction.createRelationship(
      type.map { store.types.intern($0) } ?? store.relationships[Int(id.number)].type,
      from: start ?? ends.start, to: end ?? ends.end, properties: store.properties(of: id))
    try frame.context.transaction.delete(id)
    return new
  }

  // Merging nodes and relationships.

  private static let mergeNodes = GraphProcedure(
    name: "apoc.refactor.mergeNodes",
    summary: "merges nodes into one, with their relationships",
    parameters: [.list("nodes"), .map("config")], columns: [("node", .node)], isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let (merge, mergesLinks, keepsLoops, keepsOldLoops) = try Options.readAPOC(
      arguments[1], of: "apoc.refactor.mergeNodes", frame.context
    ) { (options) throws(EngineError) in
      (
        try PropertyMerge(options), try options.boolean("mergeRels") ?? false,
        try options.boolean("produceSelfRel") ?? true,
        try options.boolean("preserveExistingSelfRels") ?? true
      )
    }
    let nodes = try nodes(in: arguments[0])
    guard let target = nodes.first else { return }
    let (store, transaction) = (frame.store, frame.context.transaction)
    for node in nodes where !store.contains(node) { throw .deleted("Node with id \(node.number)") }
    let properties = try merge.merged(nodes.map(store.properties(of:)), fallback: .overwrite, store)
    let labels = nodes.flatMap { store.labelNames(of: $0) }
    let oldLoops = store.outgoing[Int(target.number)].links
      .filter { keepsOldLoops && $0.neighbor == target.number }.map(\.relationship)
    for node in nodes.dropFirst() {
      for list in [store.outgoing[Int(node.number)], store.incoming[Int(node.number)]] {
        for id in list.links.map({ RelationshipID(number: $0.relationship) })
        where store.contains(id) {
          try frame.context.step()
          let ends = store.ends(of: id)
          let (start, end) = (
            ends.start == node ? target : ends.start, ends.end == node ? target : ends.end
          )
          if start == end, ends.start != ends.end, !keepsLoops {
            try transaction.delete(id)
          } else {
            _ = try replace(id, from: start, to: end, frame)
          }
        }
      }
      try transaction.delete(node)
    }
    try transaction.setLabels(of: target, to: store.labelSet(labels))
    try transaction.setAll(
      of: .node(target), keepsOthers: false, properties.map { ($0.key, $0.value) })
    if mergesLinks {
      try mergeLinks(of: target, except: Set(oldLoops), keepsLoops: keepsLoops, merge, frame)
    }
    _ = try emit([.node(target)])
  }

  /// Merges the node's relationships that have the same type and endpoints.
  private static func mergeLinks(
    of node: NodeID, except kept: Set<UInt32>, keepsLoops: Bool, _ merge: PropertyMerge,
    _ frame: Frame
  )
    throws(EngineError)
  {
    struct Kind: Hashable { var type, start, end: UInt32 }
    let store = frame.store
    var groups: [Kind: [RelationshipID]] = [:]
    var order: [Kind] = []
    var seen = kept
    for list in [store.outgoing[Int(node.number)], store.incoming[Int(node.number)]] {
      for link in list.links where seen.insert(link.relationship).inserted {
        let relationship = store.relationships[Int(link.relationship)]
        let kind = Kind(
          type: relationship.type, start: relationship.start, end: relationship.end)
        let id = RelationshipID(number: link.relationship)
        if groups[kind] == nil { order.append(kind) }
        groups[kind, default: []].append(id)
      }
    }
    for kind in order {
      if kind.start == kind.end, !keepsLoops {
        for id in groups[kind] ?? [] { try frame.context.transaction.delete(id) }
      } else {
        _ = try self.merge(groups[kind] ?? [], merge, frame)
      }
    }
  }

  /// Merges the properties of all relationships into the first one, and deletes the others.
  private static func merge(_ ids: [RelationshipID], _ merge: PropertyMerge, _ frame: Frame)
    throws(EngineError) -> RelationshipID?
  {
    guard let first = ids.first, ids.count > 1 else { return ids.first }
    for id in ids where !frame.store.contains(id) {
      throw .deleted("Relationship with id \(id.number)")
    }
    guard ids.allSatisfy({ frame.store.ends(of: $0) == frame.store.ends(of: first) }) else {
      throw .argument("All Relationships must have the same start and end nodes.")
    }
    let properties = try merge.merged(
      ids.map { frame.store.properties(of: $0) }, fallback: .combine, frame.store)
    try frame.context.transaction.setAll(
      of: .relationship(first), keepsOthers: false, properties.map { ($0.key, $0.value) })
    for id in ids.dropFirst() { try frame.context.transaction.delete(id) }
    return first
  }

  private static let mergeRelationships = GraphProcedure(
    name: "apoc.refactor.mergeRelationships", summary: "merges relationships into one",
    parameters: [.list("rels"), .map("config")], columns: [("rel", .relationship)],
    isWriting: true
  ) { (arguments, frame, emit) throws(EngineError) in
    let merge = try Options.readAPOC(
      arguments[1], of: "apoc.refactor.mergeRelationships", frame.context, PropertyMerge.init)
    guard let first = try GraphProcedure.merge(relationships(in: arguments[0]), merge, frame) else {
      return
    }
    _ = try emit([.relationship(first)])
  }

  // Changing a single relationship.

  private static func changing(
    _ name: String, _ summary: String, _ parameters: [Parameter],
    _ change:
      @escaping @Sendable (RelationshipID, GraphValue, Frame) throws(EngineError) -> RelationshipID
  ) -> GraphProcedure {
    GraphProcedure(
      name: "apoc.refactor." + name, summary: summary, parameters: [.any("rel")] + parameters,
      columns: [("input", .integer), ("output", .relationship), ("error", .text)], isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      for id in try relationships(in: arguments[0]) {
        let new = try change(id, arguments.count > 1 ? arguments[1] : .null, frame)
        guard try emit([.integer(Int64(id.number)), .relationship(new), .null]) else { return }
      }
    }
  }

  private static func node(_ value: GraphValue) throws(EngineError) -> NodeID {
    guard case .node(let id) = value else { throw .type("Expected Node, not \(value.typeName)") }
    return id
  }

  static let refactoringProcedures: [GraphProcedure] =
    [
      mergeNodes, mergeRelationships,
      changing("invert", "reverses a relationship", []) {
        (id, _, frame) throws(EngineError) in
        let ends = frame.store.ends(of: id)
        return try replace(id, from: ends.end, to: ends.start, frame)
      },
      changing("setType", "changes the type of a relationship", [.text("newType")]) {
        (id, type, frame) throws(EngineError) in
        try replace(id, type: ValueText.plain(type), frame)
      },
      changing("to", "changes the end node of a relationship", [.node("endNode")]) {
        (id, end, frame) throws(EngineError) in try replace(id, to: try node(end), frame)
      },
      changing("from", "changes the start node of a relationship", [.node("newNode")]) {
        (id, start, frame) throws(EngineError) in try replace(id, from: try node(start), frame)
      },
      cloneNodes, extractNode, collapseNode, categorize, normalizeAsBoolean,
    ] + renamingProcedures
}
