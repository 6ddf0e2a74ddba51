import EngineAPI
import Storage

/// `\view queue.queue NAME`: what is ready, who holds what, and what became of the rest.
struct QueueSnapshot: Snapshot {
  /// A consumer, or a channel that fetches by hand.
  struct Holder: Equatable, Sendable {
    var session: String
    /// Empty for `basic.get`.
    var consumer: String
    /// 0 for any number.
    var prefetchCount: Int
    var heldCount: Int
    var isActive: Bool
  }

  /// A message at the front.
  struct Entry: Equatable, Sendable {
    var sequence: UInt64
    var text: String
    var isPersistent: Bool
    var deliveryCount: Int
  }

  private static let holdersShownMax = 5
  private static let entriesShownMax = 4

  var name: String
  var host: String
  var isDurable: Bool
  var kind: String
  var readyCount: Int
  var unackedCount: Int
  var consumerCount: Int
  var redeliveredCount: Int
  var deadLetteredCount: Int
  var expiredCount: Int
  var pagedCount: Int
  var holders: [Holder] = []
  var front: [Entry] = []
  /// The session whose end would bring back just what it holds; nil if more would happen.
  var soleHolder: String?
  /// The session that a message published now would go to at once.
  var nextReader: String?

  init(_ queue: Queue, _ broker: Broker) throws(EngineError) {
    name = queue.name
    host = queue.host.name
    isDurable = queue.isDurable
    kind = queue.kind.rawValue
    readyCount = queue.readyCount
    unackedCount = queue.unackedCount
    consumerCount = queue.consumerCount
    redeliveredCount = queue.traffic.total(.redelivered)
    deadLetteredCount = queue.traffic.total(.deadLettered)
    expiredCount = queue.traffic.total(.expired)
    pagedCount = queue.levels.reduce(0) { $0 + $1.count - $1.countInMemory }
    noteHolders(queue, broker)
    for level in queue.levels.indices.reversed() where front.count < Self.entriesShownMax {
      let wanted = Self.entriesShownMax - front.count
      let entries = try broker.onDisk { () throws(StorageError) in
        try queue.levels[level].prefix(wanted, broker.wal.pages)
      }
      front += entries.map(Entry.init)
    }
  }

  private mutating func noteHolders(_ queue: Queue, _ broker: Broker) {
    for consumer in queue.subscribers {
      holders.append(
        Holder(
          session: consumer.channel.session, consumer: consumer.tag,
          prefetchCount: consumer.prefetchCount, heldCount: consumer.unackedCount,
          isActive: !queue.hasSingleActiveConsumer || queue.activeConsumer === consumer))
    }
    let held = broker.deliveries(of: queue)
    var fetched: [String: Int] = [:]
    for connection in broker.sortedConnections {
      for channel in connection.sortedChannels {
        let own = channel.unacked.all.filter { $0.queue === queue && $0.consumer == nil }
        if !own.isEmpty { fetched[channel.session] = own.count }
      }
    }
    for (session, count) in fetched.sorted(by: { $0.key < $1.key }) {
      holders.append(
        Holder(session: session, consumer: "", prefetchCount: 0, heldCount: count, isActive: true))
    }
    let sessions = Set(holders.map(\.session))
    let hasRoom =
      queue.readyCount + queue.unackedCount <= queue.settings.countMax ?? .max
      && queue.readySizeBytes + queue.unackedSizeBytes <= queue.settings.sizeBytesMax ?? .max
    let isSimple =
      queue.kind == .classic && !queue.isExclusive && !queue.isAutoDelete && hasRoom
      && held.allSatisfy { $0.entry.expiry == QueuedMessage.never }
      && queue.settings.messageLifetime == nil
    if isSimple, sessions.count == 1, unackedCount > 0, held.count == unackedCount {
      soleHolder = sessions.first
    }
    if readyCount == 0, !queue.settings.hasBound, !queue.isExclusive,
      let next = queue.hasSingleActiveConsumer
        ? queue.activeConsumer
        : queue.consumers.all.first(where: {
          $0.hasCredit && !$0.channel.isFull
        }), next.hasCredit, !next.channel.isFull, next.blockNumber == 0
    {
      nextReader = next.channel.session
    }
  }

  func figure() -> Figure {
    var rows = holders.prefix(Self.holdersShownMax).map { holder in
      let limit = holder.prefetchCount == 0 ? "any number" : "\(holder.prefetchCount)"
      return FigureTable.Row(
        [
          holder.session, holder.consumer.isEmpty ? "(get)" : holder.consumer,
          "\(holder.heldCount)",
          holder.consumer.isEmpty ? "" : limit, holder.isActive ? "" : "waits its turn",
        ], role: holder.heldCount > 0 ? .accent : .plain)
    }
    if rows.isEmpty { rows = [FigureTable.Row(["nobody", "", "0", "", ""], role: .dim)] }
    let holding = FigureTable(
      [
        .init("session"), .init("consumer"), .init("holds", alignsRight: true), .init("may hold"),
        .init(""),
      ], rows: rows, omittedCount: max(0, holders.count - Self.holdersShownMax),
      omittedWhat: "holders")
    let waiting = FigureTable(
      [.init("next", alignsRight: true), .init("body"), .init("kept"), .init("came back")],
      rows: front.map { entry in
        FigureTable.Row([
          "\(entry.sequence)", entry.text,
          entry.isPersistent && isDurable ? "on disk" : "in memory",
          entry.deliveryCount == 0 ? "" : "\(entry.deliveryCount)×",
        ])
      }, omittedCount: readyCount - front.count, omittedWhat: "behind them")
    let counts =
      "redelivered \(redeliveredCount) · dead letters \(deadLetteredCount)"
      + " · expired \(expiredCount)"
      + (pagedCount > 0 ? " · paged out \(pagedCount)" : "")
    return .panel(
      Figure.Panel(
        title: name, subject: "vhost \(host)",
        facts: [
          "ready \(readyCount)", "unacked \(unackedCount)", isDurable ? "durable" : "transient",
        ],
        body: .stack([.table(holding), .table(waiting), .text(counts)]), claim: claim))
  }

  var claim: Claim? {
    if let soleHolder {
      let count = unackedCount == 1 ? "its message is" : "its \(unackedCount) messages are"
      return Claim(
        "if the connection of \(soleHolder) breaks now, \(count) ready again, redelivered=true",
        shownBy: [
          Experiment.Step(.close(session: soleHolder)),
          .look("readyCount", of: "queue.queue", [name], due: readyCount + unackedCount),
        ])
    }
    if let nextReader, host == VirtualHost.defaultName {
      return Claim(
        "a message published now goes to \(nextReader) at once",
        shownBy: [
          .run(
            "basic.publish x routing_key=\(QuotedWord.text(of: name))",
            due: "to \(name); \(nextReader) gets a message")
        ])
    }
    if readyCount > 0, consumerCount > 0 {
      return Claim(
        "every consumer holds as much as it may: \(counted(readyCount, "waits", "wait")) until "
          + "one is acknowledged",
        shownBy: [.look("readyCount", of: "queue.queue", [name], due: readyCount)])
    }
    if unackedCount > 0 {
      let messages = counted(unackedCount, "message is", "messages are")
      return Claim(
        "\(messages) gone from here only when acknowledged, or rejected",
        .rule(source: "RabbitMQ, Consumer Acknowledgements"))
    }
    if readyCount > 0 {
      return Claim(
        "nobody consumes, so the queue can only grow",
        shownBy: [.look("consumerCount", of: "queue.queue", [name], due: 0)])
    }
    return Claim(
      "a queue without messages and consumers costs nothing",
      .rule(source: "RabbitMQ, Queues: behaviour"))
  }
}

extension QueueSnapshot.Entry {
  private static let textCountMax = 40

  init(_ entry: QueuedMessage) {
    sequence = entry.sequence
    let body = entry.message.body
    text =
      String(decoding: body.prefix(Self.textCountMax), as: UTF8.self)
      + (body.count > Self.textCountMax ? "…" : "")
    isPersistent = entry.message.isPersistent
    deliveryCount = Int(entry.deliveryCount)
  }
}
