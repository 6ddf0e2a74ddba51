import EngineAPI

/// INTERSECT and EXCEPT: rows of the left side that the right side has, or has not.
struct HashSetOperation: PlanOperator {
  /// One side, and where the columns are that are compared.
  typealias Side = (node: PlanNode, places: [Int])

  let left: Side
  let right: Side
  let types: [TypeID]
  /// EXCEPT.
  let isExcluding: Bool
  /// As many rows on the right side stand for as many on the left, and not for all of them.
  let isAll: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let lefts = try Self.rows(of: left, context)
    let rights = try Self.rows(of: right, context)
    return .over(lefts.gathering(try kept(lefts, rights, context.budget)))
  }

  private static func rows(of side: Side, _ context: ExecutionContext) throws(EngineError) -> Batch
  {
    try side.node.open(context).collect(columnCount: side.node.outputs.count, context.budget)
      .choosing(side.places)
  }

  /// The places of the rows of the left side that are put out.
  private func kept(_ lefts: Batch, _ rights: Batch, _ budget: StatementBudget)
    throws(EngineError) -> [Int]
  {
    var table = KeyTable(types: types)
    let numbers = try table.insert(rights.columns, count: rights.count, budget)
    var counts = [Int](repeating: 0, count: table.count)
    for number in numbers { counts[number] += 1 }
    counts += Array(repeating: 0, count: lefts.count)
    let rightCount = table.count
    var kept: [Int] = []
    var isSeen = [Bool](repeating: false, count: rightCount + lefts.count)
    let leftNumbers = try table.insert(lefts.columns, count: lefts.count, budget)
    for (row, number) in leftNumbers.enumerated() {
      if isAll {
        let hasPartner = counts[number] > 0
        if hasPartner { counts[number] -= 1 }
        if hasPartner != isExcluding { kept.append(row) }
      } else if (number < rightCount) != isExcluding, !isSeen[number] {
        isSeen[number] = true
        kept.append(row)
      }
    }
    return kept
  }
}
