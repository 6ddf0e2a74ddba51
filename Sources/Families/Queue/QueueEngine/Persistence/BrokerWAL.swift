import EngineAPI
import Storage

/// The broker's write-ahead log, which users know as the journal. It records definitions,
/// persistent messages in durable queues, and their deliveries and acknowledgments.
///
///     command ─► entries ─► commit ─► record ─► buffer ─► file ─► sync ─► publisher confirm
///
/// Each command or expired timer becomes one record of ``EntryWriter``, so it is atomic in a crash.
final class BrokerWAL {
  /// The operations that wait for an fsync.
  enum SyncPolicy: String, CaseIterable {
    /// Sync before confirms and commits; sync everything else within 200 ms.
    case confirm
    /// Like `confirm`, but with one sync for all replies that are sent together (group commit).
    case group
    /// Sync after every command that changes durable state.
    case always
  }

  static let prefix = "journal"
  static let policy = LogPolicy(syncIntervalMilliseconds: 200)
  /// The record size limit. A command that logs more is split into several records.
  private static let recordSizeBytesMax = 64 << 20

  let pages: PageStore
  /// False in a ``QuorumReplica``, whose snapshots need all messages in memory.
  let allowsPaging: Bool
  var log: WriteAheadLog?
  var syncPolicy = SyncPolicy.confirm
  /// False on a cluster's node, whose replies do not wait for ``flushBuffers()``.
  var isBuffered = true
  /// True during replay, when nothing is appended to the journal.
  var isReplaying = true
  /// In a cluster, called for each logged definition.
  var observer: ((Definition, _ isDeleted: Bool) -> Void)?
  private var writer = EntryWriter()
  /// Whether the running command's reply acknowledges durability.
  private var isSyncRequired = false
  /// Whether the running statement has changed a quorum queue, which is replicated to a majority of
  /// nodes.
  var needsMajority = false
  /// Whether buffered confirms need a sync before they are sent.
  private(set) var hasPendingSync = false

  init(_ disk: any Disk, allowsPaging: Bool = true) {
    pages = PageStore(disk)
    self.allowsPaging = allowsPaging
  }

  /// Appends entries to the running command's record.
  @inline(__always)
  func write(_ write: (inout EntryWriter) -> Void) {
    if isReplaying { return }
    if writer.bytes.count > Self.recordSizeBytesMax { flush() }
    write(&writer)
  }

  /// Logs a new message of a queue.
  @inline(__always)
  func enqueue(_ entry: QueuedMessage, level: Int, in queue: Queue) {
    write { $0.enqueue(entry, level: level, in: queue) }
    guard !isReplaying, let log, queue.firstUnsynced?.durableLSN != log.durableLSN else { return }
    queue.firstUnsynced = (entry.sequence, log, log.durableLSN)
  }

  /// Logs a definition, and requires it to be durable before the reply.
  func define(_ definition: Definition) {
    write { $0.define(definition) }
    observer?(definition, false)
    isSyncRequired = true
  }

  func drop(_ definition: Definition) {
    write { $0.drop(definition) }
    observer?(definition, true)
    isSyncRequired = true
  }

  /// Requires the running command's changes to be durable before its reply.
  func requireSync() { isSyncRequired = true }

  private func flush() {
    log?.append(writer.bytes)
    writer.removeAll()
  }

  /// Finishes the running command's record, and syncs as the policy requires.
  func commit(at now: Int64) throws(StorageError) {
    let isAwaited = isSyncRequired
    self.isSyncRequired = false
    guard let log, !writer.bytes.isEmpty else { return }
    if log.unsyncedRecordCount == 0 { log.lastSyncMilliseconds = now }
    flush()
    switch syncPolicy {
    case .always: return try log.sync()
    case .confirm where isAwaited: return try log.sync()
    case .group where isAwaited: hasPendingSync = true
    default: break
    }
    try isBuffered ? log.writeIfBufferIsFull() : log.write()
  }

  /// Writes the log buffer, and performs any pending group sync. Called before replies are sent.
  func flushBuffers() throws(StorageError) {
    guard hasPendingSync else {
      try log?.write()
      return
    }
    try log?.sync()
    hasPendingSync = false
  }
}
