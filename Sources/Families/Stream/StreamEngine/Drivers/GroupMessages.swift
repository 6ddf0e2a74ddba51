import EngineAPI

/// The group membership requests: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.
enum GroupMessages {
  static let all = [
    DriverMessage(
      number: 11, name: "JoinGroup", versions: 0...9, flexibleVersion: 6,
      request: WireSchema(
        """
        group:s session_timeout:i4 rebalance_timeout:i4@1 member:s instance:s?@5 type:s
        protocols:[name:s metadata:d] reason:s?@8
        """),
      response: WireSchema(
        """
        throttle:i4@2 error:i2 generation:i4=-1 type:s?@7 protocol:s leader:s skips_assignment:b@9
        member:s members:[member:s instance:s?@5 metadata:d]
        """), run: join),
    DriverMessage(
      number: 12, name: "Heartbeat", versions: 0...4, flexibleVersion: 4,
      request: WireSchema("group:s generation:i4 member:s instance:s?@3"),
      response: WireSchema("throttle:i4@1 error:i2"), run: heartbeat),
    DriverMessage(
      number: 13, name: "LeaveGroup", versions: 0...5, flexibleVersion: 4,
      request: WireSchema("group:s member:s@0-2 members:[member:s instance:s? reason:s?@5]@3"),
      response: WireSchema(
        "throttle:i4@1 error:i2 members:[member:s instance:s? error:i2]@3"), run: leave),
    DriverMessage(
      number: 14, name: "SyncGroup", versions: 0...5, flexibleVersion: 4,
      request: WireSchema(
        """
        group:s generation:i4 member:s instance:s?@3 type:s?@5 protocol:s?@5
        assignments:[member:s assignment:d]
        """),
      response: WireSchema("throttle:i4@1 error:i2 type:s?@5 protocol:s?@5 assignment:d"), run: sync
    ),
  ]

  private static func join(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    guard !call.request.text("group").isEmpty else { throw .invalidGroupID }
    if let error = call.broker.sessionTimeoutError(call.request.integer("session_timeout")) {
      throw error
    }
    let (engine, broker) = (call.engine, call.broker)
    let group = broker.groups.group(call.request.text("group"))
    let (id, isNew) = try engine.admit(call, to: group)
    return .waiting(
      DriverWait(
        attempt: {
          guard let member = group.member(id) else { return ["error": 25, "member": .text(id)] }
          return member.driver?.isJoining == true ? nil : joinResponse(to: member, in: group)
        },
        cancel: { engine.abandonJoin(id, isNew: isNew, in: group) }))
  }

  private static func joinResponse(to member: ConsumerGroup.Member, in group: ConsumerGroup)
    -> Value
  {
    let isLeader = group.leader == member.id
    return [
      "generation": .number(group.generation), "protocol": .text(group.assignor),
      "leader": .text(group.leader), "member": .text(member.id),
      "type": .text(group.protocolType),
      // A static leader that returns to a stable group keeps the assignment (KIP-814).
      "skips_assignment": .boolean(isLeader && group.state == .stable),
      "members": .array(
        (isLeader ? group.members : []).map { member in
          [
            "member": .text(member.id), "instance": member.instanceID.map { .text($0) } ?? .null,
            "metadata": .bytes(member.metadata(for: group.assignor)),
          ]
        }),
    ]
  }

  /// Validates the sender's membership, and returns its group and member ID.
  /// - Throws: `UnknownMemberIdException`, `FencedInstanceIdException` or
  ///   `IllegalGenerationException`.
  static func membership(_ call: DriverCall) throws(EngineError) -> (ConsumerGroup, String) {
    let (request, id) = (call.request, call.request.text("member"))
    guard !request.text("group").isEmpty else { throw .invalidGroupID }
    guard let group = call.broker.groups[request.text("group")] else { throw .unknownMember(id) }
    if let instance = request.optionalText("instance"),
      let twin = group.members.first(where: { $0.instanceID == instance }), twin.id != id
    {
      throw .fencedInstance(instance)
    }
    guard group.member(id) != nil else { throw .unknownMember(id) }
    guard request.integer("generation") == Int64(group.generation) else {
      throw .kafka(
        "IllegalGenerationException", .conflict,
        "The group is in generation \(group.generation), not \(request.integer("generation"))")
    }
    return (group, id)
  }

  private static func heartbeat(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let (group, id) = try membership(call)
    if let index = group.index(of: id) {
      group.change(index) { $0.recordHeartbeat(now: call.now) }
    }
    if group.state == .preparingRebalance { throw .rebalanceInProgress }
    return [:]
  }

  private static func sync(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let (group, id) = try membership(call)
    guard call.request.optionalText("type") ?? group.protocolType == group.protocolType,
      call.request.optionalText("protocol") ?? group.assignor == group.assignor
    else { throw .inconsistentProtocol }
    if group.state == .preparingRebalance { throw .rebalanceInProgress }
    if group.state == .completingRebalance, group.leader == id {
      var shares: [String: [UInt8]] = [:]
      for share in call.request.list("assignments") {
        shares[share.text("member")] = share.bytes("assignment")
      }
      try call.engine.distributeAssignments(shares, in: group)
    }
    let generation = group.generation
    return .waiting(
      DriverWait {
        guard let member = group.member(id) else { return ["error": 25] }
        guard group.generation == generation, group.state != .preparingRebalance else {
          return ["error": 27]
        }
        guard group.state == .stable else { return nil }
        return [
          "type": .text(group.protocolType), "protocol": .text(group.assignor),
          "assignment": .bytes(member.assignment),
        ]
      })
  }

  private static func leave(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    guard let group = call.broker.groups[call.request.text("group")] else {
      throw .unknownMember(call.request.text("member"))
    }
    var names: [String] = []
    func remove(_ id: String, _ instance: String?) throws(EngineError) {
      let found = group.members.first { member in
        instance == nil ? member.id == id : member.instanceID == instance
      }
      guard let member = found, member.driver != nil else { throw .unknownMember(id) }
      if let instance, !id.isEmpty, member.id != id { throw .fencedInstance(instance) }
      group.remove(member.id)
      names.append(member.clientID)
    }
    if call.form.version < 3 { try remove(call.request.text("member"), nil) }
    let members = call.forEach("members") { (fields) throws(EngineError) in
      try remove(fields.text("member"), fields.optionalText("instance"))
      return [:]
    }
    if !names.isEmpty {
      try call.engine.beginRebalance(group, "\(names.joined(separator: ", ")) left")
    }
    return ["members": members]
  }
}
