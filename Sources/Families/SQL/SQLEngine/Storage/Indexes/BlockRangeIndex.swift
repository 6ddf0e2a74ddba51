import EngineAPI

/// A block range index (BRIN). It stores the lowest and highest value of each range of heap blocks,
/// so a scan can skip the ranges that cannot contain a match.
///
///     blocks    0–127       128–255      256–383
///     summary   1 … 28928   28929 … 57856   57857 … 86784
///
/// Invariants:
/// 1. The summary of a range includes the values of all row versions in it.
/// 2. A summary only widens. Neither DELETE nor VACUUM narrows it; rebuilding the index does.
///
/// Tests check 1 with ``covers(_:version:in:)``.
///
/// **Source:** PostgreSQL 15, manual, "BRIN Indexes". **Differs:** a new range is summarized as its
/// rows arrive, not by the next VACUUM, and every operator class keeps a minimum and a maximum.
final class BlockRangeIndex: LossyIndex {
  /// The values of one column in one block range.
  struct Summary {
    /// Both bounds are NULL while the range has no other value.
    var lowest = SQLValue.null
    var highest = SQLValue.null
    var hasNulls = false
  }

  let pagesPerRange: Int
  /// The summaries of each range, one for each indexed column.
  private(set) var ranges: [[Summary]] = []
  /// The ranges that the most recent search could not skip, for `\view sql.brin`.
  private(set) var lastMatches: [Int]?
  private let types: [TypeID]
  private let classNames: [String?]

  init(types: [TypeID], classNames: [String?], pagesPerRange: Int) {
    self.types = types
    self.classNames = classNames
    self.pagesPerRange = pagesPerRange
  }

  func copy() -> any LossyIndex {
    let copy = BlockRangeIndex(types: types, classNames: classNames, pagesPerRange: pagesPerRange)
    (copy.ranges, copy.lastMatches) = (ranges, lastMatches)
    return copy
  }

  /// The heap blocks of a range that exist.
  func blocks(ofRange number: Int, in heap: Heap) -> Range<Int> {
    (number * pagesPerRange..<(number + 1) * pagesPerRange).clamped(to: 0..<heap.blockCount)
  }

  func insert(_ values: [SQLValue], version: Int, in heap: Heap) {
    let number = heap.block(ofVersion: version) / pagesPerRange
    while ranges.count <= number { ranges.append(types.map { _ in Summary() }) }
    for (position, value) in values.enumerated() {
      ranges[number][position].add(value, as: types[position])
    }
  }

  func remove(version: Int) {}

  func removeEntries(where isDead: (_ version: Int) -> Bool) {}

  func covers(_ values: [SQLValue], version: Int, in heap: Heap) -> Bool {
    let number = heap.block(ofVersion: version) / pagesPerRange
    return number < ranges.count
      && values.enumerated().allSatisfy { position, value in
        let symbol = value.isNull ? LossyCondition.isNull : "="
        return ranges[number][position].mayMatch(symbol, value, as: types[position])
      }
  }

  func supports(_ symbol: String, _ operand: SQLType?, atKey position: Int) -> Bool {
    guard operand != nil else { return true }
    let name = classNames[position] ?? ""
    if name.hasSuffix("_inclusion_ops") { return false }
    return symbol == "=" || symbol == LossyCondition.equalsAny
      || ["<", "<=", ">", ">="].contains(symbol) && !name.hasSuffix("_bloom_ops")
  }

  /// The ranges whose summaries do not rule out the conditions.
  func matchingRanges(_ conditions: [LossyCondition]) -> [Int] {
    ranges.indices.filter { number in
      conditions.allSatisfy {
        ranges[number][$0.keyPosition].mayMatch($0.symbol, $0.value, as: types[$0.keyPosition])
      }
    }
  }

  func candidates(for conditions: [LossyCondition], in heap: Heap, _ session: any StorageContext)
    throws(EngineError) -> [Int]
  {
    let matches = matchingRanges(conditions)
    lastMatches = matches
    var isMatch = [Bool](repeating: false, count: (matches.max() ?? -1) + 1)
    for number in matches { isMatch[number] = true }
    try session.evaluation.budget.check()
    var found = heap.layout.locations.versions { block in
      block / pagesPerRange < isMatch.count && isMatch[block / pagesPerRange]
    }
    found.removeAll { heap.version($0).isRemoved }
    return found
  }
}

extension BlockRangeIndex.Summary {
  fileprivate mutating func add(_ value: SQLValue, as type: TypeID) {
    guard !value.isNull else {
      hasNulls = true
      return
    }
    if lowest.isNull || ValueOrder.compare(value, lowest, as: type) < 0 { lowest = value }
    if highest.isNull || ValueOrder.compare(value, highest, as: type) > 0 { highest = value }
  }

  fileprivate func mayMatch(_ symbol: String, _ value: SQLValue, as type: TypeID) -> Bool {
    if symbol == LossyCondition.isNull { return hasNulls }
    if symbol == LossyCondition.isNotNull { return !lowest.isNull }
    guard !lowest.isNull, !value.isNull else { return false }
    if symbol == LossyCondition.equalsAny {
      return value.array.elements.contains { mayMatch("=", $0, as: type) }
    }
    let low = ValueOrder.compare(lowest, value, as: type)
    let high = ValueOrder.compare(highest, value, as: type)
    return switch symbol {
    case "<": low < 0
    case "<=": low <= 0
    case ">": high > 0
    case ">=": high >= 0
    default: low <= 0 && high >= 0
    }
  }
}
