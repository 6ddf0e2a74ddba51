/// The policy that decides which SSTables are merged, and when.
public enum CompactionStrategy: Equatable, Sendable {
  /// Levels of non-overlapping tables, each ten times larger than the one above. Reads are cheap,
  /// and writes are expensive.
  case leveled(LeveledOptions)
  /// Merges sorted runs of similar size. Writes are cheap, and reads are expensive.
  case sizeTiered(SizeTieredOptions)
  /// Size-tiered compaction within each time window. Tables of different windows are never merged.
  case timeWindow(TimeWindowOptions)
  /// No automatic compaction.
  case none
}

/// The options of leveled compaction.
///
/// **Source:** LevelDB and RocksDB; Cassandra's `LeveledCompactionStrategy`.
public struct LeveledOptions: Equatable, Sendable {
  /// The number of level 0 tables that triggers a compaction.
  public var level0CountMax = 4
  /// The number of level 0 tables at which writes stall.
  public var level0CountStall = 12
  public var level1SizeBytesMax = 16 << 20
  public var levelSizeFactor = 10
  public var tableSizeBytesMax = 4 << 20
  public var levelCount = 7

  public init() {}
}

/// The options of size-tiered compaction.
///
/// **Source:** Cassandra's `SizeTieredCompactionStrategy`.
public struct SizeTieredOptions: Equatable, Sendable {
  /// `min_threshold`: the number of similarly sized runs that triggers a compaction.
  public var runCountMin = 4
  /// `max_threshold`: the maximum number of runs merged at once.
  public var runCountMax = 32
  /// `bucket_low`: the minimum size of a run in a bucket, as a percentage of the bucket's average.
  public var bucketLowPercent = 50
  /// `bucket_high`: the maximum size of a run in a bucket, as a percentage of the bucket's average.
  public var bucketHighPercent = 150
  /// `min_sstable_size`: all runs below this size share one bucket.
  public var smallRunSizeBytes = 1 << 20
  /// The number of runs at which writes stall.
  public var runCountStall = 64

  public init() {}
}

/// The options of time-window compaction.
///
/// **Source:** Cassandra's `TimeWindowCompactionStrategy`.
public struct TimeWindowOptions: Equatable, Sendable {
  public var windowMilliseconds: Int64 = 86_400_000
  /// The size-tiered options that apply within the newest window.
  public var tiers = SizeTieredOptions()
  /// The number of cell timestamp units per millisecond: 1000 for microseconds.
  public var timestampsPerMillisecond: Int64 = 1000

  public init() {}
}
