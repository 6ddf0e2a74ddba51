import EngineAPI

/// Checks a serializable transaction's writes for rw-conflicts.
struct SerializableWrites {
  private let database: Database
  private let transaction: SerializableTransaction
  private let heap: ObjectID

  /// Returns nil if the transaction is not serializable.
  init?(_ session: any RunContext, _ heap: Heap) {
    guard let transaction = session.transaction?.serializable else { return nil }
    database = session.database
    self.transaction = transaction
    self.heap = heap.id
  }

  /// Checks an insert, which conflicts only with table-level SIREAD locks.
  func insert() throws(EngineError) {
    try database.serializable.checkConflictIn(transaction, [.heap(heap)])
  }

  /// Checks an update or a delete against the SIREAD locks on the row, its page and its table.
  func change(_ version: Int) throws(EngineError) {
    let page = version / SerializableTransactions.versionsPerPage
    try database.serializable.checkConflictIn(
      transaction, [.row(heap, version), .page(heap, page), .heap(heap)])
  }

  func insert(_ key: [SQLValue], into index: ObjectID) throws(EngineError) {
    guard let order = database.indexes[index]?.order else { return }
    try database.serializable.checkConflictIn(transaction, key: key, to: index, order)
  }
}
