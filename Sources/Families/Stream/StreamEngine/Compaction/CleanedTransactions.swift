/// Tracks transactions during compaction. Aborted records are removed immediately, and a marker is
/// removed once its transaction has no batches left.
///
/// **Source:** Kafka's `CleanedTransactionMetadata`.
struct CleanedTransactions {
  private var aborted: AbortedFilter
  /// The producers with transactional batches whose marker has not been reached yet.
  private var openProducers: Set<Int64> = []

  init(_ log: PartitionLog) { aborted = AbortedFilter(log, from: 0) }

  /// Whether a batch can be discarded: it was aborted, or it is the marker of a transaction with no
  /// batches left.
  /// - Parameter marker: the marker of a control batch; nil if the batch has no record.
  mutating func isDiscardable(_ header: BatchHeader, marker: TransactionMarker?) -> Bool {
    if header.isControl { return marker == nil || openProducers.remove(header.producerID) == nil }
    if header.isTransactional { openProducers.insert(header.producerID) }
    return aborted.isAborted(header)
  }
}
