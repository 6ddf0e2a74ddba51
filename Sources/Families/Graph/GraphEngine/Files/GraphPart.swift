/// A part of a graph that is drawn or written: some nodes, and relationships between them.
struct GraphPart {
  private(set) var nodes = NumberTable()
  private(set) var relationships = NumberTable()

  /// All of a graph.
  init(all store: GraphStore) {
    for number in store.nodeNumbers { _ = nodes.insert(UInt32(number)) }
    for number in store.relationshipNumbers { _ = relationships.insert(UInt32(number)) }
  }

  init() {}

  /// Adds all that a value has of nodes, relationships and paths.
  mutating func add(_ value: GraphValue, _ store: GraphStore) {
    switch value {
    case .node(let id): if store.isThere(id) { _ = nodes.insert(id.number) }
    case .relationship(let id): add(id, store)
    case .path(let path):
      for node in path.nodes { add(.node(node), store) }
      for id in path.relationships { add(id, store) }
    case .list(let values): for value in values { add(value, store) }
    case .map(let map): for entry in map.entries { add(entry.value, store) }
    default: break
    }
  }

  private mutating func add(_ id: RelationshipID, _ store: GraphStore) {
    guard store.isThere(id) else { return }
    let (start, end) = store.ends(of: id)
    _ = nodes.insert(start.number)
    _ = nodes.insert(end.number)
    _ = relationships.insert(id.number)
  }

  /// Where only nodes were asked for, what is between them is added: so a picture shows how they
  /// are linked.
  mutating func connect(_ store: GraphStore) {
    guard relationships.count == 0 else { return }
    for node in nodes.numbers {
      for link in store.outgoing[Int(node)].links where nodes.place(of: link.neighbour) != nil {
        _ = relationships.insert(link.relationship)
      }
    }
  }

  var isEmpty: Bool { nodes.count == 0 }
}

extension GraphStore {
  /// What a node is called in a picture: a name if it has one.
  func caption(of node: NodeID) -> String {
    let properties = map(of: self.properties(of: node))
    let name =
      ["name", "title", "id"].compactMap { properties[$0] }.first ?? properties.entries.first?.value
    return name.map(ValueText.plain) ?? "\(node.number)"
  }
}
