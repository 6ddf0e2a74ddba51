import EngineAPI

/// How a query ran, step by step.
struct PlanSnapshot: Snapshot {
  var lines: [PlanLine]
  var query: String

  private static let scans = ["AllNodesScan", "NodeByLabelScan"]

  var claim: Claim? {
    let scan = lines.first { Self.scans.contains($0.operation) }
    guard let scan, lines.contains(where: { $0.operation == "Filter" }) else { return nil }
    return Claim(
      "\(scan.operation) \(scan.details) looks at every node that it may be; an index on what is "
        + "compared would not", .rule(source: "Neo4j, Cypher Manual, Execution plans"))
  }

  /// With what was counted.
  func with(_ work: [StepWork]) -> PlanSnapshot {
    var plan = self
    for index in plan.lines.indices {
      plan.lines[index].work = index < work.count ? work[index] : StepWork()
    }
    return plan
  }

  func figure() -> Figure {
    let isProfiled = lines.contains { $0.work != nil }
    let rows = lines.map { line in
      let work = line.work ?? StepWork()
      return FigureTable.Row(
        [
          String(repeating: "  ", count: line.depth) + line.operation, line.details,
          "\(Int(min(1e15, max(0, line.estimatedRows)).rounded()))",
        ] + (isProfiled ? ["\(work.rowCount)", "\(work.hitCount)"] : []))
    }
    let counts: [FigureTable.Heading] =
      isProfiled ? [.init("rows", alignsRight: true), .init("db hits", alignsRight: true)] : []
    return .panel(
      Figure.Panel(
        title: "plan", subject: query,
        body: .table(
          FigureTable(
            [.init("step"), .init("on"), .init("rows expected", alignsRight: true)] + counts,
            rows: rows)),
        claim: claim))
  }
}
