import EngineAPI

/// Converts the nodes, relationships and paths in a real server's result to virtual entities, so
/// that they print like those created by a local query.
///
/// **Source:** Neo4j documentation, "Bolt protocol": Structure semantics.
final class RelayedEntities {
  /// The structure tags of Node, Relationship, UnboundRelationship and Path.
  static let tags: [Unicode.Scalar] = ["N", "R", "r", "P"]

  private let store: GraphStore
  /// The virtual node for each of the server's node IDs.
  private var nodes: [Int64: NodeID] = [:]
  private var relationships: [Int64: RelationshipID] = [:]

  init(_ store: GraphStore) {
    self.store = store
    store.virtual = VirtualGraph()
  }

  /// - Returns: for an unbound relationship, the list of its fields; the path supplies its
  ///   endpoints.
  func value(_ tag: Unicode.Scalar, _ fields: [GraphValue]) throws(EngineError) -> GraphValue {
    guard fields.count >= 3 else { throw .malformedResponse("a structure is truncated") }
    switch (tag, fields[0], fields[1], fields[2]) {
    case ("N", .integer(let number), .list(let labels), .map(let map)):
      let id = try node(number)
      store.virtual.replace(
        id, with: .init(labels: labels.map(ValueText.plain), properties: properties(map)))
      return .node(id)
    case ("R", _, .integer(let start), .integer(let end)):
      let unboundFields = [fields[0]] + fields.dropFirst(3)
      return .relationship(try relationship(unboundFields, try node(start), try node(end)))
    case ("r", _, _, _): return .list(fields)
    case ("P", .list(let nodes), .list(let links), .list(let steps)):
      return .path(try path(nodes, links, steps))
    default: throw .malformedResponse("a structure \(tag) has unexpected fields")
    }
  }

  /// The virtual node for a server ID. A node known only by its ID has no labels or properties.
  private func node(_ number: Int64) throws(EngineError) -> NodeID {
    if let known = nodes[number] { return known }
    let id = try store.virtual.add(VirtualGraph.Node(labels: [], properties: []))
    nodes[number] = id
    return id
  }

  private func properties(_ map: GraphMap) -> [Property] {
    map.entries.map { Property(key: store.keys.intern($0.name), value: $0.value) }
  }

  /// - Parameter fields: the relationship's ID, type and properties.
  private func relationship(_ fields: [GraphValue], _ start: NodeID, _ end: NodeID)
    throws(EngineError) -> RelationshipID
  {
    guard fields.count >= 3, case .integer(let number) = fields[0], case .map(let map) = fields[2]
    else { throw .malformedResponse("a relationship has unexpected fields") }
    if let known = relationships[number] { return known }
    let made = VirtualGraph.Relationship(
      type: ValueText.plain(fields[1]), start: start, end: end, properties: properties(map))
    let id = try store.virtual.add(made)
    relationships[number] = id
    return id
  }

  /// - Parameter steps: pairs of a relationship index (1-based, negative if traversed backward) and
  ///   the index of the node that it leads to.
  private func path(_ nodes: [GraphValue], _ links: [GraphValue], _ steps: [GraphValue])
    throws(EngineError) -> GraphPath
  {
    let broken = EngineError.malformedResponse("a path is not connected")
    guard case .node(var last)? = nodes.first, steps.count.isMultiple(of: 2) else { throw broken }
    var path = GraphPath(from: last)
    for index in stride(from: 0, to: steps.count, by: 2) {
      guard case .integer(let link) = steps[index], case .integer(let nodeIndex) = steps[index + 1],
        link != 0, link.magnitude <= links.count, nodes.indices.contains(Int(nodeIndex)),
        case .list(let fields) = links[Int(link.magnitude) - 1],
        case .node(let next) = nodes[Int(nodeIndex)]
      else { throw broken }
      let (start, end) = link > 0 ? (last, next) : (next, last)
      path.append(try relationship(fields, start, end), to: next)
      last = next
    }
    return path
  }
}
