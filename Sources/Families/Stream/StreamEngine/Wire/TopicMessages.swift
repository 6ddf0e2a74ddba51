import EngineAPI

/// Topics as administrators make, grow and delete them.
enum TopicMessages {
  static let all = [
    DriverMessage(
      number: 19, name: "CreateTopics", versions: 2...5, flexibleVersion: 5,
      request: WireSchema(
        """
        topics:[name:s partition_count:i4 replication:i2 assignments:[partition:i4 brokers:[i4]]
          settings:[name:s value:s?]] timeout:i4 is_trial:b
        """),
      response: WireSchema(
        """
        throttle:i4 topics:[name:s error:i2 message:s? count:i4@5=-1 copies:i2@5=-1
          configs:[name:s value:s? read_only:b source:i1=-1 sensitive:b]?@5]
        """), run: create),
    DriverMessage(
      number: 20, name: "DeleteTopics", versions: 1...3,
      request: WireSchema("topics:[s] timeout:i4"),
      response: WireSchema("throttle:i4 topics:[name:s error:i2]"), run: delete),
    DriverMessage(
      number: 21, name: "DeleteRecords", versions: 0...1,
      request: WireSchema("topics:[name:s partitions:[partition:i4 offset:i8]] timeout:i4"),
      response: WireSchema(
        "throttle:i4 topics:[name:s partitions:[partition:i4 start:i8=-1 error:i2]]"),
      run: deleteRecords),
    DriverMessage(
      number: 37, name: "CreatePartitions", versions: 0...1,
      request: WireSchema(
        "topics:[name:s count:i4 assignments:[brokers:[i4]]?] timeout:i4 is_trial:b"),
      response: WireSchema("throttle:i4 topics:[name:s error:i2 message:s?]"), run: grow),
  ]

  private static func create(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "topics": call.forEach("topics") { (topic) throws(EngineError) in
        try create(topic, call)
      }
    ]
  }

  private static func create(_ topic: MessageFields, _ call: DriverCall) throws(EngineError)
    -> Value
  {
    let (broker, assignments) = (call.broker, topic.list("assignments"))
    let replicas = topic.integer("replication")
    let brokerCount = Int64(call.session.replicaPlaces.all.count)
    guard replicas == -1 || broker.gateway != nil || (1...brokerCount).contains(replicas) else {
      throw .kafka(
        "InvalidReplicationFactorException", .constraint,
        replicas < 1
          ? "Replication factor must be larger than 0, or -1 to use the default value."
          : "Replication factor: \(replicas) larger than available brokers: \(brokerCount).")
    }
    let asked = Int(topic.integer("partition_count"))
    let standard = Int(broker.configuration.number(BrokerKeys.partitionCount))
    let changes = try ConfigurationMessages.changes(topic.list("settings"), of: .topic)
    var set = ChangeSet()
    set.placement = ReplicaPlacement(
      factor: replicas == -1 ? nil : Int(replicas),
      assignments: assignments.sorted { $0.partition < $1.partition }.map { $0.nodes("brokers") })
    let made = try broker.newTopic(
      topic.text("name"),
      partitionCount: !assignments.isEmpty ? assignments.count : asked == -1 ? standard : asked,
      configuration: changes.filter { $0.value != nil }, in: &set)
    try broker.gateway?.validate(set.changes, set.placement)
    let usual = set.placement.assignments.first?.count ?? broker.gateway?.metadata.defaultFactor
    let copies = broker.gateway != nil && replicas == -1 ? Int64(usual ?? 1) : max(1, replicas)
    if !call.request.flag("is_trial") {
      try broker.commit(set)
      try call.engine.noteChange(of: made.name)
    }
    return [
      "count": .number(made.partitions.count), "copies": .int64(copies),
      "configs": ConfigurationMessages.settings(of: made.settings.configuration, .topic),
    ]
  }

  private static func delete(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "topics": call.forEach("topics") { (name) throws(EngineError) in
        guard case .text(let name) = name.value else { return [:] }
        let topic = try call.broker.topic(name)
        guard !topic.isInternal else { throw .readOnlyInternalTopic }
        try call.engine.queries.checkUnused(name)
        try call.engine.delete(topic)
        return [:]
      }
    ]
  }

  private static func deleteRecords(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "topics": call.forEachPartition { (name, fields) throws(EngineError) in
        let log = try call.broker.partition(name)
        try log.checkLeader()
        try call.broker.deleteRecords(before: fields.integer("offset"), in: log)
        return ["start": .int64(log.startOffset)]
      }
    ]
  }

  private static func grow(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "topics": call.forEach("topics") { (fields) throws(EngineError) in
        let topic = try call.broker.topic(fields.text("name"))
        let count = Int(fields.integer("count"))
        try topic.checkGrowth(to: count)
        if call.request.flag("is_trial") { return [:] }
        var set = ChangeSet()
        set.placement.assignments = fields.list("assignments").map { $0.nodes("brokers") }
        set.add(.partitionsAdded(number: topic.number, count: count))
        try call.broker.commit(set)
        try call.engine.noteChange(of: topic.name)
        return [:]
      }
    ]
  }
}
