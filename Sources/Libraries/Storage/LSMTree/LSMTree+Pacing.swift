import EngineAPI

extension LSMTree {
  /// Does a write's share of flush and compaction work, and makes room in the memtable.
  /// - Returns: the write stall that occurred, if any.
  func makeRoom(for entryCount: Int) throws(StorageError) -> WriteStall? {
    if case .paced(let entriesPerWrite) = options.backgroundWork {
      runBackgroundWork(maxEntries: entriesPerWrite * entryCount)
    }
    guard memtable.sizeBytes >= options.memtableSizeBytesMax else { return nil }
    var stall: WriteStall?
    if let flushing {
      let done = flushJob?.progress.readEntryCount ?? 0
      try finishFlush()
      stall = WriteStall(reason: .memtables, entryCount: flushing.entryCount - done)
    }
    try startFlush()
    switch options.backgroundWork {
    case .immediate:
      try finishFlush()
      while compactionFailure == nil, compactionJob != nil || dueCompaction != nil {
        advanceCompactionQuietly(maxEntries: .max)
      }
    case .paced:
      stall = waitForLevel0() ?? stall
    case .manual: break
    }
    if let stall {
      writeCounters.stallCount += 1
      writeCounters.stalledEntryCount += stall.entryCount
      events.append(.stalled(stall))
    }
    return stall
  }

  /// Runs one increment of pending background work. A failed flush is retried by the next write, or
  /// when the memtable is full.
  private func runBackgroundWork(maxEntries: Int) {
    if flushing != nil {
      do throws(StorageError) { try advanceFlush(maxEntries: maxEntries) } catch { return }
    } else if compactionJob != nil || dueCompaction != nil {
      advanceCompactionQuietly(maxEntries: maxEntries)
    }
  }

  /// Compacts until level 0 is below the strategy's stall threshold.
  private func waitForLevel0() -> WriteStall? {
    let bound =
      switch compaction {
      case .leveled(let options): options.level0CountStall
      case .sizeTiered(let options): options.runCountStall
      case .timeWindow(let options): options.tiers.runCountStall
      case .none: Int.max
      }
    var waited = 0
    while version.levels.first?.count ?? 0 >= bound, compactionFailure == nil,
      compactionJob != nil || dueCompaction != nil
    {
      let before = compactionJob?.job.progress.readEntryCount ?? 0
      let total = compactionJob?.job.progress.entryCount ?? dueCompaction?.entryCount ?? 0
      advanceCompactionQuietly(maxEntries: .max)
      waited += total - before
    }
    return waited > 0 ? WriteStall(reason: .level0, entryCount: waited) : nil
  }
}

extension CompactionPlan {
  var entryCount: Int { inputs.reduce(0) { $0 + $1.properties.entryCount } }
}
