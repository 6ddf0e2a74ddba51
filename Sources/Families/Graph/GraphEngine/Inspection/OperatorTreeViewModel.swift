import EngineAPI

/// `\view cypher.plan`: the operator tree of the last query. As in Neo4j, the root is at the top,
/// an operator's input is directly below it, and its subplan is indented.
///
///     ● ProduceResults
///     ● Optional
///     ├─● Expand(All)
///     ● NodeByLabelScan
struct OperatorTreeViewModel: ViewModel {
  struct Operator: Equatable, Sendable {
    var name: String
    var details = ""
    var depth = 0
    /// Whether this is the top operator of a subplan.
    var startsSubplan = false
    /// The planner's estimate.
    var estimatedRows: Int
    /// How far the scan got; nil for other operators, and if the query has not run.
    var scan: ScanProgress?
  }

  /// Nil before the first query.
  var query: String?
  var hasRun = false
  /// From the root down.
  var operators: [Operator] = []
  var conclusion: String?

  init(_ last: (plan: PlanViewModel, branches: [PlanBranch])?) {
    guard let (plan, branches) = last else { return }
    (query, hasRun) = (plan.query, plan.scans != nil)
    add(plan.lines.indices, of: plan, branches[...], depth: 0)
    conclusion = plan.claim?.words
  }

  /// Adds the operators of some plan lines, which are in execution order, from the last one back.
  private mutating func add(
    _ lines: Range<Int>, of plan: PlanViewModel, _ branches: ArraySlice<PlanBranch>, depth: Int
  ) {
    var (end, branches, start) = (lines.upperBound, branches, operators.count)
    while end > lines.lowerBound {
      while let last = branches.last, last.lines.upperBound > end { branches.removeLast() }
      guard let branch = branches.last, branch.lines.upperBound == end else {
        end -= 1
        operators.append(Self.makeOperator(at: end, of: plan, depth: depth))
        continue
      }
      branches.removeLast()
      operators.append(Self.makeOperator(at: branch.operatorLine, of: plan, depth: depth))
      for subplan in branch.subplans { add(subplan, of: plan, branches, depth: depth + 1) }
      end = branch.lines.lowerBound
    }
    if depth > 0, start < operators.count { operators[start].startsSubplan = true }
  }

  private static func makeOperator(at index: Int, of plan: PlanViewModel, depth: Int) -> Operator {
    let line = plan.lines[index]
    return Operator(
      name: line.operation, details: line.details, depth: depth,
      estimatedRows: Int(min(1e15, max(0, line.estimatedRows)).rounded()),
      scan: plan.scans?.first { $0.slot == line.scanSlot })
  }

  var claim: Claim? {
    if let conclusion { return Claim(conclusion, .observation) }
    guard query != nil else { return nil }
    return Claim(
      "rows flow from the bottom up; an indented subplan runs once for each input row",
      .rule(source: "Neo4j, Cypher Manual, Execution plans"))
  }

  func figure() -> Figure {
    guard let query else {
      let example = "MATCH (a)-->(b) RETURN a, b LIMIT 5;"
      return .panel(
        Figure.Panel(
          title: "plan", subject: "cypher",
          body: .stack([
            .text("No query has run yet."),
            .notes([FigureNote("try", FigureText(example, .accent))]),
          ]), claim: nil, keys: [.init("m", "match", example, isDraft: true)]))
    }
    let rows = operators.map { step in
      let trunks = String(repeating: "│ ", count: step.depth - (step.startsSubplan ? 1 : 0))
      return FigureTable.Row(styled: [
        "\(trunks + (step.startsSubplan ? "├─●" : "●"), .dim) \(step.name, .accent)",
        FigureText(step.details), FigureText("\(step.estimatedRows)"),
        FigureText(step.scan.map { "\($0.readCount) of \($0.nodeCount)" } ?? ""),
      ])
    }
    let table = FigureTable(
      [
        .init("operator"), .init("details"),
        .init(
          "est. rows", alignsRight: true, isOptional: true,
          meaning: "the number of rows that the planner expected"),
        .init(
          "scanned", alignsRight: true, isOptional: true,
          meaning: "the nodes that the scan read, out of those that it could have read"),
      ], rows: rows)
    let note = "Loupe has its own planner, so Neo4j may choose other operators."
    return .panel(
      Figure.Panel(
        title: "plan", subject: "cypher",
        facts: [counted(operators.count, "operator")] + (hasRun ? [] : ["not run"]),
        body: .stack([
          .text(query), .table(table), .notes([FigureNote("note", FigureText(note, .dim))]),
        ]), claim: claim))
  }
}
