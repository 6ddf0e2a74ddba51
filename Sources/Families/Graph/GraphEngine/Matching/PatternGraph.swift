import EngineAPI

/// The query graph of one MATCH: its pattern nodes, edges and conditions.
struct PatternGraph {
  struct Node {
    /// The node's variable. An anonymous node gets a generated name that cannot appear in a query.
    var name: String
    var slot: Int
    /// Whether an earlier clause has bound the variable.
    var isBound: Bool
    /// The label expressions that the node must meet, from its patterns or a WHERE.
    var labels: [LabelExpression] = []
  }

  struct Edge {
    var name: String
    var slot: Int
    /// The slot for the current relationship during a variable-length traversal.
    var stepSlot: Int
    var isBound: Bool
    /// The endpoints, as indexes into `nodes`.
    var start: Int
    var end: Int
    var pattern: RelationshipPattern
    var selector: PathPattern.Selector
    /// Whether the relationship list of a variable-length pattern must be materialized.
    var isNeeded: Bool
    /// The predicate that each relationship must satisfy.
    var filter: Filter?
    /// The group variables of a quantified pattern, each bound to a list with one value per
    /// repetition.
    var groupVariables: [(name: String, slot: Int)] = []
    /// The predicates of a quantified pattern that use other variables of the clause.
    var nonLocal: [Expression] = []
    /// Finds the candidates for the node that the plan expands to, if an index can.
    var farSeek: IndexSeek?
  }

  struct Path {
    var slot: Int
    var start: Int
    /// The path's edges, as indexes into `edges`.
    var edges: [Int]
  }

  /// A predicate, which is applied as soon as all of its variables are bound.
  struct Condition {
    var expression: Expression
    var slots: Set<Int>
    var filter: Filter
    /// Whether the condition is part of a pattern rather than the WHERE, and so applies before a
    /// selector.
    var isInline = true
  }

  var nodes: [Node] = []
  var edges: [Edge] = []
  var paths: [Path] = []
  var conditions: [Condition] = []
  /// The variables from earlier clauses.
  let outerScope: Scope
  /// The scope including this clause's new variables, both named and anonymous.
  var scope: Scope
  /// The scope that later clauses see, without anonymous variables.
  var visibleScope: Scope
  /// Slots that this clause fills.
  var newSlots: [Int] = []
  /// The variables that this clause introduces, known before its patterns are read.
  var newNames: Set<String> = []
}

extension PatternGraph {
  /// The slots that have values once these nodes and edges are matched.
  func slots(ofNodes known: Set<Int>, edges done: Set<Int>) -> Set<Int> {
    let complete = paths.filter { known.contains($0.start) && done.isSuperset(of: $0.edges) }
    return Set(known.map { nodes[$0].slot } + complete.map(\.slot)).union(
      done.flatMap { [edges[$0].slot] + edges[$0].groupVariables.map(\.slot) })
  }

  /// The slots that depend on the path that the selector of an edge chooses.
  func selectedSlots(of edge: Int) -> Set<Int> {
    guard edges[edge].selector != .all else { return [] }
    return slots(ofNodes: [], edges: [edge]).union(paths.filter { $0.edges == [edge] }.map(\.slot))
  }

  /// The conditions that a path must meet before the selector of its edge considers it. For
  /// `shortestPath(…)`, they include those of the WHERE.
  func prefilters(of edge: Int) -> [Condition] {
    let selected = selectedSlots(of: edge)
    return conditions.filter {
      ($0.isInline || edges[edge].selector.isCall) && !$0.slots.isDisjoint(with: selected)
    }
  }

  /// The slots that the selectors of all edges fill.
  var selectedSlots: Set<Int> { Set(edges.indices.flatMap(selectedSlots(of:))) }
}

extension QueryCompiler {
  /// Builds the query graph of a MATCH, turning inline labels and properties into conditions.
  func patternGraph(_ patterns: [PathPattern], _ condition: Expression?, in scope: Scope)
    throws(EngineError) -> PatternGraph
  {
    var graph = PatternGraph(outerScope: scope, scope: scope, visibleScope: scope)
    for pattern in patterns {
      let repeated = pattern.hops.flatMap { $0.link.group?.pattern.elementVariables ?? [] }
      let names = pattern.elementVariables + repeated + (pattern.variable.map { [$0] } ?? [])
      graph.newNames.formUnion(names.filter { scope[$0] == nil })
    }
    var properties: [(owner: String, expression: Expression)] = []
    for pattern in patterns {
      try add(pattern, to: &graph, &properties)
    }
    try addNodeConditions(of: patterns, to: &graph)
    for edge in graph.edges {
      for part in edge.nonLocal { try add(forAllIterations(part, of: edge), to: &graph) }
    }
    for (owner, expression) in properties {
      for part in try propertyConditions(of: expression, owner) { try add(part, to: &graph) }
    }
    for part in patterns.compactMap(\.condition).flatMap(\.conjuncts) { try add(part, to: &graph) }
    for part in condition?.conjuncts ?? [] {
      try add(part, to: &graph)
      graph.conditions[graph.conditions.count - 1].isInline = false
    }
    try addEdgeFilters(to: &graph)
    for index in graph.edges.indices {
      let isOfPath = graph.paths.contains { $0.edges.contains(index) }
      // With several edges, the list is needed to enforce relationship uniqueness.
      let clause = graph.edges[index].pattern.clauseNumber
      let hasOthers = graph.edges.count { $0.pattern.clauseNumber == clause } > 1
      graph.edges[index].isNeeded = isOfPath || hasOthers || !graph.edges[index].name.hasPrefix(" ")
    }
    return graph
  }

  /// Adds the conditions inside of nodes, which may name any variable of the clause.
  private func addNodeConditions(of patterns: [PathPattern], to graph: inout PatternGraph)
    throws(EngineError)
  {
    for node in patterns.flatMap({ [$0.start] + $0.hops.map(\.node) }) {
      for part in node.condition?.conjuncts ?? [] { try add(part, to: &graph) }
    }
    // No step checks a bound node that has no relationships, but a null node must not match.
    for pattern in patterns where pattern.hops.isEmpty && pattern.start.labels == nil {
      guard let name = pattern.start.variable, graph.outerScope[name] != nil else { continue }
      let variable = Expression(.variable(name), at: pattern.span)
      try add(Expression(.isNull(variable, isNegated: true), at: pattern.span), to: &graph)
    }
  }

  /// Compiles a predicate and adds it to the graph's conditions.
  private func add(_ expression: Expression, to graph: inout PatternGraph) throws(EngineError) {
    if case .hasLabels(let owner, let labels) = expression.kind,
      case .variable(let name) = owner.kind,
      let node = graph.nodes.firstIndex(where: { $0.name == name })
    {
      graph.nodes[node].labels.append(labels)
    }
    let slots = expression.freeVariables.compactMap { graph.scope[$0]?.slot }
    graph.conditions.append(
      .init(
        expression: expression, slots: Set(slots).intersection(graph.newSlots),
        filter: try filter(expression, in: graph.scope)))
  }

  private func add(
    _ pattern: PathPattern, to graph: inout PatternGraph,
    _ properties: inout [(owner: String, expression: Expression)]
  ) throws(EngineError) {
    var last = try node(pattern.start, in: &graph, &properties)
    var path = PatternGraph.Path(slot: -1, start: last, edges: [])
    for hop in pattern.hops {
      let next = try node(hop.node, in: &graph, &properties)
      path.edges.append(graph.edges.count)
      try edge(hop.link, from: last, to: next, pattern.selector, in: &graph)
      last = next
    }
    guard let variable = pattern.variable else { return }
    guard graph.scope[variable] == nil else {
      throw .syntax("Variable `\(variable)` already declared", at: pattern.span)
    }
    path.slot = makeSlot()
    declare(variable, path.slot, .path, in: &graph)
    graph.paths.append(path)
  }

  private func declare(_ name: String, _ slot: Int, _ type: ValueType, in graph: inout PatternGraph)
  {
    graph.scope.add(name, slot: slot, type: type)
    graph.newSlots.append(slot)
    if !name.hasPrefix(" ") { graph.visibleScope.add(name, slot: slot, type: type) }
  }

  private func node(
    _ pattern: NodePattern, in graph: inout PatternGraph,
    _ properties: inout [(owner: String, expression: Expression)]
  ) throws(EngineError) -> Int {
    let name = pattern.variable ?? " node \(makeSlot())"
    let index: Int
    if let known = graph.nodes.firstIndex(where: { $0.name == name }) {
      index = known
    } else {
      index = graph.nodes.count
      if let variable = graph.scope[name] {
        guard variable.type.mayBe(.node) else {
          throw conflict(name, "Node", variable.type, at: pattern.span)
        }
        graph.nodes.append(.init(name: name, slot: variable.slot, isBound: true))
      } else {
        let slot = makeSlot()
        declare(name, slot, .node, in: &graph)
        graph.nodes.append(.init(name: name, slot: slot, isBound: false))
      }
    }
    if let labels = pattern.labels {
      let owner = Expression(.variable(name), at: pattern.span)
      try add(Expression(.hasLabels(owner, labels), at: pattern.span), to: &graph)
    }
    if let map = pattern.properties { properties.append((name, map)) }

    return index
  }

  func conflict(_ name: String, _ wanted: String, _ found: ValueType, at span: CypherSpan)
    -> EngineError
  {
    .syntax(
      "Type mismatch: `\(name)` defined with conflicting type \(found.name) (expected \(wanted))",
      at: span)
  }

  private func edge(
    _ pattern: RelationshipPattern, from start: Int, to end: Int, _ selector: PathPattern.Selector,
    in graph: inout PatternGraph
  ) throws(EngineError) {
    let name = pattern.variable ?? " relationship \(makeSlot())"
    let isList = pattern.length != nil
    guard !graph.edges.contains(where: { $0.name == name }) else {
      throw .syntax(
        "Cannot use the same relationship variable '\(name)' for multiple relationships",
        at: pattern.span)
    }
    var edge = PatternGraph.Edge(
      name: name, slot: 0, stepSlot: 0, isBound: false, start: start, end: end, pattern: pattern,
      selector: selector, isNeeded: true)
    if let variable = graph.scope[name] {
      let isRight =
        isList ? variable.type.mayBe(.relationships, .list) : variable.type.mayBe(.relationship)
      guard isRight else {
        throw conflict(
          name, isList ? "List<Relationship>" : "Relationship", variable.type, at: pattern.span)
      }
      guard selector == .all else {
        throw .syntax("Bound relationships not allowed in shortestPath(…)", at: pattern.span)
      }
      edge.slot = variable.slot
      edge.isBound = true
    } else {
      edge.slot = makeSlot()
      declare(name, edge.slot, isList ? .relationships : .relationship, in: &graph)
    }
    edge.stepSlot = isList ? makeSlot() : edge.slot
    try separateNonLocalPredicates(of: &edge, graph.newNames)
    for (name, isNode) in edge.pattern.group?.pattern.namedParts ?? [] {
      guard graph.scope[name] == nil else {
        throw .syntax(
          "The variable `\(name)` occurs both inside and outside of a quantified path pattern",
          at: pattern.span)
      }
      let slot = makeSlot()
      declare(name, slot, isNode ? .list : .relationships, in: &graph)
      edge.groupVariables.append((name, slot))
    }
    graph.edges.append(edge)
  }

  /// Rewrites a property map such as `{name: 'Ann'}` to conditions such as `owner.name = 'Ann'`.
  func propertyConditions(of map: Expression, _ owner: String) throws(EngineError)
    -> [Expression]
  {
    guard case .map(let items) = map.kind else {
      throw .syntax(
        "Parameter maps cannot be used in MATCH patterns (use a literal map instead, e.g. "
          + "\"{id: $param.id}\")", at: map.span)
    }
    let variable = Expression(.variable(owner), at: map.span)
    return items.map { item in
      let property = Expression(.property(variable, item.name), at: item.value.span)
      return Expression(
        .comparison(property, [.init(operation: .equal, right: item.value)]), at: item.value.span)
    }
  }

  /// Adds the inline predicates of relationship patterns. They apply to each relationship of a
  /// variable-length pattern, and are ordinary conditions for a single relationship.
  private func addEdgeFilters(to graph: inout PatternGraph) throws(EngineError) {
    for index in graph.edges.indices {
      let edge = graph.edges[index]
      var parts = edge.pattern.condition?.conjuncts ?? []
      if let map = edge.pattern.properties { parts += try propertyConditions(of: map, edge.name) }
      if edge.pattern.length == nil {
        for part in parts { try add(part, to: &graph) }
        continue
      }
      // While the path is followed, the other variables of the clause may not be bound yet.
      var bound = [edge.slot]
      if edge.selector != .all { bound += [edge.start, edge.end].map { graph.nodes[$0].slot } }
      let unbound = Set(graph.newSlots).subtracting(bound)
      let later = parts.filter { part in
        !unbound.isDisjoint(with: part.freeVariables.compactMap { graph.scope[$0]?.slot })
      }
      for part in later {
        let list = Expression(.variable(edge.name), at: part.span)
        let all = Expression.Kind.quantified(.all, variable: edge.name, in: list, where: part)
        try add(Expression(all, at: part.span), to: &graph)
      }
      parts.removeAll(where: later.contains)
      var scope = graph.scope
      scope.add(edge.name, slot: edge.stepSlot, type: .relationship)
      let filters =
        try parts.map { (part) throws(EngineError) in try filter(part, in: scope) }
        + stepFilters(of: index, in: graph)
      guard !filters.isEmpty else { continue }
      graph.edges[index].filter = { (frame) throws(EngineError) in
        for filter in filters where !(try filter(frame)) { return false }
        return true
      }
    }
  }
}

extension PathPattern {
  /// The distinct variables of the pattern's nodes and relationships.
  fileprivate var namedParts: [(name: String, isNode: Bool)] {
    var parts: [(name: String, isNode: Bool)] = []
    for (name, isNode) in ([start] + hops.map(\.node)).map({ ($0.variable, true) })
      + hops.map({ ($0.link.variable, false) })
    {
      guard let name, !parts.contains(where: { $0.name == name }) else { continue }
      parts.append((name, isNode))
    }
    return parts
  }
}
