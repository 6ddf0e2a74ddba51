import EngineAPI

/// The APOC procedures with which libraries such as LangChain describe a graph's schema.
extension GraphProcedure {
  private static func describing(
    _ name: String, _ summary: String, _ columns: [Column],
    _ rows: @escaping @Sendable (GraphMetadata, GraphStore) throws(EngineError) -> [[GraphValue]]
  ) -> GraphProcedure {
    GraphProcedure(name: name, summary: summary, parameters: [.map("config")], columns: columns) {
      (arguments, frame, emit) throws(EngineError) in
      try Options.readAPOC(arguments[0], of: name, frame.context) { (options) throws(EngineError) in
        try options.acceptWithoutEffect("sample", "maxRels", as: .integer)
      }
      for row in try rows(try GraphMetadata(frame.context), frame.store) {
        guard try emit(row) else { return }
      }
    }
  }

  static let metadataProcedures = [data, schema, graph, statistics, schemaNodes, distinctValues]

  /// The indexes and constraints on a property.
  private static func rules(on key: String, of owner: GraphMetadata.Owner, _ store: GraphStore)
    -> (isUnique: GraphValue, isIndexed: GraphValue, exists: GraphValue)
  {
    let kinds = store.constraints.filter {
      $0.isForRelationships == owner.isRelationship && $0.label == owner.name
        && $0.keys.contains(key)
    }.map(\.kind)
    let isIndexed = store.indexes.map(\.definition).contains {
      $0.isForRelationships == owner.isRelationship && $0.labels.contains(owner.name)
        && $0.keys.contains(key)
    }
    return (
      .boolean(kinds.contains(.isUnique)), .boolean(isIndexed), .boolean(kinds.contains(.exists))
    )
  }

  private static let data = describing(
    "apoc.meta.data", "one row for each property and relationship of each label and type",
    [
      ("label", .text), ("property", .text), ("count", .integer), ("unique", .boolean),
      ("index", .boolean), ("existence", .boolean), ("type", .text), ("array", .boolean),
      ("sample", .list), ("left", .integer), ("right", .integer), ("other", .list),
      ("otherLabels", .list), ("elementType", .text),
    ]
  ) { (metadata, store) throws(EngineError) in
    (metadata.types + metadata.labels).flatMap { owner -> [[GraphValue]] in
      let kind = GraphValue.text(owner.isRelationship ? "relationship" : "node")
      let (no, zero) = (GraphValue.boolean(false), GraphValue.integer(0))
      let links = metadata.connections.filter {
        $0.sourceCount > 0 && (owner.isRelationship ? $0.type : $0.label) == owner.name
      }.map { link -> [GraphValue] in
        [
          .text(owner.name), .text(owner.isRelationship ? link.label : link.type),
          .count(link.sourceCount), no, no, no, .text("RELATIONSHIP"),
          .boolean(link.outCount > link.sourceCount), .null,
          .count(link.outCount / link.sourceCount), .count(link.sourceInCount / link.sourceCount),
          .texts(link.targets), .list([]), kind,
        ]
      }
      return links
        + owner.properties.map { property -> [GraphValue] in
          let (key, type) = (store.keys[property.key], GraphMetadata.typeName(of: property.value))
          let rules = rules(on: key, of: owner, store)
          return [
            .text(owner.name), .text(key), zero, rules.isUnique, rules.isIndexed, rules.exists,
            .text(type), .boolean(type == "LIST"), .null, zero, zero, .list([]), .list([]), kind,
          ]
        }
    }
  }

  private static func properties(of owner: GraphMetadata.Owner?, _ store: GraphStore) -> GraphValue
  {
    guard let owner else { return .map([:]) }
    let pairs = owner.properties.map { property -> (String, GraphValue) in
      let (key, type) = (store.keys[property.key], GraphMetadata.typeName(of: property.value))
      let rules = rules(on: key, of: owner, store)
      var map: GraphMap = [
        "type": .text(type), "indexed": rules.isIndexed, "existence": rules.exists,
      ]
      map.set(
        owner.isRelationship ? "array" : "unique",
        owner.isRelationship ? .boolean(type == "LIST") : rules.isUnique)
      return (key, .map(map))
    }
    return .map(GraphMap(pairs: pairs))
  }

  private static let schema = describing(
    "apoc.meta.schema", "a map that describes each label and type", [("value", .map)]
  ) { (metadata, store) throws(EngineError) in
    var result = GraphMap()
    for label in metadata.labels {
      var links = GraphMap()
      for link in metadata.connections where link.label == label.name {
        let sources = metadata.connections.filter {
          $0.type == link.type && $0.targets.contains(label.name)
        }
        let isOutgoing = link.sourceCount > 0
        let description: GraphMap = [
          "direction": .text(isOutgoing ? "out" : "in"),
          "count": .count(isOutgoing ? link.sourceInCount : sources.first?.outCount ?? 0),
          "labels": .texts(link.targets + sources.map(\.label)),
          "properties": properties(of: metadata.types.first { $0.name == link.type }, store),
        ]
        links.set(link.type, .map(description))
      }
      let description: GraphMap = [
        "type": .text("node"), "count": .count(label.count), "labels": .list([]),
        "properties": properties(of: label, store), "relationships": .map(links),
      ]
      result.set(label.name, .map(description))
    }
    for type in metadata.types {
      let description: GraphMap = [
        "type": .text("relationship"), "count": .count(type.count),
        "properties": properties(of: type, store),
      ]
      result.set(type.name + (result[type.name] == nil ? "" : " (RELATIONSHIP)"), .map(description))
    }
    return [[.map(result)]]
  }

  private static let graph = describing(
    "apoc.meta.graph", "a virtual graph of the labels and the types that connect them",
    [("nodes", .list), ("relationships", .relationships)]
  ) { (metadata, store) throws(EngineError) in
    func properties(_ map: GraphMap) -> [Property] {
      map.entries.map { Property(key: store.keys.mention($0.name), value: $0.value) }
    }
    var nodes: [String: NodeID] = [:]
    for label in metadata.labels {
      let own = properties(["name": .text(label.name), "count": .count(label.count)])
      nodes[label.name] = try store.virtual.add(.init(labels: [label.name], properties: own))
    }
    var links: [GraphValue] = []
    for link in metadata.connections {
      for target in link.targets {
        guard let start = nodes[link.label], let end = nodes[target] else { continue }
        let incoming = metadata.connections.first { $0.label == target && $0.type == link.type }
        let own = properties([
          "type": .text(link.type), "out": .count(link.outCount),
          "in": .count(incoming?.inCount ?? 0),
          "count": .count(metadata.types.first { $0.name == link.type }?.count ?? 0),
        ])
        let id = try store.virtual.add(
          .init(type: link.type, start: start, end: end, properties: own))
        links.append(.relationship(id))
      }
    }
    return [[.list(nodes.values.sorted().map { .node($0) }), .list(links)]]
  }

  private static let statistics = GraphProcedure(
    name: "apoc.meta.stats", summary: "counts nodes, relationships, labels and types",
    columns: [
      ("labelCount", .integer), ("relTypeCount", .integer), ("nodeCount", .integer),
      ("relCount", .integer), ("labels", .map), ("relTypesCount", .map),
    ]
  ) { (_, frame, emit) throws(EngineError) in
    let store = frame.store
    func counts(_ names: [String], _ counts: [Int]) -> GraphMap {
      GraphMap(pairs: zip(names, counts).filter { $1 > 0 }.sorted(by: <).map { ($0, .count($1)) })
    }
    let labels = counts(store.labels.names, store.scans.map(\.count))
    let types = counts(store.types.names, store.countOfType)
    _ = try emit([
      .count(labels.entries.count), .count(types.entries.count), .count(store.nodeCount),
      .count(store.relationshipCount), .map(labels), .map(types),
    ])
  }

  private static let schemaNodes = GraphProcedure(
    name: "apoc.schema.nodes", summary: "lists the indexes and constraints of labels",
    parameters: [.map("config")],
    columns: [
      ("name", .text), ("label", .any), ("properties", .list), ("status", .text), ("type", .text),
      ("size", .integer), ("valuesSelectivity", .float),
    ]
  ) { (arguments, frame, emit) throws(EngineError) in
    let store = frame.store
    let (included, excluded) = try Options.readAPOC(
      arguments[0], of: "apoc.schema.nodes", frame.context
    ) { (options) throws(EngineError) in
      (try options.texts("labels") ?? [], try options.texts("excludeLabels") ?? [])
    }
    func head(_ labels: [String], _ keys: [String]) -> [GraphValue]? {
      guard included.isEmpty || labels.contains(where: included.contains),
        !labels.contains(where: excluded.contains)
      else { return nil }
      return [
        .text(":\(labels.joined(separator: ","))(\(keys.joined(separator: ",")))"),
        labels.count == 1 ? .text(labels[0]) : .texts(labels), .texts(keys),
      ]
    }
    for constraint in store.constraints where !constraint.isForRelationships {
      guard let head = head([constraint.label], constraint.keys) else { continue }
      let rest: [GraphValue] = [.text(""), .text(constraint.typeName), .integer(0), .float(0)]
      guard try emit(head + rest) else { return }
    }
    for index in store.indexes where !index.definition.isForRelationships {
      guard let head = head(index.definition.labels, index.definition.keys) else { continue }
      try frame.context.poll(taking: store.nodeCount * 16)
      var hashes: [UInt64] = []
      store.forEachEntity(of: index) { _, properties in
        if let hash = index.hash(of: properties) { hashes.append(hash) }
      }
      let rest: [GraphValue] = [
        .text("ONLINE"), .text(index.definition.kind.rawValue.uppercased()), .count(hashes.count),
        .float(hashes.isEmpty ? 1 : Double(Set(hashes).count) / Double(hashes.count)),
      ]
      guard try emit(head + rest) else { return }
    }
  }

  private static let distinctValues = GraphProcedure(
    name: "apoc.schema.properties.distinct", summary: "the distinct values of a label's property",
    parameters: [.text("label"), .text("key")], columns: [("value", .list)]
  ) { (arguments, frame, emit) throws(EngineError) in
    let names = arguments.map { ValueText.name(ValueText.plain($0)) }
    let text = "MATCH (n:\(names[0])) RETURN collect(DISTINCT n.\(names[1]))"
    for row in try NestedQuery(.text(text), mayWrite: false, frame.context).rows([:], frame.context)
    { _ = try emit(row) }
  }
}

extension GraphFunction {
  static let metadataFunctions: [GraphFunction] = [
    .many("apoc.any.property", 2...2, .any) { (arguments, frame) throws(EngineError) in
      try Entities.element(of: arguments[0], at: arguments[1], frame)
    },
    .one("apoc.meta.cypher.types", [.map, .node, .relationship], .map) {
      (value, frame) throws(EngineError) in
      let entries = try Entities.properties(of: value, frame).entries
      return .map(GraphMap(pairs: entries.map { ($0.name, .text(cypherType(of: $0.value))) }))
    },
  ]

  private static func cypherType(of value: GraphValue) -> String {
    guard case .list(let values) = value.unpacked else { return GraphMetadata.typeName(of: value) }
    let types = Set(values.map(GraphMetadata.typeName))
    return "LIST OF " + (types.count == 1 ? types.joined() : "ANY")
  }
}
