import EngineAPI

/// The group coordinator's side of JoinGroup and SyncGroup, in which drivers compute the
/// assignment.
///
/// **Source:** Kafka's `GroupCoordinator`. **Differs:** a new member gets its ID in the first
/// response and does not have to request it beforehand, and a rebalance never waits for additional
/// members.
extension StreamEngine {
  /// Adds a driver to a group, or handles its rejoin.
  /// - Returns: the member ID, and whether the member is new to the group.
  func admit(_ call: DriverCall, to group: ConsumerGroup) throws(EngineError) -> (
    id: String, isNew: Bool
  ) {
    let type = call.request.text("type")
    let old = try knownMember(call, in: group)
    guard group.members.isEmpty || group.protocolType == type else { throw .inconsistentProtocol }
    if old == nil { try checkCapacity(in: group) }
    var member = member(call, old)
    if let old { group.remove(old.id) }
    group.add(member)
    guard !member.assignors.isEmpty, group.agreedAssignor != nil else {
      group.remove(member.id)
      if let old { group.add(old) }
      throw .inconsistentProtocol
    }
    group.protocolType = type
    if let old, group.leader == old.id { group.leader = member.id }
    let isSame = old?.driver?.subscriptions == member.driver?.subscriptions
    let isBack = old.map { $0.id != member.id } ?? false
    // A member that missed the response, or was briefly disconnected, gets the same response again.
    if isSame, group.state == .completingRebalance { return (member.id, false) }
    if isSame, group.state == .stable, isBack || group.leader != member.id {
      return (member.id, false)
    }
    member.hasJoined = true
    member.driver?.isJoining = true
    if let index = group.index(of: member.id) { group.change(index) { $0 = member } }
    if group.state == .preparingRebalance {
      try resume(group)
    } else {
      try beginRebalance(group, "\(member.clientID) \(old == nil ? "joined" : "rejoined")")
    }
    return (member.id, old == nil)
  }

  private func knownMember(_ call: DriverCall, in group: ConsumerGroup) throws(EngineError)
    -> ConsumerGroup.Member?
  {
    let id = call.request.text("member")
    if let instance = call.request.optionalText("instance"),
      let known = group.members.first(where: { $0.instanceID == instance })
    {
      guard id.isEmpty || id == known.id else { throw .fencedInstance(instance) }
      return known
    }
    if id.isEmpty { return nil }
    guard let known = group.member(id), known.driver != nil else { throw .unknownMember(id) }
    return known
  }

  private func member(_ call: DriverCall, _ old: ConsumerGroup.Member?) -> ConsumerGroup.Member {
    let request = call.request
    let subscriptions = request.list("protocols").map {
      DriverMemberState.Subscription(assignor: $0.text("name"), metadata: $0.bytes("metadata"))
    }
    let timeout = request.integer("session_timeout")
    var member = ConsumerGroup.Member(
      id: request.text("member"), clientID: call.clientID,
      instanceID: request.optionalText("instance"),
      topics: ConsumerProtocol.topics(in: subscriptions.first?.metadata ?? []).sorted(),
      assignors: subscriptions.map(\.assignor), sessionTimeoutMilliseconds: timeout)
    if member.id.isEmpty {
      let name = member.instanceID ?? call.clientID
      member.id =
        "\(name)-" + Hexadecimal.text(of: random.next()) + Hexadecimal.text(of: random.next())
    }
    member.owned = old?.owned ?? []
    member.driver = DriverMemberState(
      host: call.clientHost, subscriptions: subscriptions,
      rebalanceTimeoutMilliseconds: call.form.version == 0
        ? timeout : request.integer("rebalance_timeout"),
      assignment: old?.driver?.assignment ?? [], joinDeadline: old?.driver?.joinDeadline)
    member.recordHeartbeat(now: call.now)
    return member
  }

  /// Handles a disconnect during JoinGroup. A member that already has its ID stays in the group,
  /// since it can rejoin over another connection.
  func abandonJoin(_ id: String, isNew: Bool, in group: ConsumerGroup) {
    guard let index = group.index(of: id), group.members[index].driver?.isJoining == true else {
      return
    }
    let (name, now) = (group.members[index].clientID, now)
    if isNew {
      group.remove(id)
    } else {
      group.change(index) { member in
        member.driver?.isJoining = false
        member.recordHeartbeat(now: now)
      }
    }
    // If the write fails here, the group's next state change reports the disk error.
    do throws(EngineError) { try beginRebalance(group, "\(name) disconnected") } catch {}
  }

  /// Distributes the group leader's assignment to all members.
  /// - Parameter shares: each member's assignment, in the consumer protocol's encoding.
  func distributeAssignments(_ shares: [String: [UInt8]], in group: ConsumerGroup)
    throws(EngineError)
  {
    var isGivenUp = false
    for member in group.members {
      let share = shares[member.id] ?? []
      let owned = ConsumerProtocol.partitions(in: share)
      let lost = member.owned.filter { !owned.contains($0) }
      if member.driver == nil, !lost.isEmpty {
        try revoke(lost, from: member, in: group)
        isGivenUp = true
      }
      guard let index = group.index(of: member.id) else { continue }
      group.change(index) { member in
        member.owned = owned
        member.driver?.assignment = share
      }
    }
    group.state = .stable
    hasRebalanced = true
    try persist(group)
    // Drivers that lose partitions rejoin on their own.
    if isGivenUp, group.assignor == Assignor.cooperativeSticky.rawValue {
      try beginRebalance(group, Self.secondRoundCause)
    }
  }
}

extension EngineError {
  static let invalidGroupID = kafka("InvalidGroupIdException", .usage, "The group has no name")

  static let inconsistentProtocol = kafka(
    "InconsistentGroupProtocolException", .conflict,
    "The group member's supported protocols are incompatible with those of existing members")

  static let rebalanceInProgress = kafka(
    "RebalanceInProgressException", .conflict, "The group is rebalancing, so a rejoin is needed.")

  static func unknownMember(_ id: String) -> EngineError {
    kafka("UnknownMemberIdException", .reference, "The group has no member '\(id)'")
  }

  static func fencedInstance(_ name: String) -> EngineError {
    kafka(
      "FencedInstanceIdException", .conflict,
      "Another consumer has registered as '\(name)' with a different member.id")
  }
}
