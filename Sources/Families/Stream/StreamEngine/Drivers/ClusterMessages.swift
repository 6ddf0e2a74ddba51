import EngineAPI

/// The requests with which clients discover versions, brokers, topics and coordinators.
enum ClusterMessages {
  static let apiVersionsNumber: Int16 = 18
  static let clusterID = "loupe-stream-cluster-0"

  static let all =
    [
      DriverMessage(
        number: apiVersionsNumber, name: "ApiVersions", versions: 0...3, flexibleVersion: 3,
        isUsuallyReadOnly: true, request: WireSchema("software:s@3 software_version:s@3"),
        response: WireSchema("error:i2 keys:[key:i2 min:i2 max:i2] throttle:i4@1"),
        run: { (call) throws(EngineError) in
          .message(versions(isCluster: call.broker.gateway != nil))
        }),
      DriverMessage(
        number: 3, name: "Metadata", versions: 0...12, flexibleVersion: 9, isUsuallyReadOnly: true,
        request: WireSchema(
          """
          topics:[s]?@0-8 topics:[id:u@10 name:s?]?@9 creates:b@4 cluster_operations:b@8-10
          operations:b@8
          """),
        response: WireSchema(
          """
          throttle:i4@3 brokers:[node:i4 host:s port:i4 rack:s?@1] cluster:s?@2 controller:i4@1
          topics:[error:i2 name:s@0-11 name:s?@12 id:u@10 is_internal:b@1
            partitions:[error:i2 partition:i4 leader:i4 leader_epoch:i4@7 replicas:[i4]
              in_sync:[i4] offline:[i4]@5]
            operations:i4@8=-2147483648] cluster_operations:i4@8-10=-2147483648
          """), run: metadata),
      DriverMessage(
        number: 10, name: "FindCoordinator", versions: 0...4, flexibleVersion: 3,
        isUsuallyReadOnly: true,
        request: WireSchema("key:s@0-3 type:i1@1 keys:[s]@4"),
        response: WireSchema(
          """
          throttle:i4@1 error:i2@0-3 message:s?@1-3 node:i4@0-3=-1 host:s@0-3 port:i4@0-3=-1
          keys:[name:s node:i4=-1 host:s port:i4=-1 error:i2 message:s?]@4
          """), run: findCoordinator),
      DriverMessage(
        number: 60, name: "DescribeCluster", versions: 0...1, flexibleVersion: 0,
        isUsuallyReadOnly: true,
        request: WireSchema("operations:b endpoint:i1@1=1"),
        response: WireSchema(
          """
          throttle:i4 error:i2 message:s? endpoint:i1@1=1 cluster:s controller:i4
          brokers:[node:i4 host:s port:i4 rack:s?] operations:i4=-2147483648
          """), run: describe),
    ] + GroupListMessages.all

  /// The requests that a broker advertises.
  static func served(isCluster: Bool) -> [DriverMessage] {
    DriverMessages.all.filter {
      $0.availability == .always || isCluster && $0.availability == .cluster
    }
  }

  /// The response to ApiVersions.
  static func versions(isCluster: Bool) -> Value {
    let keys = served(isCluster: isCluster).map { message -> Value in
      [
        "key": .number(message.number), "min": .number(message.versions.lowerBound),
        "max": .number(message.versions.upperBound),
      ]
    }
    return ["keys": .array(keys)]
  }

  // MARK: - Brokers

  /// A single broker reports the address at which the client has reached it.
  private static func broker(_ node: Int, _ call: DriverCall) -> Value {
    let address = call.broker.gateway?.address(node) ?? call.server
    return ["node": .number(node + 1), "host": .text(address.host), "port": .number(address.port)]
  }

  /// Clients cannot reach a KRaft controller, so the reported controller is a live broker that
  /// forwards their requests.
  private static func brokers(_ call: DriverCall) -> [Value.Field] {
    let live = call.session.liveNodes
    let forwarder = live.first { $0 == call.session.node } ?? live.first
    return [
      .init("brokers", .array(live.map { broker($0, call) })), .init("cluster", .text(clusterID)),
      .init("controller", .number(forwarder.map { $0 + 1 } ?? -1)),
    ]
  }

  private static func describe(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let endpoint = call.request.integer("endpoint")
    guard endpoint == 1 else {
      let name = endpoint == 2 ? "MismatchedEndpointType" : "UnsupportedEndpointType"
      let error = EngineError.kafka(name + "Exception", .usage, "This endpoint is a broker")
      return .message(.document(DriverError.fields(of: error)))
    }
    let operations = call.authorizedOperations(.cluster, if: "operations")
    return .message(.document(brokers(call) + [.init("operations", operations)]))
  }

  private static func findCoordinator(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let type = call.request.integer("type")
    guard type == 0 || type == 1 else { throw .invalidRequest("Unknown coordinator type \(type)") }
    var node = call.session.replicaNodes.leader - 1
    if let metadata = call.broker.gateway?.metadata(for: call.session) {
      guard let leader = metadata[PartitionID(topicNumber: Int(type), partition: 0)]?.leader else {
        throw .coordinatorNotAvailable
      }
      node = leader
    }
    let coordinator = broker(node, call)
    guard call.form.version >= 4 else { return .message(coordinator) }
    return ["keys": call.forEach("keys") { _ in coordinator }]
  }

  // MARK: - Topics

  private static func metadata(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let missing = topicsToCreate(call)
    if !missing.isEmpty {
      guard call.isStatement else { return .needsStatement }
      try create(missing, call)
    }
    var listed = call.request.optionalList("topics")
    // Version 0 has no null list, so an empty list means all topics.
    if call.form.version == 0, listed?.isEmpty == true { listed = nil }
    let topics: [Value] =
      listed?.map { describe($0, call) }
      ?? call.session.describedBroker.sortedTopics.compactMap { description(of: $0.name, call) }
    let operations = call.authorizedOperations(.cluster, if: "cluster_operations")
    return .message(
      .document(
        brokers(call) + [.init("topics", .array(topics)), .init("cluster_operations", operations)]))
  }

  private static func describe(_ wanted: MessageFields, _ call: DriverCall) -> Value {
    var name = wanted.name ?? ""
    if let id = wanted.topicID {
      guard let topic = call.broker.topicsByID[id] else { return ["id": id.value, "error": 100] }
      name = topic.name
    }
    // A cluster may not have committed a new topic yet.
    let error: Value =
      call.session.describedBroker.topics[name] != nil ? 5 : StreamTopic.isName(name) ? 3 : 17
    return description(of: name, call) ?? ["name": .text(name), "error": error]
  }

  private static func description(of name: String, _ call: DriverCall) -> Value? {
    let known = call.broker.topics[name]
    let metadata = call.broker.gateway?.metadata(for: call.session)
    let found: ClusterMetadata.Topic? =
      if let metadata {
        known.flatMap { metadata.topics[$0.number] } ?? metadata.topic(named: name)
      } else {
        known.map { ClusterMetadata.Topic($0, on: call.session.replicaNodes) }
      }
    guard let topic = found else { return nil }
    let partitions = topic.partitions.enumerated().map { number, state -> Value in
      [
        "error": .number(state.leader == nil ? 5 : 0), "partition": .number(number),
        "leader": .number(state.leader.map { $0 + 1 } ?? -1),
        "leader_epoch": .number(state.leaderEpoch), "replicas": state.replicas.brokerIDs,
        "in_sync": state.isr.brokerIDs,
        "offline": state.replicas.filter { metadata?.isLive($0) == false }.brokerIDs,
      ]
    }
    return [
      "name": .text(name), "id": topic.record.id.value, "partitions": .array(partitions),
      "is_internal": .boolean(topic.record.number < StreamTopic.firstNumber),
      "operations": call.authorizedOperations(.topic, if: "operations"),
    ]
  }

  /// The topics that a Metadata request creates automatically.
  private static func topicsToCreate(_ call: DriverCall) -> [String] {
    guard call.form.version < 4 || call.request.flag("creates"),
      call.broker.configuration.flag(BrokerKeys.autoCreate)
    else { return [] }
    return call.request.list("topics").filter { $0.topicID == nil }.compactMap(\.name).filter {
      call.broker.topics[$0] == nil && StreamTopic.isName($0)
    }
  }

  private static func create(_ names: [String], _ call: DriverCall) throws(EngineError) {
    let count = Int(call.broker.configuration.number(BrokerKeys.partitionCount))
    for name in names {
      var set = ChangeSet()
      // A name that collides with another topic's stays unknown.
      do throws(EngineError) {
        _ = try call.broker.newTopic(name, partitionCount: count, configuration: [], in: &set)
      } catch { continue }
      try call.broker.commit(set)
      try call.engine.handleTopicChange(of: name)
    }
  }
}
