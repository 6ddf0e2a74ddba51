import EngineAPI

/// The cost-based planner for a MATCH. It chooses the start node, the expansion order, and where to
/// apply each filter.
///
/// For each connected component of the pattern, it tries every node as the start, and greedily
/// expands the edge with the lowest estimated fan-out. The plan with the fewest total intermediate
/// rows wins.
struct MatchPlanner {
  /// With more open nodes, the start is chosen without estimating the expansions from each.
  static let comparedNodeCountMax = 12

  private(set) var graph: PatternGraph
  let store: GraphStore
  let statistics: PlanStatistics
  let choices: PlannerChoices
  let compile: (Expression, Scope) throws(EngineError) -> Evaluator

  /// An estimate of how many rows the earlier clauses produce.
  var incomingRows = 1.0
  /// The hints that no step has followed so far.
  private(set) var unusedHints: [PlannerHint]
  private(set) var steps: [MatchStep] = []
  /// The estimated row count after each step.
  private(set) var estimates: [Double] = []
  private(set) var knownNodes: Set<Int> = []
  private var doneEdges: Set<Int> = []
  private var doneConditions: Set<Int> = []
  /// The conditions that a seek's estimate already accounts for, although they remain as filters.
  private var soughtConditions: Set<Int> = []
  private var donePaths: Set<Int> = []
  private var rows = 1.0
  private var random: SeededRandom

  init(
    _ graph: PatternGraph, _ store: GraphStore, _ statistics: PlanStatistics,
    _ choices: PlannerChoices, hints: [PlannerHint],
    compile: @escaping (Expression, Scope) throws(EngineError) -> Evaluator
  ) {
    self.graph = graph
    self.store = store
    self.statistics = statistics
    self.choices = choices
    self.compile = compile
    unusedHints = hints
    random = SeededRandom(seed: choices.seed ?? 0)
    knownNodes = Set(graph.nodes.indices.filter { graph.nodes[$0].isBound })
  }

  mutating func plan(_ budget: StatementBudget) throws(EngineError) {
    addReadySteps()
    while !isComplete {
      if budget.interrupt.isSet { throw .interrupted() }
      if let edge = nextEdge(from: knownNodes, done: doneEdges) {
        try take(edge)
      } else {
        let node = bestStart()
        if try !startAtEdge(insteadOf: node) { try start(at: node) }
      }
      addReadySteps()
    }
    guard doneConditions.count == graph.conditions.count else {
      throw .argument("A condition of this pattern can't be evaluated. Move it to a WITH.")
    }
  }

  private var isComplete: Bool {
    knownNodes.count == graph.nodes.count && doneEdges.count == graph.edges.count
  }

  // MARK: - Steps

  private mutating func add(_ step: MatchStep) {
    steps.append(step)
    estimates.append(rows)
  }

  /// Adds the filter and path steps whose variables are now all bound.
  private mutating func addReadySteps() {
    let known = graph.slots(ofNodes: knownNodes, edges: doneEdges)
    for (index, path) in graph.paths.enumerated() where !donePaths.contains(index) {
      guard knownNodes.contains(path.start), doneEdges.isSuperset(of: path.edges) else { continue }
      add(.path(index))
      donePaths.insert(index)
    }
    for (index, condition) in graph.conditions.enumerated()
    where !doneConditions.contains(index) && condition.slots.isSubset(of: known) {
      // `rand() < 0.1` samples the matches, so it is evaluated for each of them.
      guard isComplete || !condition.expression.isVolatile else { continue }
      doneConditions.insert(index)
      if !soughtConditions.contains(index) { rows *= condition.expression.selectivity }
      add(.filter(index))
    }
  }

  private mutating func take(_ index: Int) throws(EngineError) {
    let edge = graph.edges[index]
    doneEdges.insert(index)
    if edge.selector != .all {
      return add(.shortest(edge: index, known: graph.slots(ofNodes: knownNodes, edges: doneEdges)))
    }
    if edge.isBound, edge.pattern.length == nil {
      knownNodes.formUnion([edge.start, edge.end])
      return add(.ends(edge: index))
    }
    let bothKnown = knownNodes.contains(edge.start) && knownNodes.contains(edge.end)
    var from = knownNodes.contains(edge.start) ? edge.start : edge.end
    if bothKnown, degree(of: index, from: edge.end) < degree(of: index, from: edge.start) {
      from = edge.end
    }
    let far = from == edge.start ? edge.end : edge.start
    if !bothKnown, edge.pattern.length == nil, let found = seek(for: far),
      case .equal = found.operation, found.value.isRepeatable
    {
      let seek = try compiled(found, on: graph.nodes[far].name)
      graph.edges[index].farSeek = seek
    }
    rows *= bothKnown ? min(1, degree(of: index, from: from) / 10) : degree(of: index, from: from)
    knownNodes.formUnion([edge.start, edge.end])
    add(.expand(edge: index, from: from, isInto: bothKnown))
  }

  /// The cheapest edge to expand next; nil if no edge can be expanded.
  private mutating func nextEdge(from known: Set<Int>, done: Set<Int>) -> Int? {
    let ready = graph.edges.indices.filter { index in
      let edge = graph.edges[index]
      if done.contains(index) { return false }
      if edge.isBound, edge.pattern.length == nil { return true }
      let (hasStart, hasEnd) = (known.contains(edge.start), known.contains(edge.end))
      if edge.selector == .all { return hasStart || hasEnd }
      // A selector waits for the other variables that its prefilters use.
      let available = graph.slots(ofNodes: known, edges: done).union(graph.selectedSlots)
      return hasStart && hasEnd
        && graph.prefilters(of: index).allSatisfy { $0.slots.isSubset(of: available) }
    }
    if choices.seed != nil { return ready.isEmpty ? nil : ready[random.below(ready.count)] }
    return ready.min { cost(of: $0, known) < cost(of: $1, known) }
  }

  /// The estimated fan-out of an edge: the factor by which it multiplies the row count.
  private func cost(of index: Int, _ known: Set<Int>) -> Double {
    let edge = graph.edges[index]
    if edge.isBound, edge.pattern.length == nil { return 0 }
    let (hasStart, hasEnd) = (known.contains(edge.start), known.contains(edge.end))
    if hasStart, hasEnd { return 0.1 }
    let degree = degree(of: index, from: hasStart ? edge.start : edge.end)
    return degree * fraction(of: hasStart ? edge.end : edge.start)
  }

  // MARK: - Cardinality estimation

  private func count(of node: Int) -> Double {
    let counts = graph.nodes[node].labels.flatMap(\.required)
      .map { Double(statistics.count(of: .label($0))) }
    return max(1, counts.min() ?? Double(statistics.count(of: .nodes)))
  }

  /// The estimated fraction of all nodes that match a pattern node's labels and conditions.
  private func fraction(of node: Int) -> Double {
    let labels = count(of: node) / max(1, Double(statistics.count(of: .nodes)))
    let tests = graph.conditions.filter { $0.slots == [graph.nodes[node].slot] }
    return tests.reduce(min(1, labels)) { $0 * $1.expression.selectivity }
  }

  /// The average number of relationships, or paths, that an edge matches per source node.
  private func degree(of index: Int, from node: Int) -> Double {
    let edge = graph.edges[index]
    let total =
      if let names = edge.pattern.types?.alternatives {
        names.reduce(0.0) { $0 + Double(statistics.count(of: .type($1))) }
      } else {
        Double(statistics.count(of: .relationships))
      }
    let one = total * (edge.pattern.direction == .either ? 2 : 1) / max(1, count(of: node))
    guard let length = edge.pattern.length else { return one }
    return min(1e12, Math.pow(max(1, one), Double(min(length.max ?? 5, 12))))
  }

  // MARK: - Start node selection

  /// The best start node among those that are not bound yet.
  private mutating func bestStart() -> Int {
    let open = graph.nodes.indices.filter { !knownNodes.contains($0) }
    if choices.seed != nil { return open[random.below(open.count)] }
    if let hinted = open.first(where: { !hints(for: $0).isEmpty }) { return hinted }
    guard open.count > 1, open.count <= Self.comparedNodeCountMax else {
      return open.min { startRows($0) < startRows($1) } ?? 0
    }
    var best = (node: open[0], cost: Double.infinity)
    for node in open {
      let cost = costOfStarting(at: node)
      if cost < best.cost { best = (node, cost) }
    }
    return best.node
  }

  private func hints(for node: Int) -> [PlannerHint.Access] {
    unusedHints.filter { $0.variable == graph.nodes[node].name }.map(\.access)
  }

  /// Marks the hint that requests this access as followed.
  /// - Returns: whether there is such a hint.
  private mutating func follow(_ access: PlannerHint.Access, on variable: String) -> Bool {
    let count = unusedHints.count
    unusedHints.removeAll { $0.variable == variable && $0.access == access }
    return unusedHints.count < count
  }

  private func startRows(_ node: Int) -> Double {
    if seek(for: node) != nil { return 2 }
    if graph.conditions.contains(where: { wantedID(in: $0.expression, of: node) != nil }) {
      return 1
    }
    let (count, runs) = (count(of: node), rows * incomingRows)
    guard runs > 1, count >= Double(ValueJoin.nodeCountMin),
      equalities(for: node).contains(where: { !$0.outer.freeVariables.isEmpty })
    else { return count }
    // The cost of building the hash table is amortized over all runs.
    return 2 + count / runs
  }

  /// The estimated total rows of all steps of the greedy plan that starts at `node`.
  private mutating func costOfStarting(at node: Int) -> Double {
    let rows = startRows(node)
    let tests = graph.conditions.filter { $0.slots == [graph.nodes[node].slot] }
    let passing = rows * tests.reduce(1) { $0 * $1.expression.selectivity }
    return costOfExpanding(passing, from: [node], done: doneEdges, total: rows)
  }

  /// Adds to `total` the estimated rows of the greedy expansions from some nodes.
  private mutating func costOfExpanding(
    _ rows: Double, from nodes: [Int], done: Set<Int>, total: Double
  ) -> Double {
    var (known, done, rows, total) = (knownNodes.union(nodes), done, rows, total)
    while let edge = nextEdge(from: known, done: done) {
      rows *= cost(of: edge, known)
      total += rows
      done.insert(edge)
      known.formUnion([graph.edges[edge].start, graph.edges[edge].end])
    }
    return total
  }

  /// Starts at a relationship index if a hint asks for it, or if that is cheaper than `node`.
  /// - Returns: whether it did.
  private mutating func startAtEdge(insteadOf node: Int) throws(EngineError) -> Bool {
    var best: (edge: Int, seek: FoundSeek, cost: Double)?
    for (index, edge) in graph.edges.enumerated() {
      for seek in seeks(forEdge: index) {
        let rows = estimate(of: seek, onEdge: index)
        let cost =
          best?.cost != -1 && follows(seek, on: edge.name)
          ? -1
          : costOfExpanding(
            rows, from: [edge.start, edge.end], done: doneEdges.union([index]), total: rows)
        if cost < best?.cost ?? .infinity { best = (index, seek, cost) }
      }
    }
    guard let (index, seek, cost) = best else { return false }
    if cost >= 0 {
      guard hints(for: node).isEmpty, cost < costOfStarting(at: node) else { return false }
      for open in graph.nodes.indices where !knownNodes.contains(open) {
        if try numberSeek(for: open) != nil { return false }
      }
    }
    let edge = graph.edges[index]
    let evaluated = try compiled(seek, on: edge.name)
    use(seek, rows: estimate(of: seek, onEdge: index))
    doneEdges.insert(index)
    knownNodes.formUnion([edge.start, edge.end])
    add(.startAtEdge(edge: index, evaluated))
    return true
  }

  /// Accounts for a seek's condition. Only an equality needs no filter afterward.
  private mutating func use(_ seek: FoundSeek, rows found: Double) {
    if case .equal = seek.operation { doneConditions.insert(seek.condition) }
    soughtConditions.insert(seek.condition)
    rows *= found
  }

  /// Marks the hint that requests a seek as followed, and returns whether there is one.
  private mutating func follows(_ seek: FoundSeek, on variable: String) -> Bool {
    let label = store.indexes[seek.index].definition.labels[0]
    return [nil, .range].contains {
      follow(.index($0, label: label, keys: [seek.key]), on: variable)
    }
  }

  /// Drops the filter for a label that the scan or seek already guarantees.
  private mutating func skipTest(of label: String, on node: Int) {
    for (index, condition) in graph.conditions.enumerated() {
      guard case .hasLabels(let owner, .name(let tested)) = condition.expression.kind,
        tested.isSameName(as: label),
        case .variable(graph.nodes[node].name) = owner.kind
      else { continue }
      doneConditions.insert(index)
    }
  }

  private mutating func start(at node: Int) throws(EngineError) {
    // A seek can't use the node that it is about to find, as in `n.a = n.b`.
    defer { knownNodes.insert(node) }
    let (name, labels) = (graph.nodes[node].name, graph.nodes[node].labels.flatMap(\.required))
    if let label = labels.first(where: { follow(.scan(label: $0), on: name) }) {
      return try scan(node, label)
    }
    let hinted = seeks(for: node).first { follows($0, on: name) }
    if hinted == nil, let number = try numberSeek(for: node) {
      return add(.start(node: node, .seekNumber(number)))
    }
    if let found = hinted ?? seek(for: node) {
      let evaluated = try compiled(found, on: name)
      skipTest(of: store.indexes[found.index].definition.labels[0], on: node)
      use(found, rows: estimate(of: found))
      return add(.start(node: node, .seek(evaluated)))
    }
    try scan(
      node, labels.min { statistics.count(of: .label($0)) < statistics.count(of: .label($1)) })
  }

  private mutating func scan(_ node: Int, _ label: String?) throws(EngineError) {
    rows *= count(of: node)
    if let label { skipTest(of: label, on: node) }
    var join = ValueJoin(inner: [], outer: [], isCorrelated: false)
    for (inner, outer) in equalities(for: node) {
      join.inner.append(try compile(inner, graph.scope))
      join.outer.append(try compile(outer, graph.scope))
      if !outer.freeVariables.isEmpty { join.isCorrelated = true }
    }
    add(.start(node: node, .scan(label: label, join.inner.isEmpty ? nil : join)))
  }

  /// The equalities between a value of a node and a known value, for a ``ValueJoin``.
  private func equalities(for node: Int) -> [(inner: Expression, outer: Expression)] {
    guard choices.usesIndexes else { return [] }
    var found: [(inner: Expression, outer: Expression)] = []
    for condition in graph.conditions where condition.slots.contains(graph.nodes[node].slot) {
      guard case .comparison(let left, let others) = condition.expression.kind, others.count == 1,
        others[0].operation == .equal, condition.expression.isRepeatable
      else { continue }
      let known = graph.slots(ofNodes: knownNodes, edges: doneEdges)
      for (inner, outer) in [(left, others[0].right), (others[0].right, left)]
      where inner.freeVariables == [graph.nodes[node].name] && !inner.hasParameter
        && !inner.callsGraphReader
      {
        let slots = condition.slots.intersection(
          outer.freeVariables.compactMap { graph.scope[$0]?.slot })
        if slots.isSubset(of: known) { found.append((inner, outer)) }
      }
    }
    return found
  }

  /// The known value that a condition compares a node's ID with, on either side.
  private func wantedID(in condition: Expression, of node: Int) -> Expression? {
    guard case .comparison(let left, let others) = condition.kind, others.count == 1,
      others[0].operation == .equal
    else { return nil }
    for (call, value) in [(left, others[0].right), (others[0].right, left)] {
      guard case .function(let name, let arguments, _) = call.kind,
        ["id", "elementid"].contains(name.lowercased()), arguments.count == 1,
        case .variable(graph.nodes[node].name) = arguments[0].kind, isBound(value)
      else { continue }
      return value
    }
    return nil
  }

  /// A lookup by node ID, for a condition such as `id(n) = 5` or `elementId(n) = $id`.
  private func numberSeek(for node: Int) throws(EngineError) -> Evaluator? {
    for condition in graph.conditions {
      guard let value = wantedID(in: condition.expression, of: node) else { continue }
      let wanted = try compile(value, graph.scope)
      // The condition stays as a filter, so this only has to find the one candidate.
      return { (frame) throws(EngineError) in
        switch try wanted(frame) {
        case .text(let text):
          let digits = text.suffix(11).split(separator: UInt8(ascii: ":")).last ?? []
          return Int64(String(decoding: digits, as: UTF8.self)).map { .integer($0) } ?? .null
        case .float(let number): return Int64(exactly: number).map { .integer($0) } ?? .null
        case let other: return other
        }
      }
    }
    return nil
  }
}
