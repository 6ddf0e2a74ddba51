import EngineAPI

/// The tools that describe and administer a cluster. An option that names a JSON file takes the
/// JSON itself, because an engine reads no files.
extension KafkaCLI {
  /// The metadata on the session's broker, which can lag the controller's.
  var visibleMetadata: ClusterMetadata {
    broker.gateway?.metadata(for: session) ?? session.metadata
  }

  /// The lines of `kafka-topics.sh --describe` for one topic.
  func description(of topic: StreamTopic, _ metadata: ClusterMetadata) -> [String] {
    guard let states = metadata.topics[topic.number]?.partitions, let first = states.first else {
      return []
    }
    let configuration = topic.settings.configuration
    let summary =
      "Topic: \(topic.name)\tTopicId: \(topic.id)\tPartitionCount: \(states.count)\t"
      + "ReplicationFactor: \(first.replicationFactor)\tConfigs: \(configuration.description)"
    if options.has("--topics-with-overrides") { return configuration.isEmpty ? [] : [summary] }
    var (lines, isFiltered) = ([String](), false)
    for (log, state) in zip(topic.partitions, states) {
      let count = state.isr.count
      let needed =
        broker.gateway?.minInSyncCount(of: log, state)
        ?? Int(log.settings.effective.number(TopicKeys.minInSyncReplicas))
      let filters: KeyValuePairs<String, Bool> = [
        "--unavailable-partitions": state.leader == nil,
        "--under-replicated-partitions": count < state.replicationFactor,
        "--under-min-isr-partitions": state.leader == nil || count < needed,
        "--at-min-isr-partitions": count == needed,
      ]
      let given = filters.filter { options.has($0.key) }
      isFiltered = !given.isEmpty
      guard given.isEmpty || given.contains(where: \.value) else { continue }
      var line = "\tTopic: \(topic.name)\tPartition: \(log.id.partition)\t"
      line += "Leader: \(state.leader.map { "\($0 + 1)" } ?? "none")\t"
      line += "Replicas: \(state.replicas.brokerList)\tIsr: \(state.isr.brokerList)"
      if state.isReassigning {
        line += "\tAdding Replicas: \(state.adding.brokerList)"
        line += "\tRemoving Replicas: \(state.removing.brokerList)"
      }
      lines.append(line)
    }
    return isFiltered ? lines : [summary] + lines
  }

  /// The lines of `kcat -L`.
  func listing(of topics: [StreamTopic]) -> [String] {
    let (metadata, live) = (visibleMetadata, session.liveNodes)
    func address(_ node: Int) -> String {
      let address = broker.gateway?.address(node) ?? (host: "localhost", port: 9092)
      return "\(address.host):\(address.port)"
    }
    let source = session.node ?? live.first ?? 0
    var lines = [
      "Metadata for all topics (from broker \(source + 1): \(address(source))/\(source + 1)):",
      " \(live.count) brokers:",
    ]
    lines += live.map {
      "  broker \($0 + 1) at \(address($0))\($0 == source ? " (controller)" : "")"
    }
    lines.append(" \(topics.count) topics:")
    for topic in topics {
      let states = metadata.topics[topic.number]?.partitions ?? []
      lines.append("  topic \"\(topic.name)\" with \(states.count) partitions:")
      lines += states.enumerated().map { number, state in
        "    partition \(number), leader \(state.leader.map { $0 + 1 } ?? -1), "
          + "replicas: \(state.replicas.brokerList), isrs: \(state.isr.brokerList)"
      }
    }
    return lines
  }

  /// Returns the array under `key` in an option's JSON value.
  func list(_ key: String, in option: String) throws(EngineError) -> [JSON] {
    guard let json = try? JSON(parsing: Array(try options.required(option).utf8)),
      case .array(let items)? = json[key]
    else {
      throw .usage(
        "Option \(option) takes the JSON itself in Loupe, not a file name",
        syntax: "\(option) '{\"\(key)\": […]}'")
    }
    return items
  }

  static func partition(in item: JSON) throws(EngineError) -> TopicPartition {
    guard let topic = item["topic"]?.stringValue, let number = item["partition"]?.smallInteger
    else {
      throw .usage(#"each partition needs a "topic" and a "partition""#)
    }
    return TopicPartition(topic, number)
  }

  private func partitionID(of item: JSON, _ metadata: ClusterMetadata) throws(EngineError)
    -> PartitionID
  {
    try metadata.partitionID(of: try Self.partition(in: item))
  }

  // MARK: - kafka-leader-election

  func electLeaders() throws(EngineError) -> Outcome {
    let metadata = session.metadata
    let type = try options.required("--election-type").uppercased()
    guard type == "PREFERRED" || type == "UNCLEAN" else {
      throw .usage("Option --election-type requires preferred or unclean")
    }
    var (elected, valid, failures) = ([PartitionID](), [PartitionID](), [String]())
    for partitionID in try electionPartitions(metadata) {
      guard let error = metadata.electionError(partitionID, isUnclean: type == "UNCLEAN") else {
        elected.append(partitionID)
        continue
      }
      if error != .electionNotNeeded {
        failures.append(
          "Error completing leader election (\(type)) for partition: "
            + "\(metadata.name(of: partitionID)): "
            + "org.apache.kafka.common.errors.\(error.code): \(error.message)")
      } else if !options.has("--all-topic-partitions") {
        valid.append(partitionID)
      }
    }
    func names(_ partitionIDs: [PartitionID]) -> String {
      partitionIDs.map { metadata.name(of: $0).description }.joined(separator: ", ")
    }
    var result: [String] = []
    if !elected.isEmpty {
      broker.gateway?.propose(
        .elect(elected.map { PartitionRequest($0) }, isUnclean: type == "UNCLEAN"))
      result.append(
        "Successfully completed leader election (\(type)) for partitions \(names(elected))")
    }
    if !valid.isEmpty {
      result.append("Valid replica already elected for partitions \(names(valid))")
    }
    guard !failures.isEmpty else { return lines(result) }
    var error = EngineError.kafka(
      "AdminCommandFailedException", .conflict, "\(failures.count) replica(s) could not be elected")
    error.detail = (result + failures).joined(separator: "\n")
    throw error
  }

  private func electionPartitions(_ metadata: ClusterMetadata) throws(EngineError) -> [PartitionID]
  {
    if options.has("--all-topic-partitions") { return metadata.partitionIDs }
    if options.has("--path-to-json-file") {
      return try list("partitions", in: "--path-to-json-file").map { (item) throws(EngineError) in
        try partitionID(of: item, metadata)
      }
    }
    guard let topic = options["--topic"], let number = try options.number("--partition") else {
      throw .usage(
        "One of these is required: --topic with --partition, --all-topic-partitions, "
          + "--path-to-json-file")
    }
    return [try metadata.partitionID(of: TopicPartition(topic, number))]
  }

  // MARK: - kafka-reassign-partitions

  func reassignPartitions() throws(EngineError) -> Outcome {
    let metadata = session.metadata
    if options.action == "--list" { return lines(reassignments(metadata)) }
    if options.action == "--generate" { return lines(try proposal(metadata)) }
    let plan = try plan(metadata)
    func names(_ requests: [PartitionRequest], after separator: String = " ") -> String {
      (requests.count == 1 ? "reassignment for" : "reassignments for") + separator
        + requests.map { metadata.name(of: $0.partitionID).description }.joined(separator: ",")
    }
    if options.action == "--verify" {
      return lines(["Status of partition reassignment:"] + plan.map { progress(of: $0, metadata) })
    }
    if options.action == "--cancel" {
      let active = plan.filter { metadata[$0.partitionID]?.isReassigning == true }
        .map { PartitionRequest($0.partitionID) }
      guard !active.isEmpty else {
        return lines(["None of the specified partition reassignments are active."])
      }
      if let error = active.compactMap(metadata.reassignmentError).first { throw error }
      broker.gateway?.propose(.reassign(active))
      return lines(["Successfully cancelled partition \(names(active, after: ": "))"])
    }
    if !options.has("--additional"),
      metadata.partitionIDs.contains(where: { metadata[$0]?.isReassigning == true })
    {
      throw .usage(
        "Cannot execute because there is an existing partition assignment. Use --additional to "
          + "override this and create a new partition assignment in addition to the existing one.")
    }
    for request in plan { try session.check(request, metadata) }
    broker.gateway?.propose(.reassign(plan))
    return lines([
      "Current partition replica assignment", "", assignment(of: plan.map(\.partitionID), metadata),
      "",
      "Save this to use as the --reassignment-json-file option during rollback",
      "Successfully started partition \(names(plan))",
    ])
  }

  private func plan(_ metadata: ClusterMetadata) throws(EngineError) -> [PartitionRequest] {
    var plan: [PartitionRequest] = []
    for item in try list("partitions", in: "--reassignment-json-file") {
      guard case .array(let brokers)? = item["replicas"], !brokers.isEmpty,
        brokers.allSatisfy({ $0.smallInteger.map { $0 >= 0 } == true })
      else { throw .usage(#"each partition needs "replicas", a list of broker IDs"#) }
      if case .array(let folders)? = item["log_dirs"],
        folders.contains(where: { $0.stringValue != "any" })
      {
        throw Self.unsupported(#"A broker has one log directory, so "log_dirs" must be "any""#)
      }
      let nodes = brokers.compactMap(\.smallInteger).map { $0 - 1 }
      plan.append(PartitionRequest(try partitionID(of: item, metadata), nodes: nodes))
    }
    guard !plan.isEmpty, Set(plan.map(\.partitionID)).count == plan.count else {
      throw .usage("the reassignment must list at least one partition, and no partition twice")
    }
    return plan
  }

  private func progress(of request: PartitionRequest, _ metadata: ClusterMetadata) -> String {
    let (name, replicas) = (
      metadata.name(of: request.partitionID), metadata[request.partitionID]?.replicas
    )
    if metadata[request.partitionID]?.isReassigning == true {
      return "Reassignment of partition \(name) is still in progress."
    }
    return replicas == request.nodes
      ? "Reassignment of partition \(name) is completed."
      : "There is no active reassignment of partition \(name), but replica set is "
        + "\(replicas?.brokerList ?? "") rather than \(request.nodes.brokerList)."
  }

  private func reassignments(_ metadata: ClusterMetadata) -> [String] {
    let active = metadata.partitionIDs.compactMap { partitionID -> String? in
      guard let state = metadata[partitionID], state.isReassigning else { return nil }
      var line = "\(metadata.name(of: partitionID)): replicas: \(state.replicas.brokerList)."
      if !state.adding.isEmpty { line += " adding: \(state.adding.brokerList)." }
      if !state.removing.isEmpty { line += " removing: \(state.removing.brokerList)." }
      return line
    }
    return active.isEmpty
      ? ["No partition reassignments found."] : ["Current partition reassignments:"] + active
  }

  /// Spreads the partitions of some topics over some brokers, round robin.
  private func proposal(_ metadata: ClusterMetadata) throws(EngineError) -> [String] {
    let text = try options.required("--broker-list")
    let nodes = text.split(separator: ",").map { Int(Int32($0) ?? 0) - 1 }
    guard !nodes.isEmpty, Set(nodes).count == nodes.count,
      nodes.allSatisfy({ metadata.brokers[$0] != nil })
    else { throw .usage("Option --broker-list requires distinct IDs of registered brokers") }
    var partitionIDs: [PartitionID] = []
    for item in try list("topics", in: "--topics-to-move-json-file") {
      partitionIDs += try broker.topic(item["topic"]?.stringValue ?? "").partitions.map(\.id)
    }
    var proposed = metadata
    for (index, partitionID) in partitionIDs.enumerated() {
      guard let factor = metadata[partitionID]?.replicationFactor else { continue }
      guard factor <= nodes.count else {
        throw .kafka(
          "InvalidReplicationFactorException", .constraint,
          "Replication factor: \(factor) larger than available brokers: \(nodes.count).")
      }
      let replicas = (0..<factor).map { nodes[(index + $0) % nodes.count] }
      proposed.topics[partitionID.topicNumber]?.partitions[partitionID.partition].replicas =
        replicas
    }
    return [
      "Current partition replica assignment", assignment(of: partitionIDs, metadata), "",
      "Proposed partition reassignment configuration", assignment(of: partitionIDs, proposed),
    ]
  }

  private func assignment(of partitionIDs: [PartitionID], _ metadata: ClusterMetadata) -> String {
    let partitions = partitionIDs.map { partitionID -> JSON in
      let replicas = metadata[partitionID]?.replicas ?? []
      return .object([
        .init("topic", .string(metadata.name(of: partitionID).topic)),
        .init("partition", .number("\(partitionID.partition)")),
        .init("replicas", .array(replicas.map { .number("\($0 + 1)") })),
        .init("log_dirs", .array(replicas.map { _ in .string("any") })),
      ])
    }
    return JSON.object([.init("version", .number("1")), .init("partitions", .array(partitions))])
      .serialized()
  }

  // MARK: - kafka-metadata-quorum

  func describeQuorum() throws(EngineError) -> Outcome {
    guard let gateway = broker.gateway else { throw .needsCluster("kafka-metadata-quorum.sh") }
    guard options.has("--status") || options.has("--replication") else {
      throw .usage("One of --status or --replication must be specified with describe sub-command")
    }
    guard let quorum = gateway.quorum() else {
      throw .kafka(
        "LeaderNotAvailableException", .conflict, "There is no active controller.",
        hint: "An election needs a majority of connected nodes. See \\nodes.")
    }
    let end = quorum.voters.map(\.endOffset).max() ?? 0
    guard options.has("--status") else {
      let voters =
        quorum.voters.filter { $0.node == quorum.leader }
        + quorum.voters.filter { $0.node != quorum.leader }
      return lines(
        ["NodeId\tLogEndOffset\tLag\tStatus"]
          + voters.map { node, offset in
            "\(node + 1)\t\(offset)\t\(end - offset)\t"
              + (node == quorum.leader ? "Leader" : "Follower")
          })
    }
    return lines([
      "ClusterId:              \(ClusterMessages.clusterID)",
      "LeaderId:               \(quorum.leader + 1)",
      "LeaderEpoch:            \(quorum.epoch)",
      "HighWatermark:          \(quorum.highWatermark)",
      "MaxFollowerLag:         \(end - (quorum.voters.map(\.endOffset).min() ?? end))",
      "CurrentVoters:          [\(quorum.voters.map(\.node).brokerList)]",
      "CurrentObservers:       []",
    ])
  }
}

extension JSON {
  fileprivate var smallInteger: Int? {
    guard case .number(let digits) = self else { return nil }
    return Int32(digits).map { Int($0) }
  }
}
