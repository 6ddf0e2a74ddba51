import EngineAPI
import SQLSyntax

/// Checks to run before building a potentially large value: PostgreSQL's size limits, then
/// available memory. Several copies of a value exist while it is built and passed on.
enum LargeValues {
  /// PostgreSQL's maximum allocation size, minus the 4-byte varlena header.
  static let sizeBytesMax = 0x3FFF_FFFF - 4
  /// Values up to this size skip the checks.
  private static let smallSizeBytes = 1 << 16
  private static let copyCount = 4

  /// - Throws: XX000 above PostgreSQL's limit, 53200 if memory is exhausted, or 57014 if the
  ///   statement is canceled.
  static func check(_ sizeBytes: Int, _ budget: StatementBudget) throws(EngineError) {
    guard sizeBytes > smallSizeBytes else { return }
    guard sizeBytes <= sizeBytesMax else {
      throw .sql(.internalError, "invalid memory alloc request size \(sizeBytes + 4)")
    }
    try budget.check(taking: copyCount * sizeBytes)
  }

  /// Checks a size that was requested through a function argument.
  /// - Throws: 54000 above PostgreSQL's limit, 53200 if memory is exhausted, or 57014 if the
  ///   statement is canceled.
  static func check(requested sizeBytes: Int, _ budget: StatementBudget) throws(EngineError) {
    guard sizeBytes <= sizeBytesMax else {
      throw .sql(.programLimitExceeded, "requested length too large")
    }
    try check(sizeBytes, budget)
  }

  static func check(elementCount: Int, _ budget: StatementBudget) throws(EngineError) {
    let sizeBytes = elementCount * MemoryLayout<SQLValue>.stride
    if sizeBytes > smallSizeBytes { try budget.check(taking: 2 * sizeBytes) }
  }

  /// Checks a function's result before it is copied into a column.
  @inline(__always)
  static func check(_ result: SQLValue, _ budget: StatementBudget) throws(EngineError) {
    switch result {
    case .text(let text): if text.count > smallSizeBytes { try check(text.count, budget) }
    case .array(let array):
      try check(elementCount: array.elements.count, budget)
      switch array.elements.first {
      case .int, .double, .bool, nil: break
      default: try ExpandedSize(checking: result, budget)
      }
    case .record, .jsonb(.array), .jsonb(.object): try ExpandedSize(checking: result, budget)
    default: break
    }
  }

  /// Joins `parts` with a separator, after checking the size of the result.
  static func joined(_ parts: [[UInt8]], by separator: [UInt8], _ budget: StatementBudget)
    throws(EngineError) -> [UInt8]
  {
    try check(parts.reduce(-separator.count) { $0 + $1.count + separator.count }, budget)
    return Array(parts.joined(separator: separator))
  }

  /// The number of elements of an array with these dimensions; `Int.max` if that overflows.
  static func elementCount(_ dimensions: [Int]) -> Int {
    dimensions.reduce(1) { total, count in
      let (product, overflows) = total.multipliedReportingOverflow(by: max(0, count))
      return overflows ? .max : product
    }
  }
}
