import EngineAPI

/// `\view stream.group NAME`: which member reads what, how much is left, and the last rebalances.
struct GroupSnapshot: Snapshot {
  static let partitionsShownMax = 8
  static let rebalancesShownMax = 3
  /// A trend is the change of the lag within so long.
  static let trendMilliseconds: Int64 = 60_000

  struct Partition: Equatable, Sendable {
    var name: String
    var consumer: String?
    var committed: Int64?
    var end: Int64
    var lag: Int64?
    /// How the lag has changed in the last minute.
    var trend: Int64?
    /// How long the oldest unread record has been there.
    var oldestMilliseconds: Int64?
  }

  struct Member: Equatable, Sendable {
    var session: String
    var partitionCount: Int
    /// When the group gives it up; nil while it is heard of.
    var goneInMilliseconds: Int64?
  }

  struct NextRecord: Equatable, Sendable {
    var topic: String
    var partition: String
    var offset: Int64
    var record: String
  }

  var group: String
  var state: String
  var generation: Int32
  var assignor: String
  var partitions: [Partition]
  var members: [Member]
  var rebalances: [String]
  /// Topics that all members have in common; nil if they differ.
  var commonTopics: [String]?
  /// What the next consumer gets first, in a group without members: its topic, and the record as a
  /// poll gives it.
  var next: NextRecord?
  /// Members without a partition, if one more came.
  var idleCountWithOneMore: Int?

  func figure() -> Figure {
    let rows = partitions.prefix(Self.partitionsShownMax).map { partition in
      FigureTable.Row(
        [
          partition.name, partition.consumer ?? "–", partition.committed.map { "\($0)" } ?? "–",
          "\(partition.end)", partition.lag.map { "\($0)" } ?? "–",
          partition.trend.map { $0 > 0 ? "+\($0)" : "\($0)" } ?? "–",
          partition.oldestMilliseconds.map(Self.duration) ?? "–",
        ], role: partition.consumer == nil ? .warning : .plain)
    }
    let table = FigureTable(
      [
        .init("partition"), .init("read by"), .init("committed", alignsRight: true),
        .init("end", alignsRight: true), .init("lag", alignsRight: true),
        .init("in 60 s", alignsRight: true), .init("oldest", alignsRight: true),
      ], rows: Array(rows), omittedCount: partitions.count - rows.count, omittedWhat: "partitions")
    return .panel(
      Figure.Panel(
        title: "group", subject: group,
        facts: [state, "generation \(generation)", "by \(assignor)"],
        body: .stack(
          [.table(table)] + rebalances.suffix(Self.rebalancesShownMax).map { .text($0) }),
        claim: claim))
  }

  static func duration(_ milliseconds: Int64) -> String {
    switch milliseconds {
    case ..<1000: "\(milliseconds) ms"
    case ..<120_000: "\(milliseconds / 1000) s"
    case ..<7_200_000: "\(milliseconds / 60_000) min"
    default: "\(milliseconds / 3_600_000) h"
    }
  }

  /// A member that is missing comes before one that would be too many. Drivers are in no copy of
  /// the broker, so nothing can be shown where they take part.
  var claim: Claim? {
    if hasDrivers { return nil }
    if let gone = members.compactMap({ member in
      member.goneInMilliseconds.map { (member, $0) }
    }).min(by: { $0.1 < $1.1 }) {
      let names = gone.0.session
      return Claim(
        "nothing is heard of \(names): its partitions are not read for "
          + Self.duration(gone.1) + " more, then the group does without it",
        shownBy: [
          .init(.pass(milliseconds: max(0, gone.1))),
          .look(
            "members.count", of: "stream.group", [group],
            due: members.count { $0.goneInMilliseconds.map { $0 > gone.1 } ?? true }),
        ])
    }
    if let next {
      return Claim(
        "the group has no members; the next consumer goes on at offset \(next.offset) of "
          + next.partition,
        shownBy: [
          .run("subscribe \(next.topic) group=\(group)"), .run("poll max=1", due: next.record),
        ])
    }
    guard let commonTopics, let idleCountWithOneMore else { return nil }
    let words =
      idleCountWithOneMore == 0
      ? "one more consumer would take a share"
      : "with one more consumer, \(idleCountWithOneMore) of \(members.count + 1) would have "
        + "nothing to read: a partition has one reader in a group"
    return Claim(
      words,
      shownBy: [
        .run("subscribe \(commonTopics.joined(separator: " ")) group=\(group)", in: "one-more"),
        .look("idleMembers", of: "stream.group", [group], due: idleCountWithOneMore),
      ])
  }

  /// ``idleCount``, where experiments find it.
  var idleMembers: Int
  var hasDrivers = false
}

extension GroupSnapshot {
  init(_ group: ConsumerGroup, _ engine: StreamEngine) throws(EngineError) {
    let broker = engine.broker
    let now = engine.now
    self.group = group.name
    state = group.state.rawValue
    generation = group.generation
    assignor = group.assignor
    partitions = []
    for standing in GroupCommands.standings(of: group, broker) {
      partitions.append(try Self.partition(standing, group, broker, now))
    }
    members = group.members.map { member in
      Member(
        session: member.clientID, partitionCount: member.owned.count,
        goneInMilliseconds: member.isAlive ? nil : member.deadline.map { max(0, $0 - now) })
    }
    rebalances = group.rebalances.events.map { event in
      "generation \(event.generation), \(Self.duration(max(0, now - event.milliseconds))) ago: "
        + event.cause
        + (event.movedCount > 0 ? ", \(counted(event.movedCount, "partition")) moved" : "")
    }
    idleMembers = group.members.count { $0.owned.isEmpty }
    hasDrivers = group.hasDrivers
    if group.members.isEmpty, !engine.isStepped { next = try Self.next(group, broker) }
    let topics = group.members.first?.topics
    guard let topics, group.state == .stable, !engine.isStepped,
      group.members.allSatisfy({
        $0.topics == topics && $0.isAlive && $0.assignors.first == group.assignor
      }), topics.allSatisfy({ broker.topics[$0] != nil }),
      !group.members.contains(where: { $0.clientID == "one-more" }),
      group.assignor == Assignor.range.rawValue
    else { return }
    commonTopics = topics
    let shares = Assignor.range.assignment(
      of: (group.members.map(\.id) + ["one-more-"]).map { Assignor.Member(id: $0, topics: topics) },
      partitionCounts: broker.topics.mapValues(\.partitions.count))
    idleCountWithOneMore = shares.values.count { $0.isEmpty }
  }

  /// A consumer with the default settings begins at the end of what was never committed.
  private static func next(_ group: ConsumerGroup, _ broker: Broker) throws(EngineError)
    -> NextRecord?
  {
    guard let topic = group.offsets.keys.min()?.topic else { return nil }
    for log in broker.topics[topic]?.partitions ?? [] {
      guard let committed = group.offsets[log.name]?.offset, committed >= log.startOffset,
        committed <= log.endOffset
      else { continue }
      let fetched = try log.fetch(
        from: committed, isCommittedOnly: false, limit: .init(recordCount: 1))
      guard let message = fetched.messages.first else { continue }
      guard message.headers.isEmpty,
        let key = JSON(payload: message.key), let value = JSON(payload: message.value)
      else { return nil }
      let record: JSON = [
        "partition": .int(log.place.partition), "offset": .int(message.offset), "key": key,
        "value": value, "timestamp": .int(message.timestamp),
      ]
      return NextRecord(
        topic: topic, partition: log.name.description, offset: message.offset,
        record: record.serialized(spaced: true))
    }
    return nil
  }

  private static func partition(
    _ standing: GroupCommands.Standing, _ group: ConsumerGroup, _ broker: Broker, _ now: Int64
  ) throws(EngineError) -> Partition {
    var partition = Partition(
      name: standing.partition.description, consumer: standing.consumer?.clientID,
      committed: standing.committed, end: standing.end, lag: standing.lag)
    guard let log = broker.existingPartition(standing.partition), let committed = standing.committed
    else { return partition }
    if committed >= log.startOffset, committed < log.endOffset,
      let oldest = try log.fetch(
        from: committed, isCommittedOnly: false, limit: .init(recordCount: 1)
      ).messages.first
    {
      partition.oldestMilliseconds = max(0, now.subtractingClamped(oldest.timestamp))
    }
    let past = now - trendMilliseconds
    if let before = group.progress[standing.partition]?.last(where: {
      $0.commitMilliseconds <= past
    }), let lag = standing.lag {
      let end = try log.find(timestamp: past)?.offset ?? log.endOffset
      partition.trend = lag - max(0, end.subtractingClamped(before.offset))
    }
    return partition
  }
}

extension JSON {
  /// A key or a value; nil if it is no text.
  fileprivate init?(payload: [UInt8]?) {
    guard let payload else {
      self = .null
      return
    }
    guard let text = String(validating: payload, as: UTF8.self) else { return nil }
    self = .string(text)
  }
}
