import EngineAPI

/// Splits a node's batches into single rows, for EXPLAIN ANALYZE below a LIMIT. A scan still
/// filters whole batches, but a removed row counts only once the output has moved past it.
final class MeteredRows {
  private unowned let context: ExecutionContext
  private let isScan: Bool
  /// For each row that has passed the filter and has not been returned: the rows removed before it.
  private var gaps: ArraySlice<Int> = []
  /// The rows removed after the last one that passed.
  private var tail = 0

  init(_ context: ExecutionContext, isScan: Bool) {
    (self.context, self.isScan) = (context, isScan)
  }

  /// Takes back the rows that a filter has just counted as removed.
  /// - Parameter passing: the indexes of the other rows; nil for all `count` of them.
  func postponeRemovals(besides passing: [Int]?, of count: Int) {
    let passing = passing ?? Array(0..<count)
    context.work.filtered -= count - passing.count
    var next = 0
    for row in passing {
      gaps.append(tail + row - next)
      (tail, next) = (0, row + 1)
    }
    tail += count - next
  }

  func stream(of batches: BatchStream) -> BatchStream {
    var (batch, row, fetchCount) = (Batch.empty(columnCount: 0), 0, 0)
    return BatchStream { [self, context] () throws(EngineError) in
      while row == batch.count {
        let earlier = context.work.heapFetches
        guard let next = try batches.next() else {
          context.work.filtered += gaps.reduce(tail, +)
          (gaps, tail) = ([], 0)
          return nil
        }
        (batch, row) = (next, 0)
        fetchCount = isScan && next.count > 0 ? context.work.heapFetches - earlier : 0
        context.work.heapFetches -= fetchCount
      }
      // The heap fetches of an index-only scan are spread over its batch.
      let share = fetchCount / (batch.count - row)
      fetchCount -= share
      context.work.heapFetches += share
      context.work.filtered += gaps.popFirst() ?? 0
      row += 1
      return batch.slice(row - 1..<row)
    }
  }
}
