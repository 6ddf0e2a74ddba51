import EngineAPI

/// The WAL encoding of a change: a kind byte, then its fields. Numbers are varints, and lists are
/// prefixed with their count.
extension Change {
  private enum Kind: UInt8 {
    case topicCreated = 1
    case topicDeleted, topicConfigured, partitionsAdded, brokerConfigured, appended, rolled,
      replaced, producerSet, producerIDs, defined, restored
  }

  func encode(to output: inout [UInt8]) {
    func begin(_ kind: Kind) { output.append(kind.rawValue) }
    switch self {
    case .topicCreated(let record):
      begin(.topicCreated)
      record.encode(to: &output)
    case .topicDeleted(let number):
      begin(.topicDeleted)
      output.append(number: number)
    case .topicConfigured(let number, let changes):
      begin(.topicConfigured)
      output.append(number: number)
      Self.encode(changes, to: &output)
    case .partitionsAdded(let number, let count):
      begin(.partitionsAdded)
      output.append(number: number)
      output.append(number: count)
    case .brokerConfigured(let changes):
      begin(.brokerConfigured)
      Self.encode(changes, to: &output)
    case .appended(let partitionID, let batch):
      begin(.appended)
      partitionID.encode(to: &output)
      output.append(sized: batch)
    case .rolled(let partitionID, let closed):
      begin(.rolled)
      partitionID.encode(to: &output)
      closed.encode(to: &output)
    case .replaced(let partitionID, let list):
      begin(.replaced)
      partitionID.encode(to: &output)
      list.encode(to: &output)
    case .producerSet(let partitionID, let producerID, let entry):
      begin(.producerSet)
      partitionID.encode(to: &output)
      var table = ProducerTable()
      table.set(producerID, entry)
      table.encode(to: &output)
    case .producerIDs(let next):
      begin(.producerIDs)
      output.append(number: next)
    case .defined(let name, let statement):
      begin(.defined)
      output.append(text: name)
      output.append(optional: statement) { $0.append(text: $1) }
    case .restored(let partitionID, let state):
      begin(.restored)
      partitionID.encode(to: &output)
      state.encode(to: &output)
    }
  }

  private static func encode(_ changes: [ConfigurationChange], to output: inout [UInt8]) {
    output.append(list: changes) { output, change in
      output.append(text: change.name)
      output.append(optional: change.value) { $0.append(text: $1) }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    guard let kind = Kind(rawValue: try reader.byte()) else {
      throw reader.makeError("a change of an unknown kind")
    }
    switch kind {
    case .topicCreated: self = .topicCreated(try TopicRecord(&reader))
    case .topicDeleted: self = .topicDeleted(number: try reader.number())
    case .topicConfigured:
      self = .topicConfigured(number: try reader.number(), try Self.configuration(&reader))
    case .partitionsAdded:
      self = .partitionsAdded(number: try reader.number(), count: try reader.number())
    case .brokerConfigured: self = .brokerConfigured(try Self.configuration(&reader))
    case .appended: self = .appended(try PartitionID(&reader), try reader.array())
    case .rolled: self = .rolled(try PartitionID(&reader), closed: try SegmentSummary(&reader))
    case .replaced: self = .replaced(try PartitionID(&reader), try SegmentList(&reader))
    case .producerSet:
      let partitionID = try PartitionID(&reader)
      guard let item = try ProducerTable(&reader).entries.first else {
        throw reader.makeError("a producer is missing")
      }
      self = .producerSet(partitionID, producerID: item.key, item.value)
    case .producerIDs: self = .producerIDs(next: try reader.number())
    case .defined:
      self = .defined(
        name: try reader.text(),
        statement: try reader.optional { (reader) throws(RecordError) in try reader.text() })
    case .restored: self = .restored(try PartitionID(&reader), try PartitionState(&reader))
    }
  }

  fileprivate static func configuration(_ reader: inout RecordReader) throws(RecordError)
    -> [ConfigurationChange]
  {
    try reader.list { (reader) throws(RecordError) in
      ConfigurationChange(
        name: try reader.text(),
        value: try reader.optional { (reader) throws(RecordError) in try reader.text() })
    }
  }

  /// Decodes all changes in a WAL record.
  static func all(in payload: [UInt8]) throws(RecordError) -> [Change] {
    let result = payload.withUnsafeBytes { bytes -> Result<[Change], RecordError> in
      var reader = RecordReader(bytes)
      var changes: [Change] = []
      do throws(RecordError) {
        while !reader.isAtEnd { changes.append(try Change(&reader)) }
      } catch { return .failure(error) }
      return .success(changes)
    }
    return try result.get()
  }
}

extension PartitionID {
  func encode(to output: inout [UInt8]) {
    output.append(number: topicNumber)
    output.append(number: partition)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    topicNumber = try reader.number()
    partition = try reader.number()
  }
}

extension Change.TopicRecord {
  func encode(to output: inout [UInt8]) {
    output.append(number: number)
    output.append(text: name)
    output.append(number: partitionCount)
    output.append(list: configuration) { output, change in
      output.append(text: change.name)
      output.append(optional: change.value) { $0.append(text: $1) }
    }
    output.append(number: createdMilliseconds)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    number = try reader.number()
    name = try reader.text()
    partitionCount = try reader.number()
    configuration = try Change.configuration(&reader)
    createdMilliseconds = try reader.number()
    guard (0...StreamTopic.partitionCountMax).contains(partitionCount) else {
      throw reader.makeError("a topic has too many partitions")
    }
  }
}

extension Change.SegmentList {
  func encode(to output: inout [UInt8]) {
    output.append(list: closed) { $1.encode(to: &$0) }
    output.append(number: startOffset)
    output.append(number: cleanedOffset)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    closed = try reader.list { (reader) throws(RecordError) in try SegmentSummary(&reader) }
    startOffset = try reader.number()
    cleanedOffset = try reader.number()
  }
}

extension Change.PartitionState {
  func encode(to output: inout [UInt8]) {
    list.encode(to: &output)
    active.encode(to: &output)
    producers.encode(to: &output)
    output.append(list: abortedTransactions) { output, transaction in
      output.append(number: transaction.producerID)
      output.append(number: transaction.firstOffset)
      output.append(number: transaction.lastOffset)
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    list = try Change.SegmentList(&reader)
    active = try SegmentSummary(&reader)
    producers = try ProducerTable(&reader)
    abortedTransactions = try reader.list { (reader) throws(RecordError) in
      AbortedTransaction(
        producerID: try reader.number(), firstOffset: try reader.number(),
        lastOffset: try reader.number())
    }
  }
}
