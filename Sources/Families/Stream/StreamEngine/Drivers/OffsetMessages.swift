import EngineAPI

/// The requests that commit, fetch and delete a group's offsets.
enum OffsetMessages {
  private static let committed = """
    [name:s partitions:[partition:i4 offset:i8=-1 leader_epoch:i4@5=-1 metadata:s error:i2]]
    """

  static let all = [
    DriverMessage(
      number: 8, name: "OffsetCommit", versions: 0...9, flexibleVersion: 8,
      request: WireSchema(
        """
        group:s generation:i4@1=-1 member:s@1 instance:s?@7 retention:i8@2-4
        topics:[name:s partitions:[partition:i4 offset:i8 leader_epoch:i4@6=-1 time:i8@1-1=-1
          metadata:s?]]
        """),
      response: WireSchema("throttle:i4@3 topics:[name:s partitions:[partition:i4 error:i2]]"),
      run: commit),
    DriverMessage(
      number: 9, name: "OffsetFetch", versions: 0...9, flexibleVersion: 6, isUsuallyReadOnly: true,
      request: WireSchema(
        """
        group:s@0-7 topics:[name:s partitions:[i4]]?@0-7
        groups:[group:s member:s?@9 epoch:i4@9=-1 topics:[name:s partitions:[i4]]?]@8
        require_stable:b@7
        """),
      response: WireSchema(
        """
        throttle:i4@3 topics:\(committed)@0-7 error:i2@2-7
        groups:[group:s topics:\(committed) error:i2]@8
        """), run: fetch),
    DriverMessage(
      number: 47, name: "OffsetDelete", versions: 0...0,
      request: WireSchema("group:s topics:[name:s partitions:[partition:i4]]"),
      response: WireSchema(
        "error:i2 throttle:i4 topics:[name:s partitions:[partition:i4 error:i2]]"), run: delete),
  ]

  /// Parses and validates one partition's offset commit.
  static func offset(_ fields: MessageFields, of name: TopicPartition, _ call: DriverCall)
    throws(EngineError) -> CommittedOffset
  {
    _ = try call.broker.partition(name)
    let metadata = fields.text("metadata")
    let metadataSizeBytesMax = call.broker.configuration.number(BrokerKeys.offsetMetadataMaxBytes)
    guard metadata.utf8.count <= metadataSizeBytesMax else {
      throw .kafka(
        "OffsetMetadataTooLargeException", .limit,
        "Offset metadata is limited to \(metadataSizeBytesMax) bytes")
    }
    return CommittedOffset(
      offset: fields.integer("offset"), metadata: metadata,
      commitMilliseconds: fields.integer("time") > 0 ? fields.integer("time") : call.now,
      leaderEpoch: Int32(truncatingIfNeeded: fields.integer("leader_epoch")))
  }

  /// Checks that the sender may commit. A non-member may commit only for a group without members.
  static func checkMembership(_ call: DriverCall) throws(EngineError) {
    let (request, group) = (call.request, call.broker.groups[call.request.text("group")])
    if request.integer("generation") < 0, request.text("member").isEmpty {
      guard group?.members.isEmpty ?? true else { throw .unknownMember("") }
      return
    }
    let (known, id) = try GroupMessages.membership(call)
    if known.state == .completingRebalance { throw .rebalanceInProgress }
    if let index = known.index(of: id) {
      known.change(index) { $0.recordHeartbeat(now: call.now) }
    }
  }

  private static func commit(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    try checkMembership(call)
    var offsets: [(TopicPartition, CommittedOffset?)] = []
    let topics = call.forEachPartition { (name, fields) throws(EngineError) in
      offsets.append((name, try offset(fields, of: name, call)))
      return [:]
    }
    try call.engine.commitOffsets(offsets, group: call.request.text("group"))
    return ["topics": topics]
  }

  private static func fetch(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let isStableOnly = call.request.flag("require_stable")
    guard call.form.version >= 8 else { return ["topics": offsets(call, isStableOnly)] }
    return ["groups": call.forEach("groups") { ["topics": offsets(call.part($0), isStableOnly)] }]
  }

  /// The committed offsets of one group: those that the request lists, or else all.
  private static func offsets(_ call: DriverCall, _ isStableOnly: Bool) -> Value {
    let name = call.request.text("group")
    let offsets = call.broker.replicatedOffsets(of: name)
    let listed =
      call.request.optionalList("topics") != nil
      ? call : call.part(MessageFields(["topics": ConsumerProtocol.value(of: Array(offsets.keys))]))
    return listed.forEachPartition { (partition, _) throws(EngineError) in
      if isStableOnly,
        call.broker.groups.isPending(partition, of: name)
          || offsets[partition] != call.broker.groups[name]?.offsets[partition]
      {
        throw .kafka(
          "UnstableOffsetCommitException", .conflict,
          "An offset commit is pending for \(partition)")
      }
      guard let committed = offsets[partition] else { return [:] }
      return [
        "offset": .int64(committed.offset), "metadata": .text(committed.metadata),
        "leader_epoch": .number(committed.leaderEpoch),
      ]
    }
  }

  private static func delete(_ call: DriverCall) throws(EngineError) -> DriverResponse {
    let name = call.request.text("group")
    guard let group = call.broker.groups[name] else {
      throw .unknownGroup(name, among: [])
    }
    var forgotten: [(TopicPartition, CommittedOffset?)] = []
    let topics = call.forEachPartition { (partition, _) throws(EngineError) in
      try group.checkNotSubscribed(partition.topic)
      forgotten.append((partition, nil))
      return [:]
    }
    try call.engine.commitOffsets(forgotten, group: name)
    return ["topics": topics]
  }
}
