import EngineAPI
import Storage

/// Recovery: loads the newest checkpoint, then replays the journal after it.
///
/// Recovery restores what RabbitMQ guarantees: durable queues and exchanges, and their persistent
/// messages. Unacknowledged messages become ready again and are marked as redelivered. All
/// connections and their state are lost.
extension Broker {
  static let checkpointFormat = CheckpointFormat(name: "broker", magic: "LOUPEMQ1")

  /// Recovers a broker from disk.
  static func opened(_ environment: Environment) throws(EngineError) -> (Broker, RecoveryViewModel)
  {
    let broker = Broker(environment, wal: BrokerWAL(environment.disk))
    var report = RecoveryViewModel()
    try broker.metadata.addDefaults()
    try withEngineError { () throws(StorageError) in try broker.recover(&report) }
    broker.wal.isReplaying = false
    try broker.setTimers()
    broker.changeCount = 0
    report.note(broker)
    return (broker, report)
  }

  private func recover(_ report: inout RecoveryViewModel) throws(StorageError) {
    let disk = environment.disk
    try wal.pages.open()
    var reader = EntryReader(self)
    let checkpoint = try Self.checkpointFormat.loadNewest(on: disk) { _ in
      // A checkpoint replaces the defaults of a new broker.
      metadata = MetadataStore()
    } apply: { body in
      try reader.apply(body)
    }
    report.checkpointFile = checkpoint?.fileName
    try wal.pages.removeStrays()
    (wal.log, report.log) = try WriteAheadLog.recover(
      on: disk, prefix: BrokerWAL.prefix, after: checkpoint, policy: BrokerWAL.policy
    ) { _, payload in try reader.apply(payload) }
  }

  private func setTimers() throws(EngineError) {
    for host in metadata.sortedHosts {
      for queue in host.sortedQueues {
        guard let first = try queue.firstReady(wal.pages), first.expiry != QueuedMessage.never
        else {
          continue
        }
        clock.scheduleExpiry(in: queue, at: first.expiry)
      }
    }
  }
}

/// Checkpoints: the durable state at one LSN, which allows the journal before it to be deleted.
extension Broker {
  func writeCheckpoint() throws(StorageError) {
    var pages: [Page] = []
    try wal.log?.checkpoint(Self.checkpointFormat) {
      wal.pages.noteCheckpoint(referencing: pages)
    } contents: { (file) throws(StorageError) in
      try wal.pages.sync()
      pages = try writeDurableState(to: &file)
    }
  }

  /// - Returns: the pages that the checkpoint references.
  private func writeDurableState(to file: inout CheckpointRecordWriter) throws(StorageError)
    -> [Page]
  {
    var writer = EntryWriter()
    writer.define(.setting("sync", wal.syncPolicy.rawValue))
    for definition in metadata.definitions(ofDurableOnly: true) { writer.define(definition) }
    var pages: [Page] = []
    let held = Dictionary(grouping: connections.allDeliveries, by: \.queue.number)
    for host in metadata.sortedHosts {
      for queue in host.sortedQueues where queue.isDurable {
        try write(queue, held[queue.number] ?? [], &writer, &file, &pages)
      }
    }
    for (number, message) in delayed.sorted
    where metadata.hosts[message.host]?.exchanges[message.exchange]?.isDurable == true {
      writer.delay(message, number: number)
      try Self.drain(&writer, into: &file)
    }
    try Self.drain(&writer, into: &file)
    return pages
  }

  private static func drain(_ writer: inout EntryWriter, into file: inout CheckpointRecordWriter)
    throws(StorageError)
  {
    try file.add { $0 += writer.take() }
  }

  /// Unacknowledged messages are written as ready and redelivered, which is their state after a
  /// crash.
  private func write(
    _ queue: Queue, _ deliveries: [Delivery], _ writer: inout EntryWriter,
    _ file: inout CheckpointRecordWriter, _ pages: inout [Page]
  ) throws(StorageError) {
    if let log = queue.stream {
      writer.stream(log, of: queue)
      pages += log.pages
      return try Self.drain(&writer, into: &file)
    }
    writer.counter(queue, lastSequence: queue.nextSequence - 1)
    var held = deliveries.map { delivery in
      var entry = delivery.entry
      entry.deliveryCount += 1
      return entry
    }
    held += queue.returned.elements
    for (number, level) in queue.levels.enumerated() {
      let inMemory = level.inMemory
      let back = held.filter { queue.level(of: $0.message) == number }
      let front =
        back.isEmpty ? inMemory.front : (inMemory.front + back).sorted { $0.sequence < $1.sequence }
      for entry in front where queue.stores(entry.message) {
        writer.enqueue(entry, level: number, in: queue)
        try Self.drain(&writer, into: &file)
      }
      for page in level.pages.elements where page.persistentCount > 0 {
        writer.page(page, level: number, of: queue)
        pages.append(page)
      }
      for entry in inMemory.back where queue.stores(entry.message) {
        writer.enqueue(entry, level: number, in: queue)
        try Self.drain(&writer, into: &file)
      }
    }
  }
}
