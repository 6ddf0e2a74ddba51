import EngineAPI

/// What is asked before a value is made that may be large: PostgreSQL's limits, then whether there
/// is the memory. While it is made and handed on, a value is there several times.
enum LargeValues {
  /// PostgreSQL's limit of an allocation, without the head that a value has there.
  static let sizeBytesMax = 0x3FFF_FFFF - 4
  /// Below this nobody is asked.
  private static let smallSizeBytes = 1 << 16
  private static let copyCount = 4

  /// - Throws: XX000 beyond PostgreSQL's limit, 53200, 57014.
  static func check(_ sizeBytes: Int, _ budget: StatementBudget) throws(EngineError) {
    guard sizeBytes > smallSizeBytes else { return }
    guard sizeBytes <= sizeBytesMax else {
      throw .sql("XX000", "invalid memory alloc request size \(sizeBytes + 4)")
    }
    try budget.check(taking: copyCount * sizeBytes)
  }

  /// For a size that a call names.
  /// - Throws: 54000 beyond PostgreSQL's limit, 53200, 57014.
  static func check(requested sizeBytes: Int, _ budget: StatementBudget) throws(EngineError) {
    guard sizeBytes <= sizeBytesMax else { throw .sql("54000", "requested length too large") }
    try check(sizeBytes, budget)
  }

  static func check(elementCount: Int, _ budget: StatementBudget) throws(EngineError) {
    let sizeBytes = elementCount * MemoryLayout<SQLValue>.stride
    if sizeBytes > smallSizeBytes { try budget.check(taking: 2 * sizeBytes) }
  }

  /// After a call, before its result is copied into a column.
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

  /// Joins parts, if the result may be as large.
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
