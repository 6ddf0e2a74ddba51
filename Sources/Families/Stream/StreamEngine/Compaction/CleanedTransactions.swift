/// Tracks transactions during compaction. Aborted records are removed immediately, and a marker is
/// removed once its transaction has no records left.
///
/// **Source:** Kafka's `CleanedTransactionMetadata`.
struct CleanedTransactions {
  /// The aborted transactions, sorted by first offset.
  private let aborted: [AbortedTransaction]
  private var next = 0
  /// The aborted transactions that span the current offset, by producer ID, and whether any of
  /// their records were seen.
  private var openAborted: [Int64: Bool] = [:]
  /// The producers with committed records whose marker has not been reached yet.
  private var openCommitted: Set<Int64> = []

  init(_ aborted: [AbortedTransaction]) {
    self.aborted = aborted.sorted { $0.firstOffset < $1.firstOffset }
  }

  private mutating func advance(to offset: Int64) {
    while next < aborted.count, aborted[next].firstOffset <= offset {
      if openAborted[aborted[next].producerID] == nil {
        openAborted[aborted[next].producerID] = false
      }
      next += 1
    }
  }

  /// Whether a batch can be discarded: it was aborted, or it is the marker of a transaction with no
  /// records left.
  /// - Parameter marker: the marker of a control batch; nil if the batch has no record.
  mutating func isDiscardable(_ header: BatchHeader, marker: TransactionMarker?) -> Bool {
    advance(to: header.lastOffset)
    guard header.isControl else {
      guard header.isTransactional else { return false }
      if openAborted[header.producerID] != nil {
        openAborted[header.producerID] = true
        return true
      }
      openCommitted.insert(header.producerID)
      return false
    }
    guard let marker else { return true }
    return marker.isCommit
      ? openCommitted.remove(header.producerID) == nil
      : openAborted.removeValue(forKey: header.producerID) != true
  }
}
