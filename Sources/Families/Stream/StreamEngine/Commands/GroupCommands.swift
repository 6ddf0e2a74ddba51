import EngineAPI
import UnicodeText

/// Commands that administer consumer groups.
enum GroupCommands {
  private static let resetTargetOptions = [
    "to", "to-earliest", "to-latest", "to-offset", "to-datetime", "to-current", "by-duration",
    "shift-by",
  ]

  static let all: [Command] = [
    Command(
      name: "group.list", summary: "Lists all consumer groups and their states.", group: "groups",
      wordCount: 0...0, run: list),
    Command(
      name: "group.describe", syntax: "NAME",
      summary: "Shows the committed offset, lag and consumer of each partition.",
      group: "groups", wordCount: 1...1, run: describe),
    Command(
      name: "group.members", syntax: "NAME",
      summary: "Lists the members of a group and their partitions.",
      group: "groups", wordCount: 1...1, run: members),
    Command(
      name: "group.offsets", syntax: "NAME", summary: "Shows a group's committed offsets.",
      group: "groups", wordCount: 1...1, run: offsets),
    Command(
      name: "group.reset-offsets",
      syntax: "NAME topic=TOPIC[:PARTITION] to=WHERE [dry-run]",
      summary: "Resets the offsets of a group that has no members. \(OffsetChoice.help)",
      group: "groups",
      options: ["topic"] + resetTargetOptions,
      flags: ["to-earliest", "to-latest", "to-current", "dry-run"],
      repeatable: ["topic"], wordCount: 1...1, run: resetOffsets),
    Command(
      name: "group.delete", facts: .destroysData, syntax: "NAME",
      summary: "Deletes a group that has no members.",
      group: "groups", wordCount: 1...1, run: delete),
    Command(
      name: "group.delete-offsets", facts: .destroysData, syntax: "NAME topic=TOPIC",
      summary: "Deletes a group's committed offsets for a topic.", group: "groups",
      options: ["topic"],
      repeatable: ["topic"], wordCount: 1...1, run: deleteOffsets),
    Command(
      name: "group.step", syntax: "NAME",
      summary:
        "Runs the next step of a rebalance, after `broker rebalance.stepped=true`.",
      group: "groups", wordCount: 1...1, run: step),
    Command(
      name: "assign",
      syntax:
        "range|roundrobin|sticky|cooperative-sticky "
        + #"topics={"t": 3} members={"a": {"topics": ["t"]}}"#,
      summary: "Shows the assignment that an assignor would compute, without applying it.",
      group: "groups",
      options: ["topics", "members"], wordCount: 1...1, run: assign),
  ]

  static func group(_ call: Call) throws(EngineError) -> ConsumerGroup {
    let name = try call.word(0, "a group").text
    guard let group = call.broker.groups[name] else {
      throw .unknownGroup(name, among: call.broker.groups.sorted.map(\.name))
    }
    call.broker.focus.use(group: name)
    return group
  }

  private static func list(_ call: Call) throws(EngineError) -> Outcome {
    .records(
      call.broker.groups.sorted.map { group in
        [
          "group": .text(group.name), "state": .text(group.state.rawValue),
          "generation": .number(group.generation), "members": .number(group.members.count),
        ]
      })
  }

  /// A group's committed offset and lag for one partition.
  struct PartitionProgress: Equatable, Sendable {
    var partition: TopicPartition
    var committed: Int64?
    var end: Int64
    var consumer: ConsumerGroup.Member?

    var lag: Int64? { committed.map { max(0, end.subtractingClamped($0)) } }
  }

  static func partitionProgress(of group: ConsumerGroup, _ broker: Broker) throws(EngineError)
    -> [PartitionProgress]
  {
    for log in group.partitions.compactMap(broker.existingPartition) { _ = try log.readableEnd() }
    let owners = group.owners
    return group.partitions.compactMap { partition in
      broker.existingPartition(partition).map { log in
        PartitionProgress(
          partition: partition, committed: group.offsets[partition]?.offset, end: log.highWatermark,
          consumer: owners[partition].map { group.members[$0] })
      }
    }
  }

  private static func describe(_ call: Call) throws(EngineError) -> Outcome {
    .records(
      try partitionProgress(of: try group(call), call.broker).map { progress in
        [
          "topic": .text(progress.partition.topic),
          "partition": .number(progress.partition.partition),
          "committed": progress.committed.map { .number($0) } ?? .null,
          "end": .number(progress.end), "lag": progress.lag.map { .number($0) } ?? .null,
          "consumer": progress.consumer.map { .text($0.clientID) } ?? .null,
        ]
      })
  }

  private static func members(_ call: Call) throws(EngineError) -> Outcome {
    let group = try group(call)
    return .records(
      group.members.map { member in
        [
          "session": .text(member.clientID), "member": .text(member.id),
          "partitions": .text(member.owned.map(\.description).joined(separator: " ")),
          "leads": .boolean(member.id == group.leader), "alive": .boolean(member.isAlive),
        ]
      })
  }

  private static func offsets(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a group").text
    let offsets = call.broker.replicatedOffsets(of: name)
    let fields = offsets.sorted { $0.key < $1.key }.map {
      Value.Field($0.key.description, .number($0.value.offset))
    }
    return .records([["offsets": .document(fields)]])
  }

  private static func step(_ call: Call) throws(EngineError) -> Outcome {
    let group = try group(call)
    guard let done = try call.engine.step(group) else {
      let missing = group.members.filter { !$0.hasJoined }
      let names = missing.map(\.clientID).joined(separator: ", ")
      if group.state == .preparingRebalance, !missing.isEmpty {
        let isDead = missing.contains { !$0.isAlive }
        return call.done(
          "\(group.name) waits for \(names), which "
            + (isDead ? "sends no heartbeats" : "has to rejoin"))
      }
      return call.done("\(group.name) is \(group.state.rawValue): there is nothing to do")
    }
    return call.done("\(done) (\(group.state.rawValue))")
  }

  // MARK: - Resetting

  /// Parses the target of an offset reset, given in Loupe's or Kafka's option syntax.
  private static func resetTarget(_ call: Call) throws(EngineError) -> OffsetChoice? {
    let arguments = call.arguments
    var given: [Arguments.Option] = []
    for option in arguments.options where resetTargetOptions.contains(option.name) {
      if call.command.flags.contains(option.name), try !arguments.flag(option.name) { continue }
      given.append(option)
    }
    guard let option = given.first, given.count == 1 else {
      throw .usage("exactly one target position is required", syntax: "to=\(OffsetChoice.syntax)")
    }
    let text =
      switch option.name {
      case "to-earliest": "earliest"
      case "to-latest": "latest"
      case "shift-by": option.text.first?.isNumber == true ? "+\(option.text)" : option.text
      default: option.text
      }
    if option.name == "to-current" || text == "current" { return nil }
    let isOfKind =
      switch option.name {
      case "to-offset", "shift-by": Int64(text) != nil
      case "to-datetime": OffsetChoice.timestamp(text) != nil
      case "by-duration": OffsetChoice.duration(text) != nil
      default: true
      }
    if option.name == "to-offset", let offset = Int64(text) { return .offset(offset) }
    guard isOfKind, let choice = OffsetChoice(text, now: call.now) else {
      throw .usage("'\(text)' is not a valid position", syntax: "to=\(OffsetChoice.syntax)")
    }
    return choice
  }

  private static func resetOffsets(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a group").text
    let group = call.broker.groups[name]
    guard group?.members.isEmpty ?? true else { throw .groupNotEmpty(name, isReset: true) }
    let choice = try resetTarget(call)
    var offsets: [(TopicPartition, Int64)] = []
    for log in try logs(call, group) {
      let end = try log.readableEnd()
      let current = group?.offsets[log.name]?.offset
      let wanted = try choice?.offset(in: log, current: current) ?? current ?? end
      offsets.append((log.name, min(max(wanted, log.startOffset), end)))
    }
    if try !call.arguments.flag("dry-run") {
      try call.engine.commitOffsets(offsets, group: name)
    }
    return .records(
      offsets.map { partition, offset in
        [
          "topic": .text(partition.topic), "partition": .number(partition.partition),
          "new_offset": .number(offset),
        ]
      })
  }

  /// Resolves `topic=orders` or `topic=orders:0,1`. Defaults to all partitions that the group has
  /// consumed.
  private static func logs(_ call: Call, _ group: ConsumerGroup?) throws(EngineError)
    -> [PartitionLog]
  {
    let selected = call.arguments.options.filter { $0.name == "topic" }
    guard !selected.isEmpty else {
      let known = (group?.partitions ?? []).compactMap(call.broker.existingPartition)
      guard !known.isEmpty else {
        throw .usage("the group has no committed offsets, so topic=NAME is required")
      }
      return known
    }
    var found: [PartitionLog] = []
    for option in selected { found += try logs(named: option.text, call) }
    return found
  }

  private static func logs(named text: String, _ call: Call) throws(EngineError) -> [PartitionLog] {
    let parts = text.split(separator: ":", maxSplits: 1)
    let topic = try call.broker.topic(String(parts.first ?? ""))
    guard parts.count == 2 else { return topic.partitions }
    return try parts[1].split(separator: ",").map { (number) throws(EngineError) in
      try call.broker.partition(TopicPartition(topic.name, Int(number) ?? -1))
    }
  }

  // MARK: - Deleting

  private static func delete(_ call: Call) throws(EngineError) -> Outcome {
    let group = try group(call)
    try call.engine.delete(group)
    return call.done("Deleted group \(group.name).")
  }

  private static func deleteOffsets(_ call: Call) throws(EngineError) -> Outcome {
    let group = try group(call)
    guard call.arguments.option("topic") != nil else {
      throw .usage("topic=NAME is required", syntax: call.command.usage)
    }
    let selected = Set(try logs(call, group).map(\.name))
    for topic in Set(selected.map(\.topic)).sorted() { try group.checkNotSubscribed(topic) }
    let partitions = group.offsets.keys.sorted().filter(selected.contains)
    try call.engine.commitOffsets(partitions.map { ($0, nil) }, group: group.name)
    return call.done("")
  }

  // MARK: - Assignors

  private static func assign(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "an assignor").text
    guard let assignor = Assignor(named: name) else {
      throw .usage("'\(name)' is not an assignor", syntax: call.command.usage)
    }
    guard case .object(let topics)? = try call.arguments.json("topics"),
      case .object(let members)? = try call.arguments.json("members")
    else { throw .usage("topics and members must be JSON objects", syntax: call.command.usage) }
    var counts: [String: Int] = [:]
    for topic in topics {
      guard case .number(let digits) = topic.value, let count = Int(digits),
        (0...StreamTopic.partitionCountMax).contains(count)
      else { throw .usage("'\(topic.name)' needs a number of partitions") }
      counts[topic.name] = count
    }
    let list = try members.map { (member) throws(EngineError) in try Self.member(member) }
    let assignment = list.isEmpty ? [:] : assignor.assignment(of: list, partitionCounts: counts)
    let fields = assignment.sorted { $0.key < $1.key }.map { member, partitions in
      Value.Field(member, .array(partitions.sorted().map { .partition($0) }))
    }
    return .records([["assignment": .document(fields)]])
  }

  private static func member(_ member: JSON.Member) throws(EngineError) -> Assignor.Member {
    guard case .array(let topics)? = member.value["topics"] else {
      throw .usage("member '\(member.name)' needs topics")
    }
    var owned: [TopicPartition] = []
    if case .array(let pairs)? = member.value["owned"] {
      for case .array(let pair) in pairs {
        guard pair.count == 2, let topic = pair[0].stringValue, case .number(let digits) = pair[1],
          let number = Int(digits)
        else { throw .usage("the partitions of '\(member.name)' must be pairs: [\"topic\", 0]") }
        owned.append(TopicPartition(topic, number))
      }
    }
    return Assignor.Member(
      id: member.name, instanceID: member.value["instance"]?.stringValue,
      topics: topics.compactMap(\.stringValue), owned: owned)
  }
}

extension StreamEngine {
  /// Deletes a group, which must have no members.
  func delete(_ group: ConsumerGroup) throws(EngineError) {
    guard group.members.isEmpty else { throw .groupNotEmpty(group.name) }
    let pending = broker.groups.pendingPartitions.filter {
      ExactText($0.group) == ExactText(group.name)
    }
    var messages = (group.offsets.keys.sorted() + pending.map(\.partition)).map {
      OffsetRecord.offset(group: group.name, $0, nil).message(now: now)
    }
    messages.append(OffsetRecord.group(group.name, generation: nil, assignor: "").message(now: now))
    var set = ChangeSet()
    try broker.stage(messages, for: broker.offsetsLog, in: &set)
    try broker.commit(set)
  }
}

extension ConsumerGroup {
  /// - Throws: `GroupSubscribedToTopicException` if any member is subscribed to the topic.
  func checkNotSubscribed(_ topic: String) throws(EngineError) {
    guard members.contains(where: { $0.topics.contains(topic) }) else { return }
    throw .kafka(
      "GroupSubscribedToTopicException", .conflict,
      "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed "
        + "to it.")
  }
}
