import EngineAPI

/// The requests about leaders, replicas and the controller quorum, and the routing of requests to
/// a cluster's coordinators.
enum ReplicationMessages {
  private static let groupRequests: Set<String> = [
    "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup", "OffsetCommit", "OffsetFetch",
    "OffsetDelete", "DescribeGroups", "DeleteGroups", "TxnOffsetCommit",
  ]
  private static let transactionRequests: Set<String> = [
    "AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn", "DescribeTransactions",
  ]

  private static let voters = "[node:i4 end:i8 fetch_time:i8@1=-1 caught_up_time:i8@1=-1]"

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
      isUsuallyReadOnly: true, request: WireSchema("timeout:i4 topics:[name:s partitions:[i4]]?"),
      response: WireSchema(
        """
        throttle:i4 error:i2 message:s?
        topics:[name:s partitions:[partition:i4 replicas:[i4] adding:[i4] removing:[i4]]]
        """), run: listReassignments),
    DriverMessage(
      number: 55, name: "DescribeQuorum", versions: 0...1, flexibleVersion: 0,
      isUsuallyReadOnly: true,
      availability: .cluster, request: WireSchema("topics:[name:s partitions:[partition:i4]]"),
      response: WireSchema(
        """
        error:i2 topics:[name:s partitions:[partition:i4 error:i2 leader:i4=-1 epoch:i4=-1
          high_watermark:i8=-1 voters:\(voters) observers:\(voters)]]
        """), run: describeQuorum),
  ]

  /// Rejects requests that belong to another coordinator.
  /// - Returns: nil if the request runs as it does on a single broker.
  static func intercept(_ call: DriverCall) throws(EngineError) -> DriverResponse? {
    func coordinates(_ log: PartitionLog?) -> Bool {
      guard let node = log?.replica?.broker?.node else { return false }
      return node == call.session.node ?? node
    }
    let name = call.sent.name
    switch name {
    case "ListGroups": return coordinates(call.broker.offsetsLog) ? nil : [:] as DriverResponse
    case "ListTransactions":
      return coordinates(call.broker.transactionsLog) ? nil : [:] as DriverResponse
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

  // MARK: - Administration

  /// Lists the partitions for which `fields` returns something, by topic.
  private static func topics(
    of metadata: ClusterMetadata, _ fields: (PartitionID) -> [Value.Field]?
  ) -> Value {
    .array(
      metadata.sortedTopics.compactMap { topic -> Value? in
        let partitions = topic.partitions.indices.compactMap { index -> Value? in
          fields(PartitionID(topicNumber: topic.record.number, partition: index)).map {
            .document([.init("partition", .number(index))] + $0)
          }
        }
        guard !partitions.isEmpty else { return nil }
        return ["name": .text(topic.record.name), "partitions": .array(partitions)]
      })
  }

  private static func elect(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let (metadata, type) = (call.session.metadata, call.request.integer("type"))
    guard type == 0 || type == 1 else {
      throw .kafka("InvalidRequestException", .usage, "Unknown election type \(type)")
    }
    var requests: [PartitionRequest] = []
    let response: Value
    if call.request.optionalList("topics") == nil {
      response = topics(of: metadata) { partitionID in
        guard let error = metadata.electionError(partitionID, isUnclean: type == 1) else {
          requests.append(PartitionRequest(partitionID))
          return []
        }
        return error == .electionNotNeeded ? nil : DriverError.fields(of: error)
      }
    } else {
      response = call.forEachPartition { (name, _) throws(EngineError) in
        let partitionID = try metadata.partitionID(of: name)
        if let error = metadata.electionError(partitionID, isUnclean: type == 1) { throw error }
        requests.append(PartitionRequest(partitionID))
        return [:]
      }
    }
    if !requests.isEmpty { call.broker.gateway?.propose(.elect(requests, isUnclean: type == 1)) }
    return ["topics": response]
  }

  private static func reassign(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let metadata = call.session.metadata
    var requests: [PartitionRequest] = []
    let response = call.forEachPartition { (name, fields) throws(EngineError) in
      let request = PartitionRequest(
        try metadata.partitionID(of: name), nodes: fields.nodes("replicas"))
      if fields.optionalList("replicas")?.isEmpty == true {
        throw .invalidAssignment("The manual partition assignment includes an empty replica list.")
      }
      if request.nodes.isEmpty, metadata[request.partitionID]?.isReassigning != true {
        throw .kafka(
          "NoReassignmentInProgressException", .conflict,
          "No partition reassignment is in progress."
        )
      }
      try call.session.check(request, metadata)
      requests.append(request)
      return [:]
    }
    if !requests.isEmpty { call.broker.gateway?.propose(.reassign(requests)) }
    return ["topics": response]
  }

  private static func describeQuorum(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    guard let gateway = call.broker.gateway else { throw .needsCluster(call.sent.name) }
    return [
      "topics": call.forEachPartition { (name, _) throws(EngineError) in
        guard name == TopicPartition("__cluster_metadata", 0) else {
          throw .unknownTopic(name.topic, among: [])
        }
        guard let quorum = gateway.quorum() else { throw .notLeader(of: name, leader: nil) }
        let voters = quorum.voters.map { node, end -> Value in
          ["node": .number(node + 1), "end": .number(end)]
        }
        return [
          "leader": .number(quorum.leader + 1), "epoch": .number(quorum.epoch),
          "high_watermark": .number(quorum.highWatermark), "voters": .array(voters),
        ]
      }
    ]
  }

  private static func listReassignments(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let metadata = call.session.metadata
    let wanted = call.request.optionalList("topics")?.flatMap { topic in
      topic.list("partitions").map { TopicPartition(topic.text("name"), $0.partition) }
    }
    return [
      "topics": topics(of: metadata) { partitionID in
        guard let state = metadata[partitionID], state.isReassigning,
          wanted?.contains(metadata.name(of: partitionID)) ?? true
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
