/// Tells, batch by batch in the order of the log, which ones belong to aborted transactions.
///
/// **Source:** Kafka's consumer, `CompletedFetch.containsAbortMarker` and
/// `consumeAbortedTransactionsUpTo`.
struct AbortedFilter {
  /// By first offset.
  private let transactions: [AbortedTransaction]
  private var next = 0
  /// The transactions that the place reached is in: the end of each, by producer.
  private var current: [Int64: Int64] = [:]

  /// - Parameter all: in the order of their ends.
  init(_ all: [AbortedTransaction], from offset: Int64) {
    transactions = all.filter { $0.lastOffset >= offset }.sorted { $0.firstOffset < $1.firstOffset }
  }

  mutating func isAborted(_ header: BatchHeader) -> Bool {
    guard !transactions.isEmpty, header.isTransactional else { return false }
    while next < transactions.count, transactions[next].firstOffset <= header.lastOffset {
      let transaction = transactions[next]
      current[transaction.producerID] = transaction.lastOffset
      next += 1
    }
    guard let end = current[header.producerID] else { return false }
    return header.baseOffset <= end
  }
}
