import EngineAPI

/// Enumerates the trails between two nodes, shortest first. A trail never repeats a relationship.
///
/// The graph is explored breadth-first from the start node. For each length, the explored part
/// gives every node's distance to the end node, which prunes trails that cannot reach it.
///
/// **Source:** Korf, "Depth-first iterative-deepening: an optimal admissible tree search", 1985.
struct TrailSearch {
  private let steps: TrailSteps
  private var nodes = NumberTable()
  private var depths: [Int] = []
  /// The number of leading entries of `nodes` that have been expanded.
  private var exploredCount = 0
  private var distances: [Int32] = []

  init(_ steps: TrailSteps) {
    self.steps = steps
    steps.clearCache()
  }

  private var isExplored: Bool { exploredCount == nodes.count }

  /// Expands every node that is fewer than `depth` steps from the start.
  private mutating func explore(to depth: Int, _ frame: Frame) throws(EngineError) {
    while exploredCount < nodes.count, depths[exploredCount] < depth {
      for step in try steps.steps(from: nodes.numbers[exploredCount], frame)
      where nodes.insert(step.end).isNew {
        depths.append(depths[exploredCount] + 1)
      }
      exploredCount += 1
    }
  }

  /// Computes each explored node's distance to the end node.
  private mutating func computeDistances(to end: Int, _ frame: Frame) throws(EngineError) {
    var before = [[Int32]](repeating: [], count: nodes.count)
    for position in 0..<exploredCount {
      try frame.context.step()
      for step in try steps.steps(from: nodes.numbers[position], frame) {
        if let next = nodes.index(of: step.end) { before[next].append(Int32(position)) }
      }
    }
    distances = [Int32](repeating: .max, count: nodes.count)
    distances[end] = 0
    var (queue, index) = ([end], 0)
    while index < queue.count {
      let position = queue[index]
      index += 1
      for next in before[position].map(Int.init) where distances[next] == .max {
        distances[next] = distances[position] + 1
        queue.append(next)
      }
    }
  }

  /// Calls `body` with each trail until it returns false.
  mutating func search(
    from start: UInt32, to end: UInt32, _ length: RelationshipPattern.Length, _ frame: Frame,
    _ body: ([TrailStep]) throws(EngineError) -> Bool
  ) throws(EngineError) {
    _ = nodes.insert(start)
    depths = [0]
    let longest = length.max ?? .max
    if start == end, length.min == 0, !(try body([])) { return }
    var count = max(1, length.min)
    while nodes.index(of: end) == nil, !isExplored {
      try explore(to: depths[exploredCount] + 1, frame)
    }
    guard let target = nodes.index(of: end) else { return }
    count = max(count, depths[target])
    var measuredCount = -1
    while count <= longest {
      try explore(to: count, frame)
      if measuredCount != exploredCount {
        try computeDistances(to: target, frame)
        measuredCount = exploredCount
      }
      let (wantsMore, hasLonger) = try enumerateTrails(start, target, count, frame, body)
      guard wantsMore, hasLonger || !isExplored else { return }
      count += 1
    }
  }

  /// Enumerates the trails of exactly `count` steps.
  private func enumerateTrails(
    _ start: UInt32, _ target: Int, _ count: Int, _ frame: Frame,
    _ body: ([TrailStep]) throws(EngineError) -> Bool
  ) throws(EngineError) -> (wantsMore: Bool, hasLonger: Bool) {
    var hasLonger = false
    let wantsMore = try steps.walk(from: start, frame) { (trail, step) throws(EngineError) in
      guard let position = nodes.index(of: step.end), distances[position] != .max else {
        return .backtrack
      }
      if trail.count + Int(distances[position]) > count {
        hasLonger = true
        return .backtrack
      }
      if trail.count < count { return .descend }
      hasLonger = true
      if position == target, !(try body(trail)) { return .stop }
      return .backtrack
    }
    return (wantsMore, hasLonger)
  }
}
