/// A part of the graph as algorithms walk it: nodes by place, and for each the places of its
/// neighbours, one behind the other.
struct ProjectedGraph {
  enum Orientation: String {
    case natural = "NATURAL"
    case reverse = "REVERSE"
    case undirected = "UNDIRECTED"
  }

  /// What `gds.graph.project` was told.
  struct Recipe: Sendable {
    /// Empty for all.
    var labels: [String]
    var types: [String]
    var orientation: String
    /// The property that relationships weigh by; nil for one each.
    var weight: String?
    /// What algorithms have added (`mutate`): properties by node, and relationships by type.
    var properties: [String: [UInt32: GraphValue]] = [:]
    var links: [String: [Link]] = [:]

    struct Link: Sendable {
      var start: UInt32
      var end: UInt32
      var property: String
      var weight: Double
    }
  }

  private(set) var nodes: [NodeID] = []
  /// The neighbours of node `i` are at `starts[i] ..< starts[i + 1]`.
  private(set) var starts: [Int] = [0]
  private(set) var neighbours: [Int32] = []
  /// Empty where each relationship counts the same.
  private(set) var weights: [Double] = []

  var count: Int { nodes.count }

  func neighbours(of node: Int) -> ArraySlice<Int32> { neighbours[starts[node]..<starts[node + 1]] }

  func degree(of node: Int) -> Int { starts[node + 1] - starts[node] }

  init(_ recipe: Recipe, in store: GraphStore, undirected: Bool = false) {
    var places = [Int32](repeating: -1, count: store.nextNode)
    let labels = recipe.labels.compactMap { store.labels.number(of: $0) }
    for number in 0..<store.nextNode {
      let id = NodeID(number: UInt32(number))
      guard store.isThere(id),
        recipe.labels.isEmpty || labels.contains(where: { store.hasLabel($0, id.number) })
      else { continue }
      places[number] = Int32(nodes.count)
      nodes.append(id)
    }
    let types = recipe.types.compactMap { store.types.number(of: $0) }
    let orientation =
      undirected ? .undirected : Orientation(rawValue: recipe.orientation) ?? .natural
    let key = recipe.weight.flatMap { store.keys.number(of: $0) }
    let added = Self.added(recipe, orientation)
    starts.reserveCapacity(nodes.count + 1)
    for node in nodes {
      let index = Int(node.number)
      var lists: [AdjacencyList] = []
      if orientation != .reverse { lists.append(store.outgoing[index]) }
      if orientation != .natural { lists.append(store.incoming[index]) }
      for list in lists {
        for link in list.links
        where (recipe.types.isEmpty || types.contains(link.type))
          && places[Int(link.neighbour)] >= 0
        {
          neighbours.append(places[Int(link.neighbour)])
          guard let key else { continue }
          let value = store.value(of: key, RelationshipID(number: link.relationship))
          weights.append(Arithmetic.number(value) ?? 1)
        }
      }
      for link in added[node.number] ?? []
      where Int(link.end) < places.count && places[Int(link.end)] >= 0 {
        neighbours.append(places[Int(link.end)])
        if key != nil { weights.append(link.weight) }
      }
      starts.append(neighbours.count)
    }
  }

  /// Relationships that algorithms have added, by the nodes that they lead on from.
  private static func added(_ recipe: Recipe, _ orientation: Orientation) -> [UInt32: [Recipe.Link]]
  {
    var added: [UInt32: [Recipe.Link]] = [:]
    for (_, links) in recipe.links.sorted(by: { $0.key < $1.key }) {
      for link in links {
        var turned = link
        (turned.start, turned.end) = (link.end, link.start)
        if orientation != .reverse { added[link.start, default: []].append(link) }
        if orientation != .natural { added[turned.start, default: []].append(turned) }
      }
    }
    return added
  }

  func weight(at place: Int) -> Double { weights.isEmpty ? 1 : weights[place] }
}
