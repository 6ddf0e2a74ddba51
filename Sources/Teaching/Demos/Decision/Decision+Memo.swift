import EngineAPI

/// The report: the ranking, the advice, and the measurements.
extension Decision {
  var recommended: Assessment? { sides.first { $0.objection == nil } }

  public var claim: Claim? {
    guard let best = recommended else {
      return Claim("no database meets all the requirements; relax one of them", .observation)
    }
    let family = best.family.isEmpty ? "not in Loupe" : best.design
    let others = best.companions.isEmpty ? "" : ", combined as described above"
    let advice = "\(best.system) (\(family)) is recommended\(others)"
    return Claim(best.fit == .poor ? "no system fits well, but \(advice)" : advice, .observation)
  }

  public func figure() -> Figure {
    let blank = Figure.text("")
    let settings = needs.losesNothing ? "with every write synced" : "with their default settings"
    let estimate: Figure =
      needs.estimate.map { .notes($0.notes) }
      ?? .text("For a capacity estimate, add write_rate=N, read_rate=N and data=SIZE.")
    let parts: [Figure] = [
      .text("Workload: \(summary). Its dominant cost is \(dominantCost)."),
      .text("Requirements: \(requirements.joined(separator: "; "))."), blank, estimate, blank,
      .text("Loupe's ranking, from documented properties of the real systems:"),
      .table(rankingTable), blank,
      .text("Measured on Loupe's engines, \(settings):"), .table(measurementTable),
      .text("These tests include no failover, and the sizes do not affect the ranking."),
    ]
    let notes = sides.compactMap(\.measurementNote).map { Figure.text($0) } + [blank]
    let closing = (advice + ["To repeat this run: \(command)"]).map { Figure.text($0) }
    return .panel(
      Figure.Panel(
        title: "decide", subject: workload, facts: ["seed \(needs.seed)"],
        body: .stack(parts + notes + closing), claim: claim))
  }

  private var requirements: [String] {
    let machines = needs.isSpread ? "several machines" : "one machine for all writes"
    return [
      needs.writesOffline ? "every site accepts writes" : machines,
      needs.fitsInMemory ? "the data fits in memory" : "more data than memory",
      needs.hasAdHocQueries ? "ad hoc queries" : "queries known in advance",
      needs.losesNothing ? "no acknowledged write may be lost" : "recent writes may be lost",
    ] + (needs.reads == .latest ? ["reads see the latest write"] : [])
  }

  private var advice: [String] {
    guard let best = recommended else { return [] }
    var lines = ["Reason for \(best.system): \(best.reason).", "Caveat: \(best.remark)."]
    if !best.conditions.isEmpty {
      lines.append("To meet your requirements: \(best.conditions.joined(separator: "; ")).")
    }
    lines += best.companions.map { "Combine it with \($0)." }
    if best.topology != nil { lines.append("To try this design: \\topology \(best.design)") }
    let uses = Guide.uses.filter { $0.decision.first == workload }
    if let use = uses.first, !uses.contains(where: { $0.family == best.family }),
      let other = sides.first(where: { $0.family == use.family })
    {
      lines.append(
        "\\guide suggests \(other.system) for \(use.need), but not with these requirements: "
          + "\(other.objection ?? other.reason).")
    }
    return lines
  }

  private var rankingTable: FigureTable {
    let rows = sides.map { side in
      FigureTable.Row(
        [
          side.system, side.objection == nil ? side.fit.rawValue : "excluded",
          side.objection ?? side.reason,
        ], role: side == recommended ? .good : side.objection == nil ? .plain : .dim)
    }
    return FigureTable([.init("system"), .init("fit"), .init("why")], rows: rows)
  }

  private var measurementTable: FigureTable {
    let hasReads = sides.contains { $0.oldReadCount != nil }
    let rows = sides.compactMap { side -> FigureTable.Row? in
      guard let bytes = side.bytesPerRecord, let lostCount = side.lostCount else { return nil }
      return FigureTable.Row(
        [side.design, "\(bytes)", "\(lostCount) of \(Self.recordCount)"]
          + (side.oldReadCount.map { ["\($0) of \(Self.replicaReadCount)"] } ?? []))
    }
    let titles = ["bytes per record", "lost on power failure"] + (hasReads ? ["stale reads"] : [])
    return FigureTable(
      [.init("family")] + titles.map { .init($0, alignsRight: true) }, rows: rows)
  }
}
