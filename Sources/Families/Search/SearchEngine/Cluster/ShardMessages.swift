import EngineAPI
import UnicodeText

/// A coordinator's request to a shard, other than a document write.
package struct ShardRequest: Hashable {
  package enum Kind: Hashable {
    case query, stats, refresh, merge, flush
    case get(ExactText, isRealtime: Bool)
  }

  package let shard: ShardID
  let kind: Kind

  init(_ shard: ShardID, _ kind: Kind) { (self.shard, self.kind) = (shard, kind) }

  /// Whether the request goes to every copy of the shard instead of one.
  package var isBroadcast: Bool { kind == .stats || kind == .flush || isMaintenance }
  var isMaintenance: Bool { kind == .refresh || kind == .merge }

  /// Elasticsearch's name for the message, without its prefix.
  package var action: String {
    switch kind {
    case .query: "search[phase/query]"
    case .get: "get[s]"
    case .stats: "stats[n]"
    case .refresh: "refresh[s]"
    case .flush: "flush[s]"
    case .merge: "forcemerge[n]"
    }
  }
}

/// A shard copy's response to a ``ShardRequest``. Segments are immutable, so they are shared.
package struct ShardReply {
  /// The responding node; nil in single-node mode.
  package var node: Int?
  package var isPrimary = true
  let identity: ShardIdentity?
  let readers: [SegmentReader]
  let documentCount: Int
  let refreshCount: Int
  let mergeCount: Int
  let operations: OperationCounts
  /// The changes that are not yet searchable, and when their refresh is due.
  let pending: (waitingCount: Int, deletionCount: Int, dueMilliseconds: Int64?)
  var document: StoredDocument?

  init(_ index: SearchIndex) {
    (identity, readers, documentCount) = (index.shard, index.readers, index.documents.count)
    (refreshCount, mergeCount, operations) = (
      index.refreshCount, index.mergeCount, index.operations
    )
    pending = (index.unsearchableCount, index.pendingDeletionCount, index.refreshDueMilliseconds)
  }

  var shard: Int { identity?.number ?? 0 }
  /// The searchable documents and their nested documents, which Elasticsearch's statistics count.
  var liveCount: Int { readers.reduce(0) { $0 + $1.live.count } }
  var nodeNumber: Int { node ?? ClusterNames.singleNode }
  var sizeBytes: Int { readers.reduce(0) { $0 + $1.segment.sizeBytes } }
}

/// A single document write, sent from the coordinator to the primary.
struct ShardWrite {
  enum Operation {
    case index([UInt8])
    case update(UpdateRequest)
    case delete
  }

  let operation: Operation
  let id: String
  var options: WriteOptions
  /// The write's position within its request.
  var slot = 0

  init(_ operation: Operation, _ id: String, _ options: WriteOptions) {
    (self.operation, self.id, self.options) = (operation, id, options)
    self.options.requiresAlias = false
  }
}

/// The writes of one request to one shard, and their results so far.
package struct ShardBatch {
  typealias Item = Result<WriteResult, SearchError>

  package let shard: ShardID
  var writes: [ShardWrite] = []
  var results: [Item] = []
  /// The cluster's record of the client's request, if an experiment follows it.
  package var receipt: AnyObject?

  package var count: Int { writes.count }
  package var doneCount: Int { results.count }

  /// Marks the next write as failed.
  package mutating func failNext(_ failure: ClusterFailure) {
    results.append(.failure(failure.error))
  }

  /// Fails all writes that have no result yet.
  package mutating func fail(_ failure: ClusterFailure) {
    while results.count < writes.count { failNext(failure) }
  }

  package mutating func setCopies(successful: Int, failed: Int) {
    for position in results.indices {
      guard case .success(var item) = results[position] else { continue }
      item.outcome.copies = (successful, failed)
      results[position] = .success(item)
    }
  }
}

/// The end of a copy's history. Copies with equal positions have the same operations.
package struct ShardPosition: Equatable {
  package let nextSequenceNumber: Int64
  /// The primary term of the last operation.
  let term: Int
}

/// The operations that a replica lacks, or all documents of the shard.
package struct ShardTransfer {
  /// The position that the replica must be at; nil if the transfer replaces all of its documents.
  let base: ShardPosition?
  let changes: [SearchChange]
  let identity: ShardIdentity?
  let nextSequenceNumber: Int64

  package var isWholeShard: Bool { base == nil }
}
