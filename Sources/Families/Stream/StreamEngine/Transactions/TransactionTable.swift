import EngineAPI

/// The state of all transactional IDs, as stored in `__transaction_state`.
final class TransactionTable {
  private(set) var states: NameTable<TransactionState> = [:]
  private var idsByProducer: [Int64: String] = [:]
  /// The timeout deadline of each open transaction, keyed by transactional ID.
  private var deadlines: NameTable<Int64> = [:]

  /// All states, sorted by transactional ID.
  var sorted: [TransactionState] { states.sortedValues }

  subscript(id: String) -> TransactionState? { states[id] }

  /// Looks up a transaction's state by producer ID.
  func state(ofProducer producerID: Int64) -> TransactionState? {
    idsByProducer[producerID].flatMap { states[$0] }
  }

  func shortenDeadline(of id: String, by duration: Int64) {
    if let deadline = deadlines[id] { deadlines[id] = deadline - duration }
  }

  func removeAll() {
    states.removeAll()
    idsByProducer.removeAll()
    deadlines.removeAll()
  }

  /// The earliest time at which an open transaction times out.
  var deadline: Int64? { deadlines.values.min() }

  /// Returns the open transactions that have timed out, sorted by transactional ID.
  func expired(now: Int64) -> [TransactionState] {
    deadlines.filter { $0.value <= now }.sortedNames.compactMap { states[$0] }
  }

  /// Applies a batch of `__transaction_state`.
  func apply(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader) throws(EngineError) {
    try RecordCursor.withRecords(of: batch, header) { (cursor) throws(EngineError) in
      while let record = try cursor.next() {
        guard let state = TransactionState(record) else { continue }
        if let old = states[state.id], old.producerID != state.producerID {
          idsByProducer[old.producerID] = nil
        }
        states[state.id] = state
        deadlines[state.id] = state.deadline
        idsByProducer[state.producerID] = state.id
      }
    }
  }
}
