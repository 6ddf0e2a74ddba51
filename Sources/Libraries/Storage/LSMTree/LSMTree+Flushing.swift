import EngineAPI

extension LSMTree {
  /// Flushes the memtable to an SSTable and waits for completion. Does nothing if it is empty.
  public func flush() throws(StorageError) {
    if logHealth == .needsFlush { return try flushWithNewLog() }
    try finishFlush()
    try startFlush()
    try finishFlush()
  }

  /// Makes the memtable immutable so that ``step(maxEntries:)`` can flush it. Does nothing if it is
  /// empty or a flush is already running.
  public func startFlush() throws(StorageError) {
    guard flushing == nil, !memtable.isEmpty else { return }
    try repairLog()
    guard flushing == nil, !memtable.isEmpty else { return }
    if let log {
      do throws(StorageError) { try log.startSegment() } catch {
        if log.durableLSN < log.endLSN { logHealth = .needsFlush }
        throw error
      }
      flushingLogEnd = log.segmentBase
    }
    switchMemtable()
  }

  private func switchMemtable() {
    observer?(.memtableSwitch)
    events.append(
      .memtableFull(entryCount: memtable.entryCount, sizeBytes: memtable.sizeBytes))
    flushing = memtable
    flushingPosition = memtablePosition
    memtable = Memtable(sizeBytesMax: options.memtableSizeBytesMax)
  }

  /// After a failed sync, the log's contents are unknown, so this flushes the memtables and starts
  /// a new log.
  private func flushWithNewLog() throws(StorageError) {
    try finishFlush()
    guard let log else { return }
    let start = log.nextBase()
    if !memtable.isEmpty {
      flushingLogEnd = start
      switchMemtable()
      try finishFlush()
    } else {
      try manifest.commit { edit in
        edit.logStart = start
        edit.nextNumber = nextNumber
      }
    }
    try log.abandonSegment()
    logHealth = .healthy
    try log.removeSegments(before: start)
  }

  /// Runs the current flush, if any, to completion.
  func finishFlush() throws(StorageError) {
    while flushing != nil { try advanceFlush(maxEntries: .max) }
  }

  /// Advances the current flush by up to `maxEntries` entries.
  func advanceFlush(maxEntries: Int) throws(StorageError) {
    guard let flushing else { return }
    let job: MergeJob
    if let flushJob {
      job = flushJob
    } else {
      // A table must not contain writes that a power failure could still remove from the log.
      try syncOwnerLog?(flushingPosition)
      job = makeFlushJob(flushing)
      flushJob = job
    }
    job.older.newTimestampMin = min(job.older.newTimestampMin, memtable.timestampMin)
    do throws(StorageError) {
      guard try job.step(maxEntries: maxEntries, makeFile: makeTableFile) else { return }
      try install(job, removing: []) { edit in
        if log != nil { edit.logStart = flushingLogEnd }
        edit.flushedPosition = max(edit.flushedPosition, flushingPosition)
        edit.lastSequence = max(edit.lastSequence, flushing.lastSequence)
      }
    } catch {
      flushJob = nil
      abandon(job, error)
      throw error
    }
    didFlush(job, flushing)
  }

  private func didFlush(_ job: MergeJob, _ flushed: Memtable) {
    flushJob = nil
    flushing = nil
    let size = job.outputs.reduce(0) { $0 + $1.sizeBytes }
    lastFlush = MergeRecord(job, memtable: state(flushed, options.memtableSizeBytesMax))
    writeCounters.flushCount += 1
    writeCounters.flushedSizeBytes += size
    count(job)
    let timestampMin = job.outputs.map(\.properties.timestampMin).min() ?? .max
    compactionJob?.note(newTimestampMin: timestampMin)
    events.append(
      .flushed(table: job.outputs.first?.number, entryCount: flushed.entryCount, sizeBytes: size))
    guard let log else { return }
    do throws(StorageError) { try log.removeSegments(before: flushingLogEnd) } catch {
      events.append(.failed(reason: error.description))
    }
  }

  private func makeFlushJob(_ flushing: Memtable) -> MergeJob {
    var older = OlderData(version, without: [], rule: options.mergeRule)
    older.newTimestampMin = memtable.timestampMin
    return MergeJob(
      [SourceCursor(flushing, isFlushing: true)], meter: ReadMeter(),
      entryCount: flushing.entryCount, tombstones: flushing.rangeTombstones, inputs: [],
      outputLevel: 0, retention: retentionRule(), older: older,
      settings: MergeJob.Settings(
        table: SortedTableBuilder.Settings(options, bloomBitsPerKey: bloomBitsPerKey),
        tableSizeBytesMax: .max,
        nowMilliseconds: nowMilliseconds))
  }

  func retentionRule() -> RetentionRule {
    let now = nowMilliseconds
    let (purge, isBeforeAll) = now.subtractingReportingOverflow(tombstoneGraceMilliseconds)
    return RetentionRule(
      rule: options.mergeRule, views: views.sequences, nowMilliseconds: now,
      purgeBeforeMilliseconds: time == nil ? .max : isBeforeAll ? .min : purge)
  }

  /// Creates the file for a new table.
  func makeTableFile() throws(StorageError) -> (UInt64, any DiskFile) {
    try manifest.createIfNeeded()
    let number = takeNumber()
    let name = TableFormat.fileName(options.name, number: number)
    let file = try onDisk { () throws(DiskError) in
      let file = try disk.open(name, create: true)
      // An abandoned job may have left a file with this name.
      try file.truncate(toSizeBytes: 0)
      return file
    }
    return (number, file)
  }

  /// Atomically installs a job's output tables in the tree.
  /// - Parameter removing: the numbers of the tables that they replace.
  func install(
    _ job: MergeJob, removing: Set<UInt64>, _ change: (inout VersionEdit) -> Void
  ) throws(StorageError) {
    if !job.outputs.isEmpty { try onDisk { () throws(DiskError) in try disk.syncNames() } }
    var added: [(level: Int, table: SortedTable)] = []
    for output in job.outputs {
      let table = try SortedTable(
        on: disk, name: options.name, number: output.number, cache: cache)
      added.append((job.outputLevel, table))
    }
    try manifest.commit { edit in
      change(&edit)
      edit.nextNumber = nextNumber
      edit.removed = removing.sorted()
      edit.added = added.map {
        VersionEdit.Added(
          level: $0.level, number: $0.table.number, sizeBytes: $0.table.sizeBytes)
      }
    }
    changeVersion(adding: added, removing: removing)
  }

  /// Applies an edit that the manifest has committed.
  func changeVersion(adding added: [(level: Int, table: SortedTable)], removing: Set<UInt64>) {
    let old = version
    version = old.changing(adding: added, removing: removing)
    plannedCompaction = nil
    if observer != nil { reportTables(replacing: old) }
  }

  /// Deletes a failed job's output files, unless a manifest edit might refer to them.
  func abandon(_ job: MergeJob, _ error: StorageError?) {
    if let error { events.append(.failed(reason: error.description)) }
    guard !manifest.isUncertain else { return }
    for number in job.numbers { remove(table: number) }
  }

  /// Deletes a table's file. If that fails, the file is removed the next time the tree is opened.
  func remove(table number: UInt64) {
    do throws(DiskError) {
      try disk.remove(TableFormat.fileName(options.name, number: number))
    } catch {
      if error.code != .missing { events.append(.failed(reason: error.description)) }
    }
  }

  func count(_ job: MergeJob) {
    writeCounters.droppedEntryCount += job.progress.droppedVersionCount
    writeCounters.droppedTombstoneCount += job.progress.droppedTombstoneCount
  }
}
