/// An event in an LSM tree, for `\why`, views and scripts.
public enum StorageEvent: Equatable, Sendable {
  case recovered(recordCount: Int, sizeBytes: Int)
  case memtableFull(entryCount: Int, sizeBytes: Int)
  /// A memtable was flushed. `table` is nil if no entries survived.
  case flushed(table: UInt64?, entryCount: Int, sizeBytes: Int)
  case compactionStarted(inputs: [UInt64], fromLevel: Int, toLevel: Int)
  case compacted(inputs: [UInt64], outputs: [UInt64], toLevel: Int, droppedEntryCount: Int)
  /// A table moved down a level without being rewritten.
  case moved(table: UInt64, fromLevel: Int, toLevel: Int)
  case stalled(WriteStall)
  /// A job failed, and its output files were deleted.
  case failed(reason: String)
}
