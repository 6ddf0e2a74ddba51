import EngineAPI

extension ServerViews {
  /// The views of a real Kafka cluster.
  package static var kafka: ServerViews {
    ServerViews([
      ServerView(
        Topic("stream.topic", "the offsets of a topic's partitions", syntax: "[NAME]", pane: 1)
      ) { (inspection, arguments) throws(EngineError) in
        try RelayedCluster(inspection.server).readTopic(arguments.first)
      },
      ServerView(Topic("stream.group", "a consumer group's assignment and lag", syntax: "NAME")) {
        (inspection, arguments) throws(EngineError) in
        guard let name = arguments.first else {
          throw EngineError("usage", .usage, "usage: \\view group NAME")
        }
        return try RelayedCluster(inspection.server).readGroup(name)
      },
    ])
  }
}

extension RelayedCluster {
  /// Each partition costs two requests.
  private static let partitionCountMax = 16

  private static func gap(of count: Int) -> String? {
    count > partitionCountMax ? "\(counted(count - partitionCountMax, "more partition"))" : nil
  }

  fileprivate func readTopic(_ given: String?) throws(EngineError) -> ServerReading {
    let names = given == nil ? try topicNames() : []
    guard let name = given ?? names.first(where: { !$0.hasPrefix("_") }) else {
      throw EngineError("view", .reference, "there is no topic")
    }
    let topic = try topic(name)
    let partitions = try topic.leaders.indices.prefix(Self.partitionCountMax).map {
      (number) throws(EngineError) in
      TopicViewModel.Partition(
        number: number, start: try offset(.beginning, in: topic, number),
        end: try offset(.end, in: topic, number), segments: [])
    }
    return ServerReading(
      TopicViewModel(
        topic: name, isInternal: name.hasPrefix("__"), settings: "", partitions: partitions,
        readers: []), gaps: ["segments and groups", Self.gap(of: topic.leaders.count)])
  }

  fileprivate func readGroup(_ name: String) throws(EngineError) -> ServerReading {
    let described = try sendToCoordinator(of: name, "DescribeGroups", ["groups": [.text(name)]]) {
      $0.list("groups")
    }
    let offsets = try committed(by: name, in: nil)
    guard let group = described.list("groups").first else { throw .malformedResponse() }
    if !group.isDescribedGroup, offsets.isEmpty, try !groupNames().contains(name) {
      throw EngineError("view", .reference, "there is no group '\(name)'")
    }
    let members = group.list("members").map {
      (name: $0.text("client"), owned: ConsumerProtocol.partitions(in: $0.bytes("assignment")))
    }
    let all = Set(offsets.keys).union(members.flatMap(\.owned)).sorted()
    let partitions = try all.prefix(Self.partitionCountMax).map { (own) throws(EngineError) in
      let (topic, member) = (try topic(own.topic), members.firstIndex { $0.owned.contains(own) })
      let end = try offset(.end, in: topic, own.partition)
      return GroupViewModel.Partition(
        name: "\(own)", consumer: member.map { members[$0].name }, committed: offsets[own],
        end: end,
        lag: offsets[own].map { max(0, end &- $0) },
        start: try offset(.beginning, in: topic, own.partition), member: member)
    }
    let lag = partitions.reduce(Int64(0)) { $0.later(by: $1.lag ?? 0) }
    return ServerReading(
      GroupViewModel(group, members.map { ($0.name, $0.owned.count) }, partitions),
      gaps: [
        group.isDescribedGroup
          ? nil : "the members and the state, because the group does not use the classic protocol",
        "the consumers' positions, and rebalances", Self.gap(of: all.count),
      ],
      conclusion:
        "the committed offsets are \(counted(lag, "offset")) behind the end of these partitions")
  }
}

extension GroupViewModel {
  fileprivate init(
    _ described: MessageFields, _ members: [(name: String, partitionCount: Int)],
    _ partitions: [Partition]
  ) {
    self.init(
      group: described.text("group"),
      state: described.isDescribedGroup ? described.text("state") : Self.unknownState,
      assignor: described.text("protocol"), partitions: partitions,
      members: members.map {
        Member(session: $0, partitionCount: $1, isLeader: false, mustRejoin: false, isDriver: true)
      }, rebalances: [], idleMembers: members.count { $0.partitionCount == 0 }, hasDrivers: true,
      history: [], topics: [], isStepped: false)
  }
}
