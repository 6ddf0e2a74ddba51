import EngineAPI

/// `\view sql.plan [SESSION]`: the plan of a session's last statement, with each node's estimated
/// and actual rows.
struct PlanViewModel: ViewModel {
  static let nodesShownMax = 12
  /// The factor by which a row estimate must be wrong to be flagged.
  static let factorMax = 10.0

  /// A node of the plan.
  struct Node: Equatable, Sendable {
    var depth: Int
    /// For each node from the root down to this one, whether it is its parent's last child.
    var lastMarks: [Bool]
    var label: String
    var condition: String
    var expectedRows: Double
    var cost: Double
    /// The average number of rows per loop. Nil if the plan was not instrumented or the node never
    /// ran.
    var actualRows: Double?
    var loops: Int
    /// The work done by this node over all loops, excluding its children. The time is counted the
    /// same way. A real server does not count work.
    var work: Int?
    var nanoseconds: Int64
    /// The ratio of actual to estimated rows, if flagged as a misestimate. Below 1 means an
    /// overestimate.
    var factor: Double?
    var spill: PlanTree.Spill?
  }

  var session: String
  /// The last execution's statistics, or nil before the session's first query or write.
  var run: Run?
  var nodes: [Node]
  /// The worst row misestimate and its likely cause.
  var misestimate: Misestimate?
  /// The statement text, if it can be rerun from the preceding state.
  var repeatable: String?
  /// Whether a rerun would visit the same pages and row versions, and so report the same counts.
  var isCountedAlike = true
  /// On a real server, the sequential scans that an index might replace.
  var untriedScans: [String] = []

  /// Executions at least this long are summarized by time rather than by work.
  static let reportedTimeNanosecondsMin: Int64 = 10_000_000

  struct Run: Equatable, Sendable {
    var rowCount: Int
    var work: WorkCounts
    var nanoseconds: Int64
    var isMeasured: Bool
    var isExplained: Bool
  }

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    let session = try engine.viewedSession(named: arguments.first)
    self.session = session?.name ?? "main"
    guard let session, let last = session.recorder.lastPlan else {
      run = nil
      nodes = []
      return
    }
    run = Run(
      rowCount: last.rowCount, work: last.work, nanoseconds: last.nanoseconds,
      isMeasured: last.meter != nil, isExplained: last.isExplained)
    let tree = last.tree(session)
    nodes = Self.nodes(of: tree, depth: 0, marks: [])
    misestimate = Misestimate(tree, session)
    if last.step == session.recorder.last.step {
      repeatable = session.recorder.last.repeatableText(in: session.engine)
    }
    isCountedAlike = last.work.indexPages == 0 || !session.database.pageCountsMayDifferInCopies
  }

  private static func nodes(of tree: PlanTree, depth: Int, marks: [Bool]) -> [Node] {
    var label = tree.label()
    if case .initPlan(let name) = tree.relationship { label = "\(name): \(label)" }
    if case .subplan(let name) = tree.relationship { label = "\(name): \(label)" }
    let actual = tree.actual.flatMap { $0.loops == 0 ? nil : Double($0.rows) / Double($0.loops) }
    var node = Node(
      depth: depth, lastMarks: marks, label: label, condition: tree.conditionText,
      expectedRows: tree.estimate.rows, cost: tree.estimate.cost, actualRows: actual,
      loops: tree.actual?.loops ?? 0, work: tree.actual?.exclusiveWork.units ?? 0,
      nanoseconds: tree.exclusiveNanoseconds)
    (node.factor, node.spill) = (tree.misestimate, tree.spill)
    let children = tree.children.enumerated().flatMap { childIndex, child in
      nodes(of: child, depth: depth + 1, marks: marks + [childIndex == tree.children.count - 1])
    }
    return [node] + children
  }

  func figure() -> Figure {
    guard !nodes.isEmpty else {
      return panel([], .text("Session \(session) has not run a query yet."))
    }
    let shown = nodes.prefix(Self.nodesShownMax)
    let isTimed = nodes.contains { $0.nanoseconds > 0 }
    let isLooped = nodes.contains { $0.loops > 1 }
    let isOff = nodes.contains { $0.factor != nil }
    var headings: [FigureTable.Heading] = [
      .init("plan"), .init("estimated", alignsRight: true), .init("actual", alignsRight: true),
    ]
    if isOff { headings.append(.init("off", alignsRight: true)) }
    if isLooped { headings.append(.init("loops", alignsRight: true)) }
    if run != nil { headings.append(.init("work", alignsRight: true)) }
    if isTimed { headings.append(.init("ms", alignsRight: true)) }
    let rows = shown.map { node in
      var cells = [
        Self.branch(of: node) + node.label
          + (node.condition.isEmpty ? "" : "  \(node.condition)"),
        Self.rounded(node.expectedRows), node.actualRows.map { Self.rounded($0) } ?? "-",
      ]
      if isOff { cells.append(node.factor.map { Self.describe(for: $0) } ?? "") }
      if isLooped { cells.append(node.loops == 0 ? "-" : "\(node.loops)") }
      if let work = node.work { cells.append(node.loops == 0 ? "-" : "\(work)") }
      if isTimed { cells.append(Math.format(Double(node.nanoseconds) / 1e6, decimals: 2)) }
      return FigureTable.Row(cells, role: node.factor == nil ? .plain : .warning)
    }
    let table = FigureTable(
      headings, rows: Array(rows), omittedCount: nodes.count - shown.count,
      omittedWhat: "nodes below")
    let notes = spillNotes + untriedNotes
    return panel(facts, notes.isEmpty ? .table(table) : .stack([.table(table), .notes(notes)]))
  }

  private var facts: [String] {
    guard let run else { return [] }
    var facts = [counted(run.rowCount, "row")]
    facts.append("\(counted(run.work.units, "unit")) of work")
    if run.work.sieved > 0 {
      facts.append("\(counted(run.work.sieved, "row")) skipped by a join filter")
    }
    if run.nanoseconds > 0 {
      facts.append("\(Math.format(Double(run.nanoseconds) / 1e6, decimals: 2)) ms")
    }
    return facts
  }

  private var untriedNotes: [FigureNote] {
    guard !untriedScans.isEmpty else { return [] }
    let text =
      "An index may help: \(untriedScans.joined(separator: "; ")). Loupe creates nothing on a "
      + "server. Load a dump, and \\why measures indexes on it."
    return [FigureNote("not tried", FigureText(text, .warning))]
  }

  private var spillNotes: [FigureNote] {
    nodes.compactMap(\.spill).map { spill in
      let size = (spill.isEstimate ? "about " : "") + "\(spill.sizeBytes / 1024) kB"
      let text =
        "The sort exceeds work_mem. PostgreSQL would write \(size) to disk, in about "
        + "\(counted(spill.runCount, "sorted run")), and merge them. Loupe sorts in memory."
      return FigureNote("spill", FigureText(text, .warning))
    }
  }

  private func panel(_ facts: [String], _ body: Figure) -> Figure {
    .panel(
      Figure.Panel(
        title: "plan", subject: "sql/\(session)", facts: facts, body: body, claim: claim))
  }

  var claim: Claim? {
    guard let run else { return nil }
    guard run.isMeasured else {
      return run.isExplained
        ? Claim(
          "EXPLAIN without ANALYZE does not run the statement, so these are estimates",
          .rule(source: "PostgreSQL 15, EXPLAIN"))
        : Claim(
          "a script reused this cached plan, so its nodes were not measured", .observation)
    }
    if let misestimate {
      return claim(
        misestimate.sentence, misestimate.nodeIndex, "actualRows",
        nodes[misestimate.nodeIndex].actualRows ?? 0)
    }
    if run.nanoseconds >= Self.reportedTimeNanosecondsMin,
      let slowest = nodes.max(by: { $0.nanoseconds < $1.nanoseconds })
    {
      let times = [slowest.nanoseconds, run.nanoseconds].map {
        Math.format(Double($0) / 1e6, decimals: 1)
      }
      return Claim(
        "'\(slowest.label)' itself took \(times[0]) ms of the \(times[1]) ms total", .observation)
    }
    guard let most = nodes.indices.max(by: { nodes[$0].work ?? 0 < nodes[$1].work ?? 0 }),
      let work = nodes[most].work, work > 0
    else { return claim("the statement read no rows or pages", 0, "work", 0) }
    let all = max(run.work.units, work)
    let words =
      "'\(nodes[most].label)'" + (hasInputs(most) ? " itself" : "") + " accounts for "
      + (work < all
        ? "\(work) of the \(all) units of work" : "all of the work: \(counted(all, "unit"))")
      + " (a unit is one page or row processed)"
    return isCountedAlike ? claim(words, most, "work", work) : Claim(words, .observation)
  }

  private func hasInputs(_ nodeIndex: Int) -> Bool {
    nodeIndex + 1 < nodes.count && nodes[nodeIndex + 1].depth > nodes[nodeIndex].depth
  }

  /// Builds a claim about one statistic of a node, verifiable by rerunning the statement.
  private func claim(
    _ words: String, _ nodeIndex: Int, _ figure: String, _ value: some CustomStringConvertible
  ) -> Claim {
    guard let repeatable else { return Claim(words, .observation) }
    return Claim(
      words,
      .experiment(
        Experiment(
          start: .beforeLast,
          steps: [
            .run(repeatable, in: session),
            .inspect("nodes.\(nodeIndex).\(figure)", of: "sql.plan", [session], due: value),
          ])))
  }

  private static func branch(of node: Node) -> String {
    guard let last = node.lastMarks.last else { return "" }
    return node.lastMarks.dropLast().map { $0 ? "   " : "│  " }.joined() + (last ? "└─ " : "├─ ")
  }

  static func rounded(_ rows: Double) -> String { PlanText.integerText(rows) }

  static func describe(for factor: Double) -> String {
    let times = factor >= 1 ? factor : 1 / factor
    return "▲ \(factor >= 1 ? "×" : "÷")\(rounded(times))"
  }
}

extension PlanTree {
  /// The time spent in this node, excluding its children.
  var exclusiveNanoseconds: Int64 {
    guard let actual else { return 0 }
    return max(0, actual.nanoseconds - children.reduce(0) { $0 + ($1.actual?.nanoseconds ?? 0) })
  }

  /// The ratio of actual to estimated rows if it is off by a factor of ten or more; otherwise nil.
  var misestimate: Double? {
    guard let actual, actual.loops > 0, name != "Insert", name != "Update", name != "Delete",
      !["Merge", "Limit", "Hash", "Materialize", "Sort", "WorkTable Scan"].contains(name)
    else { return nil }
    let came = max(1, Double(actual.rows) / Double(actual.loops))
    let factor = came / max(1, estimate.rows)
    if factor < 1, mayStopEarly || actual.work.sieved > 0 { return nil }
    return factor >= PlanViewModel.factorMax || factor <= 1 / PlanViewModel.factorMax ? factor : nil
  }
}

/// The plan node with the worst row estimate, and the likely cause.
struct Misestimate: Equatable, Sendable {
  let sentence: String
  /// The node's index in the plan's display order.
  let nodeIndex: Int

  /// Returns nil if all estimates were close enough.
  init?(_ tree: PlanTree, _ session: SQLSession) {
    func distance(_ node: PlanTree) -> Double {
      node.misestimate.map { $0 >= 1 ? $0 : 1 / $0 } ?? 0
    }
    // Estimation errors propagate upward, so the lowest misestimated node is the cause.
    let wrong = tree.all.enumerated().filter { _, node in
      node.misestimate != nil && !node.children.contains { $0.misestimate != nil }
    }
    guard let (nodeIndex, worst) = wrong.max(by: { distance($0.element) < distance($1.element) }),
      let actual = worst.actual
    else { return nil }
    self.nodeIndex = nodeIndex
    let came = PlanText.integerText(Double(actual.rows) / Double(max(1, actual.loops)))
    let expected = PlanText.integerText(max(1, worst.estimate.rows))
    sentence =
      "the planner estimated \(expected) \(expected == "1" ? "row" : "rows") for "
      + "'\(worst.label())', but it returned \(came): "
      + Self.cause(worst, session)
  }

  private static func cause(_ node: PlanTree, _ session: SQLSession) -> String {
    if node.name.hasSuffix("Scan"), let relation = node.relation,
      let table = session.names.relations.first(where: { $0.name == relation && $0.heap != 0 })
    {
      guard let known = session.database.statistics.cached(table.heap) else {
        return "the table has no statistics; run ANALYZE"
      }
      let now = session.database.heaps[table.heap]?.versionCount ?? 0
      if now > known.versionCount + known.versionCount / 10 {
        return "the table has grown since its statistics were collected; run ANALYZE"
      }
      if node.conditionCount > 1 {
        return "the planner assumes that the \(node.conditionCount) conditions are independent "
          + "and multiplies their selectivities"
      }
      return "the statistics give a poor selectivity estimate for this condition"
    }
    switch node.name {
    case "Bitmap Index Scan" where node.conditionCount == 1:
      return "the statistics give a poor selectivity estimate for this condition"
    case "Function Scan", "ProjectSet":
      return "the planner can only guess how many rows a function returns"
    case "CTE Scan", "WorkTable Scan", "Recursive Union":
      return "the planner can only guess the size of a CTE or the depth of a recursion"
    case _ where node.name.hasSuffix("Aggregate"):
      return "the planner estimates the number of groups from each key's distinct values"
    case _ where node.joinKind != nil:
      return "the planner assumes that join keys are evenly distributed and independent of other "
        + "conditions"
    default: return "the planner assumes that the conditions are independent"
    }
  }
}
