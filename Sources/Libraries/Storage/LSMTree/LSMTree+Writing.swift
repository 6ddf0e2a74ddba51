extension LSMTree {
  /// Applies a batch atomically: after an error, none of it is applied.
  ///
  /// After a disk error, a crash may still recover the rejected batch. The next successful write
  /// rules that out.
  /// - Parameter position: with ``WALOwner/caller``, the end of the batch's record in the owner's
  ///   log. It must never decrease.
  @discardableResult
  public func write(
    _ batch: WriteBatch, position: UInt64 = 0
  ) throws(StorageError) -> WriteReceipt {
    var copy = batch
    return try commit(&copy, position: position)
  }

  /// Sets the value of a key; see ``write(_:position:)``.
  @discardableResult
  public func put(_ key: [UInt8], _ value: [UInt8]) throws(StorageError) -> WriteReceipt {
    try commitOne { $0.put(key, value) }
  }

  /// Deletes a key, whether or not it exists; see ``write(_:position:)``.
  @discardableResult
  public func delete(_ key: [UInt8]) throws(StorageError) -> WriteReceipt {
    try commitOne { $0.delete(key) }
  }

  /// Deletes the keys in `lower ..< upper`.
  @discardableResult
  public func deleteRange(
    from lower: [UInt8], to upper: [UInt8]
  ) throws(StorageError) -> WriteReceipt {
    try commitOne { $0.deleteRange(from: lower, to: upper) }
  }

  /// Makes every write so far durable.
  public func sync() throws(StorageError) {
    try repairLog()
    guard let log else { return }
    do throws(StorageError) { try log.sync() } catch {
      logHealth = .needsFlush
      throw error
    }
  }

  /// Syncs the logs and records their lengths, so that a later truncation is detected. The tree
  /// remains usable.
  public func close() throws(StorageError) {
    try sync()
    try log?.close()
    try manifest.close()
  }

  /// Commits a single-entry batch, reusing a scratch buffer.
  private func commitOne(_ fill: (inout WriteBatch) -> Void) throws(StorageError) -> WriteReceipt {
    var batch = WriteBatch(empty: ())
    swap(&batch, &scratch)
    batch.removeAll()
    fill(&batch)
    do throws(StorageError) {
      let receipt = try commit(&batch, position: 0)
      swap(&batch, &scratch)
      return receipt
    } catch {
      swap(&batch, &scratch)
      throw error
    }
  }

  private func commit(
    _ batch: inout WriteBatch, position: UInt64
  ) throws(StorageError) -> WriteReceipt {
    guard !batch.isEmpty else {
      return WriteReceipt(sequence: lastSequence, isDurable: false, stall: nil)
    }
    precondition(
      options.log == .tree || position >= memtablePosition, "log positions never decrease")
    let stall = try makeRoom(for: batch.count)
    let first = lastSequence + 1
    batch.assignSequenceNumbers(from: first)
    if log != nil { try logBatch(batch) }
    if let fault = apply(batch.bytes, from: first, count: batch.count) {
      preconditionFailure("a batch must be valid under the tree's merge rule: \(fault)")
    }
    lastSequence += UInt64(batch.count)
    memtablePosition = max(memtablePosition, position)
    writeCounters.batchCount &+= 1
    writeCounters.entryCount &+= batch.count
    return WriteReceipt(
      sequence: lastSequence, isDurable: log.map { $0.durableLSN == $0.endLSN } ?? false,
      stall: stall)
  }

  private func logBatch(_ batch: WriteBatch) throws(StorageError) {
    try repairLog()
    guard let log else { return }
    let lsn = log.append(batch.bytes)
    do throws(StorageError) {
      switch options.durability {
      case .everyBatch: try log.sync()
      case .group: try log.write()
      case .none: if log.bufferedSizeBytes >= 64 << 10 { try log.write() }
      }
    } catch {
      rollBack(from: lsn, log)
      throw error
    }
    writeCounters.logSizeBytes += LogFormat.recordHeaderSize + batch.bytes.count
  }

  /// Ensures that a record whose write or sync failed is not recovered later.
  private func rollBack(from lsn: UInt64, _ log: WriteAheadLog) {
    if lsn >= log.writtenLSN {
      log.removeBuffered(from: lsn)
    } else {
      logHealth = .needsRollback
    }
  }

  /// Repairs the log after a failed write or sync.
  func repairLog() throws(StorageError) {
    switch logHealth {
    case .healthy: return
    case .needsRollback:
      // This happens only if every batch is synced, so everything in the memtable is durable.
      try log?.rollBackToDurable()
      logHealth = .healthy
    case .needsFlush:
      try flush()
    }
  }

  /// Inserts a batch's entries into the memtable.
  /// - Returns: nil on success, or a description of the problem, in which case the memtable is
  ///   unchanged.
  func apply(_ payload: [UInt8], from first: UInt64, count: Int) -> String? {
    payload.withUnsafeBytes { bytes in
      if let fault = BatchReader.check(bytes, count: count, options.mergeRule) { return fault }
      var reader = BatchReader(bytes)
      var sequence = first
      while let entry = reader.next() {
        writeCounters.userSizeBytes &+= entry.key.count &+ entry.value.count
        if entry.kind == .rangeDelete {
          if let tombstone = RangeTombstone(
            start: entry.key, value: entry.value, sequence: sequence)
          {
            memtable.insert(tombstone, keeping: retentionRule())
            if options.mergeRule == .cell { memtable.record(timestamp: tombstone.mark.timestamp) }
          }
        } else {
          insert(entry, sequence)
        }
        sequence &+= 1
      }
      return nil
    }
  }

  @inline(__always)
  private func insert(_ entry: BatchReader.Entry, _ sequence: UInt64) {
    var isTombstone = entry.kind == .delete
    if options.mergeRule == .cell, let header = StoredCell.Header(entry.value) {
      memtable.record(timestamp: header.timestamp, sequence: sequence)
      if case .tombstone = header.kind { isTombstone = true }
    }
    memtable.insert(
      key: entry.key, sequence: sequence, kind: entry.kind, value: entry.value,
      isTombstone: isTombstone)
  }
}
