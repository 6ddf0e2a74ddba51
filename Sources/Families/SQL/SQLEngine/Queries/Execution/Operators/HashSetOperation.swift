import EngineAPI

/// INTERSECT and EXCEPT: returns the left rows that do, or do not, occur in the right input.
struct HashSetOperation: PlanOperator {
  /// An input and the indexes of the columns to compare.
  typealias Side = (node: PlanNode, positions: [Int])

  let left: Side
  let right: Side
  let types: [TypeID]
  /// True for EXCEPT, false for INTERSECT.
  let isExcept: Bool
  /// True for the ALL variants, in which each right row matches only one equal left row.
  let isAll: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let lefts = try left.node.collect(context).selectingColumns(left.positions)
    let rights = try right.node.collect(context).selectingColumns(right.positions)
    return .over(lefts.gathering(try outputRows(lefts, rights, context.budget)))
  }

  /// Returns the indexes of the left rows to output.
  private func outputRows(_ lefts: Batch, _ rights: Batch, _ budget: StatementBudget)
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
        if hasPartner != isExcept { kept.append(row) }
      } else if (number < rightCount) != isExcept, !isSeen[number] {
        isSeen[number] = true
        kept.append(row)
      }
    }
    return kept
  }
}
