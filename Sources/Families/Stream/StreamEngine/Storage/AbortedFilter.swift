/// Identifies the batches of aborted transactions. Batches must be passed in log order.
///
/// **Source:** Kafka's consumer, `CompletedFetch.containsAbortMarker` and
/// `consumeAbortedTransactionsUpTo`.
struct AbortedFilter {
  /// The aborted transactions that the scan has not approached yet, sorted by last offset.
  private var ahead: ArraySlice<AbortedTransaction>
  private let spanMax: Int64
  /// The aborted transactions near the scan position that have not ended, by producer. One
  /// producer's transactions do not overlap.
  private var near: [Int64: ArraySlice<AbortedTransaction>] = [:]

  init(_ log: PartitionLog, from offset: Int64) {
    (ahead, spanMax) = (log.abortedTransactions(from: offset), log.abortedSpanMax)
  }

  mutating func isAborted(_ header: BatchHeader) -> Bool {
    guard header.isTransactional else { return false }
    while let next = ahead.first, next.lastOffset &- spanMax <= header.lastOffset {
      near[next.producerID, default: []].append(ahead.removeFirst())
    }
    while let next = near[header.producerID]?.first {
      if next.lastOffset >= header.baseOffset { return next.firstOffset <= header.lastOffset }
      near[header.producerID]?.removeFirst()
    }
    return false
  }
}
