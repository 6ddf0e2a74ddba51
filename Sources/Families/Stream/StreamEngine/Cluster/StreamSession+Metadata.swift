import EngineAPI

/// Replicas and leaders as administrators see them, with or without a cluster.
///
/// Outside `\topology stream cluster`, the node that runs a statement leads every partition, and
/// every node has a replica of it.
extension StreamSession {
  /// The newest metadata. Outside a cluster it is built on each call.
  var metadata: ClusterMetadata {
    engine.broker.gateway?.metadata ?? ClusterMetadata(engine.broker, on: replicaNodes)
  }

  /// The broker whose topics and settings the session is shown. A cluster's broker knows only the
  /// metadata that it has fetched. A driver is spared the short lag of a broker that is not fenced.
  var describedBroker: Broker {
    guard let gateway = engine.broker.gateway, let node, let member = gateway.member(node),
      member.hasMetadata, !isDriver || !gateway.metadata.isLive(node)
    else { return engine.broker }
    return member.broker
  }

  /// The brokers that clients can connect to.
  var liveNodes: [Int] {
    engine.broker.gateway?.metadata(for: self).liveBrokers ?? [replicaNodes.leader - 1]
  }

  /// Validates the replicas of new partitions outside a cluster. In a cluster, the controller does
  /// that.
  func check(_ placement: ReplicaPlacement, partitionCount: Int) throws(EngineError) {
    guard engine.broker.gateway == nil else { return }
    let count = replicaNodes.all.count
    if let factor = placement.factor, !(1...count).contains(factor) {
      throw .invalidReplicationFactor(factor, brokerCount: count)
    }
    guard !placement.assignments.isEmpty else { return }
    for nodes in placement.assignments { try checkIsEveryNode(nodes) }
    guard placement.assignments.count == partitionCount else {
      throw .invalidAssignment(
        "The manual partition assignment must list \(counted(partitionCount, "partition")).")
    }
  }

  /// Validates a reassignment, or its cancellation if the request has no nodes.
  func check(_ request: PartitionRequest, _ metadata: ClusterMetadata) throws(EngineError) {
    if engine.broker.gateway == nil { return try checkIsEveryNode(request.nodes) }
    if let error = metadata.reassignmentError(request) { throw error }
  }

  private func checkIsEveryNode(_ nodes: [Int]) throws(EngineError) {
    let all = replicaNodes.all.map { $0 - 1 }.sorted()
    guard nodes.sorted() != all else { return }
    var error = EngineError.invalidAssignment(
      "The manual partition assignment must list broker \(all.brokerList), not "
        + "\(Array(nodes.prefix(10)).brokerList).")
    error.hint = "\\topology stream cluster starts brokers among which you can place replicas."
    throw error
  }
}

extension Call {
  /// The named topic, or else all topics, as the session's broker knows them.
  func describedTopics() throws(EngineError) -> [StreamTopic] {
    guard let name = arguments[0]?.text else { return session.describedBroker.sortedTopics }
    let topic = try session.describedBroker.topic(name)
    broker.focus.use(topic: topic.number)
    return [topic]
  }
}

extension ClusterMetadata {
  fileprivate init(_ broker: Broker, on replicaNodes: ReplicaNodes) {
    for id in replicaNodes.all { brokers[id - 1] = Registration() }
    topics = broker.topicsByNumber.mapValues { Topic($0, on: replicaNodes) }
  }
}

extension ClusterMetadata.Topic {
  /// Describes a topic outside a cluster. The leader is listed first, as the preferred leader.
  init(_ topic: StreamTopic, on replicaNodes: ReplicaNodes) {
    let replicas = [replicaNodes.leader] + replicaNodes.all.filter { $0 != replicaNodes.leader }
    let state = ClusterMetadata.Partition(
      replicas: replicas.map { $0 - 1 }, isr: replicaNodes.inSync.map { $0 - 1 },
      leader: replicaNodes.leader - 1)
    self.init(
      record: topic.record, partitions: Array(repeating: state, count: topic.partitions.count))
  }
}
