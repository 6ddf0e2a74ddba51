import Containers
import EngineAPI

/// Finds the lowest-cost paths from one node. It is reusable, and the cost of each run is
/// proportional to the part of the graph that it visits.
///
/// **Source:** Dijkstra, "A note on two problems in connexion with graphs", 1959; Hart, Nilsson,
/// Raphael, "A formal basis for the heuristic determination of minimum cost paths", 1968.
struct PathSearch {
  private let graph: ProjectedGraph
  /// The cost of the best path to each node; infinite for a node that was not reached.
  private(set) var costs: [Double]
  /// The settled nodes, whose cost is final, in the order in which they were settled.
  private(set) var order: [Int] = []
  /// Each node's position in ``order``; -1 if it is not there.
  private(set) var ranks: [Int]
  private var predecessors: [Int]
  private var reached: [Int] = []

  init(_ graph: ProjectedGraph) {
    self.graph = graph
    costs = Array(repeating: .infinity, count: graph.count)
    ranks = Array(repeating: -1, count: graph.count)
    predecessors = ranks
  }

  /// - Parameters:
  ///   - targets: the search ends when it has found all of them; nil to find every node.
  ///   - estimate: a lower bound for the cost from a node to the target.
  mutating func run(
    from source: Int, to targets: Set<Int>? = nil, estimating estimate: ((Int) -> Double)? = nil,
    _ context: QueryContext
  ) throws(EngineError) {
    for node in reached { (costs[node], ranks[node]) = (.infinity, -1) }
    (order, reached) = ([], [source])
    (costs[source], predecessors[source]) = (0, -1)
    // Without weights, nodes are reached in the order of their costs.
    let usesHeap = graph.isWeighted || estimate != nil
    var heap = BinaryHeap(NearestFirst())
    heap.insert((source, 0))
    var missingCount = targets?.count ?? .max
    while missingCount > 0,
      let node = usesHeap ? heap.popFirst()?.node : reached.dropFirst(order.count).first
    {
      guard ranks[node] < 0 else { continue }
      try context.step()
      ranks[node] = order.count
      order.append(node)
      if targets?.contains(node) == true { missingCount -= 1 }
      for link in graph.links(of: node) {
        let (neighbor, weight) = (graph.neighbor(at: link), graph.weight(at: link))
        guard weight >= 0 else {
          throw .procedure(
            "A shortest path search needs weights of 0 or more, but one is \(weight)",
            hint: weight.isNaN ? "Project the property with a defaultValue." : nil)
        }
        guard ranks[neighbor] < 0, costs[node] + weight < costs[neighbor] else { continue }
        if costs[neighbor] == .infinity { reached.append(neighbor) }
        (costs[neighbor], predecessors[neighbor]) = (costs[node] + weight, node)
        if usesHeap { heap.insert((neighbor, costs[neighbor] + (estimate?(neighbor) ?? 0))) }
      }
    }
  }

  /// - Precondition: the target is in ``order``.
  func path(to target: Int) -> [Int] {
    sequence(first: target) { predecessors[$0] < 0 ? nil : predecessors[$0] }.reversed()
  }
}

private struct NearestFirst: HeapOrder {
  typealias Element = (node: Int, distance: Double)

  func precedes(_ a: Element, _ b: Element) -> Bool { (a.distance, a.node) < (b.distance, b.node) }
}
