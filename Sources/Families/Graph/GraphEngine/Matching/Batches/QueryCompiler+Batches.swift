import EngineAPI

/// Compiles the steps of a match plan into operators that process rows in batches.
///
///     (p:Person {id: 7})-[:KNOWS]->(f) WHERE f.born > 1990
///     seek ──► expand ──► filter ──► rows, or groups
extension QueryCompiler {
  private typealias OperatorFactory = (any BatchTarget) -> any BatchTarget

  /// Compiles the longest prefix of a plan that supports batch execution into one stage.
  /// - Returns: nil if row-at-a-time execution is as fast, as for a plain index seek.
  func batches(_ allSteps: [MatchStep], of graph: PatternGraph) throws(EngineError)
    -> (stage: Stage, stepCount: Int)?
  {
    guard !isProfiling, choices.usesBatches else { return nil }
    let steps = Array(allSteps.prefix { Self.supportsBatches($0, graph) })
    let isWorthIt = steps.contains {
      switch $0 {
      case .start(_, .scan), .expand: true
      default: false
      }
    }
    guard isWorthIt else { return nil }
    // The stage that reports reads also needs the anonymous nodes and relationships.
    let isWhole = steps.count == allSteps.count && !reportsReads
    let needed = Self.neededSlots(after: steps, of: graph, isWhole: isWhole)
    let bound = Self.boundColumns(of: steps, graph)
    var columns = bound
    var used: [PatternGraph.Edge] = []
    var makers: [OperatorFactory] = []
    for (index, step) in steps.enumerated() {
      if case .filter(let condition) = step {
        let test = try test(of: graph.conditions[condition], in: graph)
        makers.append { BatchFilter(test, $0) }
        continue
      }
      let output = (columns + Self.newColumns(of: step, graph))
        .filter { needed[index].contains($0.slot) }
      makers.append(operatorFactory(for: step, from: columns, to: output, of: graph, after: used))
      if case .expand(let edge, _, _) = step { used.append(graph.edges[edge]) }
      columns = output
    }
    return (Self.stage(makers, startingWith: bound), steps.count)
  }

  private static func supportsBatches(_ step: MatchStep, _ graph: PatternGraph) -> Bool {
    switch step {
    case .start, .filter: true
    case .expand(let edge, _, _):
      graph.edges[edge].pattern.length == nil && graph.edges[edge].pattern.group == nil
        && graph.edges[edge].filter == nil
    case .startAtEdge, .ends, .shortest, .path: false
    }
  }

  // Batch columns.

  private static func newColumns(of step: MatchStep, _ graph: PatternGraph) -> [MatchBatch.Column] {
    switch step {
    case .start(let node, _):
      return [.init(slot: graph.nodes[node].slot, isNode: true)]
    case .expand(let index, let from, let isInto):
      let edge = graph.edges[index]
      let far = graph.nodes[edge.start == from ? edge.end : edge.start]
      return [.init(slot: edge.slot, isNode: false)]
        + (isInto ? [] : [.init(slot: far.slot, isNode: true)])
    case .startAtEdge, .ends, .shortest, .filter, .path: return []
    }
  }

  /// Columns for the relationship endpoints that earlier clauses have already bound.
  private static func boundColumns(of steps: [MatchStep], _ graph: PatternGraph)
    -> [MatchBatch.Column]
  {
    var columns: [MatchBatch.Column] = []
    for case .expand(let edge, _, _) in steps {
      for node in [graph.edges[edge].start, graph.edges[edge].end] where graph.nodes[node].isBound {
        let column = MatchBatch.Column(slot: graph.nodes[node].slot, isNode: true)
        if !columns.contains(column) { columns.append(column) }
      }
    }
    return columns
  }

  /// For each step, the slots that later steps or clauses read.
  private static func neededSlots(
    after steps: [MatchStep], of graph: PatternGraph, isWhole: Bool
  ) -> [Set<Int>] {
    let all = Set(graph.newSlots)
    var needed = isWhole ? all.intersection(graph.visibleScope.variables.map(\.slot)) : all
    var result: [Set<Int>] = []
    for (index, step) in steps.enumerated().reversed() {
      result.append(needed)
      switch step {
      case .filter(let condition): needed.formUnion(graph.conditions[condition].slots)
      // The filters after a scan need every slot that the scan's join needs.
      case .start(_, .seek), .start(_, .seekNumber): needed.formUnion(all)
      case .expand(let edge, _, _):
        let edge = graph.edges[edge]
        needed.formUnion([graph.nodes[edge.start].slot, graph.nodes[edge.end].slot])
        for case .expand(let other, _, _) in steps[..<index]
        where edge.needsUniquenessCheck(with: graph.edges[other]) {
          needed.insert(graph.edges[other].slot)
        }
      case .start(_, .scan), .startAtEdge, .ends, .shortest, .path: break
      }
    }
    return result.reversed()
  }

  // Batch operators.

  private static func stage(_ makers: [OperatorFactory], startingWith bound: [MatchBatch.Column])
    -> Stage
  {
    { next in
      let first = makers.reversed().reduce(BatchEnd(next) as any BatchTarget) { $1($0) }
      let start = MatchBatch(bound)
      return Flow(
        push: { (frame) throws(EngineError) in
          for (index, column) in bound.enumerated() {
            guard case .node(let id) = frame.slots[column.slot], frame.store.contains(id) else {
              return true
            }
            start[index][0] = id.number
          }
          start.count = 1
          guard try first.take(start, frame) else { return false }
          return try first.flush(frame)
        }, finish: next.finish, restart: next.restart)
    }
  }

  private func operatorFactory(
    for step: MatchStep, from input: [MatchBatch.Column], to columns: [MatchBatch.Column],
    of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) -> OperatorFactory {
    switch step {
    case .start(let node, let access):
      let slot = graph.nodes[node].slot
      let find = finder(for: access, into: slot)
      let needsRow = if case .scan(_, nil) = access { false } else { true }
      return {
        BatchStart(BatchOutput(columns, from: input, to: $0), into: slot, needsRow: needsRow, find)
      }
    case .expand(let edge, let from, let isInto):
      return expansion(
        graph.edges[edge], from: from, isInto: isInto, input, columns, of: graph, after: used)
    case .startAtEdge, .ends, .shortest, .filter, .path: return { $0 }
    }
  }

  private func expansion(
    _ edge: PatternGraph.Edge, from: Int, isInto: Bool, _ input: [MatchBatch.Column],
    _ columns: [MatchBatch.Column], of graph: PatternGraph, after used: [PatternGraph.Edge]
  ) -> OperatorFactory {
    let isForward = edge.start == from
    let far = graph.nodes[isForward ? edge.end : edge.start].slot
    let direction = isForward ? edge.pattern.direction : edge.pattern.direction.reversed
    func columnIndex(of slot: Int) -> Int? { input.firstIndex { $0.slot == slot } }
    let way = BatchExpansion.Specification(
      from: columnIndex(of: graph.nodes[from].slot) ?? 0,
      target: isInto ? columnIndex(of: far) : nil,
      isOutgoing: direction != .left, isIncoming: direction != .right,
      types: TypeFilter(edge.pattern.types, store),
      used: used.filter(edge.needsUniquenessCheck(with:)).compactMap { columnIndex(of: $0.slot) },
      farSeek: edge.farSeek)
    return {
      BatchExpansion(
        way, BatchOutput(columns, from: input, to: $0), link: edge.slot, node: far)
    }
  }

  // Batch predicates.

  /// Compiles a condition into the fastest batch predicate that can evaluate it.
  private func test(of condition: PatternGraph.Condition, in graph: PatternGraph)
    throws(EngineError) -> BatchFilter.Test
  {
    func part(_ expression: Expression) -> BatchPart? {
      guard let part = batchPart(of: expression, in: graph.scope), part.key != nil,
        graph.newSlots.contains(part.slot)
      else { return nil }
      return part
    }
    switch condition.expression.kind {
    case .comparison(let left, let others) where others.count == 1:
      let (operation, right) = (others[0].operation, others[0].right)
      switch (part(left), part(right)) {
      case (let left?, let right?): return .properties(left, operation, right)
      case (let left?, nil) where isConstant(right, in: graph):
        return .fixed(left, operation, try compile(right, in: graph.scope).evaluate)
      case (nil, let right?) where isConstant(left, in: graph):
        return .fixed(right, operation.flipped, try compile(left, in: graph.scope).evaluate)
      default: return .rows(condition.filter)
      }
    case .hasLabels(let owner, .name(let label)):
      guard let part = batchPart(of: owner, in: graph.scope), part.key == nil,
        graph.newSlots.contains(part.slot), graph.nodes.contains(where: { $0.slot == part.slot })
      else { return .rows(condition.filter) }
      return .label(slot: part.slot, store.labels.mention(label))
    default: return .rows(condition.filter)
    }
  }

  /// Whether an expression is constant across all matches of one input row.
  private func isConstant(_ expression: Expression, in graph: PatternGraph) -> Bool {
    switch expression.kind {
    case .null, .boolean, .integer, .float, .text, .parameter: true
    case .variable(let name): graph.scope[name].map { !graph.newSlots.contains($0.slot) } ?? false
    case .function(_, let arguments, _):
      expression.isRepeatable && arguments.allSatisfy { isConstant($0, in: graph) }
    case .list, .map, .property, .index, .negated, .binary:
      expression.parts.allSatisfy { isConstant($0, in: graph) }
    default: false
    }
  }

  /// Resolves an expression to a batch column or one of its properties; nil for anything else.
  func batchPart(of expression: Expression, in scope: Scope) -> BatchPart? {
    switch expression.kind {
    case .variable(let name):
      guard let variable = scope[name], variable.type.isEntity else { return nil }
      return BatchPart(slot: variable.slot)
    case .property(let owner, let key):
      guard case .variable = owner.kind, let part = batchPart(of: owner, in: scope) else {
        return nil
      }
      return BatchPart(slot: part.slot, key: store.keys.mention(key))
    default: return nil
    }
  }
}

extension PatternGraph.Edge {
  /// Whether one relationship could match both edges although it must not, which requires a check.
  func needsUniquenessCheck(with other: PatternGraph.Edge) -> Bool {
    guard pattern.clauseNumber == other.pattern.clauseNumber else { return false }
    guard let types = pattern.types?.alternatives, let others = other.pattern.types?.alternatives
    else { return true }
    return types.contains(where: others.contains)
  }
}

extension Comparison.Operator {
  /// The equivalent operator when the two operands are swapped.
  var flipped: Comparison.Operator {
    switch self {
    case .equal, .unequal: self
    case .less: .greater
    case .lessOrEqual: .greaterOrEqual
    case .greater: .less
    case .greaterOrEqual: .lessOrEqual
    }
  }
}
