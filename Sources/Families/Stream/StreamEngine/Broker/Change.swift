/// Something that a statement does to the broker. The changes of one statement are one record of
/// the broker's log, so all of them are on the disk or none is.
enum Change: Equatable, Sendable {
  case topicCreated(TopicRecord)
  case topicDeleted(number: Int)
  case topicConfigured(number: Int, [ConfigurationChange])
  case partitionsAdded(number: Int, count: Int)
  case brokerConfigured([ConfigurationChange])
  /// A record batch, with its offsets.
  case appended(LogPlace, [UInt8])
  /// The active segment was closed as it was, and another begun.
  case rolled(LogPlace, closed: SegmentSummary)
  /// Segments in front of the active one went, or have been written anew.
  case replaced(LogPlace, SegmentList)
  case producerSet(LogPlace, producerID: Int64, ProducerTable.Entry)
  /// The next free producer id.
  case producerIDs(next: Int64)
  /// A stream, table or query by name, as the statement that made it; nil once it is dropped.
  case defined(name: String, statement: String?)
  /// All that a checkpoint knows of a partition.
  case restored(LogPlace, PartitionState)

  struct TopicRecord: Equatable, Sendable {
    var number: Int
    var name: String
    var partitionCount: Int
    var configuration: [ConfigurationChange]
    var createdMilliseconds: Int64
  }

  /// The closed segments of a partition, and where it begins.
  struct SegmentList: Equatable, Sendable {
    var closed: [SegmentSummary]
    var startOffset: Int64
    var cleanedOffset: Int64
  }

  struct PartitionState: Equatable, Sendable {
    var list: SegmentList
    /// The active segment, all of it durable.
    var active: SegmentSummary
    var producers: ProducerTable
    var abortedTransactions: [AbortedTransaction]
  }
}

/// What a statement changes, put together before any of it takes effect.
///
/// It holds one batch for a partition at most: offsets are given out by what the log holds now.
struct ChangeSet {
  private(set) var changes: [Change] = []
  /// Topics that the set makes, so that it can write to them, too.
  private(set) var newTopics: [Int: StreamTopic] = [:]

  /// In a cluster, where the replicas of the set's new partitions go.
  var placement = ReplicaPlacement()

  var isEmpty: Bool { changes.isEmpty }

  /// It holds records, and nothing that later records stand on.
  var isOnlyRecords: Bool {
    changes.allSatisfy { if case .appended = $0 { true } else { false } }
  }

  mutating func add(_ change: Change) { changes.append(change) }

  mutating func add(_ topic: StreamTopic, _ record: Change.TopicRecord) {
    newTopics[topic.number] = topic
    changes.append(.topicCreated(record))
  }
}
