import EngineAPI

/// Builds the view of a group.
extension GroupViewModel {
  init(_ group: ConsumerGroup, _ engine: StreamEngine) throws(EngineError) {
    let now = engine.now
    self.group = group.name
    state = group.state.rawValue
    generation = group.generation
    assignor = group.assignor
    members = group.members.map { member in
      Member(
        session: member.clientID, partitionCount: member.owned.count,
        goneInMilliseconds: member.isAlive ? nil : member.deadline.map { max(0, $0 - now) },
        isLeader: member.id == group.leader,
        mustRejoin: group.state == .preparingRebalance && !member.hasJoined,
        isDriver: member.driver != nil)
    }
    history = group.history.rebalances.map {
      Rebalance(
        generation: $0.generation, ageMilliseconds: max(0, now - $0.milliseconds), cause: $0.cause,
        moves: $0.moves, moveCount: $0.moveCount)
    }
    rebalances = history.map { "generation \($0.generation), \(Self.text(of: $0).plain)" }
    idleMembers = group.members.count { $0.owned.isEmpty }
    hasDrivers = group.hasDrivers
    pendingCause = group.state == .stable || group.state == .empty ? nil : group.cause
    topics = group.members.first?.topics ?? Set(group.offsets.keys.map(\.topic)).sorted()
    isStepped = engine.isStepped
    try addPartitions(of: group, engine)
    guard !isStepped else { return }
    if group.members.isEmpty { next = try Self.next(group, engine.broker) }
    predictOneMore(in: group, engine.broker)
  }

  private mutating func addPartitions(of group: ConsumerGroup, _ engine: StreamEngine)
    throws(EngineError)
  {
    let owners = group.owners
    let consumers = group.members.map { engine.consumer($0.id, of: group.name) }
    // A partition that was revoked before its first commit still belongs to the group.
    var names = Set(group.offsets.keys).union(owners.keys)
    for topic in Set(group.members.flatMap(\.topics)) {
      names.formUnion(engine.broker.topics[topic]?.partitions.map(\.name) ?? [])
    }
    let moves = history.last?.moves ?? []
    for name in names.sorted() {
      guard let log = engine.broker.existingPartition(name) else { continue }
      let (member, committed) = (owners[name], group.offsets[name]?.offset)
      var partition = Partition(
        name: name.description, consumer: member.map { members[$0].session }, committed: committed,
        end: log.endOffset, lag: committed.map { max(0, log.endOffset.subtractingClamped($0)) },
        start: log.startOffset, position: member.flatMap { consumers[$0]?.positions[name] },
        member: member)
      if partitions.count < Self.partitionsShownMax {
        if pendingCause == nil {
          partition.previousConsumer = moves.first { $0.partition == name }?.from
        } else if member == nil {
          partition.previousConsumer = group.history.lastOwner(of: name)
        }
        try Self.addAges(to: &partition, from: log, group, now: engine.now)
      }
      partitions.append(partition)
    }
  }

  private static func addAges(
    to partition: inout Partition, from log: PartitionLog, _ group: ConsumerGroup, now: Int64
  ) throws(EngineError) {
    guard let committed = partition.committed, let lag = partition.lag else { return }
    if committed >= log.startOffset, committed < log.endOffset,
      let oldest = try log.fetch(
        from: committed, isCommittedOnly: false, limit: .init(recordCount: 1)
      ).messages.first
    {
      partition.oldestMilliseconds = max(0, now.subtractingClamped(oldest.timestamp))
    }
    let past = now - trendMilliseconds
    if let before = group.recentCommits[log.name]?.last(where: { $0.commitMilliseconds <= past }) {
      let end = try log.find(timestamp: past)?.offset ?? log.endOffset
      partition.trend = lag - max(0, end.subtractingClamped(before.offset))
    }
  }

  /// The range assignor divides each topic separately, and the others all partitions together.
  private mutating func predictOneMore(in group: ConsumerGroup, _ broker: Broker) {
    let counts = topics.compactMap { broker.topics[$0]?.partitions.count }
    let isUniform = group.members.allSatisfy {
      $0.topics == topics && $0.isAlive && $0.assignors.first == assignor
        && $0.clientID != Self.proofSession
    }
    guard group.state == .stable, isUniform, counts.count == topics.count,
      Set(topics).count == topics.count, let assignor = Assignor(rawValue: assignor)
    else { return }
    commonTopics = topics
    let busyMax = assignor == .range ? counts.max() ?? 0 : counts.reduce(0, +)
    idleCountWithOneMore = max(0, members.count + 1 - busyMax)
  }

  /// Predicts a new consumer's first record. With default settings, it starts at the end of any
  /// partition without a committed offset.
  private static func next(_ group: ConsumerGroup, _ broker: Broker) throws(EngineError)
    -> NextRecord?
  {
    guard let topic = group.offsets.keys.min()?.topic else { return nil }
    for log in broker.topics[topic]?.partitions ?? [] {
      // The offset depends on whether the open transaction commits.
      if broker.groups.isPending(log.name, of: group.name) { return nil }
      guard let committed = group.offsets[log.name]?.offset, committed >= log.startOffset,
        committed <= log.endOffset
      else { continue }
      let fetched = try log.fetch(
        from: committed, isCommittedOnly: false, limit: .init(recordCount: 1))
      guard let message = fetched.messages.first else { continue }
      guard message.headers.isEmpty,
        let key = JSON(payload: message.key), let value = JSON(payload: message.value)
      else { return nil }
      let record: JSON = [
        "partition": .int(log.id.partition), "offset": .int(message.offset), "key": key,
        "value": value, "timestamp": .int(message.timestamp),
      ]
      return NextRecord(
        topic: topic, partition: log.name.description, offset: message.offset,
        record: record.serialized(spaced: true))
    }
    return nil
  }
}

extension JSON {
  /// Converts a key or value; nil if it is not valid UTF-8.
  fileprivate init?(payload: [UInt8]?) {
    guard let payload else {
      self = .null
      return
    }
    guard let text = String(validating: payload, as: UTF8.self) else { return nil }
    self = .string(text)
  }
}
