import EngineAPI

extension QueryCompiler {
  /// Compiles a shortest-path search between two bound nodes.
  func shortest(_ index: Int, of graph: PatternGraph, bound known: Set<Int>) throws(EngineError)
    -> Stage
  {
    let edge = graph.edges[index]
    let (start, end) = (graph.nodes[edge.start].slot, graph.nodes[edge.end].slot)
    let accepts = pathFilter(of: index, in: graph, bound: known)
    let makeSteps = try trailSteps(
      edge, isForward: true, of: graph, bound: known.subtracting(graph.selectedSlots))
    let isPlain = edge.pattern.group == nil && edge.pattern.length?.min ?? 1 <= 1
    let (countMax, groupCountMax) = edge.selector.limits
    let nearest =
      isPlain && min(countMax, groupCountMax) == 1
      ? ShortestPaths(edge, findsAll: countMax > 1, store) : nil
    return { next in
      let steps = makeSteps()
      return Flow(
        push: { (frame) throws(EngineError) in
          guard case .node(let first) = frame.slots[start], case .node(let last) = frame.slots[end]
          else { return true }
          if first == last, edge.selector.isCall, edge.pattern.length?.min != 0 {
            try frame.context.budget.strictness.refuse(.commonEndNodes())
          }
          if let nearest, edge.selector.isCall || first != last {
            var isFound = false
            for path in try nearest.paths(from: first.number, to: last.number, frame) {
              edge.store(
                [TrailStep(end: last.number, relationships: path)], isReversed: false, in: frame)
              if let accepts, !(try accepts(frame)) { continue }
              isFound = true
              guard try next.push(frame) else { return false }
            }
            if isFound || accepts == nil || first == last { return true }
          }
          // Fall back to a trail search: the shortest paths failed the filter, or more are needed.
          var (count, groupCount, length, wantsMore) = (0, 0, -1, true)
          var search = TrailSearch(steps)
          let bounds = edge.pattern.length ?? .init(min: 1, max: 1)
          try search.search(from: first.number, to: last.number, bounds, frame) {
            (trail) throws(EngineError) in
            if trail.count != length, groupCount == groupCountMax { return false }
            edge.store(trail, isReversed: false, in: frame)
            if let accepts, !(try accepts(frame)) { return true }
            if trail.count != length { (length, groupCount) = (trail.count, groupCount + 1) }
            count += 1
            wantsMore = try next.push(frame)
            return wantsMore && count < countMax
          }
          return wantsMore
        }, finish: next.finish)
    }
  }

  /// The filter that a path must pass to count as shortest. A condition on two selected paths
  /// applies to the later one.
  private func pathFilter(of edge: Int, in graph: PatternGraph, bound known: Set<Int>) -> Filter? {
    let paths = graph.paths.filter { $0.edges == [edge] }
    let filters = graph.prefilters(of: edge).filter { $0.slots.isSubset(of: known) }.map(\.filter)
    guard !filters.isEmpty else { return nil }
    let values = paths.map { (slot: $0.slot, value: pathValue($0, of: graph)) }
    return { (frame) throws(EngineError) in
      for path in values { frame.slots[path.slot] = path.value(frame) }
      for filter in filters where !(try filter(frame)) { return false }
      return true
    }
  }

  /// Prefilters such as `all(n IN nodes(p) WHERE …)` as tests of each step. Without them, a search
  /// would try every trail before it concludes that none qualifies.
  func stepFilters(of index: Int, in graph: PatternGraph) throws(EngineError) -> [Filter] {
    let edge = graph.edges[index]
    guard edge.selector != .all, edge.pattern.group == nil else { return [] }
    let (own, selected) = (graph.selectedSlots(of: index), graph.selectedSlots)
    var scope = graph.scope
    let stepName = makeHiddenName()
    scope.add(stepName, slot: edge.stepSlot, type: .relationship)
    var filters: [Filter] = []
    for condition in graph.prefilters(of: index).map(\.expression) {
      guard case .quantified(let quantifier, let name, let list, let test?) = condition.kind,
        quantifier == .all || quantifier == .none,
        selected.isDisjoint(
          with: test.freeVariables.subtracting([name]).compactMap { scope[$0]?.slot })
      else { continue }
      func expression(_ kind: Expression.Kind) -> Expression { Expression(kind, at: list.span) }
      let step = expression(.variable(stepName))
      var elements = [step]
      if case .function(let function, let arguments, _) = list.kind {
        guard let slot = arguments.first.flatMap(scope.slot(of:)), own.contains(slot) else {
          continue
        }
        switch function.lowercased() {
        case "relationships": break
        case "nodes":
          elements = ["startNode", "endNode"].map {
            expression(.function($0, [step], isDistinct: false))
          }
        default: continue
        }
      } else if scope.slot(of: list) != edge.slot {
        continue
      }
      let ofStep = Expression.Kind.quantified(
        quantifier, variable: name, in: expression(.list(elements)), where: test)
      filters.append(try filter(expression(ofStep), in: scope))
    }
    return filters
  }

  /// Applies a shortest-path selector to a multi-part pattern: finds all matches, then keeps the
  /// selected ones for each pair of endpoints.
  func selectedPaths(_ pattern: PathPattern, where condition: Expression?, in scope: Scope)
    throws(EngineError) -> (stages: [Stage], scope: Scope, newSlots: [Int])
  {
    let (countMax, groupCountMax) = pattern.selector.limits
    var plain = pattern
    plain.selector = .all
    plain.variable = pattern.variable ?? makeHiddenName()
    var (stages, next, newSlots) = try match([plain], where: nil, in: scope)
    guard let slot = plain.variable.flatMap({ next[$0]?.slot }) else {
      return (stages, next, newSlots)
    }
    let (found, kept) = (stages, newSlots)
    stages = [
      { next in
        var rows = RowStore(slots: kept)
        var paths: [GraphPath] = []
        let inner = Flow.through(
          found,
          to: Flow(
            push: { (frame) throws(EngineError) in
              guard case .path(let path) = frame.slots[slot] else { return true }
              paths.append(path)
              try rows.append(frame)
              return true
            }, finish: { (_) throws(EngineError) in }))
        return Flow(
          push: { (frame) throws(EngineError) in
            (rows, paths) = (RowStore(slots: kept), [])
            _ = try inner.push(frame)
            var ends: [[UInt32]: (count: Int, groupCount: Int, length: Int)] = [:]
            let order = paths.indices.sorted { (paths[$0].length, $0) < (paths[$1].length, $1) }
            for index in order {
              let path = paths[index]
              let pair = [path.numbers[0], path.numbers[path.numbers.count - 1]]
              var seen = ends[pair] ?? (0, 0, -1)
              if path.length != seen.length {
                (seen.length, seen.groupCount) = (path.length, seen.groupCount + 1)
              }
              seen.count += 1
              ends[pair] = seen
              guard seen.count <= countMax, seen.groupCount <= groupCountMax else { continue }
              rows.load(index, into: frame)
              guard try next.push(frame) else { return false }
            }
            return true
          }, finish: next.finish)
      }
    ]
    if let condition {
      let filter = try filter(condition, in: next)
      stages.append(
        rowStage { (frame, next) throws(EngineError) in
          try filter(frame) ? try next(frame) : true
        })
    }
    return (stages, next, newSlots)
  }
}

extension PathPattern.Selector {
  /// The maximum number of paths, and of distinct path lengths, per pair of endpoints.
  fileprivate var limits: (count: Int, groupCount: Int) {
    switch self {
    case .all: (.max, .max)
    case .anyShortest: (1, .max)
    case .allShortest: (.max, 1)
    case .shortest(let count): (count, .max)
    case .shortestGroups(let count): (.max, count)
    }
  }
}
