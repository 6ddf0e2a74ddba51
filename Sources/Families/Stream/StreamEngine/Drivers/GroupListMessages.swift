import EngineAPI

/// The requests that list, describe and delete groups. Members include both drivers and prompt
/// sessions.
enum GroupListMessages {
  static let all = [
    DriverMessage(
      number: 15, name: "DescribeGroups", versions: 0...5, flexibleVersion: 5,
      isUsuallyReadOnly: true,
      request: WireSchema("groups:[s] operations:b@3"),
      response: WireSchema(
        """
        throttle:i4@1 groups:[error:i2 group:s state:s type:s protocol:s members:[member:s
          instance:s?@4 client:s host:s metadata:d assignment:d] operations:i4@3=-2147483648]
        """), run: describe),
    DriverMessage(
      number: 16, name: "ListGroups", versions: 0...4, flexibleVersion: 3, isUsuallyReadOnly: true,
      request: WireSchema("states:[s]@4"),
      response: WireSchema("throttle:i4@1 error:i2 groups:[group:s type:s state:s@4]"), run: list),
    DriverMessage(
      number: 42, name: "DeleteGroups", versions: 0...2, flexibleVersion: 2,
      request: WireSchema("groups:[s]"),
      response: WireSchema("throttle:i4 groups:[group:s error:i2]"), run: delete),
  ]

  private static func describe(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "groups": call.forEach("groups") { name in
        guard case .text(let name) = name.value, let group = call.broker.groups[name] else {
          return [
            "state": "Dead", "operations": call.authorizedOperations(.group, if: "operations"),
          ]
        }
        return [
          "state": .text(group.state.rawValue), "type": .text(group.protocolType),
          "protocol": .text(group.members.isEmpty ? "" : group.assignor),
          "operations": call.authorizedOperations(.group, if: "operations"),
          "members": .array(group.members.map { value(of: $0, in: group) }),
        ]
      }
    ]
  }

  private static func value(of member: ConsumerGroup.Member, in group: ConsumerGroup) -> Value {
    [
      "member": .text(member.id), "instance": member.instanceID.map { .text($0) } ?? .null,
      "client": .text(member.clientID), "host": .text("/\(member.driver?.host ?? "127.0.0.1")"),
      "metadata": .bytes(member.metadata(for: group.assignor)),
      "assignment": .bytes(member.assignment),
    ]
  }

  private static func list(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let states = call.request.texts("states")
    let groups = call.broker.groups.sorted.filter {
      states.isEmpty || states.contains($0.state.rawValue)
    }
    return [
      "groups": .array(
        groups.map { group in
          [
            "group": .text(group.name), "type": .text(group.protocolType),
            "state": .text(group.state.rawValue),
          ]
        })
    ]
  }

  private static func delete(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    [
      "groups": call.forEach("groups") { (name) throws(EngineError) in
        guard case .text(let name) = name.value else { return [:] }
        guard let group = call.broker.groups[name] else { throw .unknownGroup(name, among: []) }
        try call.engine.delete(group)
        return [:]
      }
    ]
  }
}
