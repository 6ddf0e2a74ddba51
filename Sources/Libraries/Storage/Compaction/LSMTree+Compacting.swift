import EngineAPI

/// A compaction in progress.
struct CompactionWork {
  var plan: CompactionPlan
  var job: MergeJob
  /// The lowest timestamp in the tables flushed since the compaction began.
  private(set) var newTimestampMin = Int64.max

  mutating func note(newTimestampMin timestamp: Int64) {
    newTimestampMin = min(newTimestampMin, timestamp)
  }
}

extension LSMTree {
  /// Runs pending flush and compaction work for up to `maxEntries` entries, flushing first.
  /// - Returns: whether more work remains.
  @discardableResult
  public func step(maxEntries: Int) throws(StorageError) -> Bool {
    compactionFailure = nil
    if flushing != nil {
      try advanceFlush(maxEntries: maxEntries)
    } else {
      try advanceCompaction(maxEntries: maxEntries)
    }
    return hasDueWork
  }

  /// Runs all pending flushes and compactions to completion.
  public func runDueWork() throws(StorageError) {
    while try step(maxEntries: .max) {}
  }

  /// Whether ``step(maxEntries:)`` has pending work.
  public var hasDueWork: Bool {
    flushing != nil || compactionJob != nil || dueCompaction != nil
  }

  /// The number of entries processed between checks of ``interrupt``.
  static let sliceEntryCount = 4096

  /// Flushes, then runs a full compaction to completion. After an interrupt, later steps can
  /// continue it.
  public func compact() throws(StorageError) {
    try flush()
    try startFullCompaction()
    while compactionJob != nil {
      if interrupt?.isSet == true { throw .interrupted }
      try advanceCompaction(maxEntries: Self.sliceEntryCount)
    }
  }

  /// Starts a full compaction, which ``step(maxEntries:)`` carries out. Any running compaction is
  /// abandoned. Does nothing if there are no tables.
  public func startFullCompaction() throws(StorageError) {
    try abandonCompaction()
    guard let plan = CompactionPicker.full(version.summaries, compaction) else { return }
    compactionFailure = nil
    start(plan)
  }

  /// Abandons the running compaction and deletes its output files.
  func abandonCompaction() throws(StorageError) {
    plannedCompaction = nil
    guard let work = compactionJob else { return }
    compactionJob = nil
    abandon(work.job, nil)
  }

  /// The next compaction to start; nil if none is needed.
  var dueCompaction: CompactionPlan? {
    if let plannedCompaction { return plannedCompaction.plan }
    let plan = CompactionPicker.pick(version.summaries, compaction, options.mergeRule)
    plannedCompaction = PlannedCompaction(plan: plan)
    return plan
  }

  func advanceCompaction(maxEntries: Int) throws(StorageError) {
    if compactionJob == nil {
      guard let plan = dueCompaction else { return }
      if plan.isMove { return try move(plan) }
      start(plan)
    }
    guard let work = compactionJob else { return }
    work.job.older.newTimestampMin = min(
      memtable.timestampMin, flushing?.timestampMin ?? .max, work.newTimestampMin)
    do throws(StorageError) {
      guard try work.job.step(maxEntries: maxEntries, makeFile: makeTableFile) else { return }
      try install(work.job, removing: work.job.inputs) { _ in }
    } catch {
      compactionJob = nil
      abandon(work.job, error)
      throw error
    }
    compactionJob = nil
    didCompact(work)
  }

  /// Like ``advanceCompaction(maxEntries:)``, but an error only stops compaction and does not fail
  /// the write that triggered it.
  func advanceCompactionQuietly(maxEntries: Int) {
    guard compactionFailure == nil else { return }
    do throws(StorageError) { try advanceCompaction(maxEntries: maxEntries) } catch {
      compactionFailure = error
    }
  }

  private func start(_ plan: CompactionPlan) {
    let numbers = Set(plan.inputs.map(\.number))
    let meter = ReadMeter()
    var sources: [SourceCursor] = []
    var tombstones = RangeTombstones()
    for (number, level) in version.levels.enumerated() {
      let tables = level.filter { numbers.contains($0.number) }
      guard !tables.isEmpty else { continue }
      for table in tables { tombstones.insert(table.rangeTombstones) }
      for run in number == 0 ? tables.map({ [$0] }) : [tables] {
        sources.append(SourceCursor(run, level: number, meter: meter, fillsCache: false))
      }
    }
    var older = OlderData(version, without: numbers, rule: options.mergeRule)
    older.newTimestampMin = min(memtable.timestampMin, flushing?.timestampMin ?? .max)
    let job = MergeJob(
      sources, meter: meter,
      entryCount: plan.inputs.reduce(0) { $0 + $1.properties.entryCount }, tombstones: tombstones,
      inputs: numbers, outputLevel: plan.outputLevel, retention: retentionRule(), older: older,
      settings: MergeJob.Settings(
        table: SortedTableBuilder.Settings(options, bloomBitsPerKey: bloomBitsPerKey),
        tableSizeBytesMax: plan.tableSizeBytesMax,
        nowMilliseconds: plan.inputs.map(\.properties.createdAtMilliseconds).max() ?? 0))
    compactionJob = CompactionWork(plan: plan, job: job)
    events.append(
      .compactionStarted(
        inputs: plan.inputs.map(\.number), fromLevel: plan.inputLevel, toLevel: plan.outputLevel))
  }

  private func didCompact(_ work: CompactionWork) {
    let dropped = work.job.progress.droppedVersionCount + work.job.progress.droppedTombstoneCount
    lastCompaction = MergeRecord(work.job, plan: work.plan)
    writeCounters.compactionCount += 1
    writeCounters.compactionReadSizeBytes += CompactionPicker.size(work.plan.inputs)
    writeCounters.compactionWrittenSizeBytes += work.job.progress.writtenSizeBytes
    count(work.job)
    events.append(
      .compacted(
        inputs: work.plan.inputs.map(\.number), outputs: work.job.outputs.map(\.number),
        toLevel: work.plan.outputLevel, droppedEntryCount: dropped))
    guard !manifest.isUncertain else { return }
    for number in work.job.inputs { remove(table: number) }
  }

  /// Performs a trivial move: the tables change level without being rewritten.
  private func move(_ plan: CompactionPlan) throws(StorageError) {
    let numbers = Set(plan.inputs.map(\.number))
    let tables = version.tables.filter { numbers.contains($0.number) }
    try manifest.commit { edit in
      edit.removed = numbers.sorted()
      edit.added = tables.map {
        VersionEdit.Added(level: plan.outputLevel, number: $0.number, sizeBytes: $0.sizeBytes)
      }
    }
    changeVersion(adding: tables.map { (plan.outputLevel, $0) }, removing: numbers)
    writeCounters.moveCount += numbers.count
    for table in plan.inputs {
      events.append(
        .moved(table: table.number, fromLevel: table.level, toLevel: plan.outputLevel))
    }
  }
}

/// The picker's cached decision for the current version. A nil plan means that nothing is due.
struct PlannedCompaction {
  var plan: CompactionPlan?
}

extension Version {
  /// The table metadata by level, as input for the compaction picker.
  var summaries: [[TableSummary]] {
    levels.enumerated().map { number, level in
      level.map {
        TableSummary(
          number: $0.number, level: number, sizeBytes: $0.sizeBytes, properties: $0.properties)
      }
    }
  }
}
