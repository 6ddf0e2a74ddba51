import EngineAPI

/// What there is: versions, brokers, topics, groups, files.
enum ClusterMessages {
  static let apiVersionsNumber: Int16 = 18
  static let clusterID = "loupe-stream-cluster-0"
  /// No client has asked what it may do.
  private static let broker = "node:i4 host:s port:i4 rack:s?"

  static let all =
    [
      DriverMessage(
        number: apiVersionsNumber, name: "ApiVersions", versions: 0...3, flexibleVersion: 3,
        isReading: true, request: WireSchema("software:s@3 software_version:s@3"),
        response: WireSchema("error:i2 keys:[key:i2 min:i2 max:i2] throttle:i4@1"),
        run: { (_) throws(EngineError) in .message(versions) }),
      DriverMessage(
        number: 17, name: "SaslHandshake", versions: 0...1, isReading: true,
        request: WireSchema("mechanism:s"), response: WireSchema("error:i2 mechanisms:[s]"),
        run: { (call) throws(EngineError) in
          ["error": call.request.text("mechanism") == "PLAIN" ? 0 : 33, "mechanisms": ["PLAIN"]]
        }),
      // There are no users, so any password is right.
      DriverMessage(
        number: 36, name: "SaslAuthenticate", versions: 0...1, isReading: true,
        request: WireSchema("token:d"),
        response: WireSchema("error:i2 message:s? token:d lifetime:i8@1"),
        run: { (_) throws(EngineError) in ["token": .bytes([])] }),
      DriverMessage(
        number: 3, name: "Metadata", versions: 1...8, isReading: true,
        request: WireSchema("topics:[s]? creates:b@4 cluster_operations:b@8 operations:b@8"),
        response: WireSchema(
          """
          throttle:i4@3 brokers:[\(broker)] cluster:s?@2 controller:i4
          topics:[error:i2 name:s is_internal:b partitions:[error:i2 partition:i4 leader:i4
            leader_epoch:i4@7 replicas:[i4] in_sync:[i4] offline:[i4]@5]
            operations:i4@8=-2147483648] cluster_operations:i4@8=-2147483648
          """), run: metadata),
      DriverMessage(
        number: 10, name: "FindCoordinator", versions: 0...2, isReading: true,
        request: WireSchema("key:s type:i1@1"),
        response: WireSchema("throttle:i4@1 error:i2 message:s?@1 node:i4 host:s port:i4"),
        run: { (call) throws(EngineError) in .message(node(call)) }),
      DriverMessage(
        number: 60, name: "DescribeCluster", versions: 0...1, flexibleVersion: 0, isReading: true,
        request: WireSchema("operations:b endpoint:i1@1=1"),
        response: WireSchema(
          """
          throttle:i4 error:i2 message:s? endpoint:i1@1=1 cluster:s controller:i4
          brokers:[\(broker)]
          operations:i4=-2147483648
          """), run: describe),
      DriverMessage(
        number: 35, name: "DescribeLogDirs", versions: 1...1, isReading: true,
        request: WireSchema("topics:[name:s partitions:[i4]]?"),
        response: WireSchema(
          """
          throttle:i4 folders:[error:i2 folder:s
            topics:[name:s partitions:[partition:i4 size:i8 lag:i8 is_future:b]]]
          """), run: describeFolders),
    ] + GroupListMessages.all

  /// What each message may be. The first one is said to be there in all versions: librdkafka packs
  /// nothing otherwise.
  static var versions: Value { versions(of: DriverMessages.standalone) }

  static func versions(of messages: [DriverMessage]) -> Value {
    [
      "keys": .array(
        messages.map { message in
          [
            "key": .number(message.number),
            "min": .number(message.number == 0 ? 0 : message.versions.lowerBound),
            "max": .number(message.versions.upperBound),
          ]
        })
    ]
  }

  /// The broker by the address under which the client has found it.
  private static func node(_ call: DriverCall) -> Value {
    [
      "node": .number(call.session.replicaPlaces.leader), "host": .text(call.server.host),
      "port": .number(call.server.port),
    ]
  }

  private static func describe(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    [
      "brokers": [node(call)], "cluster": .text(clusterID),
      "controller": .number(call.session.replicaPlaces.leader),
    ]
  }

  private static func metadata(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let broker = call.broker
    let names = call.request.optionalList("topics") == nil ? nil : call.request.texts("topics")
    let missing = topicsToCreate(call)
    if !missing.isEmpty {
      guard call.isStatement else { return .isChanging }
      try create(missing, call)
    }
    let topics = (names ?? broker.sortedTopics.map(\.name)).map { name -> Value in
      guard let topic = broker.topics[name] else {
        return ["name": .text(name), "error": StreamTopic.isName(name) ? 3 : 17]
      }
      return value(of: topic, call)
    }
    return [
      "brokers": [node(call)], "cluster": .text(clusterID),
      "controller": .number(call.session.replicaPlaces.leader), "topics": .array(topics),
    ]
  }

  /// The topics that a Metadata request creates automatically.
  static func topicsToCreate(_ call: DriverCall) -> [String] {
    guard call.form.version < 4 || call.request.flag("creates"),
      call.broker.configuration.flag(BrokerKeys.autoCreate)
    else { return [] }
    return call.request.texts("topics").filter {
      call.broker.topics[$0] == nil && StreamTopic.isName($0)
    }
  }

  static func create(_ names: [String], _ call: DriverCall) throws(EngineError) {
    let count = Int(call.broker.configuration.number(BrokerKeys.partitionCount))
    for name in names {
      var set = ChangeSet()
      // A name that another topic is too like stays unknown.
      do throws(EngineError) {
        _ = try call.broker.newTopic(name, partitionCount: count, configuration: [], in: &set)
      } catch { continue }
      try call.broker.commit(set)
      try call.engine.noteChange(of: name)
    }
  }

  private static func value(of topic: StreamTopic, _ call: DriverCall) -> Value {
    let places = call.session.replicaPlaces
    return [
      "name": .text(topic.name), "is_internal": .boolean(topic.isInternal),
      "partitions": .array(
        topic.partitions.indices.map { number in
          [
            "partition": .number(number), "leader": .number(places.leader),
            "replicas": .array(places.all.map { .number($0) }),
            "in_sync": .array(places.inSync.map { .number($0) }),
          ]
        }),
    ]
  }

  private static func describeFolders(_ call: DriverCall) throws(EngineError) -> DriverAnswer {
    let broker = call.broker
    func isStored(_ log: PartitionLog) -> Bool {
      broker.member.map { log.replica?.state.replicas.contains($0.node) == true } ?? true
    }
    func size(_ name: TopicPartition) throws(EngineError) -> Value {
      ["size": .number(try broker.partition(name).sizeBytes)]
    }
    let topics: Value =
      if call.request.optionalList("topics") != nil {
        call.forEachPartition { (name, _) throws(EngineError) in try size(name) }
      } else {
        .array(
          broker.sortedTopics.map { topic in
            let partitions = topic.partitions.filter(isStored).map { log -> Value in
              ["partition": .number(log.place.partition), "size": .number(log.sizeBytes)]
            }
            return ["name": .text(topic.name), "partitions": .array(partitions)]
          })
      }
    return ["folders": [["folder": "stream", "topics": topics]]]
  }
}
