import EngineAPI

/// A session's producer state: its ID, its sequence number in each partition, and its buffered
/// records.
struct Producer: Equatable {
  /// Records buffered for one partition until `linger.ms` expires.
  struct PendingBatch: Equatable {
    var partition: TopicPartition
    var messages: [Message]
    /// Nil after a failed send, which no timer repeats.
    var deadline: Int64?

    var sizeBytes: Int { messages.reduce(0) { $0 + $1.sizeBytes } }
  }

  /// The sticky partition for records without a key, and the bytes sent to it so far.
  struct Sticky: Equatable {
    var partition: Int
    var sizeBytes: Int
  }

  /// The producer ID and epoch; nil before the first record, and if the producer is not idempotent.
  var identity: ProducerIdentity?
  /// The next sequence number in each partition.
  var sequences: [PartitionID: Int32] = [:]
  /// The transactional ID, set by `transaction init`.
  var transactionalID: String?
  var isInTransaction = false
  var sticky: [String: Sticky] = [:]
  var pendingBatches: [PendingBatch] = []

  var deadline: Int64? { pendingBatches.compactMap(\.deadline).min() }

  /// Adopts the identity that a coordinator assigned, and resets the sequence numbers. The
  /// coordinator has aborted any open transaction, so its buffered records are discarded.
  mutating func begin(as identity: ProducerIdentity, transactionalID: String?) {
    self.identity = identity
    self.transactionalID = transactionalID
    sequences.removeAll()
    if isInTransaction { pendingBatches = [] }
    isInTransaction = false
  }
}

extension Producer {
  func encode(to output: inout [UInt8]) {
    output.append(optional: identity) { output, identity in
      output.append(number: identity.id)
      output.append(number: identity.epoch)
    }
    let partitionSequences = sequences.sorted {
      ($0.key.topicNumber, $0.key.partition) < ($1.key.topicNumber, $1.key.partition)
    }
    output.append(list: partitionSequences) { output, item in
      item.key.encode(to: &output)
      output.append(number: item.value)
    }
    output.append(optional: transactionalID) { $0.append(text: $1) }
    output.append(flag: isInTransaction)
    output.append(list: sticky.sorted { $0.key < $1.key }) { output, item in
      output.append(text: item.key)
      output.append(number: item.value.partition)
      output.append(number: item.value.sizeBytes)
    }
    output.append(list: pendingBatches) { output, batch in
      batch.partition.encode(to: &output)
      output.append(list: batch.messages) { $1.encode(to: &$0) }
      output.append(number: batch.deadline ?? .max)
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    identity = try reader.optional { (reader) throws(RecordError) in
      ProducerIdentity(id: try reader.number(), epoch: try reader.number())
    }
    let partitionSequences = try reader.list {
      (reader) throws(RecordError) -> (PartitionID, Int32) in
      (try PartitionID(&reader), try reader.number())
    }
    for (partitionID, sequence) in partitionSequences { sequences[partitionID] = sequence }
    transactionalID = try reader.optional { (reader) throws(RecordError) in try reader.text() }
    isInTransaction = try reader.flag()
    let topics = try reader.list { (reader) throws(RecordError) -> (String, Sticky) in
      let name = try reader.text()
      return (name, Sticky(partition: try reader.number(), sizeBytes: try reader.number()))
    }
    for (name, stickyPartition) in topics { sticky[name] = stickyPartition }
    pendingBatches = try reader.list { (reader) throws(RecordError) in
      PendingBatch(
        partition: try TopicPartition(&reader),
        messages: try reader.list { (reader) throws(RecordError) in try Message(&reader) },
        deadline: try Self.deadline(&reader))
    }
  }

  private static func deadline(_ reader: inout RecordReader) throws(RecordError) -> Int64? {
    let time: Int64 = try reader.number()
    return time == .max ? nil : time
  }
}

extension TopicPartition {
  func encode(to output: inout [UInt8]) {
    output.append(text: topic)
    output.append(number: partition)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    self.init(try reader.text(), try reader.number())
  }
}

extension Message {
  func encode(to output: inout [UInt8]) {
    output.append(number: timestamp)
    output.append(optional: key) { $0.append(sized: $1) }
    output.append(optional: value) { $0.append(sized: $1) }
    output.append(list: headers) { output, header in
      output.append(text: header.name)
      output.append(optional: header.value) { $0.append(sized: $1) }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    let bytes = { (reader: inout RecordReader) throws(RecordError) in try reader.array() }
    self.init(
      timestamp: try reader.number(), key: try reader.optional(bytes),
      value: try reader.optional(bytes),
      headers: try reader.list { (reader) throws(RecordError) in
        Header(name: try reader.text(), value: try reader.optional(bytes))
      })
  }
}
