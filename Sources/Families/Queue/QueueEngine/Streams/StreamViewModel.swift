import EngineAPI

/// `\view queue.queue NAME` for a stream: its segments, its consumers' offsets and its newest
/// messages.
struct StreamViewModel: ViewModel {
  struct Reader: Equatable, Sendable {
    var session: String
    var tag: String
    var nextOffset: UInt64
    /// Retained messages that the consumer has not received.
    var lag: Int
    var unackedCount: Int
    var prefetchCount: Int
  }

  struct Entry: Equatable, Sendable {
    var offset: UInt64
    var text: String
  }

  private static let rowCountMax = 6

  var name: String
  var host: String
  var messageCount: Int
  var firstOffset: UInt64
  var nextOffset: UInt64
  var segmentCount: Int
  var consumerCount: Int
  /// The newest segments.
  var segments: [StreamLog.Segment]
  var readers: [Reader]
  var newest: [Entry]
  var settings: QueueSettings

  init(_ log: StreamLog, of queue: Queue) {
    (name, host, settings) = (queue.name, queue.host.name, queue.settings)
    (messageCount, firstOffset, nextOffset) = (log.count, log.firstOffset, log.nextOffset)
    (segmentCount, consumerCount) = (log.segments.count, queue.consumerCount)
    segments = (max(0, segmentCount - Self.rowCountMax)..<segmentCount).compactMap {
      log.segments[$0]
    }
    readers = queue.subscribers.prefix(Self.rowCountMax).map { consumer in
      let offset = max(consumer.streamOffset, log.firstOffset)
      return Reader(
        session: consumer.channel.clientSession, tag: consumer.tag, nextOffset: offset,
        lag: Int(log.nextOffset - min(offset, log.nextOffset)), unackedCount: consumer.unackedCount,
        prefetchCount: consumer.prefetchCount)
    }
    newest = log.suffix(Self.rowCountMax).map {
      Entry(offset: $0.sequence, text: $0.message.excerpt)
    }
  }

  func figure() -> Figure {
    var parts: [Figure] = [.table(segmentTable)]
    if !readers.isEmpty { parts.append(.table(readerTable)) }
    if !newest.isEmpty {
      parts.append(
        .table(
          FigureTable(
            [.init("offset", alignsRight: true), .init("body")],
            rows: newest.map { FigureTable.Row(["\($0.offset)", $0.text]) },
            omittedCount: messageCount - newest.count, omittedWhat: "messages")))
    }
    let limits: [String?] = [
      settings.sizeBytesMax.map { "max \($0) B" },
      settings.ageMillisecondsMax.map { "max age \($0 / 1000) s" },
      "segment size \(settings.segmentSizeBytesMax) B",
    ]
    let config = FigureText(limits.compactMap { $0 }.joined(separator: " · "))
    parts.append(.notes([FigureNote("config", config)]))
    return .panel(panel(.stack(parts)))
  }

  private func panel(_ body: Figure) -> Figure.Panel {
    Figure.Panel(
      title: "queue", subject: host == VirtualHost.defaultName ? name : "\(name) in \(host)",
      facts: ["stream", counted(messageCount, "message"), "next offset \(nextOffset)"], body: body,
      claim: claim)
  }

  /// The panel above the list of messages, with the consumers' offsets on one line.
  var listPanel: Figure.Panel {
    var texts: [FigureText] = readers.prefix(2).map {
      "\($0.session, .participant($0.session)) at \($0.nextOffset) (lag \($0.lag))"
    }
    guard !texts.isEmpty else { return panel(.stack([])) }
    if consumerCount > texts.count {
      texts.append(FigureText("+\(consumerCount - texts.count) more", .dim))
    }
    return panel(.notes([FigureNote("consumers", FigureText(joining: texts, separator: "  "))]))
  }

  private var segmentTable: FigureTable {
    let rows = segments.map { segment in
      let last = segment.firstOffset + UInt64(max(1, segment.count) - 1)
      return FigureTable.Row([
        segment.count > 1 ? "\(segment.firstOffset)–\(last)" : "\(last)", "\(segment.count)",
        "\(segment.sizeBytes)", segment == segments.last ? "open" : "full",
      ])
    }
    return FigureTable(
      [
        .init("segment", meaning: "the offsets of its messages"),
        .init("messages", alignsRight: true),
        .init(
          "bytes", alignsRight: true,
          meaning: "Loupe counts each body plus \(StreamLog.overheadBytes) bytes"),
        .init("state", meaning: "retention deletes only full segments"),
      ], rows: rows, omittedCount: segmentCount - rows.count, omittedWhat: "segments")
  }

  private var readerTable: FigureTable {
    let rows = readers.map { reader in
      let isNamed = !reader.tag.hasPrefix("amq.ctag") && reader.tag != reader.session
      return FigureTable.Row([
        reader.session + (isNamed ? " \(reader.tag)" : ""), "\(reader.nextOffset)",
        "\(reader.lag)", "\(reader.unackedCount)/\(reader.prefetchCount)",
      ])
    }
    return FigureTable(
      [
        .init("consumer", meaning: "the session, and its consumer tag"),
        .init("next offset", alignsRight: true),
        .init("lag", alignsRight: true, meaning: "messages that it has not received yet"),
        .init(
          "unacked", alignsRight: true,
          meaning: "unacknowledged messages, out of the prefetch limit"),
      ], rows: rows, omittedCount: consumerCount - rows.count, omittedWhat: "consumers")
  }

  var claim: Claim? {
    let source = "RabbitMQ, Streams"
    if firstOffset > 0 {
      return Claim(
        "retention has deleted the messages before offset \(firstOffset); a new consumer can "
          + "replay the remaining ones", .rule(source: source))
    }
    return Claim(
      "consuming deletes nothing: a new consumer can replay the stream with x-stream-offset=first",
      .rule(source: source))
  }
}
