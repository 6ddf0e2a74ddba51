import EngineAPI

/// The memo: one page.
extension Decision {
  public var claim: Claim? {
    guard let best = sides.first, best.objection == nil else {
      return Claim("none of them does all of it: something has to give way", .observation)
    }
    return Claim("take \(best.family): \(best.remark)", .observation)
  }

  public func figure() -> Figure {
    var remarks = sides.filter { $0.objection == nil }.map {
      Figure.text("\($0.family): \($0.remark).")
    }
    if needs.isSpread, needs.reads == .latest {
      remarks.append(
        .text("So that none is old, the leader answers all reads; in cql R=2 and W=2 meet."))
    }
    return .panel(
      Figure.Panel(
        title: "decide", subject: workload, facts: ["seed \(needs.seed)"],
        body: .stack(
          [.text("\(summary). \(asked)"), .text(""), .table(table), .text("")] + remarks + [
            .text("Once more: \(command)")
          ]), claim: claim))
  }

  private var asked: String {
    (needs.losesNothing ? "Nothing may be lost. " : "A second may be lost. ")
      + (needs.isSpread ? "It needs many machines." : "One machine is enough.")
      + (needs.reads == .latest ? " A read must know the last write." : "")
  }

  private var table: FigureTable {
    let hasReads = sides.contains { $0.oldReadCount != nil }
    let rows = sides.map { side in
      var cells = [
        side.family, "\(side.bytesPerRecord)", "\(side.lostCount) of \(Self.recordCount)",
      ]
      if hasReads {
        cells.append(side.oldReadCount.map { "\($0) of \(Self.replicaReadCount)" } ?? "")
      }
      return FigureTable.Row(
        cells + [side.isSpread ? "many" : "one", side.objection ?? "fits"],
        role: side.objection == nil ? .good : .dim)
    }
    let titles =
      ["bytes a record"] + (hasReads ? ["lost", "old elsewhere"] : ["lost by a power cut"])
    return FigureTable(
      [.init("")] + titles.map { .init($0, alignsRight: true) } + [.init("machines"), .init("")],
      rows: rows)
  }
}
