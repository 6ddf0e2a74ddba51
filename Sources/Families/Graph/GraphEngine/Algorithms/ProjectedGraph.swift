import EngineAPI

/// The part of a named graph that one algorithm reads, in compressed sparse row (CSR) form.
struct ProjectedGraph {
  enum Orientation: String, CaseIterable {
    case natural = "NATURAL"
    case reverse = "REVERSE"
    case undirected = "UNDIRECTED"
  }

  typealias Link = (start: Int32, end: Int32)

  /// The database's ID of each node, in ascending order.
  private(set) var nodes: [NodeID] = []
  /// The links of node `i` are at `starts[i] ..< starts[i + 1]`.
  private var starts: [Int]
  private(set) var neighbors: [Int32]
  /// Empty if the graph is unweighted.
  private var weights: [Double]
  /// Whether each relationship is present in both directions.
  private(set) var isUndirected = false
  private var projection = GraphProjection()
  /// Each node's index in the projection.
  private var origins: [Int] = []

  var count: Int { starts.count - 1 }
  var isWeighted: Bool { !weights.isEmpty }

  func links(of node: Int) -> Range<Int> { starts[node]..<starts[node + 1] }
  func neighbor(at link: Int) -> Int { Int(neighbors[link]) }
  func weight(at link: Int) -> Double { weights.isEmpty ? 1 : weights[link] }
  func neighbors(of node: Int) -> ArraySlice<Int32> { neighbors[links(of: node)] }

  /// The sum of the positive weights of a node's links.
  func weightedDegree(of node: Int) -> Double {
    links(of: node).reduce(0) { weight(at: $1) > 0 ? $0 + weight(at: $1) : $0 }
  }

  init(count: Int, _ links: [Link], weights given: [Double]) {
    starts = Array(repeating: 0, count: count + 1)
    for link in links { starts[Int(link.start) + 1] += 1 }
    for node in 0..<count { starts[node + 1] += starts[node] }
    var next = starts
    (neighbors, weights) = (Array(repeating: 0, count: links.count), given)
    for (offset, link) in links.enumerated() {
      neighbors[next[Int(link.start)]] = link.end
      if !given.isEmpty { weights[next[Int(link.start)]] = given[offset] }
      next[Int(link.start)] += 1
    }
  }

  init(_ projection: GraphProjection, labels: [String], types: [String], weight: String?)
    throws(EngineError)
  {
    let origins = try projection.indexes(labeled: labels)
    let sets = try projection.relationships(typed: types)
    var indexes = [Int32](repeating: -1, count: projection.nodes.count)
    for (index, origin) in origins.enumerated() { indexes[origin] = Int32(index) }
    var (links, weights): ([Link], [Double]) = ([], [])
    for set in sets {
      let values = try weight.map { (name) throws(EngineError) in try set.values(of: name) }
      for (offset, link) in set.links.enumerated() {
        let (start, end) = (indexes[Int(link.start)], indexes[Int(link.end)])
        guard start >= 0, end >= 0 else { continue }
        links.append((start, end))
        if let values { weights.append(values[offset]) }
      }
    }
    self.init(count: origins.count, links, weights: weights)
    (self.projection, self.origins) = (projection, origins)
    nodes = origins.map { projection.nodes[$0] }
    isUndirected = sets.allSatisfy(\.isUndirected)
  }

  /// The same nodes with each link reversed, or with each link in both directions.
  func oriented(_ orientation: Orientation) -> ProjectedGraph {
    guard orientation != .natural else { return self }
    let own = (0..<count).flatMap { node in neighbors(of: node).map { (Int32(node), $0) } }
    let reversed = own.map { ($1, $0) }
    var graph =
      orientation == .reverse
      ? ProjectedGraph(count: count, reversed, weights: weights)
      : ProjectedGraph(count: count, own + reversed, weights: weights + weights)
    (graph.nodes, graph.projection, graph.origins) = (nodes, projection, origins)
    graph.isUndirected = isUndirected || orientation == .undirected
    return graph
  }

  /// A scalar node property; nil where a node lacks it.
  func numbers(of property: String) throws(EngineError) -> [Double?] {
    let values = try projection.values(of: property)
    return try origins.map { (origin) throws(EngineError) in
      guard !values[origin].isContainer else {
        throw .procedure("The node property `\(property)` must be a number, not a list")
      }
      return Arithmetic.number(values[origin])
    }
  }

  /// The index of a node that an option names.
  func index(of node: GraphValue, _ key: String) throws(EngineError) -> Int {
    guard let index = nodes.index(of: node) else {
      throw .procedure(
        "\(key) nodes do not exist in the in-memory graph: [\(ValueText.excerpt(of: node))]")
    }
    return index
  }
}
