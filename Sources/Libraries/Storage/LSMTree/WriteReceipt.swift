/// The result of a successful write.
public struct WriteReceipt: Equatable, Sendable {
  /// The sequence number of the batch's last entry.
  public var sequence: UInt64
  /// Whether the write would survive a power failure.
  public var isDurable: Bool
  /// The stall that delayed the write, if any.
  public var stall: WriteStall?
}

/// The cause and length of a write stall.
public struct WriteStall: Equatable, Sendable {
  /// The limit that caused the stall.
  public enum Reason: String, Sendable {
    /// The memtable was full while the previous one was still being flushed.
    case memtables
    /// Level 0 had too many tables.
    case level0
  }

  public var reason: Reason
  /// The number of entries merged before the write could proceed.
  public var entryCount: Int
}

/// The memtable or SSTable in which an entry was found.
public enum EntrySource: Equatable, Sendable {
  case memtable
  /// The memtable that is being flushed.
  case flushing
  case table(number: UInt64, level: Int)
}

/// A range delete stored in a tree. It hides the older entries in `start ..< end`.
public struct RangeDelete: Equatable, Sendable {
  public var start: [UInt8]
  public var end: [UInt8]
  public var sequence: UInt64
  public var timestamp: Int64
  public var deletedAtMilliseconds: Int64
  public var source: EntrySource
}

/// Read statistics since the tree was opened or the iterator was created.
public struct ReadCounters: Equatable, Sendable {
  public var tombstonesSteppedOver = 0
  /// The number of versions skipped because another version superseded them.
  public var versionsSteppedOver = 0
  /// The number of entries skipped because a range delete covered them.
  public var coveredSteppedOver = 0
  public var blocksFromCache = 0
  public var blocksFromDisk = 0
  public var bloomNegatives = 0
  public var bloomTruePositives = 0
  public var bloomFalsePositives = 0

  public init() {}
}
