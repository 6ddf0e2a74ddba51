import EngineAPI

/// One-shot commands that read records without a lasting subscription.
enum ConsumeCommands {
  static let all: [Command] = [
    Command(
      name: "consume",
      syntax: "TOPIC [from=WHERE] [partition=N] [max=N] [group=NAME] [wait=MS]",
      summary:
        "Reads all records of a topic, or those after a group's committed offsets. "
        + "\(OffsetChoice.help) A group without offsets starts at the end, unless from=beginning. "
        + "It commits what it reads, unless enable.auto.commit=false.",
      group: "consuming", options: ["from", "partition", "max", "group", "wait", "isolation"],
      settings: ClientKeys.consumer, flags: ["headers"], wordCount: 1...1, run: consume),
    Command(
      name: "fetch", syntax: "TOPIC/PARTITION offset=N [isolation=read_committed]",
      summary: "Lists the offsets that a consumer would receive, starting at an offset.",
      group: "consuming", options: ["offset", "isolation", "max"], wordCount: 1...1, run: fetch),
    Command(
      name: "offsets-for-times", syntax: "TOPIC/PARTITION timestamp=MS",
      summary: "Returns the first offset at or after a timestamp.", group: "consuming",
      options: ["timestamp"], wordCount: 1...1,
      run: { (call) throws(EngineError) in
        let log = try call.partition()
        guard let time = try call.arguments.number("timestamp", as: Int64.self, atLeast: .min)
        else { throw .usage("timestamp=MS is required", syntax: call.command.usage) }
        let found = try log.find(timestamp: time)
        return .records([["offset": found.map { .number($0.offset) } ?? .null]])
      }),
  ]

  static func isCommittedOnly(_ call: Call) throws(EngineError) -> Bool {
    guard let level = call.arguments.text("isolation") else {
      return try call.setting(ClientKeys.isolation) == "read_committed"
    }
    try ClientKeys.isolation.check(level)
    return level == "read_committed"
  }

  private static func fetch(_ call: Call) throws(EngineError) -> Outcome {
    let log = try call.partition()
    let fetched = try log.fetch(
      from: try call.arguments.number("offset") ?? log.startOffset,
      isCommittedOnly: try isCommittedOnly(call),
      limit: .init(
        recordCount: try call.arguments.number("max") ?? Int.max,
        budget: call.engine.environment.budget))
    call.broker.itemRecorder?.noteReads(of: fetched.messages, in: log)
    let span = StatementPath.Span(
      partition: log.name, start: try call.arguments.number("offset") ?? log.startOffset,
      end: log.endOffset,
      visibleEnd: try isCommittedOnly(call) ? log.lastStableOffset : log.highWatermark,
      highWatermark: log.highWatermark)
    call.session.path = .read(log.name.topic, [span])
    return .records([["offsets": .array(fetched.messages.map { .number($0.offset) })]])
  }

  private static func consume(_ call: Call) throws(EngineError) -> Outcome {
    let topic = try call.topic()
    let wait = try call.arguments.number("wait", as: Int64.self)
    let group = try groupName(call)
    let attempt: () throws(EngineError) -> Outcome? =
      if let group {
        try groupReader(topic, as: group, call)
      } else {
        try standaloneReader(topic, call)
      }
    if let outcome = try attempt() { return outcome }
    let empty = Outcome.rows(try LogRows(RecordFeed([])))
    guard let wait else { return empty }
    call.engine.waits.append(
      PollWait(
        call.session, deadline: wait == 0 ? nil : call.now.later(by: wait),
        timeoutOutcome: empty, attempt: attempt))
    return .blocked(waitsFor: nil)
  }

  private static func groupName(_ call: Call) throws(EngineError) -> String? {
    if let group = call.arguments.text("group") { return group }
    let group = try call.setting(ClientKeys.groupID)
    return group.isEmpty ? nil : group
  }

  /// Reads as a member of a group, and by default commits the offsets of the returned records.
  private static func groupReader(_ topic: StreamTopic, as group: String, _ call: Call)
    throws(EngineError) -> () throws(EngineError) -> Outcome?
  {
    var configuration = try call.settings(ClientKeys.consumer)
    if let from = call.arguments.text("from") {
      guard let choice = OffsetChoice(from, now: call.now), choice == .beginning || choice == .end
      else {
        throw .usage(
          "a group resumes at its committed offsets, so `from` must be beginning or end",
          syntax: "group reset-offsets \(group) topic=\(topic.name) to=\(from)")
      }
      configuration.set(
        ClientKeys.offsetReset.name, choice == .beginning ? "earliest" : "latest")
    }
    let level = try isCommittedOnly(call) ? "read_committed" : "read_uncommitted"
    configuration.set(ClientKeys.isolation.name, level)
    let showsHeaders = try call.arguments.flag("headers")
    if call.arguments.option("partition") != nil {
      throw .usage(
        "partition= cannot be used with a group, because the group assigns the partitions")
    }
    let countMax = call.session.remaining(
      of: try call.arguments.number("max", atLeast: 1)
        ?? Int(configuration.number(ClientKeys.maxPollRecords)))
    let commits = configuration.flag(ClientKeys.autoCommit)
    let session = call.session
    let consumer = try session.subscribe(to: [topic.name], group: group, configuration)
    return { () throws(EngineError) in
      let polled = try session.engine.poll(consumer, session: session, countMax: countMax)
      if commits { try session.engine.commitPositions(of: consumer) }
      session.path = .polled(group, polled.map { ($0.partition, $0.message.offset) })
      guard !polled.isEmpty else { return nil }
      let notices: [Notice] =
        polled.count == countMax
        ? ["there may be more records: repeat the command, or raise max=N"] : []
      return .rows(try LogRows(RecordFeed(polled), showsHeaders: showsHeaders, notices: notices))
    }
  }

  /// Reads without a group, from any start position.
  private static func standaloneReader(_ topic: StreamTopic, _ call: Call) throws(EngineError)
    -> () throws(EngineError) -> Outcome?
  {
    let from = call.arguments.text("from") ?? "beginning"
    guard let choice = OffsetChoice(from, now: call.now) else {
      throw .usage("'\(from)' is not a valid start position", syntax: "from=\(OffsetChoice.syntax)")
    }
    var logs = topic.partitions.filter { topic.isInternal || call.engine.owns($0) }
    if let number = try call.arguments.number("partition", as: Int.self) {
      logs = [try call.broker.partition(TopicPartition(topic.name, number))]
    }
    let isCommittedOnly = try isCommittedOnly(call)
    var starts: [Int64] = []
    for log in logs {
      let start = try choice.offset(in: log, current: log.highWatermark)
      guard start >= log.startOffset, start <= log.endOffset else {
        throw .offsetOutOfRange(start, in: log)
      }
      starts.append(start)
    }
    let countMax = call.session.remaining(
      of: try call.arguments.number("max", as: Int.self, atLeast: 1) ?? Int.max)
    let showsHeaders = try call.arguments.flag("headers")
    return { () throws(EngineError) in
      for log in logs { _ = try log.readableEnd() }
      call.session.path = .read(
        topic.name,
        zip(logs, starts).map { log, start in
          StatementPath.Span(
            partition: log.name, start: start, end: log.endOffset,
            visibleEnd: isCommittedOnly ? log.lastStableOffset : log.highWatermark,
            highWatermark: log.highWatermark)
        })
      let stretches = zip(logs, starts).compactMap { log, start in
        let end = isCommittedOnly ? log.lastStableOffset : log.highWatermark
        return start < end ? RecordFeed.PartitionRange(log: log, offset: start, end: end) : nil
      }
      guard !stretches.isEmpty else { return nil }
      return .rows(
        try LogRows(
          RecordFeed(
            stretches, isCommittedOnly: isCommittedOnly, countMax: countMax,
            recorder: call.broker.itemRecorder),
          showsHeaders: showsHeaders))
    }
  }
}
