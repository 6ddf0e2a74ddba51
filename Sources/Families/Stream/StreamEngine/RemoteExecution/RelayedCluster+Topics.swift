import EngineAPI

/// Administers the topics of a real Kafka cluster.
extension RelayedCluster {
  /// Sends a change of one topic to the controller.
  private func change(topic name: String, by message: String, _ topic: Value) throws(EngineError) {
    try retrying(.unsafe) { (_) throws(EngineError) in
      let response = try sendRequest(
        message, ["topics": [topic], "timeout": Self.timeout], at: try controller())
      for part in response.list("topics") { try check(part, about: "topic '\(name)'") }
    }
  }

  func createTopic(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    let settings = try TopicCommands.changes(call.arguments, TopicKeys.all).compactMap { change in
      change.value.map { ["name": .text(change.name), "value": .text($0)] as Value }
    }
    // -1 selects the broker's default.
    let count = try call.arguments.number("partitions", as: Int32.self) ?? -1
    let copies = try call.arguments.number("replication.factor", as: Int16.self) ?? -1
    let topic: Value = [
      "name": .text(name), "partition_count": .number(count), "replication": .number(copies),
      "settings": .array(settings),
    ]
    do throws(EngineError) { try change(topic: name, by: "CreateTopics", topic) } catch {
      guard error.code == "TopicExistsException", try call.arguments.flag("if-not-exists") else {
        throw error
      }
      return call.done("", notices: ["topic '\(name)' is there already"])
    }
    // The next statement must find the topic, but brokers learn of it after the controller.
    _ = try? retrying(expectsTopic: true) { (_) throws(EngineError) in try leaders(of: name) }
    return call.done("Created topic \(name).")
  }

  func listTopics(_ call: Call) throws(EngineError) -> Outcome {
    let part = call.arguments[0]?.text ?? ""
    return .records(try topicNames().filter { $0.containsBytes(part) }.map { ["topic": .text($0)] })
  }

  func describeTopics(_ call: Call) throws(EngineError) -> Outcome {
    var records: [Record] = []
    let names = call.arguments.count > 0 ? call.arguments.words.map(\.text) : try topicNames()
    for name in names {
      let topic = try topic(name)
      for (partition, leader) in topic.leaders.enumerated() {
        records.append([
          "topic": .text(name), "partition": .number(partition),
          "start": .number(try offset(.beginning, in: topic, partition)),
          "end": .number(try offset(.end, in: topic, partition)), "leader": .text(leader),
        ])
      }
    }
    return .records(records)
  }

  func alterTopic(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    let settings = try TopicCommands.changes(call.arguments, TopicKeys.all).map { change -> Value in
      let (set, delete): (Value, Value) = (0, 1)
      return [
        "name": .text(change.name), "operation": change.value == nil ? delete : set,
        "value": change.value.map(Value.text) ?? .null,
      ]
    }
    let count = try call.arguments.number("partitions", as: Int32.self)
    guard count != nil || !settings.isEmpty else {
      throw .usage("nothing is to be changed", syntax: call.command.usage)
    }
    if let count {
      try change(
        topic: name, by: "CreatePartitions", ["name": .text(name), "count": .number(count)])
    }
    if !settings.isEmpty {
      let topic: Value = ["type": 2, "name": .text(name), "settings": .array(settings)]
      try retrying { (_) throws(EngineError) in
        for part in try sendRequest("IncrementalAlterConfigs", ["resources": [topic]]).list(
          "resources")
        {
          try check(part, about: "topic '\(name)'")
        }
      }
    }
    return call.done("Altered topic \(name).")
  }

  func deleteTopic(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    if try call.arguments.flag("if-exists"), try !topicNames().contains(name) {
      return call.done("", notices: ["there is no topic '\(name)'"])
    }
    try change(topic: name, by: "DeleteTopics", .text(name))
    return call.done("Deleted topic \(name).")
  }
}
