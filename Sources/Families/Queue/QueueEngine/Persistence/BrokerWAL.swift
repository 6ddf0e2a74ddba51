import EngineAPI
import Storage

/// The broker's write-ahead log, which users know as the journal. It records definitions,
/// persistent messages in durable queues, and their deliveries and acknowledgments.
///
///     command ─► entries ─► commit ─► record ─► buffer ─► file ─► sync ─► publisher confirm
///
/// Each command or expired timer becomes one record of ``EntryWriter``, so it is atomic in a crash.
final class BrokerWAL {
  /// What waits for the disk.
  enum SyncPolicy: String, CaseIterable {
    /// Confirms and commits; everything else within 200 ms.
    case confirm
    /// The same, but once for all answers that leave the program together.
    case group
    /// Every command that changes something durable.
    case always
  }

  static let prefix = "journal"
  static let policy = LogPolicy(syncIntervalMilliseconds: 200)
  /// A command that does more than this is more than one record.
  private static let recordSizeBytesMax = 64 << 20

  let pages: PageStore
  var log: WriteAheadLog?
  var syncPolicy = SyncPolicy.confirm
  /// While the journal is read nothing is added to it.
  var isReplaying = true
  /// In a cluster, is told of each definition that is logged.
  var observer: ((Definition, _ isDeleted: Bool) -> Void)?
  private var writer = EntryWriter()
  /// The running command's answer will say that it is on the disk.
  private var isAwaited = false
  /// Confirms were answered that only the next write makes true.
  private(set) var owesSync = false

  init(_ disk: any Disk) { pages = PageStore(disk) }

  /// Adds to the record of the running command.
  @inline(__always)
  func write(_ write: (inout EntryWriter) -> Void) {
    if isReplaying { return }
    if writer.bytes.count > Self.recordSizeBytesMax { flush() }
    write(&writer)
  }

  /// What is defined is on the disk when the answer says so.
  func define(_ definition: Definition) {
    write { $0.define(definition) }
    observer?(definition, false)
    isAwaited = true
  }

  func drop(_ definition: Definition) {
    write { $0.drop(definition) }
    observer?(definition, true)
    isAwaited = true
  }

  /// The running command promises that what it did is on the disk.
  func promise() { isAwaited = true }

  private func flush() {
    log?.append(writer.bytes)
    writer.removeAll()
  }

  /// Ends the record of a command.
  func commit(at now: Int64) throws(StorageError) {
    let isAwaited = isAwaited
    self.isAwaited = false
    guard let log, !writer.bytes.isEmpty else { return }
    if log.unsyncedRecordCount == 0 { log.lastSyncMilliseconds = now }
    flush()
    switch syncPolicy {
    case .always: return try log.sync()
    case .confirm where isAwaited: return try log.sync()
    case .group where isAwaited: owesSync = true
    default: break
    }
    try log.writeIfBufferIsFull()
  }

  /// Before answers leave the program.
  func settle() throws(StorageError) {
    guard owesSync else {
      try log?.write()
      return
    }
    try log?.sync()
    owesSync = false
  }
}
