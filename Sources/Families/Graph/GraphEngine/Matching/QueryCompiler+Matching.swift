import EngineAPI

extension QueryCompiler {
  /// Compiles a MATCH into the stages that match its patterns for each incoming row.
  /// - Parameter followsMatch: whether the incoming rows come from another MATCH.
  /// - Returns: the stages, the scope for later clauses, and the newly filled slots.
  func match(
    _ patterns: [PathPattern], where condition: Expression?, hints: [PlannerHint] = [],
    in scope: Scope, byBatches: Bool = false, order: WantedOrder? = nil,
    followsMatch: Bool = false
  ) throws(EngineError) -> (stages: [Stage], scope: Scope, newSlots: [Int]) {
    if let selected = patterns.first(where: \.isSelective) {
      guard patterns.count == 1 else {
        throw .syntax(
          "Multiple path patterns cannot be used in the same clause in combination with a "
            + "selective path selector", at: selected.span)
      }
      let link = selected.hops.count == 1 ? selected.hops[0].link : nil
      if link?.length == nil || link?.variable.flatMap({ scope[$0] }) != nil {
        let (stages, next, newSlots) = try selectedPaths(selected, where: condition, in: scope)
        return (try warnings(about: hints, in: next) + stages, next, newSlots)
      }
    }
    var graph = try patternGraph(patterns, condition, in: scope)
    var planner = MatchPlanner(graph, store, statistics, choices, hints: hints) {
      (expression, scope) throws(EngineError) in
      try self.compile(expression, in: scope).evaluate
    }
    planner.incomingRows = plan.suffix(16).map(\.estimatedRows).max() ?? 1
    try planner.plan(budget)
    graph = planner.graph
    var ordered: OrderedScan?
    if let order, hints.isEmpty { ordered = try orderedScan(for: order, planner.steps, of: graph) }
    let stages =
      try warnings(about: planner.unusedHints, in: graph.scope)
      + self.stages(of: planner, ordered, byBatches: byBatches, followsMatch: followsMatch)
    return (stages, graph.visibleScope, graph.newSlots)
  }

  /// Compiles the steps that the planner chose, and adds their plan lines.
  private func stages(
    of planner: MatchPlanner, _ ordered: OrderedScan?, byBatches: Bool, followsMatch: Bool
  ) throws(EngineError) -> [Stage] {
    let (graph, input) = (planner.graph, estimatedRows)
    let batches = byBatches && ordered == nil ? try self.batches(planner.steps, of: graph) : nil
    var stages = batches.map { [$0.stage] } ?? []
    var used: [PatternGraph.Edge] = []
    var hasMatches = followsMatch
    /// The first line and the variables of the right side of a Cartesian product.
    var product: (line: Int, names: Set<String>)?
    func endProduct() {
      guard let start = product?.line else { return }
      stages += line("CartesianProduct", "", [])
      let last = plan.count - 1
      branches.append(
        PlanBranch(lines: start..<last + 1, operatorLine: last, subplans: [start..<last]))
      product = nil
    }
    for (index, step) in planner.steps.enumerated() {
      if let names = product?.names, !step.filters(only: names, graph) { endProduct() }
      let (lineCount, rows) = (plan.count, input * planner.estimates[index])
      if hasMatches, let names = step.independentVariables(graph) { product = (lineCount, names) }
      if index == 0, let ordered, case .start(let node, _) = step {
        note(ordered, rows)
        let find: NodeFinder = { (frame, take) throws(EngineError) in try ordered.run(frame, take) }
        stages += metered([Self.rows(of: find, into: graph.nodes[node].slot)])
      } else {
        note(step, of: graph, rows)
        if index >= batches?.stepCount ?? 0 {
          let stage = try stage(for: step, of: graph, after: used)
          stages += plan.count > lineCount ? metered([stage]) : [stage]
        }
      }
      switch step {
      // As in Neo4j, the path of a `shortestPath(…)` may share relationships with other patterns.
      case .expand(let edge, _, _), .ends(let edge), .startAtEdge(let edge, _):
        used.append(graph.edges[edge])
        hasMatches = true
      case .start: hasMatches = true
      default: break
      }
    }
    endProduct()
    if let ordered { stages.append(ordered.counting) }
    return stages
  }

  /// As in Neo4j, a hint that the planner cannot follow is a warning and not an error.
  private func warnings(about hints: [PlannerHint], in scope: Scope) throws(EngineError) -> [Stage]
  {
    try hints.map { (hint) throws(EngineError) in
      _ = try variable(hint.variable, at: hint.span, in: scope)
      let notice = "The planner could not follow the hint `\(sourceText(of: hint.span))`."
      return rowStage { (frame, next) throws(EngineError) in
        if !frame.context.notices.contains(notice) { frame.context.notices.append(notice) }
        return try next(frame)
      }
    }
  }

  private func note(_ scan: OrderedScan, _ rows: Double) {
    let words =
      scan.seek?.words ?? "\(store.indexes[scan.index].definition.labels[0])(\(scan.order.key))"
    let directions = scan.order.passes.map { $0 ? "DESC" : "ASC" }.joined(separator: ", ")
    addLine(
      "Node" + (scan.seek?.operatorName ?? "IndexScan"),
      "(\(scan.order.variable)) \(words) \(directions)", rows)
  }

  /// Adds a line to the plan.
  private func note(_ step: MatchStep, of graph: PatternGraph, _ rows: Double) {
    func node(_ index: Int) -> String {
      graph.nodes[index].name.hasPrefix(" ") ? "" : graph.nodes[index].name
    }
    switch step {
    case .start(let index, .scan(nil, _)):
      addLine("AllNodesScan", "(\(node(index)))", rows)
      plan[plan.count - 1].scanSlot = graph.nodes[index].slot
    case .start(let index, .scan(let label?, _)):
      addLine("NodeByLabelScan", "(\(node(index)):\(ValueText.name(label)))", rows)
      plan[plan.count - 1].scanSlot = graph.nodes[index].slot
    case .start(let index, .seek(let seek)):
      addLine("Node" + seek.operatorName, "(\(node(index))) \(seek.words)", rows)
    case .start(let index, .seekNumber): addLine("NodeByIdSeek", "(\(node(index)))", rows)
    case .startAtEdge(let index, let seek):
      let edge = graph.edges[index]
      let (direction, name) = (edge.pattern.direction, edge.name.hasPrefix(" ") ? "" : edge.name)
      let arrow = (direction == .left ? "<" : "") + "-[\(name)]-" + (direction == .right ? ">" : "")
      addLine(
        (direction == .either ? "Undirected" : "Directed") + "Relationship" + seek.operatorName,
        "(\(node(edge.start)))\(arrow)(\(node(edge.end))) \(seek.words)", rows)
    case .expand(let edge, let from, let isInto):
      let pattern = graph.edges[edge].pattern
      let far = graph.edges[edge].start == from ? graph.edges[edge].end : graph.edges[edge].start
      let types = pattern.types?.alternatives.map { ":" + $0.joined(separator: "|") } ?? ""
      let name =
        pattern.group != nil ? "Repeat" : pattern.length == nil ? "Expand" : "VarLengthExpand"
      let direction =
        graph.edges[edge].start == from ? pattern.direction : pattern.direction.reversed
      let length = pattern.length.map { length in
        length.min == 1 && length.max == nil
          ? "*" : "*\(length.min)..\(length.max.map { "\($0)" } ?? "")"
      }
      let link = "-[\(types)\(length ?? "")]-"
      let arrow = (direction == .left ? "<" : "") + link + (direction == .right ? ">" : "")
      addLine(name + (isInto ? "(Into)" : "(All)"), "(\(node(from)))\(arrow)(\(node(far)))", rows)
    case .ends: addLine("ProjectEndpoints", "", rows)
    case .shortest: addLine("ShortestPath", "", rows)
    case .filter(let index):
      addLine("Filter", planText(of: graph.conditions[index].expression), rows)
    case .path: break
    }
  }

  /// A condition as text for the plan, including the conditions that a pattern states inline.
  private func planText(of condition: Expression) -> String {
    switch condition.kind {
    case .hasLabels(let owner, .name(let label)):
      guard case .variable(let name) = owner.kind else { break }
      return "\(name.hasPrefix(" ") ? "" : name):\(ValueText.name(label))"
    case .comparison(let left, let others):
      guard case .property(let owner, let key) = left.kind, case .variable(let name) = owner.kind,
        let right = others.first
      else { break }
      return "\(name.hasPrefix(" ") ? "" : name).\(key) \(right.operation.rawValue) "
        + sourceText(of: right.right.span)
    default: break
    }
    return sourceText(of: condition.span)
  }

  private func stage(
    for step: MatchStep, of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) throws(EngineError) -> Stage {
    switch step {
    case .start(let node, let access):
      let slot = graph.nodes[node].slot
      return Self.rows(of: finder(for: access, into: slot), into: slot)
    case .filter(let index):
      let filter = graph.conditions[index].filter
      return rowStage { (frame, next) throws(EngineError) in
        try filter(frame) ? try next(frame) : true
      }
    case .path(let index):
      let (slot, value) = (graph.paths[index].slot, pathValue(graph.paths[index], of: graph))
      return rowStage { (frame, next) throws(EngineError) in
        frame.slots[slot] = value(frame)
        return try next(frame)
      }
    case .startAtEdge(let index, let seek):
      let edge = graph.edges[index]
      let parts = [
        Self.rows(of: seek, intoRelationship: edge.slot), ends(edge, of: graph, after: used),
      ]
      return { Flow.through(parts, to: $0) }
    case .ends(let edge): return ends(graph.edges[edge], of: graph, after: used)
    case .shortest(let edge, let known): return try shortest(edge, of: graph, bound: known)
    case .expand(let edge, let from, let isInto) where graph.edges[edge].pattern.group != nil:
      return try repeated(graph.edges[edge], from: from, isInto: isInto, of: graph, after: used)
    case .expand(let edge, let from, let isInto):
      let expansion = Expansion(
        graph.edges[edge], from: from, isInto: isInto, of: graph, after: used, store)
      return graph.edges[edge].pattern.length == nil ? expansion.stage : expansion.pathStage
    }
  }

  // MARK: - Bound relationships and paths

  /// Binds the endpoints of a relationship that an earlier clause has bound.
  private func ends(
    _ edge: PatternGraph.Edge, of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) -> Stage {
    let (start, end) = (graph.nodes[edge.start].slot, graph.nodes[edge.end].slot)
    let types = TypeFilter(edge.pattern.types, store)
    let usedSlots = used.filter(edge.needsUniquenessCheck(with:)).map(\.slot)
    let (filter, direction) = (edge.filter, edge.pattern.direction)
    let isOpen = (
      !graph.nodes[edge.start].isBound
        && !used.contains { $0.start == edge.start || $0.end == edge.start },
      !graph.nodes[edge.end].isBound
        && !used.contains { $0.start == edge.end || $0.end == edge.end }
    )
    return rowStage { (frame, next) throws(EngineError) in
      guard case .relationship(let id) = frame.slots[edge.slot], frame.store.contains(id) else {
        return true
      }
      guard types.accepts(frame.store.relationships[Int(id.number)].type, frame.store),
        !usedSlots.contains(where: { Expansion.isUsed(id.number, in: frame.slots[$0]) }),
        try filter?(frame) ?? true
      else { return true }
      let (first, last) = frame.store.ends(of: id)
      var ways: [(NodeID, NodeID)] = direction == .left ? [] : [(first, last)]
      if direction != .right, direction == .left || first != last { ways.append((last, first)) }
      for (left, right) in ways {
        if isOpen.0 { frame.slots[start] = .node(left) }
        if isOpen.1 { frame.slots[end] = .node(right) }
        guard case .node(left) = frame.slots[start], case .node(right) = frame.slots[end] else {
          continue
        }
        guard try next(frame) else { return false }
      }
      return true
    }
  }

  /// Builds a path value from the matched nodes and relationships.
  func pathValue(_ path: PatternGraph.Path, of graph: PatternGraph) -> (Frame) -> GraphValue {
    let start = graph.nodes[path.start].slot
    let edges = path.edges.map { graph.edges[$0].slot }
    return { frame in
      guard case .node(let first) = frame.slots[start] else { return .null }
      var (result, last) = (GraphPath(from: first), first)
      func follow(_ id: RelationshipID) {
        let ends = frame.store.ends(of: id)
        last = ends.start == last ? ends.end : ends.start
        result.append(id, to: last)
      }
      for slot in edges {
        switch frame.slots[slot] {
        case .relationship(let id): follow(id)
        case .list(let values):
          for case .relationship(let id) in values { follow(id) }
        default: break
        }
      }
      return .path(result)
    }
  }
}
