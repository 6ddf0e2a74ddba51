import EngineAPI

extension GraphProcedure {
  private static func names(
    _ name: String, _ summary: String, _ column: String,
    _ list: @escaping @Sendable (GraphStore) -> [String]
  ) -> GraphProcedure {
    GraphProcedure(name: name, summary: summary, columns: [(column, .text)]) {
      (_, frame, emit) throws(EngineError) in
      for name in list(frame.store).sorted() { guard try emit([.text(name)]) else { return } }
    }
  }

  static let catalogProcedures: [GraphProcedure] = [
    names("db.labels", "lists the labels in use", "label") { store in
      store.labels.names.filter { (store.scan(of: $0)?.count ?? 0) > 0 }
    },
    names("db.relationshipTypes", "lists the relationship types in use", "relationshipType") {
      store in
      store.countOfType.indices.filter { store.countOfType[$0] > 0 }.map { store.types[UInt32($0)] }
    },
    names("db.propertyKeys", "lists the property keys", "propertyKey") { store in
      var used: Set<UInt32> = []
      for number in store.nodeNumbers {
        for property in store.nodeProperties[number].items { used.insert(property.key) }
      }
      for number in store.relationshipNumbers {
        for property in store.relationshipProperties[number].items { used.insert(property.key) }
      }
      return used.map { store.keys[$0] }
    },
    GraphProcedure(
      name: "dbms.components", summary: "lists the server's name, version and edition",
      columns: [("name", .text), ("versions", .list), ("edition", .text)]
    ) { (_, _, emit) throws(EngineError) in
      _ = try emit([.text("Neo4j Kernel"), .list([.text(cypherServerVersion)]), .text("loupe")])
    },
    GraphProcedure(
      name: "db.ping", summary: "checks that the database responds",
      columns: [("success", .boolean)]
    ) { (_, _, emit) throws(EngineError) in _ = try emit([.boolean(true)]) },
    GraphProcedure(
      name: "db.schema.nodeTypeProperties", summary: "which properties nodes of each kind have",
      columns: [
        ("nodeType", .text), ("nodeLabels", .list), ("propertyName", .text),
        ("propertyTypes", .list),
        ("mandatory", .boolean),
      ]
    ) { (_, frame, emit) throws(EngineError) in
      for row in GraphShape(frame.store).propertyRows { guard try emit(row) else { return } }
    },
    GraphProcedure(
      name: "db.schema.relTypeProperties",
      summary: "which properties relationships of each type have",
      columns: [
        ("relType", .text), ("propertyName", .text), ("propertyTypes", .list),
        ("mandatory", .boolean),
      ]
    ) { (_, frame, emit) throws(EngineError) in
      for row in GraphShape.linkPropertyRows(frame.store) { guard try emit(row) else { return } }
    },
    GraphProcedure(
      name: "db.schema.visualization", summary: "which labels are linked by which types",
      columns: [("from", .list), ("type", .text), ("to", .list), ("count", .integer)]
    ) { (_, frame, emit) throws(EngineError) in
      for link in GraphShape(frame.store).links {
        guard
          try emit([
            .list(link.from.map { .text($0) }), .text(link.type), .list(link.to.map { .text($0) }),
            .integer(Int64(link.count)),
          ])
        else { return }
      }
    },
    GraphProcedure(
      name: "db.awaitIndexes",
      summary: "returns immediately, because indexes are populated when they are created",
      parameters: [.init("timeOutSeconds", .integer, or: .integer(300))], columns: []
    ) { (_, _, _) throws(EngineError) in },
    GraphProcedure(
      name: "db.awaitIndex", summary: "checks that an index exists; it is always online",
      parameters: [.text("indexName"), .init("timeOutSeconds", .integer, or: .integer(300))],
      columns: []
    ) { (arguments, frame, _) throws(EngineError) in
      let name = ValueText.plain(arguments[0])
      guard frame.store.indexes.contains(where: { $0.definition.name.isSameName(as: name) }) else {
        throw .procedure("No such index '\(name)'")
      }
    },
  ]
}

/// The graph's inferred schema: label combinations, their properties and their relationships.
struct GraphShape {
  struct Link {
    var from: [String]
    var type: String
    var to: [String]
    var count: Int
  }

  private(set) var links: [Link] = []
  private(set) var propertyRows: [[GraphValue]] = []

  init(_ store: GraphStore) {
    var kinds: [UInt32: PropertyTally] = [:]
    for number in store.nodeNumbers {
      let set = store.labelSetOfNode[number]
      kinds[set, default: PropertyTally()].add(store.nodeProperties[number].properties, store)
    }
    let sets = kinds.map { (labels: store.labelNames(of: $0.key), tally: $0.value) }
      .sorted { $0.labels.lexicographicallyPrecedes($1.labels) }
    for (labels, tally) in sets {
      let kind: [GraphValue] = [
        .text(labels.map { ":`\($0)`" }.joined()), .list(labels.map { .text($0) }),
      ]
      propertyRows += tally.rows.map { kind + $0 }
    }
    links = Self.links(in: store)
  }

  static func linkPropertyRows(_ store: GraphStore) -> [[GraphValue]] {
    var kinds: [UInt32: PropertyTally] = [:]
    for number in store.relationshipNumbers {
      kinds[store.relationships[number].type, default: PropertyTally()]
        .add(store.relationshipProperties[number].properties, store)
    }
    return kinds.map { (type: store.types[$0.key], tally: $0.value) }.sorted { $0.type < $1.type }
      .flatMap { type, tally in tally.rows.map { [.text(":`\(type)`")] + $0 } }
  }

  private static func links(in store: GraphStore) -> [Link] {
    struct Kind: Hashable { var from, type, to: UInt32 }
    var counts: [Kind: Int] = [:]
    for number in store.relationshipNumbers {
      let relationship = store.relationships[number]
      let kind = Kind(
        from: store.labelSetOfNode[Int(relationship.start)], type: relationship.type,
        to: store.labelSetOfNode[Int(relationship.end)])
      counts[kind, default: 0] += 1
    }
    return counts.map { kind, count in
      Link(
        from: store.labelNames(of: kind.from), type: store.types[kind.type],
        to: store.labelNames(of: kind.to), count: count)
    }.sorted {
      ($0.type, $0.from.joined(), $0.to.joined()) < ($1.type, $1.from.joined(), $1.to.joined())
    }
  }
}

/// Counts the entities of one kind, and the occurrences and types of their properties.
private struct PropertyTally {
  private(set) var count = 0
  private var propertyStats: [String: (types: Set<String>, count: Int)] = [:]

  mutating func add(_ properties: [Property], _ store: GraphStore) {
    count += 1
    for property in properties {
      propertyStats[store.keys[property.key], default: ([], 0)].types.insert(
        Self.type(of: property.value))
      propertyStats[store.keys[property.key], default: ([], 0)].count += 1
    }
  }

  /// Neo4j 5 reports the types of its storage layer here.
  private static func type(of value: GraphValue) -> String {
    switch value {
    case .integer: "Long"
    case .float: "Double"
    case .bytes: "ByteArray"
    case .list(let values): (values.first.map(type) ?? "String") + "Array"
    default: value.typeName
    }
  }

  /// One row per property: its name, its types and whether every entity has it.
  var rows: [[GraphValue]] {
    guard !propertyStats.isEmpty else { return [[.null, .null, .boolean(false)]] }
    return propertyStats.sorted { $0.key < $1.key }.map { name, of in
      [.text(name), .list(of.types.sorted().map { .text($0) }), .boolean(of.count == count)]
    }
  }
}
