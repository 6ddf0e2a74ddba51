/// One change to the broker's state. A statement's changes form a single WAL record, so they are
/// durable together or not at all.
enum Change: Equatable, Sendable {
  case topicCreated(TopicRecord)
  case topicDeleted(number: Int)
  case topicConfigured(number: Int, [ConfigurationChange])
  case partitionsAdded(number: Int, count: Int)
  case brokerConfigured([ConfigurationChange])
  /// A record batch was appended. It already has its offsets.
  case appended(PartitionID, [UInt8])
  /// The active segment was closed with the given summary, and a new one was started.
  case rolled(PartitionID, closed: SegmentSummary)
  /// Closed segments were deleted or rewritten.
  case replaced(PartitionID, SegmentList)
  case producerSet(PartitionID, producerID: Int64, ProducerTable.Entry)
  /// Reserves the producer IDs below `next`.
  case producerIDs(next: Int64)
  /// Stores the defining statement of a stream, table or query; nil drops it.
  case defined(name: String, statement: String?)
  /// A partition's complete state, as written in a checkpoint.
  case restored(PartitionID, PartitionState)

  struct TopicRecord: Equatable, Sendable {
    var number: Int
    var name: String
    var partitionCount: Int
    var configuration: [ConfigurationChange]
    var createdMilliseconds: Int64
  }

  /// A partition's closed segments and its log start offset.
  struct SegmentList: Equatable, Sendable {
    var closed: [SegmentSummary]
    var startOffset: Int64
    var cleanedOffset: Int64
  }

  struct PartitionState: Equatable, Sendable {
    var list: SegmentList
    /// The active segment, which is fully synced.
    var active: SegmentSummary
    var producers: ProducerTable
    var abortedTransactions: [AbortedTransaction]
  }
}

/// A statement's changes, collected before any of them takes effect.
///
/// It holds at most one batch per partition, because offsets are assigned from the current log end.
struct ChangeSet {
  private(set) var changes: [Change] = []
  /// The topics that this set creates, so that it can also write to them.
  private(set) var newTopics: [Int: StreamTopic] = [:]

  /// The replica assignment for the set's new partitions in a cluster.
  var placement = ReplicaPlacement()

  var isEmpty: Bool { changes.isEmpty }

  /// Whether the set only appends records, and changes no metadata that later records depend on.
  var hasOnlyRecords: Bool {
    changes.allSatisfy { if case .appended = $0 { true } else { false } }
  }

  mutating func add(_ change: Change) { changes.append(change) }

  mutating func add(_ topic: StreamTopic, _ record: Change.TopicRecord) {
    newTopics[topic.number] = topic
    changes.append(.topicCreated(record))
  }
}
