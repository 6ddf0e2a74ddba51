import EngineAPI

/// One step of a trail: a relationship, or one iteration of a quantified path pattern.
struct TrailStep {
  var end: UInt32
  var relationships: [UInt32]
  /// The values of the pattern's group variables in this iteration.
  var values: [GraphValue] = []
}

/// The steps out of each node, computed lazily and cached for the current input row.
final class TrailSteps {
  typealias Find = (UInt32, Frame) throws(EngineError) -> [TrailStep]

  private let find: Find
  private var cache: [UInt32: [TrailStep]] = [:]

  init(_ find: @escaping Find) { self.find = find }

  func clearCache() { cache = [:] }

  func steps(from node: UInt32, _ frame: Frame) throws(EngineError) -> [TrailStep] {
    if let steps = cache[node] { return steps }
    let steps = try find(node, frame)
    try frame.context.poll(taking: 64 + steps.count * 64)
    cache[node] = steps
    return steps
  }

  /// How the traversal continues after a step.
  enum TraversalAction { case descend, backtrack, stop }

  /// Visits all trails from a node depth-first. It is iterative because trails can be long. A trail
  /// never repeats a relationship.
  /// - Parameter turn: called with each trail and its last step.
  /// - Returns: false if `turn` stopped the traversal.
  func walk(
    from start: UInt32, _ frame: Frame,
    _ turn: ([TrailStep], TrailStep) throws(EngineError) -> TraversalAction
  ) throws(EngineError) -> Bool {
    var levels = [(steps: try steps(from: start, frame), next: 0)]
    var trail: [TrailStep] = []
    var used: Set<UInt32> = []
    func popStep() {
      if let last = trail.popLast() { used.subtract(last.relationships) }
    }
    while let level = levels.indices.last {
      guard levels[level].next < levels[level].steps.count else {
        levels.removeLast()
        popStep()
        continue
      }
      let step = levels[level].steps[levels[level].next]
      levels[level].next += 1
      try frame.context.step()
      guard used.isDisjoint(with: step.relationships) else { continue }
      trail.append(step)
      used.formUnion(step.relationships)
      switch try turn(trail, step) {
      case .descend: levels.append((try steps(from: step.end, frame), 0))
      case .backtrack: popStep()
      case .stop: return false
      }
    }
    return true
  }
}

extension QueryCompiler {
  /// Compiles a factory for the step generator of an edge.
  /// - Parameters:
  ///   - isForward: whether the steps run from the edge's start node.
  ///   - known: the slots of the clause that are filled before the edge is followed.
  func trailSteps(
    _ edge: PatternGraph.Edge, isForward: Bool, of graph: PatternGraph, bound known: Set<Int>
  ) throws(EngineError)
    -> () -> TrailSteps
  {
    if let group = edge.pattern.group {
      let scope = graph.scope(bound: known)
      let unbound = graph.newNames.subtracting(scope.names + edge.groupVariables.map(\.name))
      let ready = edge.nonLocal.filter { $0.freeVariables.isDisjoint(with: unbound) }
      let condition = Expression.conjunction(of: (group.condition?.conjuncts ?? []) + ready)
      return try steps(of: .path(group.pattern, where: condition), isForward, edge, in: scope)
    }
    let types = TypeFilter(edge.pattern.types, store)
    let direction = isForward ? edge.pattern.direction : edge.pattern.direction.reversed
    return {
      TrailSteps { (node, frame) throws(EngineError) in
        var steps: [TrailStep] = []
        for isOut in [true, false] where direction == .either || isOut == (direction == .right) {
          let lists = isOut ? frame.store.outgoing : frame.store.incoming
          for link in lists[Int(node)].links where types.accepts(link.type, frame.store) {
            // A self-loop appears in both adjacency lists, so visit it only once.
            if !isOut, direction == .either, link.neighbor == node { continue }
            try frame.context.step()
            if let filter = edge.filter {
              frame.slots[edge.stepSlot] = .relationship(RelationshipID(number: link.relationship))
              guard try filter(frame) else { continue }
            }
            steps.append(TrailStep(end: link.neighbor, relationships: [link.relationship]))
          }
        }
        return steps
      }
    }
  }

  /// Compiles a quantified path pattern as a nested MATCH with one endpoint bound.
  private func steps(
    of group: RepeatedPath, _ isForward: Bool, _ edge: PatternGraph.Edge, in scope: Scope
  ) throws(EngineError) -> () -> TrailSteps {
    var pattern = group.pattern
    let last = pattern.hops.count - 1
    pattern.start.variable = pattern.start.variable ?? makeHiddenName()
    pattern.hops[last].node.variable = pattern.hops[last].node.variable ?? makeHiddenName()
    for index in pattern.hops.indices {
      pattern.hops[index].link.variable = pattern.hops[index].link.variable ?? makeHiddenName()
    }
    let ends = [pattern.start.variable, pattern.hops[last].node.variable].compactMap { $0 }
    var inner = scope
    let from = makeSlot()
    inner.add(isForward ? ends[0] : ends[1], slot: from, type: .node)
    let (stages, found, _) = try withoutPlan { () throws(EngineError) in
      try match([pattern], where: group.condition, in: inner)
    }
    func slots(_ names: [String]) -> [Int] { names.compactMap { found[$0]?.slot } }
    guard let to = slots([isForward ? ends[1] : ends[0]]).first else {
      return { TrailSteps { _, _ in [] } }
    }
    let links = slots(pattern.hops.compactMap(\.link.variable))
    let values = slots(edge.groupVariables.map(\.name))
    return {
      var steps: [TrailStep] = []
      let flow = Flow.through(
        stages,
        to: Flow(
          push: { (frame) throws(EngineError) in
            guard case .node(let end) = frame.slots[to] else { return true }
            let numbers = links.compactMap { slot -> UInt32? in
              if case .relationship(let id) = frame.slots[slot] { id.number } else { nil }
            }
            steps.append(
              TrailStep(
                end: end.number, relationships: isForward ? numbers : numbers.reversed(),
                values: values.map { frame.slots[$0] }))
            return true
          }, finish: { (_) throws(EngineError) in }))
      return TrailSteps { (node, frame) throws(EngineError) in
        steps = []
        frame.slots[from] = .node(NodeID(number: node))
        _ = try flow.push(frame)
        return steps
      }
    }
  }
}

extension PatternGraph.Edge {
  /// Binds the edge's variables to a trail.
  func store(_ trail: [TrailStep], isReversed: Bool, in frame: Frame) {
    if pattern.length == nil, let number = trail.first?.relationships.first {
      frame.slots[slot] = .relationship(RelationshipID(number: number))
      return
    }
    let trail = isReversed ? trail.reversed() : trail
    frame.slots[slot] = .list(
      trail.flatMap { step in
        let numbers = isReversed ? step.relationships.reversed() : step.relationships
        return numbers.map { GraphValue.relationship(RelationshipID(number: $0)) }
      })
    for (index, variable) in groupVariables.enumerated() {
      frame.slots[variable.slot] = .list(trail.map { $0.values[index] })
    }
  }
}
