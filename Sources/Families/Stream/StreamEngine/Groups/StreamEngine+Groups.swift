import EngineAPI

/// The group coordinator, which manages membership and rebalances.
///
/// A rebalance has several steps. By default they all run at once; with the broker setting
/// `rebalance.stepped=true`, each waits for `group step NAME`:
///
///     1. every member revokes its partitions and rejoins        (cooperative: keeps them)
///     2. the leader assigns the partitions                      generation + 1
///     3. cooperative: members revoke the partitions that move, and a second round assigns them
///
/// Prompt sessions take their steps immediately. Drivers take theirs through requests
/// (``GroupMessages``). If the group has drivers, one of them is the leader.
///
/// **Source:** KIP-429 for the cooperative protocol; Kafka's `ConsumerCoordinator`.
extension StreamEngine {
  var isStepped: Bool { broker.configuration.flag(BrokerKeys.steppedRebalance) }

  /// Why a cooperative group rebalances again after its members have revoked partitions.
  static let secondRoundCause = "second cooperative round"

  /// Adds a consumer to its group.
  /// - Parameter isResuming: whether the consumer keeps its poll deadline, because it has not
  ///   polled.
  func join(_ consumer: Consumer, session: StreamSession, isResuming: Bool = false)
    throws(EngineError)
  {
    let group = broker.groups.group(consumer.group)
    if group.members.isEmpty { group.protocolType = ConsumerGroup.consumerType }
    let configuration = consumer.configuration
    let instance = configuration.text(ClientKeys.instanceID)
    consumer.memberID = memberID(for: session.name, in: group)
    var member = ConsumerGroup.Member(
      id: consumer.memberID, clientID: session.name,
      instanceID: instance.isEmpty ? nil : instance, topics: consumer.topics,
      assignors: consumer.assignors,
      sessionTimeoutMilliseconds: configuration.number(ClientKeys.sessionTimeout))
    if !isResuming { consumer.pollDeadline = pollDeadline(of: consumer) }
    member.pollDeadline = consumer.pollDeadline
    if let old = group.members.first(where: { $0.instanceID != nil && $0.instanceID == instance }) {
      // A returning static member resumes with its previous partitions.
      member.owned = old.owned
      group.remove(old.id)
      group.add(member)
      if old.topics == member.topics, group.state == .stable { return }
    } else {
      try checkCapacity(in: group)
      group.add(member)
    }
    guard group.agreedAssignor != nil else {
      group.remove(member.id)
      throw .kafka(
        "InconsistentGroupProtocolException", .conflict,
        "The group member's supported protocols are incompatible with those of existing members",
        hint: "`group describe \(group.name)` shows the group's assignor")
    }
    try beginRebalance(group, "\(session.name) joined")
  }

  /// - Throws: if a group has `group.max.size` members.
  func checkCapacity(in group: ConsumerGroup) throws(EngineError) {
    let limit = broker.configuration.number(BrokerKeys.groupMaxSize)
    guard group.members.count >= limit else { return }
    throw .kafka(
      "GroupMaxSizeReachedException", .limit,
      "Consumer group \(group.name) already has the configured maximum number of members.")
  }

  /// Generates a member ID that is unique in the group: the session name and a random suffix.
  private func memberID(for name: String, in group: ConsumerGroup) -> String {
    while true {
      let id = "\(name)-" + Hexadecimal.text(of: UInt32(truncatingIfNeeded: random.next()))
      if group.member(id) == nil { return id }
    }
  }

  private func pollDeadline(of consumer: Consumer) -> Int64? {
    let interval = consumer.configuration.number(ClientKeys.maxPollInterval)
    return interval >= Int64(Int32.max) ? nil : now.later(by: interval)
  }

  /// Closes a consumer cleanly: auto-commits its offsets and leaves the group.
  func leave(_ consumer: Consumer, isCommitting: Bool = true) throws(EngineError) {
    guard let group = broker.groups[consumer.group], let member = group.member(consumer.memberID)
    else { return }
    if isCommitting, consumer.isAutoCommitEnabled { try commitPositions(of: consumer) }
    if member.instanceID != nil {
      // A static member does not send LeaveGroup, because it may return.
      return stopHeartbeats(consumer)
    }
    group.remove(member.id)
    try beginRebalance(group, "\(member.clientID) left")
  }

  /// Simulates a consumer crash: its heartbeats stop, but it does not leave the group.
  func stopHeartbeats(_ consumer: Consumer) {
    guard let group = broker.groups[consumer.group], let index = group.index(of: consumer.memberID)
    else { return }
    let now = now
    group.change(index) { $0.lastHeartbeat = now }
  }

  /// Evicts the members that have timed out.
  func removeDeadMembers() throws(EngineError) {
    for group in broker.groups.expired(now: now) {
      let dead = group.members.filter { $0.deadline.map { $0 <= now } == true }
      for member in dead { group.remove(member.id) }
      let names = dead.map(\.clientID).joined(separator: ", ")
      try beginRebalance(group, "\(names) timed out")
    }
  }

  /// Records a consumer's poll and extends its poll deadline.
  func recordHeartbeat(of consumer: Consumer, in group: ConsumerGroup) {
    guard let index = group.index(of: consumer.memberID) else { return }
    let deadline = pollDeadline(of: consumer)
    consumer.pollDeadline = deadline
    group.change(index) { $0.pollDeadline = deadline }
  }

  // MARK: - Rebalancing

  func beginRebalance(_ group: ConsumerGroup, _ cause: String) throws(EngineError) {
    broker.focus.use(group: group.name)
    group.cause = cause
    group.state = .preparingRebalance
    let now = now
    for index in group.members.indices { group.change(index) { $0.beginJoining(now: now) } }
    try resume(group)
  }

  /// Continues a rebalance until it has to wait for a member.
  func resume(_ group: ConsumerGroup) throws(EngineError) {
    if !isStepped { while try step(group) != nil {} }
  }

  /// Runs the next step of a rebalance.
  /// - Returns: a description of the step; nil if no step is possible now.
  func step(_ group: ConsumerGroup) throws(EngineError) -> String? {
    switch group.state {
    case .empty, .stable: return nil
    case .preparingRebalance:
      let next = group.members.firstIndex {
        !$0.hasJoined && $0.isAlive && $0.driver == nil
      }
      if let next { return try rejoin(next, in: group) }
      // Wait for a dead member or a driver until it rejoins or times out.
      if group.members.contains(where: { !$0.hasJoined }) { return nil }
      return try endJoining(group)
    case .completingRebalance:
      return group.member(group.leader)?.driver == nil ? try assignPartitions(group) : nil
    }
  }

  private func rejoin(_ index: Int, in group: ConsumerGroup) throws(EngineError) -> String {
    let member = group.members[index]
    let isCooperative = group.agreedAssignor == Assignor.cooperativeSticky.rawValue
    group.change(index) { $0.hasJoined = true }
    if member.owned.isEmpty { return "\(member.clientID) joins" }
    if isCooperative { return "\(member.clientID) rejoins and keeps its partitions" }
    try revoke(member.owned, from: member, in: group)
    if let index = group.index(of: member.id) { group.change(index) { $0.owned = [] } }
    return "\(member.clientID) revokes \(Self.text(member.owned)) and rejoins"
  }

  /// Revokes partitions from a consumer, first committing their positions if auto-commit is on.
  func revoke(
    _ partitions: [TopicPartition], from member: ConsumerGroup.Member, in group: ConsumerGroup
  ) throws(EngineError) {
    guard let consumer = consumer(member.id, of: group.name) else { return }
    if consumer.isAutoCommitEnabled { try commitPositions(of: consumer, partitions) }
    for partition in partitions { consumer.positions[partition] = nil }
  }

  private func endJoining(_ group: ConsumerGroup) throws(EngineError) -> String {
    group.generation += 1
    guard let first = group.members.first else {
      group.state = .empty
      group.leader = ""
      try persist(group)
      return "no member is left: generation \(group.generation) is empty"
    }
    let driver = group.members.first { $0.driver != nil }
    let leader = group.member(group.leader)
    if leader == nil || driver != nil && leader?.driver == nil {
      group.leader = (driver ?? first).id
    }
    group.assignor = group.agreedAssignor ?? group.assignor
    group.state = .completingRebalance
    for index in group.members.indices { group.change(index) { $0.endJoining(now: now) } }
    hasRebalanced = true
    return "all members have joined generation \(group.generation)"
  }

  private func assignPartitions(_ group: ConsumerGroup) throws(EngineError) -> String {
    let before = group.members.map { (member: $0, owned: $0.owned) }
    let assignor = Assignor(rawValue: group.assignor) ?? .range
    var partitionCounts: [String: Int] = [:]
    for topic in group.members.flatMap(\.topics) {
      partitionCounts[topic] = broker.topics[topic]?.partitions.count
    }
    let target = assignor.assignment(
      of: group.members.map {
        Assignor.Member(id: $0.id, instanceID: $0.instanceID, topics: $0.topics, owned: $0.owned)
      }, partitionCounts: partitionCounts)
    var held: [TopicPartition: String] = [:]
    if assignor.isCooperative {
      for (member, owned) in before { for partition in owned { held[partition] = member.id } }
    }
    var isWaiting = false
    for (member, owned) in before {
      let due = target[member.id] ?? []
      let given = due.filter { held[$0] == nil || held[$0] == member.id }
      isWaiting = isWaiting || given.count < due.count
      let kept = Set(due)
      let lost = owned.filter { !kept.contains($0) }
      if !lost.isEmpty { try revoke(lost, from: member, in: group) }
      if let index = group.index(of: member.id) { group.change(index) { $0.owned = given } }
    }
    group.state = .stable
    try persist(group)
    let leader = group.member(group.leader)?.clientID ?? ""
    let words = "\(leader) assigns the partitions with \(group.assignor)"
    guard isWaiting else { return words }
    try beginRebalance(group, Self.secondRoundCause)
    return words + "; those that move are revoked now and assigned in the next generation"
  }

  /// Persists a group's metadata, so that its generation never decreases.
  func persist(_ group: ConsumerGroup) throws(EngineError) {
    group.history.record(group.members, generation: group.generation, cause: group.cause, at: now)
    var set = ChangeSet()
    let record = OffsetRecord.group(
      group.name, generation: group.generation, assignor: group.assignor)
    try broker.stage(
      [record.message(now: now, members: group.encodedMembers)], for: broker.offsetsLog, in: &set)
    try broker.commit(set)
    broker.scheduleExpiry(of: group)
  }

  static func text(_ partitions: [TopicPartition]) -> String {
    let shown = partitions.prefix(4).map(\.description).joined(separator: ", ")
    return partitions.count > 4 ? "\(shown) and \(partitions.count - 4) more" : shown
  }
}

extension ConsumerGroup {
  /// The members, encoded as in GroupMetadataValue.
  fileprivate var encodedMembers: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(bigEndian: Int32(clamping: members.count))
    for member in members {
      bytes.append(wire: member.id)
      bytes.append(wire: member.instanceID)
      bytes.append(wire: member.clientID)
      bytes.append(wire: "/127.0.0.1")
      bytes.append(bigEndian: Int32(clamping: member.sessionTimeoutMilliseconds))
      bytes.append(bigEndian: Int32(clamping: member.sessionTimeoutMilliseconds))
      bytes.append(wireBytes: member.metadata(for: assignor))
      bytes.append(wireBytes: member.assignment)
    }
    return bytes
  }
}
