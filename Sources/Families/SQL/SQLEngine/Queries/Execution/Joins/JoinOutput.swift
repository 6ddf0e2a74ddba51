import EngineAPI

/// Maps the columns of a join's two inputs to its output columns.
final class JoinShape {
  /// The columns of a joined row pair: those that the residual condition or the output needs.
  let pairs: [ColumnID]
  /// The indexes of a pair's columns in the left and right inputs.
  let leftIndexes: [Int]
  let rightIndexes: [Int]
  /// The output columns: a prefix of the left columns followed by a prefix of the right columns.
  let outputs: [ColumnID]
  /// The index of each output column within a pair, or within the left input for a semi or anti
  /// join.
  let outputIndexes: [Int]
  let isSemiOrAnti: Bool

  init(
    left: [ColumnID], right: [ColumnID], kept: Set<ColumnID>, tested: Set<ColumnID>,
    isSemiOrAnti: Bool
  ) {
    self.isSemiOrAnti = isSemiOrAnti
    func indexes(_ ids: [ColumnID]) -> [Int] {
      ids.indices.filter { kept.contains(ids[$0]) || tested.contains(ids[$0]) }
    }
    (leftIndexes, rightIndexes) = (indexes(left), indexes(right))
    pairs = leftIndexes.map { left[$0] } + rightIndexes.map { right[$0] }
    let candidates = isSemiOrAnti ? left : pairs
    outputIndexes = candidates.indices.filter { kept.contains(candidates[$0]) }
    outputs = candidates.filter(kept.contains)
  }

  /// Returns the input that an output column comes from, and its index in that input.
  func origin(ofOutput output: Int) -> (isLeft: Bool, position: Int) {
    let index = outputIndexes[output]
    if isSemiOrAnti { return (true, index) }
    return index < leftIndexes.count
      ? (true, leftIndexes[index]) : (false, rightIndexes[index - leftIndexes.count])
  }

  var outputsAllColumns: Bool { outputIndexes.count == pairs.count }

  /// The output row for a matching pair.
  func output(_ pair: [SQLValue]) -> [SQLValue] {
    outputsAllColumns ? pair : outputIndexes.map { pair[$0] }
  }

  /// The row that a left, semi or anti join outputs after a left row's pairs, if any.
  func lastOutput(_ left: [SQLValue], _ kind: JoinNode.Kind, hasMatch: Bool) -> [SQLValue]? {
    guard kind != .inner, hasMatch == (kind == .semi) else { return nil }
    return isSemiOrAnti ? outputIndexes.map { left[$0] } : output(pair(left) { _ in .null })
  }

  /// - Parameter right: the value of a column of the right input.
  func pair(_ left: [SQLValue], _ right: (Int) -> SQLValue) -> [SQLValue] {
    let leftCount = leftIndexes.count
    return pairs.indices.map {
      $0 < leftCount ? left[leftIndexes[$0]] : right(rightIndexes[$0 - leftCount])
    }
  }
}

/// Turns a join's candidate row pairs into output rows: applies the residual condition and tracks
/// unmatched rows.
struct JoinOutput {
  /// Limits on the number and total size of the row pairs tested at once.
  private static let pairCountMax = 65536
  private static let pairSizeBytesMax = 64 << 20

  /// The number of row pairs of `width` bytes to test at once.
  static func pairCountMax(ofBytes width: Int) -> Int {
    max(1, min(pairCountMax, pairSizeBytesMax / max(1, width)))
  }

  let kind: JoinNode.Kind
  let residual: (any Evaluator)?
  let shape: JoinShape
  let context: ExecutionContext

  var isSemiOrAnti: Bool { kind == .semi || kind == .anti }

  /// The candidate pairs and output rows collected so far for one left batch.
  struct Pairs {
    var lefts: [Int] = []
    /// Right-side row numbers, in a numbering chosen by the caller.
    var rights: [Int] = []
    var hasMatch: [Bool]
    var result: Batch?
    /// Left rows below this index are already in the result, matched or not.
    var completedCount = 0

    init(_ count: Int) { hasMatch = Array(repeating: false, count: count) }

    /// Removes and returns the accumulated output once it fills a batch.
    mutating func takeResult() -> Batch? {
      guard let found = result, found.count >= ColumnVector.batchRowCountMax else { return nil }
      result = nil
      return found
    }
  }

  /// Tests the pairs found so far and adds those that pass to the result.
  /// - Parameters:
  ///   - fetch: returns the columns of the given right rows.
  ///   - found: called with the right rows that matched.
  ///   - end: all pairs for left rows below this index are known. A left join then inserts the
  ///     unmatched rows at their positions, which preserves the order of its left input.
  func flush(
    _ batch: Batch, _ pairs: inout Pairs, completing end: Int? = nil,
    _ fetch: ([Int]) -> [ColumnVector], found: ([Int]) -> Void
  ) throws(EngineError) {
    guard !pairs.lefts.isEmpty else { return }
    context.work.pairs += pairs.lefts.count
    var joined: Batch?
    if residual != nil || !isSemiOrAnti { joined = pair(batch, pairs.lefts, fetch(pairs.rights)) }
    if let residual, let all = joined {
      let passing = try residual.trueRows(all, context)
      context.work.filteredPairs += all.count - passing.count
      if passing.count < all.count {
        joined = all.gathering(passing)
        pairs.lefts = passing.map { pairs.lefts[$0] }
        pairs.rights = passing.map { pairs.rights[$0] }
      }
    }
    if kind != .inner, kind != .right { for row in pairs.lefts { pairs.hasMatch[row] = true } }
    found(pairs.rights)
    defer {
      pairs.lefts.removeAll(keepingCapacity: true)
      pairs.rights.removeAll(keepingCapacity: true)
    }
    guard !isSemiOrAnti, var joined else { return }
    if !shape.outputsAllColumns {
      joined.columns = shape.outputIndexes.map { joined.columns[$0] }
    }
    if kind == .left, let end {
      let alone = (pairs.completedCount..<end).filter { !pairs.hasMatch[$0] }
      if !alone.isEmpty {
        joined.append(nullExtended(batch, alone))
        joined = joined.gathering(Self.mergeOrder(pairs.lefts, alone))
      }
      pairs.completedCount = end
    }
    if pairs.result == nil { pairs.result = joined } else { pairs.result?.append(joined) }
  }

  /// The positions in `first + second` that sort these two ascending lists.
  private static func mergeOrder(_ first: [Int], _ second: [Int]) -> [Int] {
    var order: [Int] = []
    order.reserveCapacity(first.count + second.count)
    var next = 0
    for (position, row) in second.enumerated() {
      while next < first.count, first[next] < row {
        order.append(next)
        next += 1
      }
      order.append(first.count + position)
    }
    return order + (next..<first.count)
  }

  /// Returns the given left rows with NULL in the right-side columns.
  private func nullExtended(_ batch: Batch, _ rows: [Int]) -> Batch {
    let nulls = shape.rightIndexes.map { _ in ColumnVector(nullCount: rows.count) }
    return pair(batch, rows, nulls).selectingColumns(shape.outputIndexes)
  }

  /// Combines left rows with their matching right rows, keeping only the needed columns.
  private func pair(_ batch: Batch, _ lefts: [Int], _ rights: [ColumnVector]) -> Batch {
    // If every left row has exactly one match, which is common, the left columns need no copying.
    let isSame = lefts.count == batch.count && lefts.indices.allSatisfy { lefts[$0] == $0 }
    let left = shape.leftIndexes.map {
      isSame ? batch.columns[$0] : batch.columns[$0].gathering(lefts)
    }
    return Batch(columns: left + rights, count: lefts.count)
  }

  /// Returns the given left rows as the output of a semi or anti join.
  func projectLeft(_ batch: Batch, _ rows: [Int]) -> Batch {
    let isWhole = rows.count == batch.count
    return Batch(
      columns: shape.outputIndexes.map {
        isWhole ? batch.columns[$0] : batch.columns[$0].gathering(rows)
      }, count: rows.count)
  }

  /// Returns the remaining output for `batch` once all its pairs have been tested.
  func finish(_ batch: Batch, _ pairs: Pairs) -> Batch {
    let hasPartner = pairs.hasMatch
    switch kind {
    case .semi: return projectLeft(batch, hasPartner.indices.filter { hasPartner[$0] })
    case .anti: return projectLeft(batch, hasPartner.indices.filter { !hasPartner[$0] })
    case .inner, .right:
      return pairs.result ?? .empty(columnCount: shape.outputs.count)
    case .left, .full:
      let alone = (pairs.completedCount..<batch.count).filter { !hasPartner[$0] }
      if alone.isEmpty, let result = pairs.result { return result }
      let extra = nullExtended(batch, alone)
      guard var result = pairs.result else { return extra }
      result.append(extra)
      return result
    }
  }
}
