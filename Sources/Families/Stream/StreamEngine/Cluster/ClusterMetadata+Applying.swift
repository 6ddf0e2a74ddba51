import EngineAPI

/// The controller's decisions. Every node computes them from the same records.
extension ClusterMetadata {
  /// Applies a record of the metadata log. Applying it twice in a row is idempotent.
  /// - Returns: the reason why the record was rejected.
  package mutating func apply(_ record: MetadataRecord) -> EngineError? {
    switch record {
    case .topics(let changes):
      var changed = self
      do throws(EngineError) {
        for change in changes.changes { try changed.apply(change, changes.placement) }
      } catch { return error }
      self = changed
    case .register(let node, let incarnation, let keepsRoles):
      let known = brokers[node]?.incarnation ?? 0
      guard incarnation >= known else { return nil }
      if incarnation > known, !keepsRoles { fence(node) }
      brokers[node] = Registration(incarnation: incarnation)
      for partitionID in partitionIDs { update(partitionID) { _ in } }
    case .fence(let node): fence(node)
    case .unregister(let node):
      guard !hasReplicas(on: node) else {
        return .kafka("InvalidRequestException", .conflict, "n\(node + 1) still has replicas")
      }
      brokers[node] = nil
    case .alterPartitions(let requests): for request in requests { alterISR(request) }
    case .elect(let requests, let isUnclean):
      for request in requests where electionError(request.partitionID, isUnclean: isUnclean) == nil
      {
        update(request.partitionID, forcesElection: isUnclean) { state in
          if !isUnclean { state.leader = state.replicas.first }
        }
      }
    case .reassign(let requests):
      if let error = requests.compactMap(reassignmentError).first { return error }
      for request in requests { reassign(request) }
    }
    return nil
  }

  // MARK: - Topics

  private mutating func apply(_ change: Change, _ placement: ReplicaPlacement) throws(EngineError) {
    switch change {
    case .topicCreated(let record):
      guard topics[record.number]?.record.name != record.name else { return }
      guard topics[record.number] == nil, topic(named: record.name) == nil else {
        throw .kafka("TopicExistsException", .conflict, "Topic '\(record.name)' already exists.")
      }
      var factor = placement.factor ?? placement.assignments.first?.count ?? defaultFactor
      // A low REPLICAS of a query's sink must not make its join depend on one more broker.
      if RunningQuery.isJoinChangelog(record.name) { factor = max(factor, defaultFactor) }
      topics[record.number] = Topic(
        record: record, partitions: try assignPartitions(record.partitionCount, factor, placement))
      nextTopicNumber = max(nextTopicNumber, record.number + 1)
    case .topicDeleted(let number): topics[number] = nil
    case .partitionsAdded(let number, let count):
      guard let old = topics[number]?.partitions, count > old.count else { return }
      let added = try assignPartitions(count - old.count, old[0].replicationFactor, placement)
      topics[number]?.partitions += added
      topics[number]?.record.partitionCount = count
    case .topicConfigured(let number, let changes):
      guard let topic = topics[number] else { return }
      let settings = Configuration().applying(topic.record.configuration + changes)
      topics[number]?.record.configuration = settings.changes(from: Configuration())
      for index in topic.partitions.indices {
        update(PartitionID(topicNumber: number, partition: index)) { _ in }
      }
    case .brokerConfigured(let changes):
      configuration = configuration.applying(changes)
      for partitionID in partitionIDs { update(partitionID) { _ in } }
    case .producerIDs(let next): nextProducerID = max(nextProducerID, next)
    case .defined(let name, let statement):
      definitions.removeAll { $0.name == name }
      if let statement { definitions.append((name, statement)) }
    case .appended, .rolled, .replaced, .producerSet, .restored: break
    }
  }

  private mutating func assignPartitions(_ count: Int, _ factor: Int, _ placement: ReplicaPlacement)
    throws(EngineError) -> [Partition]
  {
    guard placement.assignments.isEmpty else {
      for replicas in placement.assignments {
        if let error = assignmentError(replicas) { throw error }
        guard replicas.contains(where: isLive) else {
          throw .invalidAssignment("All brokers of a manual partition assignment are fenced.")
        }
        guard replicas.count == factor, placement.assignments.count == count else {
          throw .invalidAssignment(
            "The manual partition assignment must list \(counted(count, "partition")) with "
              + "\(counted(factor, "replica")) each.")
        }
      }
      return placement.assignments.map(newPartition)
    }
    let reason: String
    if factor < 1 {
      reason = "The replication factor must be positive."
    } else if factor > brokers.count {
      reason =
        "The target replication factor of \(factor) cannot be reached because only "
        + "\(brokers.count) broker(s) are registered."
    } else if liveBrokers.isEmpty {
      reason = "All brokers are currently fenced."
    } else {
      return (0..<count).map { _ in assignReplicas(replicaCount: factor) }
    }
    throw .kafka(
      "InvalidReplicationFactorException", .constraint,
      "Unable to replicate the partition \(factor) time(s): \(reason)")
  }

  private func assignmentError(_ replicas: [Int]) -> EngineError? {
    if let node = replicas.first(where: { brokers[$0] == nil }) {
      return .invalidAssignment(
        "The manual partition assignment includes broker \(node + 1), but no such broker is "
          + "registered.")
    }
    guard replicas.isEmpty || Set(replicas).count < replicas.count else { return nil }
    return .invalidAssignment(
      "The manual partition assignment must list at least one broker, and no broker twice.")
  }

  // MARK: - Leaders

  /// Changes a partition, completes its reassignment and elects a leader if necessary, and
  /// increases its epochs.
  private mutating func update(
    _ partitionID: PartitionID, forcesElection: Bool = false, _ change: (inout Partition) -> Void
  ) {
    guard let old = self[partitionID] else { return }
    var state = old
    change(&state)
    let (isr, target) = (state.isr, state.target)
    if state.isReassigning, state.adding.allSatisfy(isr.contains),
      target.contains(where: { isr.contains($0) && isLive($0) })
    {
      (state.replicas, state.isr) = (target, isr.filter(target.contains))
      (state.original, state.target) = ([], [])
    }
    let eligible = state.replicas.filter { isLive($0) && state.isr.contains($0) }
    if state.leader.map(eligible.contains) != true { state.leader = eligible.first }
    if state.leader == nil,
      forcesElection || allowsUncleanElection(in: partitionID.topicNumber),
      let node = state.replicas.first(where: isLive)
    {
      (state.leader, state.isr) = (node, [node])
    }
    guard state != old else { return }
    state.partitionEpoch = old.partitionEpoch + 1
    if state.leader != old.leader || !old.replicas.allSatisfy(state.replicas.contains) {
      state.leaderEpoch += 1
    }
    topics[partitionID.topicNumber]?.partitions[partitionID.partition] = state
  }

  private mutating func fence(_ node: Int) {
    guard isLive(node) else { return }
    brokers[node]?.isFenced = true
    for partitionID in partitionIDs {
      update(partitionID) { state in
        if state.isr != [node] { state.isr.removeAll { $0 == node } }
      }
    }
  }

  /// A rejected request also increases the partition epoch, so the leader can be sure that no
  /// duplicate of the request succeeds later.
  private mutating func alterISR(_ request: PartitionRequest) {
    guard let old = self[request.partitionID], old.partitionEpoch == request.partitionEpoch else {
      return
    }
    let isEligible = request.nodes.allSatisfy { isLive($0) && old.replicas.contains($0) }
    update(request.partitionID) { state in
      state.partitionEpoch += 1
      if isEligible { state.isr = request.nodes }
    }
  }

  /// Returns the error for an administrator's election request that would have no effect.
  func electionError(_ partitionID: PartitionID, isUnclean: Bool) -> EngineError? {
    guard let state = self[partitionID], let preferred = state.replicas.first else {
      return .unknownTopic(name(of: partitionID).topic, among: [])
    }
    if isUnclean ? state.leader != nil : state.leader == preferred { return .electionNotNeeded }
    if isUnclean {
      return state.replicas.contains(where: isLive)
        ? nil
        : .kafka(
          "EligibleLeadersNotAvailableException", .conflict,
          "Eligible topic partition leaders are not available.")
    }
    return isLive(preferred) && state.isr.contains(preferred)
      ? nil
      : .kafka(
        "PreferredLeaderNotAvailableException", .conflict, "The preferred leader was not available."
      )
  }

  // MARK: - Reassignment

  /// Returns the error that prevents a reassignment from starting. A request without nodes cancels
  /// one.
  func reassignmentError(_ request: PartitionRequest) -> EngineError? {
    guard let state = self[request.partitionID] else { return nil }
    guard request.nodes.isEmpty else { return assignmentError(request.nodes) }
    guard state.isReassigning, !state.original.contains(where: state.isr.contains) else {
      return nil
    }
    return .invalidAssignment(
      "Unable to revert partition assignment for \(name(of: request.partitionID)) because it would "
        + "require an unclean leader election.")
  }

  private mutating func reassign(_ request: PartitionRequest) {
    update(request.partitionID) { state in
      guard request.nodes.isEmpty else {
        if !state.isReassigning { state.original = state.replicas }
        state.target = request.nodes
        state.replicas = request.nodes + state.replicas.filter { !request.nodes.contains($0) }
        return
      }
      guard state.isReassigning else { return }
      let original = state.original
      (state.replicas, state.isr) = (original, state.isr.filter(original.contains))
      (state.original, state.target) = ([], [])
    }
  }
}
