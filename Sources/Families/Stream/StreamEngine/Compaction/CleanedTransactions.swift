/// Follows transactions along a log that is being compacted: the records of aborted ones go at
/// once, and a marker goes when nothing of its transaction is left.
///
/// **Source:** Kafka's `CleanedTransactionMetadata`.
struct CleanedTransactions {
  /// By first offset.
  private let aborted: [AbortedTransaction]
  private var next = 0
  /// Aborted transactions that the place reached is in, and whether they have had records there.
  private var openAborted: [Int64: Bool] = [:]
  /// Producers of committed records whose marker is still to come.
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

  /// Whether a batch counts for nothing: it was aborted, or marks the end of what is gone.
  /// - Parameter marker: of a control batch; nil for one without its record.
  mutating func isNeedless(_ header: BatchHeader, marker: TransactionMarker?) -> Bool {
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
