import EngineAPI

/// Commands that run a group consumer one step at a time.
enum ConsumerCommands {
  static let all: [Command] = [
    Command(
      name: "subscribe", syntax: "TOPIC … group=NAME [SETTING=VALUE …]",
      summary: "Joins a consumer group. `poll` then returns the next records.",
      group: "consuming", options: ["group"], settings: ClientKeys.consumer,
      run: subscribe),
    Command(
      name: "unsubscribe", syntax: "[group=NAME]",
      summary: "Leaves the group, after committing offsets if auto-commit is on.",
      group: "consuming", options: ["group"], wordCount: 0...0,
      run: { (call) throws(EngineError) in
        let group = try groupName(call)
        try call.session.unsubscribe(from: group)
        return call.done("Left \(group).")
      }),
    Command(
      name: "poll", syntax: "[TOPIC group=NAME] [reset=earliest|latest|none] [max=N] [timeout=MS]",
      summary: "Returns the next records, waiting up to the timeout if there are none.",
      group: "consuming",
      options: ["group", "reset", "max", "timeout"], settings: ClientKeys.consumer,
      wordCount: 0...1, run: poll),
    Command(
      name: "commit", syntax: #"[TOPIC] [group=NAME] [offsets={"0": 5}]"#,
      summary: "Commits the consumer's offsets, or the open transaction.", group: "consuming",
      options: ["group", "offsets", "metadata"], wordCount: 0...1, run: commit),
    Command(
      name: "committed", syntax: "TOPIC [group=NAME]",
      summary: "Shows a group's committed offset for each partition.", group: "consuming",
      options: ["group"], wordCount: 1...1, run: committed),
    Command(
      name: "seek", syntax: "TOPIC[/PARTITION] to=WHERE [group=NAME]",
      summary: "Sets the position at which the next poll starts. \(OffsetChoice.help)",
      group: "consuming",
      options: ["group", "to"], wordCount: 1...1, run: seek),
    Command(
      name: "position", syntax: "[group=NAME]",
      summary: "Shows the consumer's position in each partition.",
      group: "consuming", options: ["group"], wordCount: 0...0, run: position),
    Command(
      name: "pause", syntax: "TOPIC/PARTITION … [group=NAME]",
      summary: "Stops fetching from a partition until `resume`.", group: "consuming",
      options: ["group"], wordCount: 1...Int.max,
      run: { (call) throws(EngineError) in try pause(call, isPaused: true) }),
    Command(
      name: "resume", syntax: "TOPIC/PARTITION … [group=NAME]",
      summary: "Resumes fetching from a paused partition.", group: "consuming", options: ["group"],
      wordCount: 1...Int.max,
      run: { (call) throws(EngineError) in try pause(call, isPaused: false) }),
    Command(
      name: "consumer.new", syntax: "group=NAME",
      summary:
        "Replaces the session's consumer with a new one, which starts at the committed offsets.",
      group: "consuming", options: ["group"], wordCount: 0...0,
      run: { (call) throws(EngineError) in
        let group = try groupName(call)
        try call.session.unsubscribe(from: group, isCommitting: false)
        return call.done("")
      }),
    Command(
      name: "consumer.kill", syntax: "[group=NAME]",
      summary: "Crashes the consumer. Its group detects the failure after `session.timeout.ms`.",
      group: "consuming", options: ["group"], wordCount: 0...0, run: kill),
  ]

  /// Returns the group that the statement names, or else the session's group.
  static func groupName(_ call: Call) throws(EngineError) -> String {
    if let group = call.arguments.text("group") ?? call.arguments.text(ClientKeys.groupID.name) {
      return group
    }
    if let group = call.session.currentGroup { return group }
    let group = call.session.configuration.text(ClientKeys.groupID)
    guard !group.isEmpty else { throw .notSubscribed(call.command.displayName) }
    return group
  }

  private static func consumer(_ call: Call) throws(EngineError) -> Consumer {
    guard let consumer = call.session.consumers[try groupName(call)] else {
      throw .notSubscribed(call.command.displayName)
    }
    return consumer
  }

  private static func subscribe(_ call: Call) throws(EngineError) -> Outcome {
    let configuration = try call.settings(ClientKeys.consumer)
    let named = configuration.text(ClientKeys.groupID)
    let group = call.arguments.text("group") ?? (named.isEmpty ? nil : named)
    _ = try call.word(0, "a topic")
    let topics = call.arguments.words.flatMap { $0.text.split(separator: ",").map(String.init) }
    let consumer = try call.session.subscribe(
      to: topics, group: group ?? "", configuration, isExactly: true)
    let owned = call.broker.groups[consumer.group]?.member(consumer.memberID)?.owned ?? []
    call.session.path = .joined(consumer.group)
    return call.done(
      "Subscribed to \(consumer.topics.joined(separator: ", "))"
        + (owned.isEmpty ? ", with no partition yet." : ": \(StreamEngine.text(owned))."))
  }

  private static func poll(_ call: Call) throws(EngineError) -> Outcome {
    var configuration = try call.settings(ClientKeys.consumer)
    if let reset = call.arguments.text("reset") {
      try ClientKeys.offsetReset.check(reset)
      configuration.set(ClientKeys.offsetReset.name, reset)
    }
    let timeout = try call.arguments.number("timeout", as: Int64.self) ?? 0
    let limit = try call.arguments.number("max", as: Int.self, atLeast: 1)
    let consumer: Consumer
    if let topic = call.arguments[0]?.text {
      // A consumer that is polled manually defaults to manual commits.
      if call.arguments.option(ClientKeys.autoCommit.name) == nil {
        configuration.set(ClientKeys.autoCommit.name, "false")
      }
      consumer = try call.session.subscribe(
        to: [topic], group: try groupName(call), configuration)
    } else {
      consumer = try self.consumer(call)
      for key in ClientKeys.consumer where call.arguments.option(key.name) != nil {
        consumer.configuration.set(key.name, configuration.text(key))
      }
      if let reset = call.arguments.text("reset") {
        consumer.configuration.set(ClientKeys.offsetReset.name, reset)
      }
    }
    let countMax = call.session.remaining(
      of: limit ?? Int(consumer.configuration.number(ClientKeys.maxPollRecords)))
    let session = call.session
    let attempt = { () throws(EngineError) -> Outcome? in
      let polled = try session.engine.poll(consumer, session: session, countMax: countMax)
      session.path = .polled(consumer.group, polled.map { ($0.partition, $0.message.offset) })
      let isOneTopic = consumer.topics.count == 1
      return polled.isEmpty ? nil : .records(polled.map { record($0, isOneTopic) })
    }
    if let outcome = try attempt() { return outcome }
    guard timeout > 0 else { return .records([]) }
    call.engine.waits.append(
      PollWait(
        session, deadline: call.now.later(by: timeout), timeoutOutcome: .records([]),
        attempt: attempt))
    return .blocked(waitsFor: nil)
  }

  private static func record(_ polled: StreamEngine.PolledRecord, _ isOneTopic: Bool) -> Record {
    let message = polled.message
    var fields: [Value.Field] = isOneTopic ? [] : [.init("topic", .text(polled.partition.topic))]
    fields += [
      .init("partition", .number(polled.partition.partition)),
      .init("offset", .number(message.offset)), .init("key", .payload(message.key)),
      .init("value", .payload(message.value)), .init("timestamp", .number(message.timestamp)),
    ]
    if !message.headers.isEmpty {
      let headers = message.headers.map { Value.Field($0.name, .payload($0.value)) }
      fields.append(.init("headers", .document(headers)))
    }
    return Record(fields)
  }

  // MARK: - Offsets

  /// Parses offsets given as `{"0": 5}` or `{"orders-0": 5}`.
  static func offsets(_ json: JSON, topic: String?) throws(EngineError) -> [(TopicPartition, Int64)]
  {
    guard case .object(let members) = json else {
      throw .usage("offsets must be a JSON object of numbers")
    }
    return try members.map { (member) throws(EngineError) in
      guard case .number(let digits) = member.value, let offset = Int64(digits), offset >= 0 else {
        throw .usage("the offset of '\(member.name)' must be a non-negative number")
      }
      if let topic, let partition = Int(member.name), partition >= 0 {
        return (TopicPartition(topic, partition), offset)
      }
      guard let partition = TopicPartition(member.name) else {
        throw .usage("'\(member.name)' is not a partition name such as `orders-0`")
      }
      return (partition, offset)
    }
  }

  private static func commit(_ call: Call) throws(EngineError) -> Outcome {
    if call.arguments.count == 0, call.arguments.options.isEmpty,
      call.session.producer.isInTransaction
    {
      return try TransactionCommands.end(call, isCommit: true)
    }
    let group = try groupName(call)
    let topic = call.arguments[0]?.text
    if let json = try call.arguments.json("offsets") {
      let offsets = try offsets(json, topic: topic)
      for (partition, _) in offsets { _ = try call.broker.partition(partition) }
      try call.engine.commitOffsets(
        offsets, group: group, metadata: call.arguments.text("metadata") ?? "")
      for (partition, offset) in offsets {
        call.session.consumers[group]?.positions[partition] = offset
      }
      return call.done("")
    }
    let consumer = try consumer(call)
    try checkMembership(consumer, call)
    let partitions = topic.map { name in consumer.positions.keys.filter { $0.topic == name } }
    try call.engine.commitPositions(of: consumer, partitions)
    return call.done("")
  }

  /// Rejects an offset commit from a consumer that has lost its partitions.
  private static func checkMembership(_ consumer: Consumer, _ call: Call) throws(EngineError) {
    guard let group = call.broker.groups[consumer.group] else { return }
    guard group.member(consumer.memberID) != nil else {
      throw .kafka(
        "CommitFailedException", .conflict,
        "Offset commit cannot be completed since the consumer is not part of an active group for "
          + "auto partition assignment; it is likely that the consumer was kicked out of the "
          + "group.",
        hint: "`poll` joins again")
    }
    guard group.state == .stable else {
      throw .kafka(
        "RebalanceInProgressException", .conflict,
        "Offset commit cannot be completed since the consumer is undergoing a rebalance for auto "
          + "partition assignment.", hint: "`group step \(group.name)` advances the rebalance")
    }
  }

  private static func committed(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.topic().name
    let offsets = call.broker.replicatedOffsets(of: try groupName(call))
    let fields = offsets.filter { $0.key.topic == name }.sorted { $0.key < $1.key }.map {
      Value.Field(String($0.key.partition), .number($0.value.offset))
    }
    return .records([["offsets": .document(fields)]])
  }

  private static func seek(_ call: Call) throws(EngineError) -> Outcome {
    let text = try call.word(0, "a topic or a partition").text
    guard let to = call.arguments.text("to"), let choice = OffsetChoice(to, now: call.now) else {
      throw .usage("to= needs a valid position", syntax: "seek TOPIC to=\(OffsetChoice.syntax)")
    }
    let logs: [PartitionLog] =
      if let topic = call.broker.topics[text] { topic.partitions } else { [try call.partition()] }
    let group = try groupName(call)
    var configuration = try call.settings([])
    configuration.set(ClientKeys.autoCommit.name, "false")
    let consumer: Consumer =
      if let open = call.session.consumers[group] {
        open
      } else {
        try call.session.subscribe(to: [logs[0].name.topic], group: group, configuration)
      }
    let owned = call.broker.groups[group]?.member(consumer.memberID)?.owned ?? []
    let found = logs.filter { owned.contains($0.name) }
    guard !found.isEmpty else {
      throw .kafka(
        "IllegalStateException", .reference, "No current assignment for partition \(logs[0].name)",
        hint: "`group describe \(group)` shows its consumer")
    }
    for log in found {
      consumer.positions[log.name] = try choice.offset(
        in: log, current: consumer.positions[log.name])
    }
    return call.done("")
  }

  private static func position(_ call: Call) throws(EngineError) -> Outcome {
    let consumer = try consumer(call)
    let group = call.broker.groups[consumer.group]
    let owned = group?.member(consumer.memberID)?.owned ?? []
    return .records(
      owned.map { partition in
        let end = call.broker.existingPartition(partition)?.highWatermark ?? 0
        let position = consumer.positions[partition]
        return [
          "partition": .text(partition.description),
          "position": position.map { .number($0) } ?? .null,
          "committed": group?.offsets[partition].map { .number($0.offset) } ?? .null,
          "end": .number(end), "paused": .boolean(consumer.paused.contains(partition)),
        ]
      })
  }

  private static func pause(_ call: Call, isPaused: Bool) throws(EngineError) -> Outcome {
    let consumer = try consumer(call)
    for index in 0..<call.arguments.count {
      let name = try call.partition(index).name
      if isPaused { consumer.paused.insert(name) } else { consumer.paused.remove(name) }
    }
    return call.done("")
  }

  private static func kill(_ call: Call) throws(EngineError) -> Outcome {
    let consumer = try consumer(call)
    call.engine.stopHeartbeats(consumer)
    call.broker.focus.use(group: consumer.group)
    call.session.consumers[consumer.group] = nil
    call.session.currentGroup = call.session.consumers.sortedNames.first
    let timeout = consumer.configuration.number(ClientKeys.sessionTimeout)
    return call.done(
      "",
      notices: [
        "its partitions are not read until its session times out in \(timeout) ms"
      ]
    )
  }
}
