import EngineAPI

/// Takes SIREAD locks and detects rw-conflicts for a serializable transaction's scans.
struct SerializableReads {
  let tracker: SerializableTransactions
  let transaction: SerializableTransaction
  let visibility: Visibility

  /// Returns nil if reads need no tracking: the transaction is not serializable, or its snapshot is
  /// safe.
  init?(_ context: ExecutionContext) {
    guard let transaction = context.session.transaction?.serializable,
      transaction.safety != .safe, !context.session.database.isObserved
    else { return nil }
    tracker = context.session.database.serializable
    self.transaction = transaction
    visibility = context.visibility
  }

  /// Records a sequential scan of a table.
  func readTable(_ heap: Heap) throws(EngineError) {
    tracker.addLock(.heap(heap.id), by: transaction)
    for page in heap.pages {
      for version in page.versions { _ = try read(version) }
    }
  }

  /// Records an index range scan. A nil bound means unbounded.
  /// - Parameter entryCount: the approximate size of the index, from a count that survives a
  ///   restart.
  func readIndex(
    _ id: ObjectID, entryCount: Int, from lower: [SQLValue]?, isLowerInclusive: Bool,
    to upper: [SQLValue]?, isUpperInclusive: Bool
  ) {
    guard entryCount > SerializableTransactions.keysPerIndexPage else {
      tracker.hasSearchedSmallIndex = true
      return tracker.addLock(.index(id), by: transaction)
    }
    tracker.hasSearchedLargeIndex = true
    tracker.addRangeLock(
      id,
      SerializableTransactions.KeyRange(
        reader: transaction, lower: lower, isLowerInclusive: isLowerInclusive, upper: upper,
        isUpperInclusive: isUpperInclusive))
  }

  /// Records a search of a GIN or BRIN index, which conflicts with any insert into it.
  func readWholeIndex(_ id: ObjectID) { tracker.addLock(.index(id), by: transaction) }

  /// Records a row version fetched through an index.
  func readRow(_ heap: Heap, _ version: Int) throws(EngineError) {
    if try read(heap.version(version)) { tracker.addRowLock(heap.id, version, by: transaction) }
  }

  /// Checks for an rw-conflict with the xmin of an invisible version, or the xmax of a visible one.
  /// - Returns: whether the version is visible.
  private func read(_ version: RowVersion) throws(EngineError) -> Bool {
    let isSeen = visibility.sees(version)
    let other = isSeen ? version.xmax : version.xmin
    let manager = visibility.manager
    if other != TransactionManager.none, manager.status(of: other) != .aborted {
      let top = manager.topLevelID(of: other)
      if top != visibility.transactionID { try tracker.checkConflictOut(transaction, past: top) }
    }
    return isSeen
  }
}
