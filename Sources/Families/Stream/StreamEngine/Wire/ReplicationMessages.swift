import EngineAPI

/// The requests that only a cluster serves, and those that it serves differently.
enum ReplicationMessages {
  private static let groupRequests: Set<String> = [
    "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup", "OffsetCommit", "OffsetFetch",
    "OffsetDelete", "DescribeGroups", "DeleteGroups", "TxnOffsetCommit",
  ]
  private static let transactionRequests: Set<String> = [
    "AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn", "DescribeTransactions",
  ]

  static let all = [
    DriverMessage(
      number: 43, name: "ElectLeaders", versions: 0...2, flexibleVersion: 2,
      request: WireSchema("type:i1@1 topics:[name:s partitions:[i4]]? timeout:i4"),
      response: WireSchema(
        "throttle:i4 error:i2@1 topics:[name:s partitions:[partition:i4 error:i2 message:s?]]"),
      run: elect),
    DriverMessage(
      number: 45, name: "AlterPartitionReassignments", versions: 0...0, flexibleVersion: 0,
      request: WireSchema("timeout:i4 topics:[name:s partitions:[partition:i4 replicas:[i4]?]]"),
      response: WireSchema(
        """
        throttle:i4 error:i2 message:s?
        topics:[name:s partitions:[partition:i4 error:i2 message:s?]]
        """), run: reassign),
    DriverMessage(
      number: 46, name: "ListPartitionReassignments", versions: 0...0, flexibleVersion: 0,
      isReading: true, request: WireSchema("timeout:i4 topics:[name:s partitions:[i4]]?"),
      response: WireSchema(
        """
        throttle:i4 error:i2 message:s?
        topics:[name:s partitions:[partition:i4 replicas:[i4] adding:[i4] removing:[i4]]]
        """), run: listReassignments),
  ]

  /// Answers discovery requests, and refuses those that are for another coordinator.
  /// - Returns: nil if the request runs as it does on a single broker.
  static func answer(_ call: DriverCall, _ gateway: ClusterGateway) throws(EngineError)
    -> DriverAnswer?
  {
    func coordinates(_ log: PartitionLog?) -> Bool {
      guard let node = log?.replica?.broker?.node else { return false }
      return node == call.session.node ?? node
    }
    let name = call.sent.name
    switch name {
    case "ApiVersions": return .message(ClusterMessages.versions(of: DriverMessages.all))
    case "Metadata": return try metadata(call, gateway)
    case "DescribeCluster": return .message(.document(brokers(call, gateway)))
    case "FindCoordinator":
      let place = LogPlace(topicNumber: call.request.integer("type") == 1 ? 1 : 0, partition: 0)
      guard let leader = gateway.metadata(for: call.session)[place]?.leader else {
        return ["error": 15, "node": -1, "port": -1]
      }
      return .message(broker(leader, gateway))
    case "ListGroups": return coordinates(call.broker.offsetsLog) ? nil : [:] as DriverAnswer
    case "ListTransactions":
      return coordinates(call.broker.transactionsLog) ? nil : [:] as DriverAnswer
    default: break
    }
    let isTransactional =
      transactionRequests.contains(name)
      || name == "InitProducerId" && call.request.optionalText("transactional_id") != nil
    guard isTransactional || groupRequests.contains(name),
      !coordinates(isTransactional ? call.broker.transactionsLog : call.broker.offsetsLog)
    else { return nil }
    guard name == "DescribeTransactions" else { throw .notCoordinator }
    return [
      "transactions": call.forEach("names") { (_) throws(EngineError) in throw .notCoordinator }
    ]
  }

  // MARK: - Discovery

  private static func broker(_ node: Int, _ gateway: ClusterGateway) -> Value {
    let address = gateway.address(node)
    return ["node": .number(node + 1), "host": .text(address.host), "port": .number(address.port)]
  }

  /// Clients cannot reach a KRaft controller, so a broker names a live broker that forwards their
  /// requests.
  private static func brokers(_ call: DriverCall, _ gateway: ClusterGateway) -> [Value.Field] {
    let live = gateway.metadata(for: call.session).liveBrokers
    let forwarder = live.first { $0 == call.session.node } ?? live.first
    return [
      .init("brokers", .array(live.map { broker($0, gateway) })),
      .init("cluster", .text(ClusterMessages.clusterID)),
      .init("controller", .number(forwarder.map { $0 + 1 } ?? -1)),
    ]
  }

  private static func metadata(_ call: DriverCall, _ gateway: ClusterGateway) throws(EngineError)
    -> DriverAnswer
  {
    let (broker, metadata) = (call.broker, gateway.metadata(for: call.session))
    let names = call.request.optionalList("topics") == nil ? nil : call.request.texts("topics")
    let missing = ClusterMessages.topicsToCreate(call)
    if !missing.isEmpty {
      guard call.isStatement else { return .isChanging }
      try ClusterMessages.create(missing, call)
    }
    let topics = (names ?? broker.sortedTopics.map(\.name)).compactMap { name -> Value? in
      let known = broker.topics[name]
      guard let topic = known.flatMap({ metadata.topics[$0.number] }) ?? metadata.topic(named: name)
      else {
        let error: Value = known != nil ? 5 : StreamTopic.isName(name) ? 3 : 17
        return names == nil ? nil : ["name": .text(name), "error": error]
      }
      let partitions = topic.partitions.enumerated().map { number, state -> Value in
        [
          "error": .number(state.leader == nil ? 5 : 0), "partition": .number(number),
          "leader": .number(state.leader.map { $0 + 1 } ?? -1),
          "leader_epoch": .number(state.leaderEpoch), "replicas": state.replicas.brokerIDs,
          "in_sync": state.isr.brokerIDs,
          "offline": state.replicas.filter { !metadata.isLive($0) }.brokerIDs,
        ]
      }
      return [
        "name": .text(name), "partitions": .array(partitions),
        "is_internal": .boolean(topic.record.number < StreamTopic.firstNumber),
      ]
    }
    return .message(.document(brokers(call, gateway) + [.init("topics", .array(topics))]))
  }

  // MARK: - Administration

  private static func gateway(_ call: DriverCall) throws(EngineError) -> ClusterGateway {
    guard let gateway = call.broker.gateway else { throw .needsCluster(call.sent.name) }
    return gateway
  }

  /// Lists the partitions for which `fields` returns something, by topic.
  private static func topics(
    of metadata: ClusterMetadata, _ fields: (LogPlace) -> [Value.Field]?
  ) -> Value {
    .array(
      metadata.sortedTopics.compactMap { topic -> Value? in
        let partitions = topic.partitions.indices.compactMap { index -> Value? in
          fields(LogPlace(topicNumber: topic.record.number, partition: index)).map {
            .document([.init("partition", .number(index))] + $0)
          }
        }
        guard !partitions.isEmpty else { return nil }
        return ["name": .text(topic.record.name), "partitions": .array(partitions)]
      })
  }

  private static func elect(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let gateway = try gateway(call)
    let (metadata, type) = (gateway.metadata, call.request.integer("type"))
    guard type == 0 || type == 1 else {
      throw .kafka("InvalidRequestException", .usage, "Unknown election type \(type)")
    }
    var requests: [PartitionRequest] = []
    let answer: Value
    if call.request.optionalList("topics") == nil {
      answer = topics(of: metadata) { place in
        guard let error = metadata.electionError(place, isUnclean: type == 1) else {
          requests.append(PartitionRequest(place))
          return []
        }
        return error == .electionNotNeeded ? nil : DriverError.fields(of: error)
      }
    } else {
      answer = call.forEachPartition { (name, _) throws(EngineError) in
        let place = try metadata.place(of: name)
        if let error = metadata.electionError(place, isUnclean: type == 1) { throw error }
        requests.append(PartitionRequest(place))
        return [:]
      }
    }
    if !requests.isEmpty { gateway.propose(.elect(requests, isUnclean: type == 1)) }
    return ["topics": answer]
  }

  private static func reassign(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let gateway = try gateway(call)
    let metadata = gateway.metadata
    var requests: [PartitionRequest] = []
    let answer = call.forEachPartition { (name, fields) throws(EngineError) in
      let request = PartitionRequest(try metadata.place(of: name), nodes: fields.nodes("replicas"))
      if fields.optionalList("replicas")?.isEmpty == true {
        throw .invalidAssignment("The manual partition assignment includes an empty replica list.")
      }
      if request.nodes.isEmpty, metadata[request.place]?.isReassigning != true {
        throw .kafka(
          "NoReassignmentInProgressException", .conflict,
          "No partition reassignment is in progress."
        )
      }
      if let error = metadata.reassignmentError(request) { throw error }
      requests.append(request)
      return [:]
    }
    if !requests.isEmpty { gateway.propose(.reassign(requests)) }
    return ["topics": answer]
  }

  private static func listReassignments(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let metadata = try gateway(call).metadata
    let wanted = call.request.optionalList("topics")?.flatMap { topic in
      topic.list("partitions").map { TopicPartition(topic.text("name"), $0.partition) }
    }
    return [
      "topics": topics(of: metadata) { place in
        guard let state = metadata[place], state.isReassigning,
          wanted?.contains(metadata.name(of: place)) ?? true
        else { return nil }
        return [
          .init("replicas", state.replicas.brokerIDs), .init("adding", state.adding.brokerIDs),
          .init("removing", state.removing.brokerIDs),
        ]
      }
    ]
  }
}

extension MessageFields {
  /// The nodes of a list of broker IDs.
  func nodes(_ name: String) -> [Int] { list(name).map { $0.partition - 1 } }
}
