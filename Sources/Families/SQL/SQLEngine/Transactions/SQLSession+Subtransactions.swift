import EngineAPI

/// Parts of a transaction that can be rolled back by themselves: the blocks of PL/pgSQL that handle
/// errors.
extension SQLSession {
  /// Where a part began.
  struct SubtransactionMark {
    fileprivate var transaction: Transaction
    fileprivate var undo: Undo
    fileprivate var outerWriter: UInt32
    fileprivate var isReadOnly: Bool
  }

  /// What is written from here on can be rolled back to here.
  func beginSubtransaction() throws(EngineError) -> SubtransactionMark? {
    guard let transaction else { return nil }
    var undo = Undo(transaction, settings: settings)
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
    // A run after a wait finds the parts that the one before it began.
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
      run?.abortedParts.append(Array(parts))
      rollBack(to: mark.undo, mark.transaction)
      return .done
    }
    if !isFirst, let parts = run?.revivedParts.first {
      database.transactions.end(parts, as: .aborted)
      run?.revivedParts.removeFirst()
    }
    mark.transaction.undoDeferrals(to: mark.undo)
    if let earlier = mark.undo.settings { settings.rollBack(to: earlier) }
    endSubtransaction(mark)
  }

  /// What a statement inside of a routine sees, and the end of its command.
  /// - Parameter shared: what the caller sees, if the routine may not write.
  func nested<T>(
    _ shared: Visibility?, _ work: (Visibility) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    if let shared { return try work(shared) }
    transaction?.commandID += 1
    let result = try work(try freshVisibility())
    transaction?.commandID += 1
    return result
  }

  /// What a query of a volatile function sees: all that is committed by now, unless the transaction
  /// keeps one view.
  func freshVisibility() throws(EngineError) -> Visibility {
    let seen = visibility()
    guard transaction?.readView == nil else { return seen }
    return Visibility(
      manager: seen.manager, view: try freshView(), own: seen.own, command: seen.command)
  }
}
