import EngineAPI

/// The group coordinator: members join and go, and partitions find their owners.
///
/// A rebalance goes step by step. Mostly all steps are done at once; with the broker's setting
/// `rebalance.stepped=true` each waits for `group step NAME`:
///
///     1. every member gives its partitions up and joins again   (cooperative: keeps them)
///     2. the leader shares them out                             generation + 1
///     3. cooperative: members give up what they have to, and it begins anew for that
///
/// Sessions of the prompt do their part at once. Drivers do theirs by messages (``GroupMessages``),
/// and where there are any, one of them leads.
///
/// **Source:** KIP-429 for the cooperative protocol; Kafka's `ConsumerCoordinator`.
extension StreamEngine {
  var isStepped: Bool { broker.configuration.flag(BrokerKeys.steppedRebalance) }

  /// Why a cooperative group rebalances again after its members have revoked partitions.
  static let secondRoundCause = "second cooperative round"

  /// Makes a consumer a member of its group.
  func join(_ consumer: Consumer, session: StreamSession) throws(EngineError) {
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
    member.pollDeadline = pollDeadline(of: consumer)
    if let old = group.members.first(where: { $0.instanceID != nil && $0.instanceID == instance }) {
      // A static member that has been away takes up where it was.
      member.owned = old.owned
      group.remove(old.id)
      group.add(member)
      if old.topics == member.topics, group.state == .stable { return }
    } else {
      try checkRoom(in: group)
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
  func checkRoom(in group: ConsumerGroup) throws(EngineError) {
    let limit = broker.configuration.number(BrokerKeys.groupMaxSize)
    guard group.members.count >= limit else { return }
    throw .kafka(
      "GroupMaxSizeReachedException", .limit,
      "Consumer group \(group.name) already has the configured maximum number of members.")
  }

  /// A name that is free in the group: the session's, and some letters.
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

  /// A consumer ends as it should: it commits and says good-bye.
  func leave(_ consumer: Consumer, isCommitting: Bool = true) throws(EngineError) {
    guard let group = broker.groups[consumer.group], let member = group.member(consumer.memberID)
    else { return }
    if isCommitting, consumer.commitsByItself { try commitPositions(of: consumer) }
    if member.instanceID != nil {
      // A static member does not say good-bye: it may come back.
      return die(consumer)
    }
    group.remove(member.id)
    try beginRebalance(group, "\(member.clientID) left")
  }

  /// A consumer ends without a word.
  func die(_ consumer: Consumer) {
    guard let group = broker.groups[consumer.group], let index = group.index(of: consumer.memberID)
    else { return }
    let now = now
    group.change(index) { $0.lastHeartbeat = now }
  }

  /// Gives up members that have not been heard of for too long.
  func removeDeadMembers() throws(EngineError) {
    for group in broker.groups.expired(now: now) {
      let dead = group.members.filter { $0.deadline.map { $0 <= now } == true }
      for member in dead { group.remove(member.id) }
      let names = dead.map(\.clientID).joined(separator: ", ")
      try beginRebalance(group, "\(names) timed out")
    }
  }

  /// Notes that a consumer is there.
  func noteHeartbeat(of consumer: Consumer, in group: ConsumerGroup) {
    guard let index = group.index(of: consumer.memberID) else { return }
    let deadline = pollDeadline(of: consumer)
    group.change(index) { $0.pollDeadline = deadline }
  }

  // MARK: - Rebalancing

  func beginRebalance(_ group: ConsumerGroup, _ cause: String) throws(EngineError) {
    broker.noteExpiry(of: group)
    broker.focus.use(group: group.name)
    group.cause = cause
    group.state = .preparingRebalance
    let now = now
    for index in group.members.indices { group.change(index) { $0.beginJoining(now: now) } }
    try resume(group)
  }

  /// Goes on with a rebalance as far as nobody has to be waited for.
  func resume(_ group: ConsumerGroup) throws(EngineError) {
    if !isStepped { while try step(group) != nil {} }
  }

  /// Does the next step of a rebalance.
  /// - Returns: what was done; nil if nothing can be done now.
  func step(_ group: ConsumerGroup) throws(EngineError) -> String? {
    switch group.state {
    case .empty, .stable: return nil
    case .preparingRebalance:
      let next = group.members.firstIndex {
        !$0.hasJoined && $0.isAlive && $0.driver == nil
      }
      if let next { return try rejoin(next, in: group) }
      // A dead member is waited for until its time is up, and so is a driver.
      if group.members.contains(where: { !$0.hasJoined }) { return nil }
      return try endJoining(group)
    case .completingRebalance:
      return group.member(group.leader)?.driver == nil ? try shareOut(group) : nil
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

  /// A consumer loses partitions: what it has read of them is committed first, if it does so by
  /// itself.
  func revoke(
    _ partitions: [TopicPartition], from member: ConsumerGroup.Member, in group: ConsumerGroup
  ) throws(EngineError) {
    guard let consumer = consumer(member.id, of: group.name) else { return }
    if consumer.commitsByItself { try commitPositions(of: consumer, partitions) }
    for partition in partitions { consumer.positions[partition] = nil }
  }

  private func endJoining(_ group: ConsumerGroup) throws(EngineError) -> String {
    group.generation += 1
    guard let first = group.members.first else {
      group.state = .empty
      group.leader = ""
      try write(group)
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
    hasRegrouped = true
    return "all members have joined generation \(group.generation)"
  }

  private func shareOut(_ group: ConsumerGroup) throws(EngineError) -> String {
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
    try write(group)
    let leader = group.member(group.leader)?.clientID ?? ""
    let words = "\(leader) assigns the partitions with \(group.assignor)"
    guard isWaiting else { return words }
    try beginRebalance(group, Self.secondRoundCause)
    return words + "; those that move are revoked now and assigned in the next generation"
  }

  /// Writes a group down, so that its generation never falls.
  func write(_ group: ConsumerGroup) throws(EngineError) {
    group.history.record(group.members, generation: group.generation, cause: group.cause, at: now)
    var set = ChangeSet()
    let record = OffsetRecord.group(
      group.name, generation: group.generation, assignor: group.assignor)
    try broker.stage(
      [record.message(now: now, members: group.encodedMembers)], for: broker.offsetsLog, in: &set)
    try broker.commit(set)
  }

  static func text(_ partitions: [TopicPartition]) -> String {
    let shown = partitions.prefix(4).map(\.description).joined(separator: ", ")
    return partitions.count > 4 ? "\(shown) and \(partitions.count - 4) more" : shown
  }
}

extension ConsumerGroup {
  /// The members as GroupMetadataValue has them.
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
