import EngineAPI
import Storage

/// A follower's request to one leader, for all partitions that it follows there.
package struct ReplicaFetch {
  struct Position {
    var partitionID: PartitionID
    var leaderEpoch: Int32
    var offset: Int64
    /// The leader epoch of the follower's last batch.
    var lastEpoch: Int32
    var startOffset: Int64
    var highWatermark: Int64
  }

  var follower: Int
  var positions: [Position]
}

/// A leader's response to a ``ReplicaFetch``. It omits the partitions that have no updates.
package struct ReplicaFetchResponse {
  enum Content {
    case batches([[UInt8]])
    /// The follower's log diverges. In the leader's log, `epoch` ends at `endOffset`.
    case diverging(epoch: Int32, endOffset: Int64)
    /// The leader has already deleted the requested offset.
    case outOfRange
  }

  struct Part {
    var position: ReplicaFetch.Position
    var content: Content
    var startOffset: Int64
    var highWatermark: Int64
  }

  var parts: [Part]

  /// Whether the response contains only offsets.
  package var hasNoRecords: Bool {
    parts.allSatisfy {
      if case .batches(let batches) = $0.content { batches.isEmpty } else { true }
    }
  }
}

/// Replication: followers fetch from leaders, and truncate where their leader epochs diverge.
///
/// **Source:** KIP-101 and KIP-279; Kafka's `Partition.readRecords` and `AbstractFetcherThread`.
extension ClusterBroker {
  /// `replica.fetch.max.bytes`
  private static let fetchSizeBytesMax = 1 << 20

  /// Builds the next request to a leader; nil if this broker follows none of its partitions.
  package func fetch(from leader: Int) throws(EngineError) -> ReplicaFetch? {
    guard let logs = followed[leader] else { return nil }
    var positions: [ReplicaFetch.Position] = []
    for log in logs {
      positions.append(
        ReplicaFetch.Position(
          partitionID: log.id, leaderEpoch: log.replica?.state.leaderEpoch ?? -1,
          offset: log.endOffset, lastEpoch: try log.lastLeaderEpoch(),
          startOffset: log.startOffset, highWatermark: log.highWatermark))
    }
    return ReplicaFetch(follower: node, positions: positions)
  }

  /// Serves a follower's fetch. Skips partitions whose leader epoch differs between the two
  /// brokers.
  /// - Parameter arrival: when the request arrived, in milliseconds.
  /// - Returns: nil if the request should be delayed until there is an update.
  package func respond(to fetch: ReplicaFetch, arrival: Int) throws(EngineError)
    -> ReplicaFetchResponse?
  {
    var parts: [ReplicaFetchResponse.Part] = []
    for position in fetch.positions {
      guard let log = broker.partition(at: position.partitionID), let replica = log.replica,
        replica.isLeader, replica.state.leaderEpoch == position.leaderEpoch,
        replica.followers[fetch.follower] != nil
      else { continue }
      var content = try mismatch(of: position, in: log)
      if content == nil {
        recordProgress(of: fetch.follower, to: position.offset, in: log, at: arrival)
        guard
          position.offset < log.endOffset || position.highWatermark < log.highWatermark
            || position.startOffset < log.startOffset
        else { continue }
        content = .batches(try batches(of: log, from: position.offset))
      }
      guard let content else { continue }
      parts.append(
        .init(
          position: position, content: content, startOffset: log.startOffset,
          highWatermark: log.highWatermark))
    }
    return parts.isEmpty ? nil : ReplicaFetchResponse(parts: parts)
  }

  private func mismatch(of position: ReplicaFetch.Position, in log: PartitionLog)
    throws(EngineError) -> ReplicaFetchResponse.Content?
  {
    if position.offset < log.startOffset { return .outOfRange }
    // Retention and compaction remove batches, and with them the record of their epochs. A follower
    // below the high watermark then keeps only the records that it knows are committed.
    if position.offset <= log.cleanedOffset {
      if position.offset <= position.highWatermark { return nil }
      if position.offset < log.highWatermark {
        return .diverging(epoch: position.lastEpoch, endOffset: position.highWatermark)
      }
    }
    let lastEpoch = try log.lastLeaderEpoch()
    if position.lastEpoch == lastEpoch || position.lastEpoch < 0 {
      guard position.offset > log.endOffset else { return nil }
      return .diverging(epoch: position.lastEpoch, endOffset: log.endOffset)
    }
    let end = try log.end(ofEpoch: position.lastEpoch)
    guard end.epoch < position.lastEpoch || end.offset < position.offset else { return nil }
    return .diverging(epoch: end.epoch, endOffset: end.offset)
  }

  private func batches(of log: PartitionLog, from offset: Int64) throws(EngineError) -> [[UInt8]] {
    guard offset < log.endOffset else { return [] }
    var (batches, sizeBytes) = ([[UInt8]](), 0)
    try log.visitBatches(from: offset) { batch, _ in
      batches.append(Array(batch))
      sizeBytes += batch.count
      return sizeBytes < Self.fetchSizeBytesMax
    }
    return batches
  }

  /// Applies a leader's response, except where the log or the leader has changed since the request.
  /// - Returns: whether a log has changed, and a description of each truncation.
  package func accept(_ response: ReplicaFetchResponse) throws(EngineError) -> (
    hasProgress: Bool, notes: [String]
  ) {
    var (hasProgress, notes) = (false, [String]())
    for part in response.parts {
      let position = part.position
      guard let log = broker.partition(at: position.partitionID), let replica = log.replica,
        replica.state.leaderEpoch == position.leaderEpoch, log.endOffset == position.offset,
        try log.lastLeaderEpoch() == position.lastEpoch
      else { continue }
      switch part.content {
      case .batches(let batches):
        for batch in batches { try append(batch, to: log) }
        let start = min(part.startOffset, log.endOffset)
        raiseHighWatermark(of: log, to: max(start, min(part.highWatermark, log.endOffset)))
        if start > log.startOffset { try broker.deleteRecords(before: start, in: log) }
      case .diverging(let epoch, let endOffset):
        let ownEnd = epoch < position.lastEpoch ? try log.end(ofEpoch: epoch).offset : endOffset
        try broker.truncate(log, to: min(endOffset, ownEnd))
        notes.append(
          "truncates \(log.name) from offset \(position.offset) to \(log.endOffset), because the "
            + "leader of epoch \(position.leaderEpoch) does not have those records")
      case .outOfRange: try broker.reset(log, to: part.startOffset)
      }
      hasProgress = hasProgress || log.endOffset != position.offset
    }
    if broker.log.unsyncedRecordCount > 0 {
      do throws(StorageError) { try broker.log.sync() } catch { throw .storage(error) }
    }
    cleanUpLogs()
    return (hasProgress, notes)
  }

  private func append(_ batch: [UInt8], to log: PartitionLog) throws(EngineError) {
    guard let header = batch.withUnsafeBytes({ BatchHeader($0) }),
      header.baseOffset >= log.endOffset
    else { throw .corruptRecord("a replicated batch overlaps the end of \(log.name)") }
    guard batch.count < Broker.directBatchSizeBytes else {
      return try broker.appendReplicated(batch, to: log)
    }
    var set = ChangeSet()
    try broker.stageUnchanged(batch, header, for: log, in: &set)
    try broker.commit(set, isSynced: false)
  }
}

extension Broker {
  /// Writes a batch that already has its leader epoch to the partition's file, and syncs it.
  func appendReplicated(_ batch: [UInt8], to log: PartitionLog) throws(EngineError) {
    let result = batch.withUnsafeBytes { bytes -> Result<Void, EngineError> in
      do throws(EngineError) {
        return .success(try appendUnchanged(bytes, to: log, isSynced: true))
      } catch { return .failure(error) }
    }
    try result.get()
  }
}
