import EngineAPI

/// The topic and the group that were used last, which views show when they are given no argument.
struct ViewFocus: Equatable, Sendable {
  private(set) var topicNumber: Int?
  private(set) var group: String?
  /// Whether the group was used after the topic, in which case the topic view follows the group.
  private(set) var isGroupNewer = false
  /// The partition of the topic that was written last.
  private(set) var partition = 0
  /// The key of the last record, if its hash chose that partition.
  var key: [UInt8]?

  init() {}

  mutating func use(topic number: Int) {
    if number != topicNumber { (topicNumber, partition, key) = (number, 0, nil) }
    isGroupNewer = false
  }

  mutating func write(to partitionID: PartitionID) {
    use(topic: partitionID.topicNumber)
    (partition, key) = (partitionID.partition, nil)
  }

  mutating func use(group name: String) { (group, isGroupNewer) = (name, true) }
}

extension ViewFocus {
  func encode(to output: inout [UInt8]) {
    output.append(optional: topicNumber) { $0.append(number: $1) }
    output.append(optional: group) { $0.append(text: $1) }
    output.append(flag: isGroupNewer)
    output.append(number: partition)
    output.append(optional: key) { $0.append(sized: $1) }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    topicNumber = try reader.optional { (reader) throws(RecordError) in try reader.number(Int.self)
    }
    group = try reader.optional { (reader) throws(RecordError) in try reader.text() }
    isGroupNewer = try reader.flag()
    partition = try reader.number()
    key = try reader.optional { (reader) throws(RecordError) in try reader.array() }
  }
}

extension Broker {
  /// The topic that was used last, or a topic of the group that was used after it.
  var followedTopic: StreamTopic? {
    let used = focus.topicNumber.flatMap { topicsByNumber[$0] }
    if focus.isGroupNewer, let group = focus.group.flatMap({ groups[$0] }),
      used.map({ !group.reads($0.name) }) ?? true,
      let name = group.members.first?.topics.first ?? group.offsets.keys.min()?.topic,
      let topic = topics[name]
    {
      return topic
    }
    return used ?? topics.values.filter { !$0.isInternal }.max { $0.number < $1.number }
  }

  /// The group that was used last, or a group that reads the topic that was used after it.
  var followedGroup: ConsumerGroup? {
    let used = focus.group.flatMap { groups[$0] }
    let topic = followedTopic?.name ?? ""
    if let used, focus.isGroupNewer || used.reads(topic) { return used }
    let all = groups.sorted
    return all.first { $0.reads(topic) } ?? used ?? all.first
  }
}

extension ConsumerGroup {
  /// Whether a member is subscribed to a topic, or the group has committed an offset of it.
  func reads(_ topic: String) -> Bool {
    members.contains { $0.topics.contains(topic) } || offsets.keys.contains { $0.topic == topic }
  }
}
