import EngineAPI

/// A log-structured merge tree: an ordered map from byte strings to byte strings that can exceed
/// memory.
///
///     write ─► log ─► memtable ──flush──► level 0   tables that may overlap, newest first
///                                         level 1   tables that do not overlap
///     read  ◄─ merge of all ◄──────────── level 2   … ten times larger, older
///
/// It has a single owner and no background threads: flushes and compactions advance during writes
/// or in ``step(maxEntries:)``, according to ``LSMTreeOptions/backgroundWork``. A batch is logged
/// before it enters the memtable, a table is durable before the manifest lists it, and a file is
/// deleted only after the manifest drops it. The disk therefore always holds a consistent tree with
/// all durable batches.
///
/// Its files are all prefixed with the tree's name: `-log-<LSN>` (``LogFormat``), `-<number>.table`
/// (``TableFormat``), `-manifest-<LSN>` and `-current` (``Manifest``).
///
/// Invariants:
/// 1. The tables and the log from the manifest's `logStart` together hold every acknowledged
///    durable write.
/// 2. Sequence numbers in tables are lower than those in the flushing memtable, which are lower
///    than those in the active memtable.
/// 3. The invariants of ``Version``, ``SortedTable``, ``Memtable`` and ``BlockCache`` hold.
///
/// **Source:** O'Neil et al., "The Log-Structured Merge-Tree", 1996; LevelDB and RocksDB.
/// **Differs:** background work runs in increments instead of on threads, and cells can be resolved
/// by timestamp.
public final class LSMTree {
  public let options: LSMTreeOptions
  /// Recent storage events, such as flushes and compactions.
  public internal(set) var events: EventLog<StorageEvent>
  /// The result of replaying the tree's own log when it was opened.
  public internal(set) var recovery = LogRecovery()
  /// The sources that the last ``get(_:_:)`` searched.
  public internal(set) var lastReadPath = ReadPath()
  /// Write statistics since the tree was opened.
  public internal(set) var writeCounters = WriteCounters()
  /// The error that stopped compaction, if any. The next ``step(maxEntries:)`` retries.
  public internal(set) var compactionFailure: StorageError?
  /// The sequence number of the newest entry.
  public internal(set) var lastSequence: UInt64

  /// With ``WALOwner/caller``: syncs the owner's log up to a position. Called before a memtable is
  /// flushed. Otherwise a power failure could truncate the log, which would then reuse positions
  /// that ``flushedPosition`` reports as flushed, and records that span several trees could be
  /// recovered partially.
  public var syncOwnerLog: ((UInt64) throws(StorageError) -> Void)?
  /// The minimum time for which tombstones and expired cells are kept.
  public var tombstoneGraceMilliseconds: Int64
  /// The Bloom filter size for newly written tables; 0 for no filter.
  public var bloomBitsPerKey: Int
  /// Polled by long operations, such as skipping dead entries or running a full compaction.
  public var interrupt: InterruptFlag?
  /// Notified of changes to the tree's structure, for views. It must not change the tree.
  public var observer: ((LSMTreeChange) -> Void)?

  let disk: any Disk
  let time: (any TimeSource)?
  let manifest: Manifest
  let cache: BlockCache
  let meter = ReadMeter()
  let views = ReadViewRegistry()
  let pointReader: UnsafeMutablePointer<RunCursor>
  var log: WriteAheadLog?
  var logHealth = LogHealth.healthy
  var compaction: CompactionStrategy
  var version: Version
  var memtable: Memtable
  /// The immutable memtable that is being flushed, if any.
  var flushing: Memtable?
  /// The LSN from which the log is still needed once the flushing memtable is in a table.
  var flushingLogEnd: UInt64 = 0
  /// The highest position of the owner's log in the active and in the flushing memtable.
  var memtablePosition: UInt64 = 0
  var flushingPosition: UInt64 = 0
  var flushJob: MergeJob?
  var compactionJob: CompactionWork?
  var lastFlush: MergeRecord?
  var lastCompaction: MergeRecord?
  var plannedCompaction: PlannedCompaction?
  var nextNumber: UInt64
  var scratch = WriteBatch()
  /// Holds the winning cell while the remaining sources are searched.
  var winnerBuffer = RawBuffer(capacity: 256)

  /// Whether the log can be written to.
  enum LogHealth: Equatable {
    case healthy
    /// A failed write or sync must be rolled back first.
    case needsRollback
    /// The log's contents are uncertain, so the memtable must be flushed and a new log started.
    case needsFlush
  }

  init(
    options: LSMTreeOptions, disk: any Disk, time: (any TimeSource)?, manifest: Manifest,
    version: Version, cache: BlockCache
  ) {
    self.options = options
    self.disk = disk
    self.time = time
    self.manifest = manifest
    self.version = version
    self.cache = cache
    compaction = options.compaction
    tombstoneGraceMilliseconds = options.tombstoneGraceMilliseconds
    bloomBitsPerKey = options.bloomBitsPerKey
    lastSequence = manifest.state.lastSequence
    nextNumber = manifest.state.nextNumber
    memtable = Memtable(sizeBytesMax: options.memtableSizeBytesMax)
    events = EventLog(countMax: options.eventCountMax)
    pointReader = .allocate(capacity: 1)
    pointReader.initialize(to: RunCursor([], meter: meter, fillsCache: true))
  }

  deinit {
    winnerBuffer.free()
    pointReader.pointee.free()
    pointReader.deinitialize(count: 1)
    pointReader.deallocate()
  }

  /// With ``WALOwner/caller``: the position in the owner's log up to which all writes are in
  /// tables.
  public var flushedPosition: UInt64 { manifest.state.flushedPosition }

  /// Whether an immutable memtable is still waiting to be flushed.
  public var isFlushing: Bool { flushing != nil }

  /// The size of the active memtable.
  public var memtableSizeBytes: Int { memtable.sizeBytes }

  /// The size of the memtables and of all SSTables.
  public var sizeBytes: Int {
    version.levels.joined().reduce(memtable.sizeBytes + (flushing?.sizeBytes ?? 0)) {
      $0 + $1.sizeBytes
    }
  }

  /// The number of range tombstone fragments in the memtable, which determines the cost of adding
  /// or checking one.
  public var rangeDeletePieceCount: Int { memtable.rangeTombstones.pieces.count }

  /// Read statistics since the tree was opened, excluding iterators that are still open.
  public var readCounters: ReadCounters { meter.counters.pointee }

  /// Opens a read view of the tree's current state.
  public func readView() -> ReadView { ReadView(sequence: lastSequence, registry: views) }

  /// Changes the compaction strategy, abandoning any running compaction.
  public func setCompaction(_ strategy: CompactionStrategy) throws(StorageError) {
    try abandonCompaction()
    compaction = strategy
  }

  var nowMilliseconds: Int64 { time?.nowMilliseconds ?? .min }

  func takeNumber() -> UInt64 {
    defer { nextNumber += 1 }
    return nextNumber
  }
}

/// Write statistics since a tree was opened.
public struct WriteCounters: Equatable, Sendable {
  public var batchCount = 0
  public var entryCount = 0
  /// The total size of the keys and values written by the caller.
  public var userSizeBytes = 0
  public var logSizeBytes = 0
  public var flushCount = 0
  public var flushedSizeBytes = 0
  public var compactionCount = 0
  public var compactionReadSizeBytes = 0
  public var compactionWrittenSizeBytes = 0
  public var moveCount = 0
  public var droppedEntryCount = 0
  public var droppedTombstoneCount = 0
  public var stallCount = 0
  public var stalledEntryCount = 0

  public init() {}

  /// Table bytes written per user byte. By convention, the log is excluded.
  public var writeAmplification: Double {
    userSizeBytes == 0
      ? 0 : Double(flushedSizeBytes + compactionWrittenSizeBytes) / Double(userSizeBytes)
  }
}
