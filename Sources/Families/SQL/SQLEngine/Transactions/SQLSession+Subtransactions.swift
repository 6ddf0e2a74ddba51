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
  func beginSubtransaction() throws(EngineError) -> SubtransactionMark? {
    guard let transaction else { return nil }
    var undo = RollbackPoint(transaction, settings: settings)
    let outer = transaction.writerID
    let entry = try once { () throws(EngineError) in
      let id = database.transactions.begin(under: transaction.id)
      transaction.liveIDs.append(id)
      return .number(Int64(id))
    }
    guard case .number(let number) = entry else {
      throw .internalError("the journal is out of step")
    }
    let id = TransactionID(truncatingIfNeeded: number)
    // A rerun after a wait reuses the subtransactions that the previous run started.
    undo.liveCount = transaction.liveIDs.lastIndex(of: id) ?? undo.liveCount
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

  func rollBackSubtransaction(_ mark: SubtransactionMark?) throws(EngineError) {
    guard let mark, transaction === mark.transaction else { return }
    var isFirst = false
    _ = try once { () throws(EngineError) in
      isFirst = true
      let parts = mark.transaction.liveIDs.dropFirst(mark.undo.liveCount)
      run?.abortedSubtransactions.append(Array(parts))
      rollBack(to: mark.undo, mark.transaction)
      return .done
    }
    if !isFirst, let parts = run?.revivedSubtransactions.first {
      database.transactions.end(parts, as: .aborted)
      run?.revivedSubtransactions.removeFirst()
    }
    mark.transaction.undoDeferrals(to: mark.undo)
    if let earlier = mark.undo.settings { settings.rollBack(to: earlier) }
    endSubtransaction(mark)
  }

  /// Runs a statement inside a routine, with its own snapshot and command ID.
  /// - Parameter shared: the caller's visibility, which a read-only routine uses instead.
  func nested<T>(
    _ shared: Visibility?, _ work: (Visibility) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    if let shared { return try work(shared) }
    transaction?.commandID += 1
    let result = try work(try freshVisibility())
    transaction?.commandID += 1
    return result
  }

  /// The visibility for a query in a volatile function. It uses a new snapshot, unless the
  /// transaction has its own.
  func freshVisibility() throws(EngineError) -> Visibility {
    let seen = visibility()
    guard transaction?.snapshot == nil else { return seen }
    return Visibility(
      manager: seen.manager, snapshot: try freshSnapshot(), transactionID: seen.transactionID,
      command: seen.command)
  }
}
