import EngineAPI

/// Topics of a real Kafka.
extension RelayedCluster {
  private static let topicExists: Int64 = 36

  func createTopic(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    let settings = try TopicCommands.changes(call.arguments, TopicKeys.all).compactMap { change in
      change.value.map { ["name": .text(change.name), "value": .text($0)] as Value }
    }
    // -1 leaves it to the broker.
    let count = try call.arguments.number("partitions", as: Int32.self) ?? -1
    let copies = try call.arguments.number("replication.factor", as: Int16.self) ?? -1
    let topic: Value = [
      "name": .text(name), "partition_count": .number(count), "replication": .number(copies),
      "settings": .array(settings),
    ]
    let answer = try ask(
      "CreateTopics", ["topics": [topic], "timeout": Self.timeout], at: try controller())
    for part in answer.list("topics") {
      if part.integer("error") == Self.topicExists, try call.arguments.flag("if-not-exists") {
        return call.done("", notices: ["topic '\(name)' is there already"])
      }
      try check(part, about: "topic '\(name)'")
    }
    return call.done("Created topic \(name).")
  }

  func listTopics(_ call: Call) throws(EngineError) -> Outcome {
    let part = call.arguments[0]?.text ?? ""
    return .records(try topicNames().filter { $0.holds(part) }.map { ["topic": .text($0)] })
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
    var parts: [MessageFields] = []
    if let count {
      let topic: Value = ["name": .text(name), "count": .number(count)]
      let request: Value = ["topics": [topic], "timeout": Self.timeout]
      parts += try ask("CreatePartitions", request, at: try controller()).list("topics")
    }
    if !settings.isEmpty {
      let topic: Value = ["type": 2, "name": .text(name), "settings": .array(settings)]
      parts += try ask("IncrementalAlterConfigs", ["resources": [topic]]).list("resources")
    }
    for part in parts { try check(part, about: "topic '\(name)'") }
    return call.done("Altered topic \(name).")
  }

  func deleteTopic(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a name").text
    if try call.arguments.flag("if-exists"), try !topicNames().contains(name) {
      return call.done("", notices: ["there is no topic '\(name)'"])
    }
    let answer = try ask(
      "DeleteTopics", ["topics": [.text(name)], "timeout": Self.timeout], at: try controller())
    for part in answer.list("topics") { try check(part, about: "topic '\(name)'") }
    return call.done("Deleted topic \(name).")
  }
}
