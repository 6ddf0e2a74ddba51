import EngineAPI

/// Bidirectional breadth-first search: expands the smaller frontier until the two searches meet.
///
/// **Source:** Pohl, "Bi-directional search", Machine Intelligence 6, 1971.
struct ShortestPaths {
  private let edge: PatternGraph.Edge
  private let types: TypeFilter
  private let length: RelationshipPattern.Length
  /// Whether to return all shortest paths rather than one.
  private let findsAll: Bool

  init(_ edge: PatternGraph.Edge, findsAll: Bool, _ store: GraphStore) {
    self.edge = edge
    self.findsAll = findsAll
    types = TypeFilter(edge.pattern.types, store)
    length = edge.pattern.length ?? .init(min: 1, max: 1)
  }

  /// An entry in a node's linked list of predecessors: a relationship and the node it came from.
  private struct Step {
    var relationship: UInt32
    var from: Int32
    var next: Int32
  }

  private struct SearchSide {
    var nodes = NumberTable()
    /// The head of each node's predecessor list; -1 for the start node.
    var firstStep: ContiguousArray<Int32> = [-1]
    var steps: ContiguousArray<Step> = []
    /// Indexes in `nodes` of the most recently reached nodes.
    var frontier = 0..<1
    var depth = 0
    let isForward: Bool

    init(around node: UInt32, isForward: Bool) {
      _ = nodes.insert(node)
      self.isForward = isForward
    }
  }

  /// - Returns: one or all shortest paths, each as a list of relationships.
  func paths(from start: UInt32, to end: UInt32, _ frame: Frame) throws(EngineError) -> [[UInt32]] {
    if start == end { return length.min == 0 ? [[]] : [] }
    var first = SearchSide(around: start, isForward: true)
    var last = SearchSide(around: end, isForward: false)
    while !first.frontier.isEmpty, !last.frontier.isEmpty,
      first.depth + last.depth < length.max ?? .max
    {
      let growsFirst = first.frontier.count <= last.frontier.count
      let meeting =
        growsFirst
        ? try expand(&first, towards: last, frame) : try expand(&last, towards: first, frame)
      guard !meeting.isEmpty else { continue }
      // Every node where the two searches meet is on a shortest path.
      var found: [[UInt32]] = []
      for node in meeting.sorted() {
        let backs = try reconstructPaths(to: node, in: last, findsAll ? .max : 1, frame)
        for way in try reconstructPaths(to: node, in: first, findsAll ? .max : 1, frame) {
          for back in backs {
            try frame.context.poll(taking: Self.sizeBytes(of: way.count + back.count))
            found.append(way + back.reversed())
            if !findsAll { return found }
          }
        }
      }
      return found.sorted { $0.lexicographicallyPrecedes($1) }
    }
    return []
  }

  /// Expands the frontier by one hop.
  /// - Returns: the nodes that the opposite search has also reached.
  private func expand(_ circle: inout SearchSide, towards other: SearchSide, _ frame: Frame)
    throws(EngineError) -> [UInt32]
  {
    let direction = circle.isForward ? edge.pattern.direction : edge.pattern.direction.reversed
    let end = circle.nodes.count
    var meeting: [UInt32] = []
    for index in circle.frontier {
      let node = circle.nodes.numbers[index]
      for isOut in [true, false] where direction == .either || isOut == (direction == .right) {
        let list = isOut ? frame.store.outgoing : frame.store.incoming
        for link in list[Int(node)].links where types.accepts(link.type, frame.store) {
          try frame.context.step()
          if let filter = edge.filter {
            frame.slots[edge.stepSlot] = .relationship(RelationshipID(number: link.relationship))
            guard try filter(frame) else { continue }
          }
          let (reached, isNew) = circle.nodes.insert(link.neighbor)
          // Skip nodes of earlier levels. A node of this level gains another predecessor.
          guard isNew || findsAll && reached >= end else { continue }
          let before = isNew ? -1 : circle.firstStep[reached]
          circle.steps.append(
            Step(relationship: link.relationship, from: Int32(index), next: before))
          let step = Int32(circle.steps.count - 1)
          guard isNew else {
            circle.firstStep[reached] = step
            continue
          }
          circle.firstStep.append(step)
          guard other.nodes.index(of: link.neighbor) != nil else { continue }
          meeting.append(link.neighbor)
          if !findsAll { return meeting }
        }
      }
    }
    circle.frontier = end..<circle.nodes.count
    circle.depth += 1
    return meeting
  }

  /// The estimated memory of one path. It is tracked because there may be very many paths.
  private static func sizeBytes(of length: Int) -> Int { 48 + 4 * length }

  /// Reconstructs the paths from a search's start node to `node`.
  private func reconstructPaths(
    to node: UInt32, in circle: SearchSide, _ countMax: Int, _ frame: Frame
  )
    throws(EngineError) -> [[UInt32]]
  {
    guard let index = circle.nodes.index(of: node) else { return [] }
    var (partial, whole): ([([UInt32], Int)], [[UInt32]]) = ([([], index)], [])
    while let (way, index) = partial.popLast(), whole.count < countMax {
      var step = circle.firstStep[index]
      if step < 0 { whole.append(way.reversed()) }
      while step >= 0 {
        let way = way + [circle.steps[Int(step)].relationship]
        try frame.context.poll(taking: Self.sizeBytes(of: way.count))
        partial.append((way, Int(circle.steps[Int(step)].from)))
        step = circle.steps[Int(step)].next
      }
    }
    return whole
  }
}
