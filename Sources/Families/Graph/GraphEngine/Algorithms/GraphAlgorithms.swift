import Containers
import EngineAPI

/// Algorithms over a projected graph. Each polls the budget once a round.
enum GraphAlgorithms {
  /// **Source:** Brin, Page: "The anatomy of a large-scale hypertextual Web search engine", 1998.
  /// Differs as Neo4j's does: scores are not divided by the number of nodes.
  static func pageRank(
    _ graph: ProjectedGraph, damping: Double, rounds: Int, _ context: QueryContext
  ) throws(EngineError) -> [Double] {
    var scores = [Double](repeating: 1 - damping, count: graph.count)
    for round in 1...max(1, rounds) {
      try context.poll(taking: graph.count * 8)
      var next = [Double](repeating: 1 - damping, count: graph.count)
      for node in 0..<graph.count where graph.degree(of: node) > 0 {
        let share = damping * scores[node] / Double(graph.degree(of: node))
        for neighbour in graph.neighbours(of: node) { next[Int(neighbour)] += share }
      }
      let change = zip(scores, next).reduce(0) { max($0, abs($1.0 - $1.1)) }
      scores = next
      context.rounds = .init(count: round, hasConverged: change < 1e-7)
      if change < 1e-7 { break }
    }
    return scores
  }

  /// Each node's component, named by the smallest place in it.
  static func components(_ graph: ProjectedGraph) -> [Int] {
    var parents = Array(0..<graph.count)
    func root(_ node: Int) -> Int {
      var node = node
      while parents[node] != node {
        parents[node] = parents[parents[node]]
        node = parents[node]
      }
      return node
    }
    for node in 0..<graph.count {
      for neighbour in graph.neighbours(of: node) {
        let (first, second) = (root(node), root(Int(neighbour)))
        if first != second { parents[max(first, second)] = min(first, second) }
      }
    }
    return (0..<graph.count).map(root)
  }

  /// Strongly connected components: nodes that reach each other.
  ///
  /// **Source:** Tarjan, "Depth-first search and linear graph algorithms", 1972; without recursion.
  static func strongComponents(_ graph: ProjectedGraph) -> [Int] {
    var (order, low) = (
      [Int](repeating: -1, count: graph.count), [Int](repeating: 0, count: graph.count)
    )
    var component = [Int](repeating: -1, count: graph.count)
    var (stack, calls, clock): ([Int], [(node: Int, next: Int)], Int) = ([], [], 0)
    for root in 0..<graph.count where order[root] < 0 {
      calls.append((root, graph.starts[root]))
      while let (node, next) = calls.last {
        if order[node] < 0 {
          (order[node], low[node]) = (clock, clock)
          clock += 1
          stack.append(node)
        }
        if next < graph.starts[node + 1] {
          calls[calls.count - 1].next += 1
          let neighbour = Int(graph.neighbours[next])
          if order[neighbour] < 0 {
            calls.append((neighbour, graph.starts[neighbour]))
          } else if component[neighbour] < 0 {
            low[node] = min(low[node], order[neighbour])
          }
          continue
        }
        calls.removeLast()
        if let caller = calls.last?.node { low[caller] = min(low[caller], low[node]) }
        guard low[node] == order[node] else { continue }
        var members: [Int] = []
        while let member = stack.popLast() {
          members.append(member)
          if member == node { break }
        }
        let name = members.min() ?? node
        for member in members { component[member] = name }
      }
    }
    return component
  }

  /// Each node takes the label that most of its neighbours have; of several the smallest.
  ///
  /// **Source:** Raghavan, Albert, Kumara: "Near linear time algorithm to detect community
  /// structures", 2007. Differs: no draw decides, so answers repeat.
  static func labelPropagation(_ graph: ProjectedGraph, rounds: Int, _ context: QueryContext)
    throws(EngineError) -> [Int]
  {
    var labels = Array(0..<graph.count)
    for round in 1...max(1, rounds) {
      try context.poll(taking: graph.count * 8)
      var hasChanged = false
      for node in 0..<graph.count where graph.degree(of: node) > 0 {
        var counts: [Int: Int] = [:]
        for neighbour in graph.neighbours(of: node) {
          counts[labels[Int(neighbour)], default: 0] += 1
        }
        let best = counts.min { $0.value == $1.value ? $0.key < $1.key : $0.value > $1.value }
        if let label = best?.key, label != labels[node], counts[labels[node]] != best?.value {
          labels[node] = label
          hasChanged = true
        }
      }
      context.rounds = .init(count: round, hasConverged: !hasChanged)
      if !hasChanged { break }
    }
    return labels
  }

  /// How many triangles each node is a corner of; the graph must be undirected.
  static func triangles(_ graph: ProjectedGraph, _ context: QueryContext) throws(EngineError)
    -> [Int]
  {
    // Each triangle is found once, from its corner of the smallest degree.
    func precedes(_ a: Int, _ b: Int) -> Bool {
      (graph.degree(of: a), a) < (graph.degree(of: b), b)
    }
    let later = (0..<graph.count).map { node in
      Set(graph.neighbours(of: node).map(Int.init).filter { precedes(node, $0) }).sorted()
    }
    var (counts, marks) = (
      [Int](repeating: 0, count: graph.count), [Int](repeating: -1, count: graph.count)
    )
    for node in 0..<graph.count {
      if node & 0xFFF == 0 { try context.poll() }
      for neighbour in later[node] { marks[neighbour] = node }
      for neighbour in later[node] {
        for third in later[neighbour] where marks[third] == node {
          counts[node] += 1
          counts[neighbour] += 1
          counts[third] += 1
        }
      }
    }
    return counts
  }

  /// The cheapest way between two nodes.
  ///
  /// **Source:** Dijkstra, "A note on two problems in connexion with graphs", 1959; Hart, Nilsson,
  /// Raphael, "A formal basis for the heuristic determination of minimum cost paths", 1968.
  /// - Parameter estimate: what it takes from a place to the end at least.
  /// - Returns: places with what it took to come to each; nil if there is no way.
  static func dijkstra(
    _ graph: ProjectedGraph, from start: Int, to end: Int, estimating estimate: (Int) -> Double,
    _ context: QueryContext
  ) throws(EngineError) -> (places: [Int], costs: [Double])? {
    var distances = [Double](repeating: .infinity, count: graph.count)
    var before = [Int](repeating: -1, count: graph.count)
    var queue = BinaryHeap(NearestFirst())
    distances[start] = 0
    queue.insert((start, estimate(start)))
    while let (node, distance) = queue.popFirst() {
      if node == end { break }
      guard distance == distances[node] + estimate(node) else { continue }
      try context.step()
      for place in graph.starts[node]..<graph.starts[node + 1] {
        let neighbour = Int(graph.neighbours[place])
        let total = distances[node] + graph.weight(at: place)
        guard total < distances[neighbour] else { continue }
        distances[neighbour] = total
        before[neighbour] = node
        queue.insert((neighbour, total + estimate(neighbour)))
      }
    }
    guard distances[end].isFinite else { return nil }
    var places = [end]
    while places[places.count - 1] != start { places.append(before[places[places.count - 1]]) }
    places.reverse()
    return (places, places.map { distances[$0] })
  }

  /// How many shortest ways lead over each node; from some sources where there are many.
  ///
  /// **Source:** Brandes, "A faster algorithm for betweenness centrality", 2001.
  static func betweenness(_ graph: ProjectedGraph, sampleSize: Int, _ context: QueryContext)
    throws(EngineError) -> [Double]
  {
    var scores = [Double](repeating: 0, count: graph.count)
    let step = max(1, graph.count / max(1, sampleSize))
    for source in stride(from: 0, to: graph.count, by: step) {
      try context.poll(taking: graph.count * 24)
      var ways = [Double](repeating: 0, count: graph.count)
      var distance = [Int32](repeating: -1, count: graph.count)
      var shares = [Double](repeating: 0, count: graph.count)
      var order = [source]
      (ways[source], distance[source]) = (1, 0)
      var index = 0
      while index < order.count {
        let node = order[index]
        index += 1
        for neighbour in graph.neighbours(of: node).map(Int.init) {
          if distance[neighbour] < 0 {
            distance[neighbour] = distance[node] + 1
            order.append(neighbour)
          }
          if distance[neighbour] == distance[node] + 1 { ways[neighbour] += ways[node] }
        }
      }
      for node in order.reversed() {
        for neighbour in graph.neighbours(of: node).map(Int.init)
        where distance[neighbour] == distance[node] + 1 {
          shares[node] += ways[node] / ways[neighbour] * (1 + shares[neighbour])
        }
        if node != source { scores[node] += shares[node] }
      }
    }
    return scores
  }
}

private struct NearestFirst: HeapOrder {
  typealias Element = (node: Int, distance: Double)

  func precedes(_ a: Element, _ b: Element) -> Bool { a.distance < b.distance }
}
