/// A subgraph to draw or export: a set of nodes and relationships between them.
struct Subgraph {
  private(set) var nodes = NumberTable()
  private(set) var relationships = NumberTable()

  /// The whole graph.
  init(all store: GraphStore) {
    for number in store.nodeNumbers { _ = nodes.insert(UInt32(number)) }
    for number in store.relationshipNumbers { _ = relationships.insert(UInt32(number)) }
  }

  init() {}

  /// Adds all nodes, relationships and paths that a value contains.
  mutating func add(_ value: GraphValue, _ store: GraphStore) {
    switch value {
    case .node(let id): if store.contains(id) { _ = nodes.insert(id.number) }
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
    guard store.contains(id) else { return }
    let (start, end) = store.ends(of: id)
    _ = nodes.insert(start.number)
    _ = nodes.insert(end.number)
    _ = relationships.insert(id.number)
  }

  /// If the subgraph has no relationships, adds those between its nodes, so that a picture shows
  /// how they are linked.
  mutating func connect(_ store: GraphStore) {
    guard relationships.count == 0 else { return }
    for node in nodes.numbers {
      for link in store.outgoing[Int(node)].links where nodes.index(of: link.neighbor) != nil {
        _ = relationships.insert(link.relationship)
      }
    }
  }

  var isEmpty: Bool { nodes.count == 0 }
}

extension GraphStore {
  /// A node's caption in a picture: its `name`, `title` or `id`, or else its first property or its
  /// ID.
  func caption(of node: NodeID) -> String {
    let properties = map(of: self.properties(of: node))
    let name =
      ["name", "title", "id"].compactMap { properties[$0] }.first ?? properties.entries.first?.value
    return name.map(ValueText.plain) ?? "\(node.number)"
  }
}
