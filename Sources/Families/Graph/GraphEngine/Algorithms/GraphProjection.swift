import EngineAPI

/// A named graph of the Graph Data Science (GDS) library: a copy of some nodes, relationships and
/// numeric properties. Later changes of the database do not affect it.
///
/// A node is identified by its index in ``nodes``.
struct GraphProjection {
  struct Label {
    var name: String
    /// Whether each node has this label, by node index.
    var members: [Bool]
  }

  struct RelationshipSet {
    var type: String
    /// Whether each relationship is stored in both directions.
    var isUndirected = false
    var links: [ProjectedGraph.Link] = []
    /// Relationship properties, each with one value per link.
    var properties: [(name: String, values: [Double])] = []

    func values(of name: String) throws(EngineError) -> [Double] {
      guard let property = properties.first(where: { $0.name.isSameName(as: name) }) else {
        throw .procedure(
          "Relationship property `\(name)` not found in relationship types ['\(type)']. "
            + "Properties existing on the type: "
            + ValueText.text(of: .texts(properties.map(\.name))),
          hint: "List it under relationshipProperties when you project the graph.")
      }
      return property.values
    }
  }

  /// The database IDs of the projected nodes, in ascending order.
  var nodes: [NodeID] = []
  var labels: [Label] = []
  /// Node properties, each with one value per node; null where a node lacks the property.
  var properties: [(name: String, values: [GraphValue])] = []
  var relationships: [RelationshipSet] = []
  /// The statement that created the projection, and the store version at that time; nil after a
  /// mutation.
  var origin: (statement: String, storeVersion: Int)?

  var relationshipCount: Int { relationships.reduce(0) { $0 + $1.links.count } }

  func values(of name: String) throws(EngineError) -> [GraphValue] {
    guard let property = properties.first(where: { $0.name.isSameName(as: name) }) else {
      throw .procedure(
        "Node property `\(name)` not found in graph with node properties: "
          + ValueText.text(of: .texts(properties.map(\.name))),
        hint: "List it under nodeProperties when you project the graph.")
    }
    return property.values
  }

  /// The nodes that have one of the labels; `*` matches all.
  func indexes(labeled names: [String]) throws(EngineError) -> [Int] {
    if names.contains("*") { return Array(nodes.indices) }
    let chosen = try Self.select(names, from: labels, \.name, "nodeLabels", "labels")
    return nodes.indices.filter { index in chosen.contains { $0.members[index] } }
  }

  func relationships(typed names: [String]) throws(EngineError) -> [RelationshipSet] {
    names.contains("*")
      ? relationships
      : try Self.select(names, from: relationships, \.type, "relationshipTypes", "types")
  }

  private static func select<Item>(
    _ names: [String], from items: [Item], _ name: (Item) -> String, _ key: String, _ noun: String
  ) throws(EngineError) -> [Item] {
    if let missing = names.first(where: { !items.map(name).containsName($0) }) {
      throw .procedure(
        "Could not find the specified `\(key)` of ['\(missing)']. Available \(noun) are "
          + ValueText.text(of: .texts(items.map(name))) + ".")
    }
    return items.filter { names.containsName(name($0)) }
  }
}

/// The catalog of named graphs. It is kept in memory only.
final class Projections {
  /// Keyed by the bytes of their names.
  private var graphs: [[UInt8]: GraphProjection] = [:] {
    didSet { (changeCount, encodedGraphs) = (changeCount + 1, [:]) }
  }
  private(set) var changeCount = 0
  /// Cached restore statements, by graph name, which successive images share.
  private var encodedGraphs: [[UInt8]: String] = [:]

  subscript(name: String) -> GraphProjection? {
    get { graphs[Array(name.utf8)] }
    set { graphs[Array(name.utf8)] = newValue }
  }

  var sorted: [(name: String, graph: GraphProjection)] {
    graphs.sorted { $0.key.lexicographicallyPrecedes($1.key) }
      .map { (String(decoding: $0.key, as: UTF8.self), $0.value) }
  }

  func graph(named name: GraphValue) throws(EngineError) -> GraphProjection {
    guard let graph = self[ValueText.plain(name)] else {
      throw .procedure(
        "Graph with name `\(ValueText.plain(name))` does not exist",
        hint: "CALL gds.graph.project('name', 'Label', 'TYPE') creates it.")
    }
    return graph
  }

  /// The statements that restore the graphs. A graph that cannot be projected again is encoded.
  func statements(atStoreVersion version: Int) -> [String] {
    sorted.map { name, graph in
      if let origin = graph.origin, origin.storeVersion == version { return origin.statement }
      if let statement = encodedGraphs[Array(name.utf8)] { return statement }
      var bytes: [UInt8] = []
      bytes.append(text: name)
      graph.append(to: &bytes)
      let statement = ":restore-projection \(Base64.text(of: bytes))"
      encodedGraphs[Array(name.utf8)] = statement
      return statement
    }
  }

  /// Runs `:restore-projection`.
  func restore(_ text: String) throws(EngineError) {
    let saved = (Base64.bytes(of: text) ?? []).withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      return try? (name: reader.text(), graph: GraphProjection(reading: &reader))
    }
    guard let saved else { throw .syntax("Invalid input: a saved projection was expected") }
    self[saved.name] = saved.graph
  }
}

extension [NodeID] {
  /// The index of a node, given as a node or an ID, in an ascending list.
  func index(of value: GraphValue) -> Int? {
    guard let node = try? GraphProcedure.nodes(namedBy: value).first else { return nil }
    let index = partitionPoint { $0 < node }
    return index < count && self[index] == node ? index : nil
  }
}
