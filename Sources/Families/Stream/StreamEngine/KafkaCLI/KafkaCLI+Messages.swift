import EngineAPI

/// The console producer and consumer, and `kafka-consumer-groups`.
extension KafkaCLI {
  /// Client settings that only affect the connection, or how long a client waits and retries.
  private static let connectionSettings = [
    "bootstrap.servers", "metadata.", "security.", "ssl.", "sasl.", "socket.", "client.", "retries",
    "retry.", "reconnect.", "request.timeout.ms", "delivery.timeout.ms", "message.timeout.ms",
    "max.block.ms", "max.in.flight", "buffer.memory", "api.version.", "broker.", "heartbeat.",
    "connections.", "enable.ssl.", "fetch.",
  ]

  /// Checks client settings, and drops those of the connection.
  /// - Throws: for a setting that would not be honored.
  static func honored(_ settings: [String: String], among keys: [ConfigurationKey])
    throws(EngineError) -> [String: String]
  {
    var honored: [String: String] = [:]
    for (name, value) in settings.sorted(by: { $0.key < $1.key }) {
      if let key = keys.first(where: { $0.name == name }) {
        try key.check(value)
        honored[name] = value
      } else if !connectionSettings.contains(where: { name.hasPrefix($0) }),
        !ConsoleProperties.leavesBytesUnchanged(name, value)
      {
        throw unsupported(
          "Setting \(name) is not supported", hint: NearestName.hint(name, among: keys.map(\.name)))
      }
    }
    return honored
  }

  // MARK: - kafka-console-producer

  func produce() throws(EngineError) -> Outcome {
    let reader = try ConsoleReader(try options.pairs("--property"))
    let messages = try input.map { (line) throws(EngineError) in
      try reader.message(line, at: session.engine.now)
    }
    var settings = try options.pairs("--producer-property")
    settings["acks"] = options["--request-required-acks"] ?? settings["acks"]
    settings["batch.size"] =
      options["--max-partition-memory-bytes"] ?? options["--batch-size"] ?? settings["batch.size"]
    if let codec = options["--compression-codec"] {
      settings["compression.type"] = codec.isEmpty ? "gzip" : codec
    }
    try session.send(
      messages, to: try options.required("--topic"),
      try Self.honored(settings, among: ProduceCommands.settings))
    return .tag("", notices: [])
  }

  // MARK: - kafka-console-consumer

  func consume() throws(EngineError) -> Outcome {
    // A consumer that waits lets the broker create its topic.
    if isFollowing, let name = options["--topic"], broker.topics[name] == nil,
      broker.configuration.flag(BrokerKeys.autoCreate)
    {
      _ = try run("topic.create", on: name)
    }
    let topics =
      if let pattern = options["--include"] ?? options["--whitelist"] {
        try topics(matching: pattern, broker.topics[pattern] != nil, mustExist: true)
      } else {
        [try broker.topic(try options.required("--topic"))]
      }
    let format = try consoleFormat()
    let limit = try options.number("--max-messages", atLeast: -1) ?? -1
    let countMax = limit < 0 ? Int.max : limit
    var settings = try consumerSettings()
    if isFollowing, settings["group.id"] == nil, !options.has("--partition"),
      !options.has("--offset")
    {
      let number = StableHash.hash(session.name, seed: UInt64(session.engine.now)) % 100_000
      settings["group.id"] = session.follower?.group ?? "console-consumer-\(number)"
      settings["enable.auto.commit"] = settings["enable.auto.commit"] ?? "false"
    }
    if let group = settings["group.id"] {
      if let name = ["--partition", "--offset"].first(where: options.has) {
        throw .usage("Option \(name) can't be used with a group")
      }
      let feed = try poll(topics.map(\.name), as: group, countMax, settings)
      return .rows(LineRows(feed, format.line))
    }
    var logs = topics.flatMap(\.partitions)
    if let number = try options.number("--partition"), let topic = topics.first {
      logs = [try broker.partition(TopicPartition(topic.name, number))]
    }
    let from = options["--offset"] ?? settings["auto.offset.reset"] ?? "latest"
    guard let offset = ["earliest": 0, "latest": Int64.max][from] ?? Int64(from), offset >= 0 else {
      throw .usage("The offset must be earliest, latest or a number of at least 0, not '\(from)'")
    }
    let isCommittedOnly = settings["isolation.level"] == "read_committed"
    let feed = try feed(
      of: logs, from: logs.map { from == "latest" ? $0.highWatermark : offset },
      isCommittedOnly: isCommittedOnly, countMax: countMax)
    var notices: [Notice] = []
    if from == "latest", !isFollowing {
      notices.append(
        Notice(
          "the consumer starts at the end and does not wait in Loupe; --from-beginning reads all "
            + "records")
      )
    }
    return .rows(LineRows(feed, notices: notices, format.line))
  }

  private func consoleFormat() throws(EngineError) -> ConsoleFormat {
    if let name = options["--formatter"], !name.hasSuffix(".DefaultMessageFormatter") {
      throw Self.unsupported("Only kafka.tools.DefaultMessageFormatter is supported")
    }
    var properties = try options.pairs("--property", "--formatter-property")
    for part in ["key", "value"] {
      if let type = options["--\(part)-deserializer"] { properties["\(part).deserializer"] = type }
    }
    return try ConsoleFormat(properties)
  }

  /// Returns the `--consumer-property` settings, plus the options that are shorthand for a setting.
  private func consumerSettings() throws(EngineError) -> [String: String] {
    var settings = try options.pairs("--consumer-property")
    let names: KeyValuePairs<String, String> = [
      "--group": "group.id", "--isolation-level": "isolation.level",
      "--from-beginning": "auto.offset.reset",
    ]
    for (option, name) in names {
      guard let given = options[option] else { continue }
      let value = option == "--from-beginning" ? "earliest" : given
      if let other = settings.updateValue(value, forKey: name), other != value {
        throw .usage("Option \(option) conflicts with \(name)=\(other)")
      }
    }
    return try Self.honored(settings, among: ClientKeys.consumer)
  }

  /// Joins a group, reads, commits and, unless it follows the topics, leaves.
  /// - Parameter settings: checked by ``honored(_:among:)``.
  func poll(_ topics: [String], as group: String, _ countMax: Int, _ settings: [String: String])
    throws(EngineError) -> RecordFeed
  {
    var configuration = session.configuration
    for (name, value) in settings { configuration.set(name, value) }
    let consumer = try session.subscribe(to: topics, group: group, configuration)
    if isFollowing { session.follower?.group = group }
    var polled: [StreamEngine.PolledRecord] = []
    let wanted = remaining(of: countMax)
    do throws(EngineError) {
      while polled.count < wanted {
        let more = try session.engine.poll(
          consumer, session: session, countMax: min(10_000, wanted - polled.count))
        if more.isEmpty { break }
        polled += more
      }
    } catch {
      // No record is printed, so no offset may be committed.
      try session.unsubscribe(from: group, isCommitting: false)
      throw error
    }
    let reads = polled.map { ($0.partition, $0.message.offset) }
    // The explanation is made now, because the consumer may have left when it is asked for.
    session.path = .finished(StatementPath.polled(group, reads).viewModel(of: session), consumer)
    guard !isFollowing else {
      if consumer.isAutoCommitEnabled { try session.engine.commitPositions(of: consumer) }
      return followed(polled, countMax: countMax)
    }
    try session.unsubscribe(from: group)
    return RecordFeed(polled)
  }

  // MARK: - kafka-consumer-groups

  func groups() throws(EngineError) -> Outcome {
    try broker.offsetsLog?.checkLeader()
    switch options.action {
    case "--list": return try listGroups()
    case "--describe": return try describeGroups()
    case "--delete":
      let groups = try selectedGroups()
      if let group = groups.first(where: { !$0.members.isEmpty }) {
        throw .groupNotEmpty(group.name)
      }
      for group in groups { try session.engine.delete(group) }
      let deleted = groups.map { "Deleted group \($0.name)." }
      return .tag(deleted.joined(separator: " "), notices: [])
    case "--delete-offsets":
      return try run(
        "group.delete-offsets", on: try options.required("--group"), renamed("--topic", to: "topic")
      )
    default: return try resetOffsets()
    }
  }

  private func resetOffsets() throws(EngineError) -> Outcome {
    if !options.has("--all-groups") { _ = try options.required("--group") }
    let names =
      options.has("--all-groups")
      ? broker.groups.sorted.map(\.name) : Set(options.all("--group")).sorted()
    guard options.has("--topic") || options.has("--all-topics") else {
      throw .usage("One of the reset scopes should be defined: --all-topics, --topic.")
    }
    let arguments =
      renamed("--topic", to: "topic")
      + ToolSyntax.resetTargets.flatMap { renamed($0, to: String($0.dropFirst(2))) }
    let isOneGroup = Set(options.all("--group")).count == 1
    // A dry run detects a group that cannot be reset before any group is changed.
    var plan: [Record] = []
    for name in names {
      let outcome = try run("group.reset-offsets", on: name, arguments + ["dry-run"])
      guard case .records(let records) = outcome else { continue }
      plan += records.map { isOneGroup ? $0 : Record([.init("group", .text(name))] + $0.fields) }
    }
    for name in names where options.has("--execute") {
      _ = try run("group.reset-offsets", on: name, arguments)
    }
    guard options.has("--export") else { return .records(plan) }
    return lines(plan.map { $0.fields.map { Self.csvField($0.value) }.joined(separator: ",") })
  }

  private static func csvField(_ value: Value) -> String {
    switch value {
    case .text(let text) where text.contains(where: ",\"\n".contains):
      QuotedText.quoted(text, with: UInt8(ascii: "\""))
    case .text(let text): text
    case .int64(let number): "\(number)"
    default: ""
    }
  }

  private func listGroups() throws(EngineError) -> Outcome {
    let groups = broker.groups.sorted
    guard let text = options["--state"] else { return lines(groups.map(\.name)) }
    let states = text.lowercased().split(separator: ",").map(String.init)
    let known = ["preparingrebalance", "completingrebalance", "stable", "dead", "empty"]
    if let state = states.first(where: { !known.contains($0) }) {
      throw .usage("Invalid state '\(state)' for option --state")
    }
    let listed = groups.filter { states.isEmpty || states.contains($0.state.rawValue.lowercased()) }
    return table(["GROUP", "STATE"], listed.map { [$0.name, $0.state.rawValue] })
  }

  /// The groups that `--group` or `--all-groups` selects.
  private func selectedGroups() throws(EngineError) -> [ConsumerGroup] {
    if options.has("--all-groups") { return broker.groups.sorted }
    _ = try options.required("--group")
    return try Set(options.all("--group")).sorted().map { (name) throws(EngineError) in
      guard let group = broker.groups[name] else {
        throw .unknownGroup(name, among: broker.groups.sorted.map(\.name))
      }
      return group
    }
  }

  private func describeGroups() throws(EngineError) -> Outcome {
    let groups = try selectedGroups()
    if options.has("--members") { return members(of: groups) }
    if options.has("--state") {
      let node = broker.gateway?.groupCoordinator ?? 0
      let address = broker.gateway?.address(node) ?? (host: "localhost", port: 9092)
      let coordinator = "\(address.host):\(address.port) (\(node + 1))"
      return table(
        ["GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"],
        groups.map { group in
          [
            group.name, coordinator, group.assignor, group.state.rawValue,
            "\(group.members.count)",
          ]
        })
    }
    var rows: [[String?]] = []
    for group in groups {
      rows += try GroupCommands.partitionProgress(of: group, broker).map { progress -> [String?] in
        [
          group.name, progress.partition.topic, "\(progress.partition.partition)",
          progress.committed.map { "\($0)" } ?? "-", "\(progress.end)",
          progress.lag.map { "\($0)" } ?? "-", progress.consumer?.id ?? "-",
          progress.consumer == nil ? "-" : "/127.0.0.1", progress.consumer?.clientID ?? "-",
        ]
      }
    }
    let notices: [Notice] = groups.filter { $0.members.isEmpty }.map {
      "Consumer group '\($0.name)' has no active members."
    }
    return table(
      [
        "GROUP", "TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CONSUMER-ID",
        "HOST", "CLIENT-ID",
      ], rows, notices: notices)
  }

  private func members(of groups: [ConsumerGroup]) -> Outcome {
    table(
      ["GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "ASSIGNMENT"],
      groups.flatMap { group in
        group.members.map { member in
          [
            group.name, member.id, "/127.0.0.1", member.clientID, "\(member.owned.count)",
            member.owned.map(\.description).joined(separator: ", "),
          ]
        }
      })
  }

  private func table(_ names: [String], _ rows: [[String?]], notices: [Notice] = []) -> Outcome {
    var batch = RowBatch(columnCount: names.count)
    for row in rows { for cell in row { batch.append(cell) } }
    let list = RowList(
      columns: names.map { Column($0, type: "string", kind: .text) }, batch: batch)
    list.notices = notices
    return .rows(list)
  }
}

extension StreamSession {
  /// Sends records to a topic atomically, partitioned by key unless `partition` is given.
  func send(
    _ messages: [Message], to name: String, _ settings: [String: String] = [:],
    partition: Int? = nil
  ) throws(EngineError) {
    var configuration = self.configuration
    for (setting, value) in settings.sorted(by: { $0.key < $1.key }) {
      guard let key = ClientKeys.key(named: setting) else { continue }
      try key.check(value)
      configuration.set(setting, value)
    }
    guard !messages.isEmpty else { return }
    var set = ChangeSet()
    let topic: StreamTopic
    if let known = engine.broker.topics[name] {
      guard !known.isInternal else { throw .readOnlyInternalTopic }
      topic = known
    } else {
      let broker = engine.broker.configuration
      guard broker.flag(BrokerKeys.autoCreate) else {
        _ = try engine.broker.topic(name)
        return
      }
      topic = try engine.broker.newTopic(
        name, partitionCount: Int(broker.number(BrokerKeys.partitionCount)), configuration: [],
        in: &set)
    }
    if let partition, !topic.partitions.indices.contains(partition) {
      throw .unknownPartition(TopicPartition(name, partition), count: topic.partitions.count)
    }
    let isNew = !set.isEmpty
    var shipments = topic.partitions.map { PartitionRecords(log: $0, messages: []) }
    let limit = Int(configuration.number(ClientKeys.batchSize))
    for message in messages {
      let number = partition ?? partitionNumber(for: message, topic, batchSizeBytes: limit)
      shipments[number].messages.append(message)
    }
    shipments.removeAll { $0.messages.isEmpty }
    let placements = try send(shipments, delivery(configuration), with: set)
    if partition == nil {
      path = .sent(
        zip(shipments, placements).map {
          ($0.log.name, $1.baseOffset...max($1.baseOffset, $1.lastOffset))
        },
        hasKeys: messages.contains { $0.key != nil })
    }
    if isNew { try engine.handleTopicChange(of: name) }
  }
}
