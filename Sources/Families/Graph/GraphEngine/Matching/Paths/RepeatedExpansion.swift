import EngineAPI

extension QueryCompiler {
  /// Compiles the expansion of a variable-length or quantified pattern from a bound node.
  func repeated(
    _ edge: PatternGraph.Edge, from node: Int, isInto: Bool, of graph: PatternGraph,
    after used: [PatternGraph.Edge]
  ) throws(EngineError) -> Stage {
    let isForward = edge.start == node
    let nodes = [node] + used.flatMap { [$0.start, $0.end] }
    let known = Set(nodes.map { graph.nodes[$0].slot } + used.map(\.slot))
    let makeSteps = try trailSteps(edge, isForward: isForward, of: graph, bound: known)
    let far = graph.nodes[isForward ? edge.end : edge.start].slot
    return { next in
      let walk = RepeatedExpansion(
        edge: edge, isForward: isForward, from: graph.nodes[node].slot, to: far, isInto: isInto,
        usedSlots: used.map(\.slot), steps: makeSteps(), next: next.push)
      return Flow(
        push: { (frame) throws(EngineError) in try walk.push(frame) }, finish: next.finish)
    }
  }
}

/// Expands a variable-length or quantified pattern by depth-first search.
private struct RepeatedExpansion {
  let edge: PatternGraph.Edge
  /// Whether the expansion runs from the edge's start node to its end node.
  let isForward: Bool
  let from: Int
  let to: Int
  /// Whether the target node is already bound, as in Neo4j's `Expand(Into)`.
  let isInto: Bool
  /// Slots of the relationships that this clause has already matched.
  let usedSlots: [Int]
  let steps: TrailSteps
  let next: (Frame) throws(EngineError) -> Bool

  func push(_ frame: Frame) throws(EngineError) -> Bool {
    guard case .node(let start) = frame.slots[from], frame.store.contains(start) else {
      return true
    }
    var target: UInt32?
    if isInto {
      guard case .node(let id) = frame.slots[to] else { return true }
      target = id.number
    }
    steps.clearCache()
    let length = edge.pattern.length ?? .init(min: 1, max: 1)
    if length.min == 0, !(try emit([], start.number, target, frame)) { return false }
    return try steps.walk(from: start.number, frame) { (trail, step) throws(EngineError) in
      if isUsed(step, frame) { return .backtrack }
      if trail.count >= length.min, !(try emit(trail, step.end, target, frame)) { return .stop }
      return trail.count < length.max ?? .max ? .descend : .backtrack
    }
  }

  /// Whether the clause has already matched one of the step's relationships.
  private func isUsed(_ step: TrailStep, _ frame: Frame) -> Bool {
    step.relationships.contains { number in
      usedSlots.contains { Expansion.isUsed(number, in: frame.slots[$0]) }
    }
  }

  private func emit(_ trail: [TrailStep], _ end: UInt32, _ target: UInt32?, _ frame: Frame)
    throws(EngineError) -> Bool
  {
    if let target, target != end { return true }
    edge.store(trail, isReversed: !isForward, in: frame)
    if !isInto { frame.slots[to] = .node(NodeID(number: end)) }
    return try next(frame)
  }
}
