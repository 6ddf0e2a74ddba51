/// The rule that picks the winner among versions of a key. It is fixed when the tree is created.
public enum MergeRule: UInt8, Sendable {
  /// The last write wins: the version with the highest sequence number.
  case newest = 0
  /// Values are cells (``StoredCell``), and the highest timestamp wins regardless of write order.
  /// Deletes are tombstone cells or timestamped range deletes; ``WriteBatch/delete(_:)`` is not
  /// allowed.
  case cell = 1
}

/// When a write reaches stable storage.
public enum WriteDurability: Equatable, Sendable {
  /// Each batch is synced before ``LSMTree/write(_:position:)`` returns.
  case everyBatch
  /// Each batch is written to the operating system, so it survives a process crash. It is durable
  /// after ``LSMTree/sync()``.
  case group
  /// Batches are buffered in memory and written once they total 64 KiB. They are durable after
  /// ``LSMTree/sync()``.
  case none
}

/// Whether the tree or its caller keeps the write-ahead log.
public enum WALOwner: Equatable, Sendable {
  /// The tree keeps its own write-ahead log.
  case tree
  /// The caller keeps one log for several trees. It logs each write first and passes the record's
  /// end position. After opening, it replays its log from ``LSMTree/flushedPosition``.
  case caller
}

/// When flushes and compactions run.
public enum BackgroundWork: Equatable, Sendable {
  /// They run to completion within the write that triggers them.
  case immediate
  /// They run incrementally in each write batch, merging `entriesPerWrite` entries per entry
  /// written.
  case paced(entriesPerWrite: Int)
  /// They run only when the owner calls ``LSMTree/step(maxEntries:)``, unless a write could not
  /// proceed otherwise.
  case manual
}

/// The part of a key that Bloom filters are built on.
public enum FilterKey: Equatable, Sendable {
  case wholeKey
  /// A fixed-size prefix, such as a token, so that prefix scans can use the filters too
  /// (``ReadOptions/filterPrefix``). Shorter keys are used whole.
  case prefix(sizeBytes: Int)
}

/// The configuration of an LSM tree.
public struct LSMTreeOptions: Equatable, Sendable {
  /// The prefix of the tree's file names. Trees can share a disk if no name is a prefix of another.
  public var name: String
  public var mergeRule: MergeRule = .newest
  public var durability: WriteDurability = .everyBatch
  public var log: WALOwner = .tree
  public var compaction: CompactionStrategy = .leveled(LeveledOptions())
  public var backgroundWork: BackgroundWork = .immediate
  /// The size at which a memtable is flushed.
  public var memtableSizeBytesMax = 4 << 20
  /// The target size of a data block.
  public var blockSizeBytes = 4 << 10
  /// The number of keys between restart points, at which a key is stored without prefix
  /// compression.
  public var restartInterval = 16
  public var blockCacheSizeBytesMax = 8 << 20
  /// The Bloom filter size per key; 0 disables filters.
  public var bloomBitsPerKey = 10
  public var filterKey: FilterKey = .wholeKey
  /// Whether to compress blocks with LZ4 if that saves at least an eighth of their size.
  public var compressesBlocks = false
  /// For ``MergeRule/cell`` only: the minimum time for which tombstones and expired cells are kept,
  /// so that a replica that was down can still receive them.
  public var tombstoneGraceMilliseconds: Int64 = 0
  public var eventCountMax = 256

  public init(name: String = "lsm") { self.name = name }
}
