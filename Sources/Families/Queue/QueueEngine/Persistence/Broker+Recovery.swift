import Core
import Storage

/// Opening: the newest checkpoint, then the journal behind it.
///
/// What comes back is what RabbitMQ promises: durable queues and exchanges, and the persistent
/// messages in them. What a consumer held is ready again, marked as redelivered. All connections
/// are gone, and with them everything that was theirs.
extension Broker {
  static let checkpointFormat = CheckpointFormat(name: "broker", magic: "LOUPEMQ1")

  /// A broker as the disk holds it.
  static func opened(_ environment: Environment) throws(EngineError) -> (Broker, RecoverySnapshot) {
    let broker = Broker(environment, journal: Journal(environment.disk))
    var report = RecoverySnapshot()
    try broker.addDefaults()
    try broker.onDisk { () throws(StorageError) in try broker.recover(&report) }
    broker.journal.isReplaying = false
    try broker.setTimers()
    broker.changeCount = 0
    report.note(broker)
    return (broker, report)
  }

  private func recover(_ report: inout RecoverySnapshot) throws(StorageError) {
    let disk = environment.disk
    try journal.pages.open()
    var start: UInt64 = 0
    if let lsn = try Self.checkpointFormat.newest(on: disk) {
      start = lsn
      report.checkpointFile = Self.checkpointFormat.fileName(lsn: lsn)
      try load(lsn)
    }
    try journal.pages.removeStrays()
    var reader = EntryReader(self)
    let (log, found) = try WriteAheadLog.open(on: disk, prefix: Journal.prefix, from: start) {
      (lsn, payload) throws(StorageError) in
      guard let fault = try reader.apply(payload) else { return }
      throw .damaged(file: Journal.prefix, offset: Int(lsn) + fault.offset, reason: fault.reason)
    }
    journal.log = log
    report.log = found
  }

  private func load(_ lsn: UInt64) throws(StorageError) {
    var file = try CheckpointReader(Self.checkpointFormat, lsn: lsn, on: environment.disk)
    // A checkpoint says all, so what a new broker has goes.
    (hosts, users) = ([:], [:])
    var reader = EntryReader(self)
    while let body = try file.next() {
      if let fault = try reader.apply(body) {
        throw file.damage(inBodyAt: fault.offset, reason: fault.reason)
      }
    }
  }

  private func setTimers() throws(EngineError) {
    for host in sortedHosts {
      for queue in host.sortedQueues {
        guard let first = try firstReady(of: queue), first.expiry != QueuedMessage.never else {
          continue
        }
        queue.expiryTimer = first.expiry
        timers.add(.messages(queue: queue.number), due: first.expiry)
      }
    }
  }
}

/// Checkpoints: everything at one place of the journal, so that what is before it can go.
extension Broker {
  /// The order makes every point in between recoverable: the journal is durable and goes on in a
  /// new segment, then the checkpoint has its name, and only then is anything removed.
  func writeCheckpoint() throws(StorageError) {
    guard let log = journal.log else { return }
    try log.sync()
    let lsn = log.endLSN
    try log.startSegment()
    if try Self.checkpointFormat.newest(on: environment.disk) != lsn {
      let pages = try log.makingRoom { () throws(StorageError) in
        do throws(StorageError) {
          try journal.pages.sync()
          let pages = try writeEverything(lsn)
          try Self.checkpointFormat.publish(lsn: lsn, on: environment.disk)
          return pages
        } catch {
          Self.checkpointFormat.discard(on: environment.disk)
          throw error
        }
      }
      journal.pages.noteCheckpoint(naming: pages)
    }
    try log.removeSegments(before: lsn)
    try Self.checkpointFormat.remove(before: lsn, on: environment.disk)
  }

  /// - Returns: the pages that the checkpoint names.
  private func writeEverything(_ lsn: UInt64) throws(StorageError) -> [Page] {
    var file = try CheckpointWriter(Self.checkpointFormat, lsn: lsn, on: environment.disk)
    var writer = EntryWriter()
    writer.define(.setting("sync", journal.syncPolicy.rawValue))
    for definition in definitions(ofDurableOnly: true) { writer.define(definition) }
    var pages: [Page] = []
    for host in sortedHosts {
      for queue in host.sortedQueues where queue.isDurable {
        try write(queue, &writer, &file, &pages)
      }
    }
    for (number, message) in delayed.sorted(by: { $0.key < $1.key })
    where hosts[message.host]?.exchanges[message.exchange]?.isDurable == true {
      writer.delay(message, number: number)
      try Self.drain(&writer, into: &file)
    }
    try Self.drain(&writer, into: &file, isLast: true)
    try file.finish()
    return pages
  }

  private static func drain(
    _ writer: inout EntryWriter, into file: inout CheckpointWriter, isLast: Bool = false
  ) throws(StorageError) {
    guard writer.bytes.count >= CheckpointFormat.chunkSizeBytes || isLast && !writer.bytes.isEmpty
    else { return }
    var body = writer.take()
    try file.write(&body)
  }

  /// What channels hold counts as ready and seen, which is what it will be after a crash.
  private func write(
    _ queue: Queue, _ writer: inout EntryWriter, _ file: inout CheckpointWriter,
    _ pages: inout [Page]
  ) throws(StorageError) {
    writer.counter(queue, lastSequence: queue.nextSequence - 1)
    var held = deliveries(of: queue).map { delivery in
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
        writer.place(entry, level: number, in: queue)
        try Self.drain(&writer, into: &file)
      }
      for page in level.pages.elements where page.persistentCount > 0 {
        writer.page(page, level: number, of: queue)
        pages.append(page)
      }
      for entry in inMemory.back where queue.stores(entry.message) {
        writer.place(entry, level: number, in: queue)
        try Self.drain(&writer, into: &file)
      }
    }
  }

  /// Everything that was defined, in an order in which it can be defined again.
  func definitions(ofDurableOnly isDurableOnly: Bool) -> [Definition] {
    var all: [Definition] = sortedHosts.map { .host($0) } + sortedUsers.map { .user($0) }
    for user in sortedUsers {
      for (host, permissions) in user.permissions.sorted(by: { $0.key < $1.key }) {
        all.append(.permission(permissions, of: user, in: host))
      }
    }
    for host in sortedHosts {
      all += host.policies.map { .policy($0, in: host, isOperators: false) }
      all += host.operatorPolicies.map { .policy($0, in: host, isOperators: true) }
      let exchanges = host.sortedExchanges.filter { $0.isDurable || !isDurableOnly }
      all += exchanges.filter { !$0.isPredeclared }.map { .exchange($0, in: host) }
      all += host.sortedQueues.filter { $0.isDurable || !isDurableOnly }.map { .queue($0) }
      for exchange in exchanges {
        all += exchange.sortedBindings.filter { $0.isDurable || !isDurableOnly }
          .map { .binding($0, in: host) }
      }
    }
    return all
  }
}
