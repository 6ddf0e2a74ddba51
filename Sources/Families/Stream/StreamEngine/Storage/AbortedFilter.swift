/// Identifies the batches of aborted transactions. Batches must be passed in log order.
///
/// **Source:** Kafka's consumer, `CompletedFetch.containsAbortMarker` and
/// `consumeAbortedTransactionsUpTo`.
struct AbortedFilter {
  /// The aborted transactions that the scan has not approached yet, sorted by last offset.
  private var upcoming: ArraySlice<AbortedTransaction>
  private let spanMax: Int64
  /// The aborted transactions near the scan position that have not ended, by producer. One
  /// producer's transactions do not overlap.
  private var candidates: [Int64: ArraySlice<AbortedTransaction>] = [:]

  init(_ log: PartitionLog, from offset: Int64) {
    (upcoming, spanMax) = (log.abortedTransactions(from: offset), log.abortedSpanMax)
  }

  mutating func isAborted(_ header: BatchHeader) -> Bool { transaction(of: header) != nil }

  /// The aborted transaction that a batch belongs to, if any.
  mutating func transaction(of header: BatchHeader) -> AbortedTransaction? {
    guard header.isTransactional else { return nil }
    while let next = upcoming.first, next.lastOffset &- spanMax <= header.lastOffset {
      candidates[next.producerID, default: []].append(upcoming.removeFirst())
    }
    while let next = candidates[header.producerID]?.first {
      if next.lastOffset >= header.baseOffset {
        return next.firstOffset <= header.lastOffset ? next : nil
      }
      candidates[header.producerID]?.removeFirst()
    }
    return nil
  }
}
