import EngineAPI

/// The conditions on `ctid` that lead a scan straight to its rows.
///
/// **Source:** PostgreSQL 15, `tidpath.c`.
struct TuplePath {
  /// TIDs, or arrays of them; empty for a range.
  private(set) var values: [BoundExpression] = []
  private(set) var lowerBounds: [BoundExpression] = []
  private(set) var upperBounds: [BoundExpression] = []
  /// The positions of those conditions.
  private(set) var served: [Int] = []

  init?(_ table: ScannedTable, _ conditions: [BoundExpression]) {
    for (position, condition) in conditions.enumerated() {
      if let listed = Self.values(in: condition, table) {
        (values, served, lowerBounds, upperBounds) = (listed, [position], [], [])
        return
      }
      guard let test = Self.test(condition, table), test.symbol != "<>" else { continue }
      if test.symbol.hasPrefix(">") {
        lowerBounds.append(test.value)
      } else {
        upperBounds.append(test.value)
      }
      served.append(position)
    }
    if served.isEmpty { return nil }
  }

  private static func isTID(_ expression: BoundExpression, _ table: ScannedTable) -> Bool {
    guard case .column(let id, _) = expression else { return false }
    return id == table.column(of: TableScan.System.ctid)
  }

  private static func test(_ condition: BoundExpression, _ table: ScannedTable) -> KeyComparison? {
    KeyComparison(condition) { isTID($0, table) }.flatMap {
      table.isKnownAtStart($0.value) ? $0 : nil
    }
  }

  private static func values(in condition: BoundExpression, _ table: ScannedTable)
    -> [BoundExpression]?
  {
    switch condition {
    case .or(let arms):
      let lists = arms.compactMap { values(in: $0, table) }
      return lists.count == arms.count ? Array(lists.joined()) : nil
    case .and(let parts): return parts.compactMap { values(in: $0, table) }.first
    case .quantified(let list):
      let isLookup = !list.isAll && list.call.name == "=" && list.call.routineID == nil
      return isLookup && isTID(list.left, table) && table.isKnownAtStart(list.array)
        ? [list.array] : nil
    default: return test(condition, table).flatMap { $0.symbol == "=" ? [$0.value] : nil }
    }
  }

  func rowCount(_ size: TableSize, _ planner: Planner) -> Double {
    guard values.isEmpty else {
      let counts: [Int] = values.map { $0.type.id == .tid ? 1 : planner.length(of: $0) ?? 10 }
      return Double(max(1, counts.reduce(0, +)))
    }
    func pages(_ bounds: [BoundExpression]) -> [Double] {
      bounds.compactMap(planner.knownValue).filter { !$0.isNull }.map {
        Double($0.integer >> TupleID.offsetBitCount)
      }
    }
    let (lower, upper) = (pages(lowerBounds), pages(upperBounds))
    guard lower.count + upper.count == served.count else { return max(1, size.rows / 3) }
    let count: Double = min(upper.min() ?? size.pages, size.pages) - (lower.max() ?? 0)
    return max(1, size.rows * count / size.pages)
  }
}

extension AccessPathSearch {
  func tuplePath() -> AccessPath? {
    guard neededColumns.contains(TableScan.System.ctid), let path = TuplePath(table, conditions),
      planner.session.setting("enable_tidscan") != "off"
    else { return nil }
    let (settings, found) = (planner.settings, path.rowCount(size, planner))
    let pages: Double = (size.pages * found / max(size.rows, 1)).rounded(.up)
    let reads: Double =
      path.values.isEmpty
      ? settings.randomPage + (pages - 1) * settings.sequentialPage : found * settings.randomPage
    return AccessPath(
      method: .tuples(path), startupCost: 0, totalCost: reads + found * settings.row)
  }
}

extension Planner {
  func tupleScan(_ path: TuplePath, _ reading: TableReading) throws(EngineError) -> PlanNode {
    let compiler = ExpressionCompiler([], self)
    let source = TupleSource(
      values: try compiler.compile(path.values),
      lowerBounds: try compiler.compile(path.lowerBounds),
      upperBounds: try compiler.compile(path.upperBounds))
    return try candidateScan(
      path.values.isEmpty ? "Tid Range Scan" : "Tid Scan", source, serving: path.served, reading,
      isSmall: !path.values.isEmpty)
  }

  func candidateScan(
    _ name: String, _ source: any CandidateSource, serving served: [Int], _ reading: TableReading,
    isSmall: Bool
  ) throws(EngineError) -> PlanNode {
    let conditions = reading.conditions
    let scan = CandidateScan(
      source: source, reading: reading, filter: try RowFilter(reading, conditions, self),
      canPush: isSmall)
    let node = PlanNode(name, reading.columns, scanned: reading.relationID, running: scan)
    node.detail.indexConditions = served.map { conditions[$0] }
    node.detail.filter = conditions.indices.filter { !served.contains($0) }.map { conditions[$0] }
    return node
  }
}
