import EngineAPI

/// `\view stream.topic NAME`: the partitions of a topic, their segments, and how far groups have
/// read.
struct TopicSnapshot: Snapshot {
  static let partitionsShownMax = 8
  static let groupsShownMax = 5
  /// How wide the log of a partition is drawn.
  private static let logWidth = 24

  struct Segment: Equatable, Sendable {
    var baseOffset: Int64
    var endOffset: Int64
    var sizeBytes: Int
  }

  struct Partition: Equatable, Sendable {
    var number: Int
    var start: Int64
    var end: Int64
    var recordCount: Int
    var sizeBytes: Int
    var segments: [Segment]
  }

  struct Reader: Equatable, Sendable {
    var group: String
    var partition: Int
    var committed: Int64
    var lag: Int64
  }

  var topic: String
  var isInternal: Bool
  var settings: String
  var partitions: [Partition]
  var readers: [Reader]

  func figure() -> Figure {
    let rows = partitions.prefix(Self.partitionsShownMax).map { partition in
      FigureTable.Row([
        "\(partition.number)", "\(partition.start)", Self.drawing(partition), "\(partition.end)",
        "\(partition.recordCount)", "1 of 1",
      ])
    }
    let table = FigureTable(
      [
        .init("P", alignsRight: true), .init("start", alignsRight: true), .init("segments"),
        .init("end", alignsRight: true), .init("records", alignsRight: true), .init("in sync"),
      ], rows: Array(rows), omittedCount: partitions.count - rows.count, omittedWhat: "partitions")
    let readers = readers.prefix(Self.groupsShownMax).map { reader -> Figure in
      .text(
        "group \(reader.group) has read \(topic)-\(reader.partition) up to \(reader.committed): "
          + (reader.lag == 0 ? "all" : "\(reader.lag) to go"))
    }
    return .panel(
      Figure.Panel(
        title: "topic", subject: topic,
        facts: [counted(partitions.count, "partition"), settings].filter { !$0.isEmpty },
        body: .stack([.table(table)] + readers), claim: claim))
  }

  /// Segments in proportion to their records; the active one is full.
  private static func drawing(_ partition: Partition) -> String {
    let total = max(1, partition.end - (partition.segments.first?.baseOffset ?? 0))
    let shown = partition.segments.suffix(6)
    let parts = shown.enumerated().map { index, segment in
      let share = Double(segment.endOffset - segment.baseOffset) / Double(total)
      let width = max(1, Int(share * Double(logWidth - shown.count)))
      return String(repeating: index == shown.count - 1 ? "█" : "▒", count: width)
    }
    return (partition.segments.count > shown.count ? "…│" : "") + parts.joined(separator: "│")
  }

  /// Where the next record goes.
  var claim: Claim? {
    guard !isInternal, let partition = partitions.first else { return nil }
    return Claim(
      "the next record of \(topic)-\(partition.number) gets offset \(partition.end); records are "
        + "in order within a partition, and not across",
      shownBy: [
        .run(
          "produce \(topic) key=proof partition=\(partition.number) acks=all proof",
          due: #"{"partition": \#(partition.number), "offset": \#(partition.end)}"#)
      ])
  }
}

extension TopicSnapshot {
  init(_ topic: StreamTopic, _ broker: Broker) {
    self.topic = topic.name
    isInternal = topic.isInternal
    settings = topic.settings.configuration.description
    partitions = topic.partitions.map { log in
      Partition(
        number: log.place.partition, start: log.startOffset, end: log.endOffset,
        recordCount: log.recordCount, sizeBytes: log.sizeBytes,
        segments: log.segments.map {
          Segment(
            baseOffset: $0.summary.baseOffset, endOffset: $0.summary.endOffset,
            sizeBytes: $0.summary.sizeBytes)
        })
    }
    readers = broker.groups.sorted.flatMap { group in
      group.offsets.filter { $0.key.topic == topic.name }.sorted { $0.key < $1.key }.compactMap {
        partition, offset in
        broker.existingPartition(partition).map { log in
          Reader(
            group: group.name, partition: partition.partition, committed: offset.offset,
            lag: max(0, log.endOffset.subtractingClamped(offset.offset)))
        }
      }
    }
  }
}
