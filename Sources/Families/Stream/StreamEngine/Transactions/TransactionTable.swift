import EngineAPI

/// All transactional ids: what `__transaction_state` says.
final class TransactionTable {
  private(set) var states: NameTable<TransactionState> = [:]
  private var idsByProducer: [Int64: String] = [:]
  /// When each open transaction times out, by id.
  private var deadlines: NameTable<Int64> = [:]

  /// By id.
  var sorted: [TransactionState] { states.sortedValues }

  subscript(id: String) -> TransactionState? { states[id] }

  /// The state of the transactional id that has a producer id.
  func state(ofProducer producerID: Int64) -> TransactionState? {
    idsByProducer[producerID].flatMap { states[$0] }
  }

  func removeAll() {
    states.removeAll()
    idsByProducer.removeAll()
    deadlines.removeAll()
  }

  /// When the next open transaction is aborted.
  var deadline: Int64? { deadlines.values.min() }

  /// The open transactions that have timed out, by id.
  func expired(now: Int64) -> [TransactionState] {
    deadlines.filter { $0.value <= now }.sortedNames.compactMap { states[$0] }
  }

  /// Takes notice of a batch of `__transaction_state`.
  func note(_ batch: UnsafeRawBufferPointer, _ header: BatchHeader) throws(EngineError) {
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
