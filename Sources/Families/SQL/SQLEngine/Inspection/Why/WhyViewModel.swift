import EngineAPI

/// `\why`: explains the plan of the last statement, in a sentence or two for each important node.
struct WhyViewModel: ViewModel {
  static let stepsShownMax = 6

  struct Step: Equatable, Sendable {
    var label: String
    /// The planner's choice, its reason and the alternatives.
    var sentences: [String]
  }

  var session: String
  var rowCount: Int
  var work: WorkCounts
  /// The accesses to 8 kB pages, as `EXPLAIN (BUFFERS)` counts them.
  var pageCount: Int
  var isMeasured: Bool
  var steps: [Step]
  var omittedCount: Int
  /// Why the statement found no rows, if it found none.
  var emptiness: String?
  /// The facts in the data that support ``emptiness``.
  var evidence: [String] = []
  /// The clause after which no row was left, in the query's logical order.
  var emptyingClause: String?
  /// Whether EXPLAIN planned the statement without running it.
  var isOnlyPlanned: Bool
  /// The worst row estimate and its likely cause.
  var misestimate: Misestimate?
  var spared: IndexSavings?
  /// Where the pages went, if the statement is costly and one scan does not explain that.
  var shares: [WorkShare] = []
  /// The pages that PostgreSQL would write to temporary files.
  var temporaryPageCount: Int
  /// The statement text, if it can be rerun from the previous state.
  var repeatable: String?
  /// Whether a rerun in a copy of the engine would read the same pages and row versions.
  var isCountedAlike: Bool

  /// The work that an index saved a single-table query.
  struct IndexSavings: Equatable, Sendable {
    var index: String
    /// The table's size in pages, all of which a sequential scan would read.
    var pageCount: Int
    var versionCount: Int
  }

  init?(_ session: SQLSession) {
    guard let last = session.recorder.lastPlan else { return nil }
    let tree = last.tree(session)
    let reasons = PlanReasons(last, session).steps
    self.session = session.name
    rowCount = last.rowCount
    work = last.work
    pageCount = last.pageCount
    isMeasured = last.meter != nil
    isOnlyPlanned = last.isExplained && last.meter == nil
    steps = Array(reasons.prefix(Self.stepsShownMax))
    omittedCount = reasons.count - steps.count
    misestimate = Misestimate(tree, session)
    spared = Self.indexSavings(last, session)
    temporaryPageCount = tree.totalTemporaryPageCount
    if pageCount + 2 * temporaryPageCount >= LastPlan.costlyPageCountMin {
      shares = WorkShare.all(of: last, tree, session)
      if shares.count == 1, last.parts.isEmpty, misestimate == nil { shares = [] }
    }
    if last.step == session.recorder.last.step {
      repeatable = session.recorder.last.repeatableText(in: session.engine)
    }
    isCountedAlike = last.work.indexPages == 0 || !session.database.pageCountsMayDifferInCopies
    guard last.rowCount == 0, !last.isExplained else { return }
    if let finding = EmptyResult(last, session)?.finding {
      (emptiness, evidence) = (finding.cause, finding.evidence)
    } else if last.plan.statement.isQuery {
      emptiness = Self.emptiness(of: tree)
    }
    // The request monitor explains drivers' queries unasked, and a trace can take seconds.
    guard !session.isDriver, session.recorder.lastQuery.step == last.step,
      let trace = try? StepsViewModel.of(session),
      !trace.isOutdated, !trace.isVolatile
    else { return }
    emptyingClause = trace.emptyingStep?.emptiness
  }

  /// Nodes that read their whole input.
  private static let exhaustiveNodes: Set<String> = [
    "Project", "Filter", "Aggregate", "HashAggregate", "GroupAggregate", "Sort",
  ]

  /// The scan node of a single-table query that consumes the whole scan; nil for other statements.
  private static func onlyScan(_ last: LastPlan) -> PlanNode? {
    guard last.plan.statement.isQuery, last.plan.subplans.isEmpty, !last.isExplained else {
      return nil
    }
    var node = last.plan.node
    while node.inputs.count == 1, exhaustiveNodes.contains(node.detail.name) {
      node = node.inputs[0]
    }
    return node.detail.name.hasSuffix(" Scan") ? node : nil
  }

  private static func indexSavings(_ last: LastPlan, _ session: SQLSession) -> IndexSavings? {
    guard let node = onlyScan(last), node.detail.name != "Seq Scan", last.parts.isEmpty,
      let relation = node.detail.target?.relation.flatMap({ session.catalog.relation($0) }),
      let heap = session.database.heaps[relation.heap], last.work.versions < heap.versionCount,
      let index = node.detail.index?.name ?? node.inputs.first?.detail.index?.name
    else { return nil }
    return IndexSavings(index: index, pageCount: heap.blockCount, versionCount: heap.versionCount)
  }

  /// Describes the lowest node that returned no rows although its inputs did.
  private static func emptiness(of tree: PlanTree) -> String? {
    let found = emptyNodes(tree).filter { node in
      // A sort removes no rows: it returns none only if none were requested.
      guard let actual = node.actual, actual.loops > 0, node.name != "Sort" else { return false }
      return actual.exclusiveWork.filtered + actual.exclusiveWork.filteredPairs > 0
        || !node.children.isEmpty && node.children.allSatisfy { ($0.actual?.rows ?? 0) > 0 }
        || node.children.isEmpty
    }
    guard let node = found.last, let actual = node.actual else { return nil }
    // Under LIMIT 0 the node never ran, so its row count says nothing about the data.
    if node.mayStopEarly, actual.work.units == 0 { return nil }
    let condition = node.conditionText
    if node.name == "Limit" { return "LIMIT or OFFSET discarded every row" }
    if actual.exclusiveWork.sieved > 0, actual.exclusiveWork.filtered == 0 {
      return "no rows from '\(node.label())' have a match in the join"
    }
    if actual.exclusiveWork.filtered > 0 {
      let count = actual.exclusiveWork.filtered
      return "no rows were returned: the filter \(condition) in '\(node.label())' removed "
        + (count == 1 ? "the only remaining row" : "the remaining \(count) rows")
    }
    if node.joinKind != nil { return "no pair of rows in '\(node.label())' satisfies \(condition)" }
    return condition.isEmpty
      ? "'\(node.label())' returned no rows" : "'\(node.label())' found no rows for \(condition)"
  }

  /// The nodes that returned no rows and thereby left the result empty, from the root down.
  private static func emptyNodes(_ node: PlanTree) -> [PlanTree] {
    guard (node.actual?.rows ?? 0) == 0 else { return [] }
    let required = node.children.filter { child in
      switch (node.joinKind, child.relationship) {
      case ("Left"?, .inner), ("Anti"?, .inner), ("Right"?, .outer), (_, .subplan): false
      default: true
      }
    }
    return [node] + required.flatMap(emptyNodes)
  }

  func figure() -> Figure {
    var parts: [Figure] = []
    for step in steps {
      parts.append(.text("● \(step.label)"))
      parts += step.sentences.map { .text($0) }
    }
    if steps.isEmpty { parts.append(.text("The plan has no scan, join or sort to explain.")) }
    if omittedCount > 0 {
      parts.append(.text("… \(counted(omittedCount, "more node")): \\view sql.plan"))
    }
    if shares.count > 1 {
      let rows = shares.prefix(Self.stepsShownMax).map {
        FigureTable.Row([$0.label, "\($0.pageCount)"])
      }
      let table = FigureTable(
        [.init("part"), .init("pages", alignsRight: true)], rows: rows,
        omittedCount: shares.count - rows.count, omittedWhat: "smaller parts")
      parts.append(.table(table))
    }
    if let misestimate, !shares.isEmpty { parts.append(.text("● \(misestimate.sentence)")) }
    if !evidence.isEmpty { parts += (["● rows after each condition"] + evidence).map { .text($0) } }
    if let emptyingClause {
      parts += [.text("● clause by clause (\\view sql.steps)"), .text(emptyingClause)]
    }
    return .panel(
      Figure.Panel(
        title: "why", subject: "sql/\(session)",
        facts: isOnlyPlanned
          ? ["not run"] : [counted(rowCount, "row"), "\(counted(work.units, "unit")) of work"],
        body: .stack(parts), claim: claim))
  }

  var claim: Claim? {
    if isOnlyPlanned {
      return Claim(
        "EXPLAIN without ANALYZE planned the statement, but did not run it",
        .rule(source: "PostgreSQL 15, EXPLAIN"))
    }
    if let emptiness { return claim(emptiness, [], expectation("rowCount", 0)) }
    if let largest = shares.first { return claim(about: largest) }
    if let misestimate {
      return claim(misestimate.sentence, [], expectation("rowCount", rowCount))
    }
    guard let spared else { return pageClaim }
    let switches = ["indexscan = off", "indexonlyscan = off", "bitmapscan = off", "seqscan = on"]
    return claim(
      "without \(spared.index), the query would read "
        + (spared.versionCount == 1 ? "" : "all ")
        + "\(counted(spared.versionCount, "row version")) instead of \(work.versions)",
      switches.map { .run("SET enable_\($0)", in: session) },
      expectation("work.versions", spared.versionCount),
      expectation("pageCount", spared.pageCount))
  }

  private func claim(about share: WorkShare) -> Claim {
    let total = pageCount + 2 * temporaryPageCount
    let words =
      "\(share.label) accounts for "
      + (share.pageCount < total ? "\(share.pageCount) of the" : "all")
      + " \(counted(total, "page"))" + (share.cause.map { ": \($0)" } ?? "")
    // A copy's indexes lack dead entries, so they can lead to fewer pages.
    guard isCountedAlike else { return Claim(words, .observation) }
    return claim(words, [], expectation("work.versions", work.versions))
  }

  private var pageClaim: Claim {
    let written = work.written > 0 ? "wrote \(counted(work.written, "row")) and " : ""
    let isScan = work.indexPages == 0 && work.written == 0
    let pages = counted(pageCount, isScan ? "table page" : "page")
    let versions = counted(work.versions, "row version")
    let action: String =
      switch (pageCount, work.versions) {
      case (0, 0): "read no table pages"
      case (0, _): "examined \(versions)"
      case (_, 0): "read \(pages)"
      default: "read \(pages), examining \(versions)"
      }
    let words = "the statement \(written)\(action)"
    guard isCountedAlike else { return Claim(words, .observation) }
    let examined = expectation("work.versions", work.versions)
    // A copy's indexes lack dead entries, so they can lead to fewer pages.
    return isScan
      ? claim(words, [], expectation("pageCount", pageCount), examined) : claim(words, [], examined)
  }

  private func expectation(_ value: String, _ due: Int) -> Experiment.Step {
    Experiment.Step(.why(session: session, value: value), due: "\(due)")
  }

  /// A claim that is checked by running the statement again after some preparation.
  private func claim(
    _ words: String, _ preparation: [Experiment.Step], _ findings: Experiment.Step...
  ) -> Claim {
    guard let repeatable else { return Claim(words, .observation) }
    let steps = preparation + [.run(repeatable, in: session)]
    return Claim(words, .experiment(Experiment(start: .beforeLast, steps: steps + findings)))
  }
}
