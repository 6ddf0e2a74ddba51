import EngineAPI

/// Stops a reader at a row that no engine could store, or that does not fit in memory. A small
/// compressed file can hold a line of any length.
struct RowLimit {
  /// Also the limit of a cell, a JSON string or an XML tag.
  static let sizeBytesMax = 256 << 20
  /// One JSON value can hold all rows of a file.
  static let jsonValueSizeBytesMax = 1 << 30
  static let cellCountMax = 1 << 20
  private static let uncheckedSizeBytes = 256 << 10
  /// The reader's buffer doubles, and the row is copied into a record and a batch.
  private static let copyCount = 6

  let budget: StatementBudget

  /// Checks a row, or the part of it that has been read.
  /// - Parameter line: nil if it is unknown.
  func check(_ sizeBytes: Int, line: Int? = nil, sizeBytesMax: Int = sizeBytesMax)
    throws(EngineError)
  {
    guard sizeBytes > Self.uncheckedSizeBytes else { return }
    guard sizeBytes < sizeBytesMax else {
      let problem = "a row or value is longer than \(sizeBytesMax >> 20) MiB"
      throw line.map { .file(line: $0, problem) } ?? .file(problem)
    }
    try budget.checkLimits(taking: Self.copyCount * sizeBytes)
  }
}
