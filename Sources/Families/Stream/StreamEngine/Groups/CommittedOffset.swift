import EngineAPI

/// A group's committed offset for one partition.
struct CommittedOffset: Equatable, Sendable {
  /// The offset of the next record to read.
  var offset: Int64
  var metadata = ""
  var commitMilliseconds: Int64
  /// The leader epoch of the last record read, which lets a consumer detect truncation.
  var leaderEpoch: Int32 = -1
}

/// A record of `__consumer_offsets`: an offset commit or a group's metadata.
///
/// | record | key | value |
/// | --- | --- | --- |
/// | offset | version 1 (2), group, topic, partition (4) | version 3 (2), offset (8), leader epoch (4), metadata, time (8) |
/// | group | version 2 (2), group | version 3 (2), protocol type, generation (4), protocol, leader, time (8), members |
///
/// A record without a value is a tombstone, which deletes the offset or the group.
///
/// **Source:** Kafka's OffsetCommitKey, OffsetCommitValue, GroupMetadataKey and GroupMetadataValue.
enum OffsetRecord: Equatable, Sendable {
  case offset(group: String, TopicPartition, CommittedOffset?)
  /// - Parameter generation: nil for a deleted group.
  /// - Parameter emptyMilliseconds: of a decoded record without members, its time.
  case group(String, generation: Int32?, assignor: String, emptyMilliseconds: Int64? = nil)

  /// - Parameter members: the group's encoded member list, including its count.
  func message(now: Int64, members: [UInt8] = [0, 0, 0, 0]) -> Message {
    var key: [UInt8] = []
    var value: [UInt8]?
    switch self {
    case .offset(let group, let partition, let committed):
      key.append(bigEndian: Int16(1))
      key.append(wire: group)
      key.append(wire: partition.topic)
      key.append(bigEndian: Int32(clamping: partition.partition))
      if let committed {
        var bytes: [UInt8] = [0, 3]
        bytes.append(bigEndian: committed.offset)
        bytes.append(bigEndian: committed.leaderEpoch)
        bytes.append(wire: committed.metadata)
        bytes.append(bigEndian: committed.commitMilliseconds)
        value = bytes
      }
    case .group(let group, let generation, let assignor, _):
      key.append(bigEndian: Int16(2))
      key.append(wire: group)
      if let generation {
        var bytes: [UInt8] = [0, 3]
        bytes.append(wire: "consumer")
        bytes.append(bigEndian: generation)
        bytes.append(wire: assignor.isEmpty ? nil : assignor)
        bytes.append(wire: nil)
        bytes.append(bigEndian: now)
        value = bytes + members
      }
    }
    return Message(timestamp: now, key: key, value: value)
  }

  /// Decodes a record; nil if it is of another kind.
  init?(_ record: RecordCursor.View) {
    guard let key = record.key else { return nil }
    var reader = WireReader(key)
    guard let version = reader.number(Int16.self), let group = reader.text() else { return nil }
    if version == 2 {
      self = .group(group, generation: nil, assignor: "")
      guard let value = record.value else { return }
      var reader = WireReader(value)
      guard reader.number(Int16.self) != nil, reader.text() != nil,
        let generation = reader.number(Int32.self), let assignor = reader.text()
      else { return nil }
      _ = reader.text()
      let (time, memberCount) = (reader.number(Int64.self), reader.number(Int32.self))
      self = .group(
        group, generation: generation, assignor: assignor,
        emptyMilliseconds: memberCount == 0 ? time : nil)
      return
    }
    guard version == 1, let topic = reader.text(), let partition = reader.number(Int32.self) else {
      return nil
    }
    let topicPartition = TopicPartition(topic, Int(partition))
    self = .offset(group: group, topicPartition, nil)
    guard let value = record.value else { return }
    var rest = WireReader(value)
    guard rest.number(Int16.self) != nil, let offset = rest.number(Int64.self),
      let epoch = rest.number(Int32.self), let metadata = rest.text(),
      let time = rest.number(Int64.self)
    else { return nil }
    self = .offset(
      group: group, topicPartition,
      CommittedOffset(
        offset: offset, metadata: metadata, commitMilliseconds: time, leaderEpoch: epoch))
  }
}
