import EngineAPI

extension QueryCompiler {
  /// The stages that find what a MATCH describes, for each row that comes in.
  /// - Returns: also the variables that later clauses see, and the slots that are new.
  func match(
    _ patterns: [PathPattern], where condition: Expression?, hints: [PlannerHint] = [],
    in scope: Scope, byBatches: Bool = false
  ) throws(EngineError) -> (stages: [Stage], scope: Scope, newSlots: [Int]) {
    if let selected = patterns.first(where: \.isSelective) {
      guard patterns.count == 1 else {
        throw .syntax(
          "Multiple path patterns cannot be used in the same clause in combination with a "
            + "selective path selector", at: selected.place)
      }
      let link = selected.hops.count == 1 ? selected.hops[0].link : nil
      if link?.length == nil || link?.variable.flatMap({ scope[$0] }) != nil {
        let (stages, next, newSlots) = try selectedPaths(selected, where: condition, in: scope)
        return (try warnings(about: hints, in: next) + stages, next, newSlots)
      }
    }
    let graph = try patternGraph(patterns, condition, in: scope)
    var planner = MatchPlanner(graph, store, statistics, choices, hints: hints) {
      (expression, scope) throws(EngineError) in
      try self.compile(expression, in: scope).evaluate
    }
    try planner.plan(budget)
    var stages = try warnings(about: planner.unusedHints, in: graph.scope)
    var used: [PatternGraph.Edge] = []
    let batches = byBatches ? try self.batches(planner.steps, of: graph) : nil
    if let batches { stages.append(batches.stage) }
    for (index, step) in planner.steps.enumerated() {
      let lineCount = plan.count
      note(step, of: graph, planner.estimates[index])
      if index >= batches?.stepCount ?? 0 {
        let stage = try stage(for: step, of: graph, after: used)
        stages += plan.count > lineCount ? metered([stage]) : [stage]
      }
      switch step {
      // As in Neo4j, the path of a `shortestPath(…)` may share relationships with other patterns.
      case .expand(let edge, _, _), .ends(let edge):
        used.append(graph.edges[edge])
      default: break
      }
    }
    return (stages, graph.visibleScope, graph.newSlots)
  }

  /// As in Neo4j, a hint that the planner cannot follow is a warning and not an error.
  private func warnings(about hints: [PlannerHint], in scope: Scope) throws(EngineError) -> [Stage]
  {
    try hints.map { (hint) throws(EngineError) in
      _ = try variable(hint.variable, at: hint.place, in: scope)
      let notice = "The planner could not follow the hint `\(sourceText(of: hint.place))`."
      return rowStage { (frame, next) throws(EngineError) in
        if !frame.context.notices.contains(notice) { frame.context.notices.append(notice) }
        return try next(frame)
      }
    }
  }

  /// Adds a line to the plan.
  private func note(_ step: MatchStep, of graph: PatternGraph, _ rows: Double) {
    func node(_ index: Int) -> String {
      graph.nodes[index].name.hasPrefix(" ") ? "" : graph.nodes[index].name
    }
    switch step {
    case .scanAll(let index):
      addLine("AllNodesScan", "(\(node(index)))", rows)
      plan[plan.count - 1].scanSlot = graph.nodes[index].slot
    case .scanLabel(let index, let label):
      addLine("NodeByLabelScan", "(\(node(index)):\(ValueText.name(label)))", rows)
      plan[plan.count - 1].scanSlot = graph.nodes[index].slot
    case .seek(let index, let seek):
      addLine("NodeIndexSeek", "(\(node(index))) \(seek.words)", rows)
    case .seekNumber(let index, _): addLine("NodeByIdSeek", "(\(node(index)))", rows)
    case .expand(let edge, let from, let isInto):
      let pattern = graph.edges[edge].pattern
      let far = graph.edges[edge].start == from ? graph.edges[edge].end : graph.edges[edge].start
      let types = pattern.types?.alternatives.map { ":" + $0.joined(separator: "|") } ?? ""
      let name =
        pattern.group != nil ? "Repeat" : pattern.length == nil ? "Expand" : "VarLengthExpand"
      let direction =
        graph.edges[edge].start == from ? pattern.direction : pattern.direction.reversed
      let link = "-[\(types)\(pattern.length == nil ? "" : "*")]-"
      let arrow = (direction == .left ? "<" : "") + link + (direction == .right ? ">" : "")
      addLine(name + (isInto ? "(Into)" : "(All)"), "(\(node(from)))\(arrow)(\(node(far)))", rows)
    case .ends: addLine("ProjectEndpoints", "", rows)
    case .shortest: addLine("ShortestPath", "", rows)
    case .filter(let index):
      addLine("Filter", words(of: graph.conditions[index].expression), rows)
    case .path: break
    }
  }

  /// A condition as it could have been typed: patterns say theirs in short.
  private func words(of condition: Expression) -> String {
    switch condition.kind {
    case .hasLabels(let owner, .name(let label)):
      guard case .variable(let name) = owner.kind else { break }
      return "\(name.hasPrefix(" ") ? "" : name):\(ValueText.name(label))"
    case .comparison(let left, let others):
      guard case .property(let owner, let key) = left.kind, case .variable(let name) = owner.kind,
        let right = others.first
      else { break }
      return "\(name.hasPrefix(" ") ? "" : name).\(key) \(right.operation.rawValue) "
        + sourceText(of: right.right.place)
    default: break
    }
    return sourceText(of: condition.place)
  }

  private func stage(
    for step: MatchStep, of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) throws(EngineError) -> Stage {
    switch step {
    case .scanAll(let node): return scanAll(graph.nodes[node].slot)
    case .scanLabel(let node, let label):
      return scan(store.labels.mention(label), into: graph.nodes[node].slot)
    case .seek(let node, let seek): return self.seek(seek, into: graph.nodes[node].slot)
    case .seekNumber(let node, let number):
      let slot = graph.nodes[node].slot
      return rowStage { (frame, next) throws(EngineError) in
        guard case .integer(let number) = try number(frame), let id = UInt32(exactly: number),
          frame.store.isThere(NodeID(number: id))
        else { return true }
        frame.slots[slot] = .node(NodeID(number: id))
        return try next(frame)
      }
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
    case .ends(let edge): return ends(graph.edges[edge], of: graph, after: used)
    case .shortest(let edge, let known): return try shortest(edge, of: graph, knowing: known)
    case .expand(let edge, let from, let isInto) where graph.edges[edge].pattern.group != nil:
      return try repeated(graph.edges[edge], from: from, isInto: isInto, of: graph, after: used)
    case .expand(let edge, let from, let isInto):
      let expansion = Expansion(
        graph.edges[edge], from: from, isInto: isInto, of: graph, after: used, store)
      return graph.edges[edge].pattern.length == nil ? expansion.stage : expansion.pathStage
    }
  }

  // Starts.

  private func scanAll(_ slot: Int) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      var (number, readCount) = (0, 0)
      let nodeCount = frame.store.nodeCount
      defer { frame.context.noteScan(into: slot, readCount: readCount, of: nodeCount) }
      while number < frame.store.labelSetOfNode.count {
        let id = NodeID(number: UInt32(number))
        number += 1
        guard frame.store.isThere(id) else { continue }
        readCount += 1
        try frame.context.step()
        frame.slots[slot] = .node(id)
        guard try next(frame) else { return false }
      }
      return true
    }
  }

  private func scan(_ label: UInt32, into slot: Int) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      let store = frame.store
      guard label < store.scans.count else { return true }
      let scan = store.scans[Int(label)]
      let mayBeStale = scan.staleCount > 0
      var readCount = 0
      defer { frame.context.noteScan(into: slot, readCount: readCount, of: scan.count) }
      for node in scan.nodes where !mayBeStale || store.hasLabel(label, node) {
        readCount += 1
        try frame.context.step()
        frame.slots[slot] = .node(NodeID(number: node))
        guard try next(frame) else { return false }
      }
      return true
    }
  }

  private func seek(_ seek: IndexSeek, into slot: Int) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      let found = try seek.find(frame)
      if case .one(let number) = found {
        try frame.context.step()
        frame.slots[slot] = .node(NodeID(number: number))
        return try next(frame)
      }
      for number in found.numbers {
        try frame.context.step()
        frame.slots[slot] = .node(NodeID(number: number))
        guard try next(frame) else { return false }
      }
      return true
    }
  }

  // What is known already.

  /// The ends of a relationship that an earlier clause has found.
  private func ends(
    _ edge: PatternGraph.Edge, of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) -> Stage {
    let (start, end) = (graph.nodes[edge.start].slot, graph.nodes[edge.end].slot)
    let types = TypeFilter(edge.pattern.types, store)
    let usedSlots = used.map(\.slot)
    let (filter, direction) = (edge.filter, edge.pattern.direction)
    let isOpen = (
      !graph.nodes[edge.start].isBound
        && !used.contains { $0.start == edge.start || $0.end == edge.start },
      !graph.nodes[edge.end].isBound
        && !used.contains { $0.start == edge.end || $0.end == edge.end }
    )
    return rowStage { (frame, next) throws(EngineError) in
      guard case .relationship(let id) = frame.slots[edge.slot], frame.store.isThere(id) else {
        return true
      }
      guard types.takes(frame.store.relationships[Int(id.number)].type, frame.store),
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

  /// Makes a path of what was found.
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

extension IndexSeek {
  /// The entities that are looked for.
  func find(_ frame: Frame) throws(EngineError) -> HashedEntries.Found {
    switch bounds {
    case .equal(let value):
      let value = try frame.context.admit(try value(frame))
      if value.isNull { return .none }
      return find(value, frame.store)
    case .oneOf(let list):
      guard let values = try Lists.values(of: try frame.context.admit(try list(frame))) else {
        return .none
      }
      var found: [UInt32] = []
      for hash in Set(values.filter { !$0.isNull }.map { StoredValue.hash(of: $0) }) {
        found += frame.store.indexes[index].entries.find(hash).numbers
      }
      return .several(found.sorted())
    case .prefix(let prefix):
      guard case .text(let prefix) = try prefix(frame) else { return .none }
      // The key of a text goes on where the text does: its end marks are left out.
      var start = GraphValue.text(prefix).key
      while start.last == 0 { start.removeLast() }
      var found: [UInt32] = []
      frame.store.orderedEntries(of: index).forEach(from: start, to: nil) { entry in
        guard entry.key.starts(with: start) else { return false }
        found.append(entry.number)
        return true
      }
      return .several(found)
    case .range(let lower, let includesLower, let upper, let includesUpper):
      return .several(
        try range(
          frame.store.orderedEntries(of: index), frame, lower, includesLower, upper, includesUpper))
    }
  }

  /// Entities that have exactly this value: nothing is left to be tested.
  private func find(_ value: GraphValue, _ store: GraphStore) -> HashedEntries.Found {
    if case .float(let number) = value, number.isNaN { return .none }
    let wanted = StoredValue(value)
    defer { wanted.release() }
    let found = store.indexes[index].entries.find(wanted.hash)
    if wanted.kind == .integer, store.indexes[index].hasOnlyIntegers { return found }
    let key = store.indexes[index].keys[0]
    func isMeant(_ number: UInt32) -> Bool {
      store.nodeProperties.base[Int(number)].find(key)?.pointee.isSame(as: wanted) == true
    }
    switch found {
    case .none: return .none
    case .one(let number): return isMeant(number) ? found : .none
    case .several(let numbers): return .several(numbers.filter(isMeant))
    }
  }

  private func range(
    _ entries: OrderedEntries, _ frame: Frame, _ lower: Evaluator?, _ includesLower: Bool,
    _ upper: Evaluator?, _ includesUpper: Bool
  ) throws(EngineError) -> [UInt32] {
    let (low, high) = (try lower?(frame), try upper?(frame))
    _ = try frame.context.admit(low ?? high ?? .null)
    if low?.isNull == true || high?.isNull == true { return [] }
    // Values of other kinds are not between the bounds: they begin with another byte.
    guard let kind = (low ?? high)?.key.first else { return [] }
    var found: [UInt32] = []
    // Keys of lists are not in the order of `<`, so the filter decides.
    if case .list? = low ?? high {
      entries.forEach(from: [kind], to: [kind + 1]) { entry in
        found.append(entry.number)
        return true
      }
      return found
    }
    entries.forEach(from: low?.key ?? [kind], to: [kind + 1]) { entry in
      if let low, !includesLower, entry.key == low.key { return true }
      if let high, entry.key == high.key {
        if !includesUpper { return false }
      } else if let high, !entry.key.lexicographicallyPrecedes(high.key) {
        return false
      }
      found.append(entry.number)
      return true
    }
    return found
  }
}
