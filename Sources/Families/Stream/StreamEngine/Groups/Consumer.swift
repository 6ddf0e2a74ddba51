import EngineAPI

/// A session's state as a consumer in one group, including its position in each partition.
final class Consumer {
  let group: String
  /// The member ID, which changes each time the consumer joins.
  var memberID: String
  var topics: [String]
  var configuration: Configuration
  /// The offset of the next record to return, per partition. Unset until the partition's first
  /// poll.
  var positions: [TopicPartition: Int64] = [:]
  /// The initial positions that `auto.offset.reset=latest` chose. Only `\why` reads them.
  var latestStarts: [TopicPartition: Int64] = [:]
  /// When `max.poll.interval.ms` elapses. The client keeps this timer, so it outlives a broker.
  var pollDeadline: Int64?
  var paused: Set<TopicPartition> = []
  /// The time of the next auto-commit.
  var nextCommit: Int64
  /// The index of the partition at which the next poll starts. It rotates so that no partition
  /// starves.
  var nextPartitionIndex = 0

  init(
    group: String, memberID: String, topics: [String], configuration: Configuration,
    nextCommit: Int64
  ) {
    self.group = group
    self.memberID = memberID
    self.topics = topics
    self.configuration = configuration
    self.nextCommit = nextCommit
  }

  var isAutoCommitEnabled: Bool { configuration.flag(ClientKeys.autoCommit) }
  var isCommittedOnly: Bool { configuration.text(ClientKeys.isolation) == "read_committed" }

  /// The assignors that the consumer supports, in order of preference.
  var assignors: [String] {
    configuration.text(ClientKeys.assignors).split(separator: ",")
      .compactMap { Assignor(named: String($0.filter { $0 != " " }))?.rawValue }
  }
}

extension Consumer {
  func encode(to output: inout [UInt8]) {
    output.append(text: group)
    output.append(text: memberID)
    output.append(list: topics) { $0.append(text: $1) }
    configuration.encode(to: &output)
    output.append(list: positions.sorted { $0.key < $1.key }) { output, item in
      item.key.encode(to: &output)
      output.append(number: item.value)
    }
    output.append(list: paused.sorted()) { $1.encode(to: &$0) }
    output.append(number: nextCommit)
    output.append(number: nextPartitionIndex)
    output.append(optional: pollDeadline) { $0.append(number: $1) }
  }

  convenience init(_ reader: inout RecordReader) throws(RecordError) {
    let group = try reader.text()
    let memberID = try reader.text()
    let topics = try reader.list { (reader) throws(RecordError) in try reader.text() }
    let configuration = try Configuration(&reader)
    let positions = try reader.list { (reader) throws(RecordError) -> (TopicPartition, Int64) in
      (try TopicPartition(&reader), try reader.number())
    }
    let paused = try reader.list { (reader) throws(RecordError) in try TopicPartition(&reader) }
    self.init(
      group: group, memberID: memberID, topics: topics, configuration: configuration,
      nextCommit: try reader.number())
    nextPartitionIndex = try reader.number()
    pollDeadline = try reader.optional { (reader) throws(RecordError) in try reader.number() }
    for (partition, position) in positions { self.positions[partition] = position }
    self.paused = Set(paused)
  }
}

extension Configuration {
  func encode(to output: inout [UInt8]) {
    output.append(list: sorted) { output, item in
      output.append(text: item.name)
      output.append(text: item.value)
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    let items = try reader.list { (reader) throws(RecordError) -> (String, String) in
      (try reader.text(), try reader.text())
    }
    for (name, value) in items { set(name, value) }
  }
}
