import EngineAPI
import Storage

/// What the last statement of a session did, kept as it is cheapest; `\why` puts it into words.
enum StatementPath {
  case produced(
    TopicPartition, offset: Int64, key: [UInt8]?, isChosen: Bool, acks: String, partitionCount: Int)
  case polled(String, [(TopicPartition, Int64)])
  case joined(String)
  case compacted(TopicPartition, LogCleaner.Report)
  /// What it changed is the newest record of the broker's log.
  case logged(RecordRing.Entry)

  func snapshot(of session: StreamSession) -> PathSnapshot {
    switch self {
    case .produced(let partition, let offset, let key, let isChosen, let acks, let count):
      produced(partition, offset, key, isChosen: isChosen, acks, count)
    case .polled(let group, let records): polled(group, records, session)
    case .joined(let group): joined(group, session)
    case .logged(let record): logged(record, session.engine.broker)
    case .compacted(let partition, let report):
      PathSnapshot(
        title: "compaction of \(partition)",
        steps: [
          "\(counted(report.recordCountBefore, "record")) read, \(report.recordCountAfter) kept",
          "\(report.sizeBytesBefore) B became \(report.sizeBytesAfter) B",
          "a record is kept unless a later one has the same key",
        ])
    }
  }

  private func logged(_ record: RecordRing.Entry, _ broker: Broker) -> PathSnapshot {
    let words = broker.log.payload(at: record.lsn, sizeBytes: record.sizeBytes).map {
      Change.words(of: $0, broker)
    }
    let isDurable = record.lsn < broker.log.durableLSN
    return PathSnapshot(
      title: "one WAL record",
      steps: [
        "\(words ?? "already checkpointed") (\(record.sizeBytes) B)",
        "the record is atomic: recovery applies all of it or none of it",
      ],
      claim: Claim(
        "if the power fails now, this is \(isDurable ? "kept" : "lost")",
        afterPowerCut: [.look("endLSN", of: "stream.wal", due: broker.log.durableLSN)]))
  }

  private func produced(
    _ partition: TopicPartition, _ offset: Int64, _ key: [UInt8]?, isChosen: Bool, _ acks: String,
    _ count: Int
  ) -> PathSnapshot {
    var steps: [String] = []
    var claim: Claim?
    if isChosen {
      steps.append("partition \(partition.partition) was requested")
    } else if let key {
      let hash = Murmur2.hash(key)
      steps.append(
        "the key's murmur2 hash is \(hash), which selects partition "
          + "\(partition.partition) of \(count)")
      if !key.isEmpty, key.allSatisfy({ ASCII.isWord($0) || $0 == 0x2D }) {
        let text = String(decoding: key, as: UTF8.self)
        claim = Claim(
          "every record with the key \(text) goes to partition \(partition.partition), as long as "
            + "the topic has \(counted(count, "partition"))",
          shownBy: [
            .run(
              "partition \(text) partitions=\(count)",
              due: #"{"partition": \#(partition.partition)}"#)
          ])
      }
    } else {
      steps.append(
        "records without a key stick to one partition until a batch is full: now partition "
          + "\(partition.partition)")
    }
    steps.append("appended to \(partition) at offset \(offset)")
    steps.append(
      acks == "all" || acks == "-1"
        ? "acks=all: acknowledged after the WAL was synced"
        : "acks=\(acks): the producer did not wait for the WAL to be synced")
    return PathSnapshot(title: "produce", steps: steps, claim: claim)
  }

  private func polled(
    _ name: String, _ records: [(TopicPartition, Int64)], _ session: StreamSession
  ) -> PathSnapshot {
    guard let consumer = session.consumers[name], let group = session.engine.broker.groups[name]
    else {
      return PathSnapshot(title: "poll as \(name)", steps: ["the consumer has left the group"])
    }
    let owned = group.member(consumer.memberID)?.owned ?? []
    var steps = [
      owned.isEmpty
        ? "the session has no partition: \(group.state.rawValue), "
          + counted(group.members.count, "member")
        : "the session reads \(StreamEngine.text(owned))"
    ]
    for partition in owned.prefix(6) {
      let offsets = records.filter { $0.0 == partition }.map(\.1)
      let position = consumer.positions[partition] ?? 0
      steps.append(
        offsets.isEmpty
          ? "\(partition): nothing new at \(position)"
          : "\(partition): offsets \(offsets[0]) to \(offsets[offsets.count - 1]), next \(position)"
      )
    }
    let isCommitted = owned.allSatisfy { partition in
      consumer.positions[partition] == nil
        || group.offsets[partition]?.offset == consumer.positions[partition]
    }
    steps.append(
      isCommitted
        ? "all positions are committed"
        : "not committed yet: a consumer that took over now would not resume at these positions")
    return PathSnapshot(title: "poll as \(name)", steps: steps)
  }

  private func joined(_ name: String, _ session: StreamSession) -> PathSnapshot {
    guard let group = session.engine.broker.groups[name] else {
      return PathSnapshot(title: "subscribe", steps: [])
    }
    let shares = group.members.map { member in
      "\(member.clientID) has \(member.owned.isEmpty ? "nothing" : StreamEngine.text(member.owned))"
    }
    return PathSnapshot(
      title: "subscribe as \(name)",
      steps: [
        "generation \(group.generation), assigned with \(group.assignor)"
      ] + shares)
  }
}

/// `\why` of the stream family.
struct PathSnapshot: Snapshot {
  var title: String
  var steps: [String]
  var claim: Claim?

  func figure() -> Figure {
    let claim = claim.map { [FigureTree("so: \($0.words)")] } ?? []
    return .tree(FigureTree(title, children: steps.map { FigureTree($0) } + claim))
  }
}
