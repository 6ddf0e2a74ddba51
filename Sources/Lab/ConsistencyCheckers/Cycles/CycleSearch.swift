/// Finds and classifies the cycles in a transaction dependency graph.
///
/// The search first uses only data dependencies. If it finds no cycle, it adds session order, and
/// then real-time order. Among cycles with anti-dependency (rw) edges, it reports the simplest
/// kind.
///
/// **Source:** K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from Experimental
/// Observations".
struct CycleSearch {
  /// The search gives up after this many steps, and the verdict is unknown.
  static let stepCountMax = 100_000_000

  private let graph: DependencyGraph
  private var stepCount = 0
  private var isOver: Bool { stepCount > Self.stepCountMax }

  private init(_ graph: DependencyGraph) { self.graph = graph }

  /// - Returns: nil if the search exceeded its step limit.
  static func anomalies(in graph: DependencyGraph) -> Set<Anomaly>? {
    var search = CycleSearch(graph)
    var found: Set<Anomaly> = []
    let all = Array(graph.edges.indices)
    for nodes in search.components(of: all, .all).cycles {
      for order in Anomaly.Order.allCases {
        let kinds = search.cycles(among: nodes, order.kinds)
        found.formUnion(kinds.map { Anomaly($0, order) })
        if !kinds.isEmpty { break }
      }
    }
    return search.isOver ? nil : found
  }

  private func components(of nodes: [Int], _ kinds: DependencyGraph.Kinds) -> Components {
    Components(of: nodes, nodeCount: graph.edges.count) { node in
      graph.edges[node].filter { kinds.contains($0.kind) }.map(\.target)
    }
  }

  private mutating func cycles(among nodes: [Int], _ order: DependencyGraph.Kinds)
    -> [Anomaly.Kind]
  {
    var found: [Anomaly.Kind] = []
    if components(of: nodes, order.union(.writeWrite)).hasCycle { found.append(.writeCycle) }
    let informed = order.union([.writeWrite, .writeRead])
    let known = components(of: nodes, informed)
    if edges(.writeRead, among: nodes).contains(where: known.areTogether) {
      found.append(.informationCycle)
    }
    let whole = components(of: nodes, order.union([.writeWrite, .writeRead, .readWrite]))
    let back = edges(.readWrite, among: nodes).filter(whole.areTogether)
    let members = Set(nodes)
    if back.contains(where: { hasWay($0.1, to: $0.0, members, informed, returns: false) }) {
      found.append(.single)
    } else if back.contains(where: { hasWay($0.1, to: $0.0, members, informed, returns: true) }) {
      found.append(.nonadjacent)
    } else if !back.isEmpty {
      found.append(.item)
    }
    return found
  }

  private func edges(_ kind: DependencyGraph.Kinds, among nodes: [Int]) -> [(Int, Int)] {
    nodes.flatMap { node in
      graph.edges[node].filter { $0.kind == kind }.map { (node, $0.target) }
    }
  }

  /// Whether a path from `start` to `end` closes a cycle that begins with an anti-dependency (rw)
  /// edge.
  /// - Parameter allowsMoreRW: whether the path may contain more rw edges, no two of them adjacent.
  private mutating func hasWay(
    _ start: Int, to end: Int, _ members: Set<Int>, _ kinds: DependencyGraph.Kinds, returns: Bool
  ) -> Bool {
    /// A node, and whether it was reached through an anti-dependency (rw) edge.
    struct Place: Hashable {
      var node: Int
      var isBehindRead: Bool
    }
    var waiting = [Place(node: start, isBehindRead: true)]
    var seen = Set(waiting)
    while let place = waiting.popLast(), !isOver {
      if place.node == end, !place.isBehindRead || !returns { return true }
      for edge in graph.edges[place.node] where members.contains(edge.target) {
        stepCount += 1
        let isRead = edge.kind == .readWrite
        guard isRead ? returns && !place.isBehindRead : kinds.contains(edge.kind) else { continue }
        let next = Place(node: edge.target, isBehindRead: isRead)
        if seen.insert(next).inserted { waiting.append(next) }
      }
    }
    return false
  }
}
