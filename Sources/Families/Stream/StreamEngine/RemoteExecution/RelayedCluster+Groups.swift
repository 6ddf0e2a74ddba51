import EngineAPI

/// Administers the consumer groups of a real Kafka cluster.
extension RelayedCluster {
  /// Asks every broker, because each reports only the groups that it coordinates.
  private func groupNamesByBroker() throws(EngineError) -> [(broker: String, names: [String])] {
    try brokers().map { (broker) throws(EngineError) in
      let listed = try sendRequest("ListGroups", [:], at: broker)
      try check(listed, about: "its groups")
      return (broker, listed.list("groups").map { $0.text("group") })
    }
  }

  func groupNames() throws(EngineError) -> [String] { try groupNamesByBroker().flatMap(\.names) }

  func listGroups() throws(EngineError) -> Outcome {
    let groups = try retrying { (_) throws(EngineError) in
      var groups: [MessageFields] = []
      for (broker, names) in try groupNamesByBroker() {
        let request: Value = ["groups": .array(names.map(Value.text))]
        groups += try sendRequest("DescribeGroups", request, at: broker).list("groups")
      }
      for group in groups { try check(group, about: "group '\(group.text("group"))'") }
      return groups
    }
    return .records(
      groups.sorted { $0.text("group") < $1.text("group") }.map { group in
        [
          "group": .text(group.text("group")),
          "state": .text(
            group.isDescribedGroup ? group.text("state") : GroupViewModel.unknownState),
          "members": group.isDescribedGroup ? .number(group.list("members").count) : .null,
        ]
      })
  }

  func describeGroup(_ call: Call) throws(EngineError) -> Outcome {
    var topics: [String: Topic] = [:]
    var records: [Record] = []
    let offsets = try committed(by: try call.word(0, "a group").text, in: nil)
    for (name, committed) in offsets.sorted(by: { $0.key < $1.key }) {
      let topic = if let known = topics[name.topic] { known } else { try topic(name.topic) }
      topics[name.topic] = topic
      let end = try offset(.end, in: topic, name.partition)
      records.append([
        "topic": .text(name.topic), "partition": .number(name.partition),
        "committed": .number(committed), "end": .number(end),
        "lag": .number(max(0, end &- committed)),
      ])
    }
    return .records(records)
  }

  func deleteGroup(_ call: Call) throws(EngineError) -> Outcome {
    let name = try call.word(0, "a group").text
    _ = try sendToCoordinator(of: name, "DeleteGroups", ["groups": [.text(name)]], .unsafe) {
      $0.list("groups")
    }
    return call.done("Deleted group \(name).")
  }

  /// - Parameter topic: nil for all topics with committed offsets.
  func committed(by group: String, in topic: Topic?) throws(EngineError) -> [TopicPartition: Int64]
  {
    let topics = topic.map { topic -> Value in
      [["name": .text(topic.name), "partitions": .array(topic.leaders.indices.map(Value.number))]]
    }
    // A partition with an error has no offset, but the group may have committed one.
    let response = try sendToCoordinator(
      of: group, "OffsetFetch", ["group": .text(group), "topics": topics ?? .null],
      parts: Self.partitions)
    var offsets: [TopicPartition: Int64] = [:]
    for topic in response.list("topics") {
      for part in topic.list("partitions") {
        guard part.integer("offset") >= 0 else { continue }
        offsets[TopicPartition(topic.text("name"), part.partition)] = part.integer("offset")
      }
    }
    return offsets
  }

  func commit(_ offsets: [TopicPartition: Int64], of topic: Topic, by group: String)
    throws(EngineError)
  {
    let partitions = offsets.sorted { $0.key < $1.key }.map { name, offset -> Value in
      ["partition": .number(name.partition), "offset": .int64(offset), "leader_epoch": -1]
    }
    let request: Value = [
      "group": .text(group), "generation": -1, "retention": -1,
      "topics": [["name": .text(topic.name), "partitions": .array(partitions)]],
    ]
    _ = try sendToCoordinator(of: group, "OffsetCommit", request, parts: Self.partitions)
  }

  private static func partitions(of response: MessageFields) -> [MessageFields] {
    response.list("topics").flatMap { $0.list("partitions") }
  }
}

extension MessageFields {
  /// DescribeGroups knows only the classic protocol. It calls any other group dead, such as a
  /// consumer group of Kafka 4 (KIP-848), as it does one that does not exist.
  var isDescribedGroup: Bool { text("state") != "Dead" }
}
