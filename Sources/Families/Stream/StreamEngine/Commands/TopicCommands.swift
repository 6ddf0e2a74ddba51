import EngineAPI

/// Commands that create, describe, alter and delete topics.
enum TopicCommands {
  private static let replicationFactor = "replication.factor"
  static let replicaAssignment = "replica.assignment"

  static let all: [Command] = [
    Command(
      name: "topic.create", facts: .addsData,
      syntax: "NAME [partitions=N] [SETTING=VALUE …]",
      summary: "Creates a topic, with settings such as `cleanup.policy` and `retention.ms`.",
      group: "topics", options: ["partitions", replicationFactor, replicaAssignment],
      settings: TopicKeys.all, flags: ["if-not-exists"], wordCount: 1...1,
      run: create),
    Command(
      name: "topic.list", syntax: "[SUBSTRING]", summary: "Lists the topics.",
      group: "topics", wordCount: 0...1, run: list),
    Command(
      name: "topic.describe", syntax: "[NAME]",
      summary: "Shows a topic's partitions, offsets and non-default settings.",
      group: "topics", wordCount: 0...1, run: describe),
    Command(
      name: "topic.alter", syntax: "NAME [partitions=N] [SETTING=VALUE | SETTING=]",
      summary:
        "Adds partitions or changes settings. An empty value restores the default.",
      group: "topics", options: ["partitions", replicaAssignment], settings: TopicKeys.all,
      wordCount: 1...1,
      run: alter),
    Command(
      name: "topic.delete", facts: .dropsObject, syntax: "NAME",
      summary: "Deletes a topic and all of its records.",
      group: "topics", flags: ["if-exists"], wordCount: 1...1,
      run: delete),
  ]

  /// Validates the settings in a statement. An empty value restores the default.
  static func changes(
    _ arguments: Arguments, _ keys: [ConfigurationKey]
  ) throws(EngineError) -> [ConfigurationChange] {
    var changes: [ConfigurationChange] = []
    for option in arguments.options {
      guard let key = keys.first(where: { $0.name == option.name }) else { continue }
      guard !option.value.isEmpty else {
        changes.append(ConfigurationChange(name: key.name, value: nil))
        continue
      }
      try key.check(option.text)
      changes.append(ConfigurationChange(name: key.name, value: option.text))
    }
    return changes
  }

  /// Returns a notice for each changed setting that has no effect.
  static func notices(
    _ changes: [ConfigurationChange], _ keys: [ConfigurationKey], _ session: StreamSession
  ) -> [Notice] {
    var idle = keys.filter { $0.support == .idle }
    if session.isStandalone { idle.append(TopicKeys.minInSyncReplicas) }
    if session.engine.broker.gateway == nil {
      idle += [TopicKeys.uncleanElection, BrokerKeys.leaderRebalance, BrokerKeys.replicaLag]
    }
    return changes.filter { change in
      change.value != nil && idle.contains { $0.name == change.name }
    }
    .map { Notice(SettingNotices.text(for: $0.name)) }
  }

  private static func create(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    if call.broker.topics[name] != nil, try call.arguments.flag("if-not-exists") {
      return call.done("", notices: ["topic '\(name)' already exists"])
    }
    let changes = try changes(call.arguments, TopicKeys.all).filter { $0.value != nil }
    var set = ChangeSet()
    set.placement = ReplicaPlacement(
      factor: try call.arguments.number(replicationFactor, as: Int.self),
      assignments: try assignments(call))
    let usual = Int(call.broker.configuration.number(BrokerKeys.partitionCount))
    let partitionCount =
      try call.arguments.number("partitions", as: Int.self)
      ?? (set.placement.assignments.isEmpty ? usual : set.placement.assignments.count)
    try call.session.check(set.placement, partitionCount: partitionCount)
    _ = try call.broker.newTopic(
      name, partitionCount: partitionCount, configuration: changes, in: &set)
    try call.broker.commit(set)
    try call.engine.handleTopicChange(of: name)
    return call.done(
      "Created topic \(name).", notices: notices(changes, TopicKeys.all, call.session))
  }

  /// `1:2,2:3` puts partition 0 on brokers 1 and 2, and partition 1 on brokers 2 and 3.
  private static func assignments(_ call: Call) throws(EngineError) -> [[Int]] {
    guard let text = call.arguments.text(replicaAssignment) else { return [] }
    var assignments: [[Int]] = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      let words = part.split(separator: ":", omittingEmptySubsequences: false)
      let nodes = words.compactMap { Int32($0.filter { $0 != " " }) }.map { Int($0) - 1 }
      guard nodes.count == words.count else {
        throw .usage("a replica assignment lists the broker IDs of each partition, as in 1:2,2:3")
      }
      assignments.append(nodes)
    }
    return assignments
  }

  private static func list(_ call: Call) throws(EngineError) -> Outcome {
    let part = call.arguments[0]?.text ?? ""
    let names = call.session.describedBroker.sortedTopics.map(\.name).filter {
      $0.containsBytes(part)
    }
    return .records(names.map { ["topic": .text($0)] })
  }

  private static func describe(_ call: Call) throws(EngineError) -> Outcome {
    let topics = try call.describedTopics()
    if let gateway = call.broker.gateway {
      let metadata = gateway.metadata(for: call.session)
      return .records(
        topics.flatMap { topic in topic.partitions.map { record(of: $0, topic, metadata) } })
    }
    return .records(
      topics.flatMap { topic in
        topic.partitions.map { log in
          [
            "topic": .text(topic.name), "partition": .number(log.id.partition),
            "start": .number(log.startOffset), "end": .number(log.endOffset),
            "segments": .number(log.segments.count), "bytes": .number(log.sizeBytes),
            "settings": topic.settings.configuration.isEmpty
              ? .null : .text(topic.settings.configuration.description),
          ]
        }
      })
  }

  /// A partition of a cluster. Offsets and sizes are missing if its log cannot be reached.
  private static func record(
    of log: PartitionLog, _ topic: StreamTopic, _ metadata: ClusterMetadata
  ) -> Record {
    let state = metadata[log.id] ?? ClusterMetadata.Partition()
    let configuration = topic.settings.configuration
    func number(_ value: Int64) -> Value { log.replica?.refusal == nil ? .int64(value) : .null }
    return [
      "topic": .text(topic.name), "partition": .number(log.id.partition),
      "start": number(log.startOffset), "end": number(log.endOffset),
      "segments": number(Int64(log.segments.count)), "bytes": number(Int64(log.sizeBytes)),
      "leader": state.leader.map { .number($0 + 1) } ?? .null,
      "replicas": .text(state.replicas.brokerList), "isr": .text(state.isr.brokerList),
      "settings": configuration.isEmpty ? .null : .text(configuration.description),
    ]
  }

  private static func alter(_ call: Call) throws(EngineError) -> Outcome {
    let topic = try call.topic()
    guard !topic.isInternal else { throw .readOnlyInternalTopic }
    var set = ChangeSet()
    let changes = try changes(call.arguments, TopicKeys.all)
    if !changes.isEmpty { set.add(try call.broker.change(of: topic, changes)) }
    if let count = try call.arguments.number("partitions", as: Int.self) {
      try topic.checkGrowth(to: count)
      // As in Kafka's tool, the assignment also lists the partitions that exist.
      let assigned = try assignments(call)
      guard assigned.isEmpty || assigned.count == count else {
        throw .invalidAssignment(
          "The manual partition assignment must list all \(count) partitions.")
      }
      set.placement.assignments = Array(assigned.dropFirst(topic.partitions.count))
      try call.session.check(set.placement, partitionCount: count - topic.partitions.count)
      set.add(.partitionsAdded(number: topic.number, count: count))
    } else if call.arguments.option(replicaAssignment) != nil {
      throw .usage("a replica assignment places new partitions, so it needs a number of partitions")
    }
    guard !set.isEmpty else {
      throw .usage("there is nothing to change", syntax: call.command.usage)
    }
    try call.broker.commit(set)
    if call.arguments.option("partitions") != nil {
      try call.engine.handleTopicChange(of: topic.name)
    }
    return call.done(
      "Altered topic \(topic.name).",
      notices: notices(changes, TopicKeys.all, call.session))
  }

  private static func delete(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a topic").text
    if call.broker.topics[name] == nil, try call.arguments.flag("if-exists") {
      return call.done("", notices: ["there is no topic '\(name)'"])
    }
    let topic = try call.topic()
    try call.engine.checkDeletion(of: topic)
    try call.engine.delete(topic)
    return call.done("Deleted topic \(topic.name).")
  }
}

extension String {
  /// Whether the text contains `part` as a substring, compared bytewise.
  func containsBytes(_ part: String) -> Bool {
    let (text, part) = (Array(utf8), Array(part.utf8))
    guard part.count <= text.count else { return false }
    return (0...(text.count - part.count)).contains { text[$0...].starts(with: part) }
  }
}

extension StreamEngine {
  /// - Throws: unless a client may delete a topic.
  func checkDeletion(of topic: StreamTopic, ending query: RunningQuery? = nil) throws(EngineError) {
    guard broker.configuration.flag(BrokerKeys.topicDeletion) else {
      throw .kafka(
        "TopicDeletionDisabledException", .constraint, "Topic deletion is disabled.",
        hint: "`broker delete.topic.enable=true` enables it.")
    }
    guard !topic.isInternal else { throw .readOnlyInternalTopic }
    try queries.checkUnused(topic.name, except: query)
  }

  /// Deletes a topic and the groups' committed offsets for it.
  func delete(_ topic: StreamTopic) throws(EngineError) {
    var set = ChangeSet()
    try stageDeletion(of: topic, in: &set)
    try broker.commit(set)
    try handleTopicChange(of: topic.name)
  }

  /// - Parameter offsetRecords: other records for `__consumer_offsets`, to write in the same batch.
  func stageDeletion(
    of topic: StreamTopic, with offsetRecords: [Message] = [], in set: inout ChangeSet
  ) throws(EngineError) {
    set.add(.topicDeleted(number: topic.number))
    let pending = broker.groups.pendingPartitions.filter { $0.partition.topic == topic.name }
    let forgotten = (broker.groups.committedPartitions(of: topic.name) + pending).map {
      OffsetRecord.offset(group: $0.group, $0.partition, nil).message(now: now)
    }
    try broker.stage(offsetRecords + forgotten, for: broker.offsetsLog, in: &set)
  }

  /// Rebalances the groups subscribed to a topic whose partitions changed. Groups of drivers do
  /// that themselves.
  func handleTopicChange(of topic: String) throws(EngineError) {
    for session in sessions {
      for consumer in session.consumers.values where broker.topics[topic] == nil {
        for partition in consumer.positions.keys.filter({ $0.topic == topic }) {
          consumer.positions[partition] = nil
        }
      }
    }
    for group in broker.groups.subscribed(to: topic) where !group.hasDrivers {
      try beginRebalance(group, "the partitions of \(topic) changed")
    }
  }
}
