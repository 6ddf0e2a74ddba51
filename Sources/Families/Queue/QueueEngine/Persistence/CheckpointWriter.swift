import EngineAPI
import Storage

/// Writes a checkpoint: the durable state at one LSN, which allows the journal before it to be
/// deleted.
struct CheckpointWriter {
  private let broker: Broker

  init(_ broker: Broker) { self.broker = broker }

  static let format = CheckpointFormat(name: "broker", magic: "LOUPEMQ1")

  func write() throws(StorageError) {
    var pages: [Page] = []
    try broker.wal.log?.checkpoint(Self.format) {
      broker.wal.pages.noteCheckpoint(referencing: pages)
    } contents: { (file) throws(StorageError) in
      try broker.wal.pages.sync()
      pages = try writeDurableState(to: &file)
    }
  }

  /// - Returns: the pages that the checkpoint references.
  private func writeDurableState(to file: inout CheckpointRecordWriter) throws(StorageError)
    -> [Page]
  {
    var writer = EntryWriter()
    writer.define(.setting("sync", broker.wal.syncPolicy.rawValue))
    for definition in broker.metadata.definitions(ofDurableOnly: true) { writer.define(definition) }
    var pages: [Page] = []
    let held = Dictionary(grouping: broker.connections.allDeliveries, by: \.queue.number)
    for host in broker.metadata.sortedHosts {
      // A remote queue stores its own messages, including those that this node's channels hold.
      for queue in host.sortedQueues where queue.isDurable && queue.remote == nil {
        try write(queue, held[queue.number] ?? [], &writer, &file, &pages)
      }
    }
    for (number, message) in broker.delayed.sorted
    where broker.metadata.hosts[message.host]?.exchanges[message.exchange]?.isDurable == true {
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
