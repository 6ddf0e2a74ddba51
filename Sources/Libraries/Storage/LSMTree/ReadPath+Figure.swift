import EngineAPI

extension ReadPath: ViewModel {
  /// The read path on one line: `mem ✗ → #18 bloom ✗ → #17 bloom ✓ 1 block … not there (false
  /// positive)`.
  public var summary: String {
    "\(ByteText.key(key))  " + steps.map(Self.summary).joined(separator: " → ") + "  \(verdict)"
  }

  private static func summary(_ step: Step) -> String {
    switch step {
    case .memtable(let isFound): return "mem \(isFound ? "✓" : "✗")"
    case .flushing(let isFound): return "flushing \(isFound ? "✓" : "✗")"
    case .table(let number, let level, let outcome):
      return "L\(level)#\(number) \(summary(outcome))"
    }
  }

  private static func summary(_ outcome: Outcome) -> String {
    switch outcome {
    case .bloomNegative: "bloom ✗"
    case .skippedByTime: "skipped: too old"
    case .read(let isFound, let fromCache, let fromDisk):
      counted(fromCache + fromDisk, "block")
        + (fromDisk == 0 ? " (cached)" : "") + (isFound ? " ✓" : " not found (false positive)")
    }
  }

  private var verdict: String {
    switch result {
    case .notThere: "not found"
    case .found: "found"
    case .deleted: "deleted ✝"
    case .covered: "range tombstone ✝"
    }
  }

  public func figure() -> Figure {
    let rows = steps.map { step in
      switch step {
      case .memtable(let isFound): row("memtable", "", isFound ? "found" : "not found", isFound)
      case .flushing(let isFound):
        row("memtable being flushed", "", isFound ? "found" : "not found", isFound)
      case .table(let number, let level, let outcome):
        row("table \(number)", "\(level)", Self.summary(outcome), Self.isFound(outcome))
      }
    }
    return .panel(
      Figure.Panel(
        title: "readpath", subject: ByteText.key(key),
        facts: ["\(diskBlockCount) from disk", "\(cachedBlockCount) cached"],
        body: .table(
          FigureTable(
            [.init("source"), .init("level", alignsRight: true), .init("result")], rows: rows)),
        claim: claim))
  }

  private func row(
    _ name: String, _ level: String, _ outcomeText: String, _ isFound: Bool
  ) -> FigureTable.Row {
    FigureTable.Row([name, level, outcomeText], role: isFound ? .good : .plain)
  }

  private static func isFound(_ outcome: Outcome) -> Bool {
    if case .read(true, _, _) = outcome { true } else { false }
  }

  /// Only an observation, because a repeated lookup may find the blocks in the cache.
  public var claim: Claim? {
    let blocks = diskBlockCount + cachedBlockCount
    let cost = "this lookup read \(counted(blocks, "block"))"
    let saved = steps.count { if case .table(_, _, .bloomNegative) = $0 { true } else { false } }
    let filters = saved == 0 ? "" : "; Bloom filters skipped \(counted(saved, "SSTable"))"
    return Claim("\(cost)\(filters); result: \(verdict)", .observation)
  }
}
