import EngineAPI

/// Subtransactions for PL/pgSQL blocks with exception handlers.
extension SQLSession {
  /// The state at the start of a subtransaction.
  struct SubtransactionMark {
    fileprivate var transaction: Transaction
    fileprivate var undo: RollbackPoint
    fileprivate var outerWriter: UInt32
    fileprivate var isReadOnly: Bool
  }

  /// Starts a subtransaction, whose writes can be rolled back separately.
  func beginSubtransaction() -> SubtransactionMark? {
    guard let transaction else { return nil }
    let undo = RollbackPoint(transaction, settings: settings)
    let outer = transaction.writerID
    let id = database.transactions.begin(under: transaction.id)
    transaction.liveIDs.append(id)
    transaction.writerID = id
    return SubtransactionMark(
      transaction: transaction, undo: undo, outerWriter: outer, isReadOnly: transaction.isReadOnly)
  }

  func endSubtransaction(_ mark: SubtransactionMark?) {
    guard let mark else { return }
    mark.transaction.writerID = mark.outerWriter
    mark.transaction.isReadOnly = mark.isReadOnly
    mark.transaction.commandID += 1
  }

  func rollBackSubtransaction(_ mark: SubtransactionMark?) {
    guard let mark, transaction === mark.transaction else { return }
    rollBack(to: mark.undo, mark.transaction)
    endSubtransaction(mark)
  }

  /// Runs a statement inside a routine, with its own snapshot and command ID.
  /// - Parameter shared: the caller's visibility, which a read-only routine uses instead.
  func nested<T>(
    _ shared: Visibility?, _ work: (Visibility) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    if let shared { return try work(shared) }
    transaction?.commandID += 1
    let result = try work(freshVisibility())
    transaction?.commandID += 1
    return result
  }

  /// The visibility for a query in a volatile function. It uses a new snapshot, unless the
  /// transaction has its own.
  func freshVisibility() -> Visibility {
    let seen = visibility()
    guard transaction?.snapshot == nil else { return seen }
    return Visibility(
      manager: seen.manager, snapshot: freshSnapshot(), transactionID: seen.transactionID,
      command: seen.command)
  }
}
