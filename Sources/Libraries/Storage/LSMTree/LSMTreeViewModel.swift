import EngineAPI

/// The state of an LSM tree, as drawn by `\view lsm`.
public struct LSMTreeViewModel: ViewModel {
  /// The size and key range of a memtable.
  public struct MemtableState: Equatable, Sendable {
    public var sizeBytes: Int
    public var sizeBytesMax: Int
    /// Whether the next write will start a new memtable.
    public var isFull: Bool
    public var entryCount: Int
    public var tombstoneCount: Int
    public var smallest: [UInt8]?
    public var largest: [UInt8]?
    /// Set by an owner that flushes at a number of rows.
    public var rows: RowLimit?
  }

  /// The rows of a memtable, and the number at which it is flushed.
  public struct RowLimit: Equatable, Sendable {
    public var count: Int
    public var countMax: Int

    public init(count: Int, countMax: Int) {
      self.count = count
      self.countMax = countMax
    }
  }

  /// The progress of a running flush or compaction.
  public struct JobState: Equatable, Sendable {
    /// The input tables, ordered by level; empty for a flush.
    public var inputs: [TableSummary]
    public var outputLevel: Int
    public var entryCount: Int
    public var readEntryCount: Int
    public var droppedVersionCount: Int
    public var droppedTombstoneCount: Int

    /// The fraction of the input read so far, in `0 ... 1`.
    public var fraction: Double {
      entryCount == 0 ? 1 : min(1, Double(readEntryCount) / Double(entryCount))
    }
  }

  /// The tables of one level.
  public struct LevelState: Equatable, Sendable {
    public var number: Int
    public var tables: [TableSummary]
    /// The size above which the level is compacted; nil if it has no size limit.
    public var sizeBytesMax: Int?
    /// The maximum number of this level's tables that a lookup may have to search.
    public var overlap: Int

    public var sizeBytes: Int { tables.reduce(0) { $0 + $1.sizeBytes } }
  }

  /// A memtable or SSTable that a read searched or ruled out.
  public struct ReadSource: Equatable, Sendable {
    /// The source's name and the outcome, such as `#3 bloom ✗`.
    public var text: String
    public var isRead: Bool

    public init(_ text: String, isRead: Bool) { (self.text, self.isRead) = (text, isRead) }
  }

  /// The block cache's size and statistics.
  public struct CacheState: Equatable, Sendable {
    public var sizeBytes: Int
    public var sizeBytesMax: Int
    public var blockCount: Int
    public var evictionCount: Int
  }

  /// The tree's display name, such as `cql:sensors`.
  public var subject: String
  public var memtable: MemtableState
  public var flushing: MemtableState?
  public var flush: JobState?
  public var levels: [LevelState]
  public var compaction: JobState?
  /// The next compaction; nil if none is due.
  public var due: CompactionPlan?
  public var writes: WriteCounters
  public var reads: ReadCounters
  public var cache: CacheState
  public var lastRead: ReadPath
  public var lastSequence: UInt64
  public var viewCount: Int
  /// The maximum number of tables that a point lookup may have to search.
  public var readAmplification: Int
  /// Whether each key can be in at most one table.
  public var isMerged: Bool
  /// The family view that shows this tree; nil if there is none.
  public var target: ViewTarget?
  /// The tables' key bounds as formatted by the engine, so that drawing needs no engine.
  public var keyTexts: [[UInt8]: String]
  /// Shorter texts for the same bounds, if the owner has them.
  public var boundLabels: [[UInt8]: String] = [:]
  /// For an owner that reads with iterators: the sources of its last read, newest first.
  public var readSources: [ReadSource] = []

  public var tableCount: Int { levels.reduce(0) { $0 + $1.tables.count } }
}

extension LSMTree {
  /// Returns a view of the tree's current state.
  /// - Parameters:
  ///   - memtableSizeBytesMax: the size at which the owner starts a new memtable; nil if the tree
  ///     decides that itself.
  ///   - keyText: formats a key for display.
  public func viewModel(
    subject: String, target: ViewTarget? = nil, memtableSizeBytesMax: Int? = nil,
    keyText: KeyText? = nil
  ) -> LSMTreeViewModel {
    let write = keyText ?? ByteText.key
    let levels = version.summaries.enumerated().map { number, tables in
      LSMTreeViewModel.LevelState(
        number: number, tables: tables, sizeBytesMax: sizeBytesMax(ofLevel: number),
        overlap: number == 0 ? Self.maxOverlap(tables) : min(1, tables.count))
    }
    let sizeMax = memtableSizeBytesMax ?? options.memtableSizeBytesMax
    let memtables = [memtable, flushing].compactMap { $0 }.map { state($0, sizeMax) }
    let readAmplification = levels.reduce(0) { $0 + $1.overlap }
    let bounds =
      levels.flatMap { $0.tables.flatMap { [$0.properties.smallest, $0.properties.largest] } }
      + memtables.flatMap { [$0.smallest, $0.largest].compactMap { $0 } }
    return LSMTreeViewModel(
      subject: subject, memtable: memtables[0], flushing: memtables.dropFirst().first,
      flush: flushing.map { flushState($0) }, levels: levels, compaction: compactionState,
      due: compactionJob == nil ? dueCompaction : nil, writes: writeCounters, reads: readCounters,
      cache: LSMTreeViewModel.CacheState(
        sizeBytes: cache.sizeBytes, sizeBytesMax: cache.sizeBytesMax,
        blockCount: cache.blockCount, evictionCount: cache.evictionCount),
      lastRead: lastReadPath, lastSequence: lastSequence,
      viewCount: views.sequences.count, readAmplification: readAmplification,
      isMerged: readAmplification <= 1, target: target,
      keyTexts: Dictionary(bounds.map { ($0, write($0)) }) { first, _ in first })
  }

  func state(_ memtable: Memtable, _ sizeMax: Int) -> LSMTreeViewModel.MemtableState {
    let bounds = memtable.keyBounds
    return LSMTreeViewModel.MemtableState(
      sizeBytes: memtable.sizeBytes, sizeBytesMax: sizeMax, isFull: memtable.sizeBytes >= sizeMax,
      entryCount: memtable.entryCount, tombstoneCount: memtable.tombstoneCount,
      smallest: bounds?.smallest, largest: bounds?.largest)
  }

  private func flushState(_ flushing: Memtable) -> LSMTreeViewModel.JobState {
    guard let job = flushJob else {
      return LSMTreeViewModel.JobState(
        inputs: [], outputLevel: 0, entryCount: flushing.entryCount, readEntryCount: 0,
        droppedVersionCount: 0, droppedTombstoneCount: 0)
    }
    return LSMTreeViewModel.JobState(job, inputs: [])
  }

  private var compactionState: LSMTreeViewModel.JobState? {
    compactionJob.map { LSMTreeViewModel.JobState($0.job, inputs: $0.plan.inputs) }
  }

  private func sizeBytesMax(ofLevel level: Int) -> Int? {
    guard level > 0, case .leveled(let options) = compaction else { return nil }
    return CompactionPicker.sizeBytesMax(ofLevel: level, options)
  }

  /// The maximum number of tables that overlap at any one key.
  static func maxOverlap(_ tables: [TableSummary]) -> Int {
    tables.map { table in
      tables.count { other in
        other.properties.covers(smallestOf: table.properties)
      }
    }.max() ?? 0
  }
}

extension TableProperties {
  func covers(smallestOf other: TableProperties) -> Bool {
    other.smallest.withUnsafeBytes { covers($0) }
  }
}

extension LSMTreeViewModel.JobState {
  init(_ job: MergeJob, inputs: [TableSummary]) {
    self.init(
      inputs: inputs, outputLevel: job.outputLevel, entryCount: job.progress.entryCount,
      readEntryCount: job.progress.readEntryCount,
      droppedVersionCount: job.progress.droppedVersionCount,
      droppedTombstoneCount: job.progress.droppedTombstoneCount)
  }
}
