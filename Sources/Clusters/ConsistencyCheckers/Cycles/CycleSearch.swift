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
  private var isOverLimit: Bool { stepCount > Self.stepCountMax }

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
    return search.isOverLimit ? nil : found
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
    if edges(.writeRead, among: nodes).contains(where: known.areInSameComponent) {
      found.append(.informationCycle)
    }
    let whole = components(of: nodes, order.union([.writeWrite, .writeRead, .readWrite]))
    let back = edges(.readWrite, among: nodes).filter(whole.areInSameComponent)
    let members = Set(nodes)
    if back.contains(where: { hasPath($0.1, to: $0.0, members, informed, allowsMoreRW: false) }) {
      found.append(.single)
    } else if back.contains(where: {
      hasPath($0.1, to: $0.0, members, informed, allowsMoreRW: true)
    }) {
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
  private mutating func hasPath(
    _ start: Int, to end: Int, _ members: Set<Int>, _ kinds: DependencyGraph.Kinds,
    allowsMoreRW: Bool
  ) -> Bool {
    /// A node, and whether it was reached through an anti-dependency (rw) edge.
    struct SearchState: Hashable {
      var node: Int
      var isAfterRW: Bool
    }
    var waiting = [SearchState(node: start, isAfterRW: true)]
    var seen = Set(waiting)
    while let state = waiting.popLast(), !isOverLimit {
      if state.node == end, !state.isAfterRW || !allowsMoreRW { return true }
      for edge in graph.edges[state.node] where members.contains(edge.target) {
        stepCount += 1
        let isRead = edge.kind == .readWrite
        guard isRead ? allowsMoreRW && !state.isAfterRW : kinds.contains(edge.kind) else {
          continue
        }
        let next = SearchState(node: edge.target, isAfterRW: isRead)
        if seen.insert(next).inserted { waiting.append(next) }
      }
    }
    return false
  }
}
