import EngineAPI
import Storage

/// Loads the newest checkpoint, then replays the journal after it.
///
/// Recovery restores what RabbitMQ guarantees: durable queues and exchanges, and their persistent
/// messages. Unacknowledged messages become ready again and are marked as redelivered. All
/// connections and their state are lost.
struct BrokerRecovery {
  private let broker: Broker

  /// Recovers a broker from disk.
  static func open(_ environment: Environment) throws(EngineError) -> (Broker, RecoveryViewModel) {
    let broker = Broker(environment, wal: BrokerWAL(environment.disk))
    broker.wal.isBuffered = !environment.isClusterNode
    let recovery = BrokerRecovery(broker: broker)
    var report = RecoveryViewModel()
    try broker.metadata.addDefaults()
    try withEngineError { () throws(StorageError) in try recovery.recover(&report) }
    broker.wal.isReplaying = false
    try recovery.setTimers()
    broker.changeCount = 0
    report.note(broker)
    return (broker, report)
  }

  private func recover(_ report: inout RecoveryViewModel) throws(StorageError) {
    let disk = broker.environment.disk
    try broker.wal.pages.open()
    var reader = EntryReader(broker)
    let checkpoint = try CheckpointWriter.format.loadNewest(on: disk) { index, _ in
      index > 0
    } begin: { _ in
      // A checkpoint replaces the defaults of a new broker.
      broker.metadata = MetadataStore()
    } apply: { body in
      try reader.apply(body)
    }
    report.checkpointFile = checkpoint?.fileName
    try broker.wal.pages.removeStrays()
    (broker.wal.log, report.log) = try WriteAheadLog.recover(
      on: disk, prefix: BrokerWAL.prefix, after: checkpoint, policy: BrokerWAL.policy
    ) { _, payload in try reader.apply(payload) }
  }

  private func setTimers() throws(EngineError) {
    for host in broker.metadata.sortedHosts {
      for queue in host.sortedQueues {
        guard let first = try queue.firstReady(broker.wal.pages),
          first.expiry != QueuedMessage.never
        else {
          continue
        }
        broker.clock.scheduleExpiry(in: queue, at: first.expiry)
      }
    }
  }
}
