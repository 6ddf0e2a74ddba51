import EngineAPI

/// Admin requests that create and delete topics, add partitions and delete records.
enum TopicMessages {
  static let all = [
    DriverMessage(
      number: 19, name: "CreateTopics", versions: 0...7, flexibleVersion: 5,
      request: WireSchema(
        """
        topics:[name:s partition_count:i4 replication:i2 assignments:[partition:i4 brokers:[i4]]
          settings:[name:s value:s?]] timeout:i4 is_trial:b@1
        """),
      response: WireSchema(
        """
        throttle:i4@2 topics:[name:s id:u@7 error:i2 message:s?@1 count:i4@5=-1 copies:i2@5=-1
          configs:[name:s value:s? read_only:b source:i1=-1 sensitive:b]?@5]
        """), run: create),
    DriverMessage(
      number: 20, name: "DeleteTopics", versions: 0...6, flexibleVersion: 4,
      request: WireSchema("topics:[s]@0-5 topics:[name:s? id:u]@6 timeout:i4"),
      response: WireSchema(
        "throttle:i4@1 topics:[name:s@0-5 name:s?@6 id:u@6 error:i2 message:s?@5]"), run: delete),
    DriverMessage(
      number: 21, name: "DeleteRecords", versions: 0...2, flexibleVersion: 2,
      request: WireSchema("topics:[name:s partitions:[partition:i4 offset:i8]] timeout:i4"),
      response: WireSchema(
        "throttle:i4 topics:[name:s partitions:[partition:i4 start:i8=-1 error:i2]]"),
      run: deleteRecords),
    DriverMessage(
      number: 37, name: "CreatePartitions", versions: 0...3, flexibleVersion: 2,
      request: WireSchema(
        "topics:[name:s count:i4 assignments:[brokers:[i4]]?] timeout:i4 is_trial:b"),
      response: WireSchema("throttle:i4 topics:[name:s error:i2 message:s?]"), run: createPartitions
    ),
  ]

  /// Runs the work for each topic of a request, except for topics that it names twice.
  private static func forEachTopic(
    _ call: DriverCall, _ work: (MessageFields) throws(EngineError) -> Value
  ) -> DriverResponse {
    let names = call.request.list("topics").compactMap(\.name)
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    return [
      "topics": call.forEach("topics") { (topic) throws(EngineError) in
        guard topic.name.flatMap({ counts[$0] }) ?? 1 == 1 else {
          throw .invalidRequest("Duplicate topic name.")
        }
        return try work(topic)
      }
    ]
  }

  /// Validates a replica placement. A response has no field for a hint, so the hint becomes part of
  /// the message.
  private static func check(_ placement: ReplicaPlacement, _ count: Int, _ call: DriverCall)
    throws(EngineError)
  {
    do throws(EngineError) { try call.session.check(placement, partitionCount: count) } catch {
      guard let hint = error.hint else { throw error }
      throw .kafka(error.code, error.category, "\(error.message) In Loupe, \(hint)")
    }
  }

  private static func create(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    forEachTopic(call) { (topic) throws(EngineError) in try create(topic, call) }
  }

  private static func create(_ topic: MessageFields, _ call: DriverCall) throws(EngineError)
    -> Value
  {
    let broker = call.broker
    let changes = try ConfigurationMessages.changes(topic.list("settings"), of: .topic)
    if let change = changes.first(where: { $0.value == nil }) {
      throw .invalidConfiguration("Null value not supported for topic configs: \(change.name)")
    }
    var set = ChangeSet()
    set.placement = try placement(of: topic)
    var count = Int(topic.integer("partition_count"))
    if count == -1 { count = Int(broker.configuration.number(BrokerKeys.partitionCount)) }
    if !set.placement.assignments.isEmpty { count = set.placement.assignments.count }
    let made = try broker.newTopic(
      topic.text("name"), partitionCount: count, configuration: changes, in: &set)
    try check(set.placement, count, call)
    try broker.gateway?.validate(set.changes, set.placement)
    let factor =
      set.placement.factor ?? set.placement.assignments.first?.count
      ?? broker.gateway?.metadata.defaultFactor ?? call.session.replicaNodes.all.count
    let isTrial = call.request.flag("is_trial")
    if !isTrial {
      try broker.commit(set)
      try call.engine.handleTopicChange(of: made.name)
    }
    return [
      "id": isTrial ? .null : made.id.value, "count": .number(count), "copies": .number(factor),
      "configs": .array(broker.entries(of: made).map { ConfigurationMessages.value(of: $0, call) }),
    ]
  }

  private static func placement(of topic: MessageFields) throws(EngineError) -> ReplicaPlacement {
    let factor = Int(topic.integer("replication"))
    let assignments = topic.list("assignments").sorted { $0.partition < $1.partition }
    guard assignments.isEmpty || factor == -1 && topic.integer("partition_count") == -1 else {
      throw .invalidRequest(
        "A manual partition assignment was specified, but the replication factor or the number of "
          + "partitions was not set to -1.")
    }
    guard assignments.map(\.partition).elementsEqual(assignments.indices) else {
      throw .invalidAssignment("partitions should be a consecutive 0-based integer sequence")
    }
    return ReplicaPlacement(
      factor: factor == -1 ? nil : factor, assignments: assignments.map { $0.nodes("brokers") })
  }

  private static func delete(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    forEachTopic(call) { (fields) throws(EngineError) in
      let topic =
        if let id = fields.topicID { try call.broker.topic(withID: id) } else {
          try call.broker.topic(fields.name ?? "")
        }
      guard fields.name ?? topic.name == topic.name else {
        throw .invalidRequest("The topic name and the topic ID refer to different topics.")
      }
      try call.engine.checkDeletion(of: topic)
      try call.engine.delete(topic)
      return ["name": .text(topic.name), "id": topic.id.value]
    }
  }

  private static func deleteRecords(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "topics": call.forEachPartition { (name, fields) throws(EngineError) in
        let log = try call.broker.partition(name)
        try log.checkLeader()
        try call.broker.deleteRecords(before: fields.integer("offset"), in: log)
        return ["start": .int64(log.startOffset)]
      }
    ]
  }

  private static func createPartitions(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    forEachTopic(call) { (fields) throws(EngineError) in
      let topic = try call.broker.topic(fields.text("name"))
      guard !topic.isInternal else { throw .readOnlyInternalTopic }
      let count = Int(fields.integer("count"))
      try topic.checkGrowth(to: count)
      var set = ChangeSet()
      set.placement.assignments = fields.list("assignments").map { $0.nodes("brokers") }
      set.add(.partitionsAdded(number: topic.number, count: count))
      try check(set.placement, count - topic.partitions.count, call)
      try call.broker.gateway?.validate(set.changes, set.placement)
      if call.request.flag("is_trial") { return [:] }
      try call.broker.commit(set)
      try call.engine.handleTopicChange(of: topic.name)
      return [:]
    }
  }
}
