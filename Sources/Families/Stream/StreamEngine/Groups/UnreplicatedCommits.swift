import EngineAPI

/// The offset commits above the high watermark of `__consumer_offsets`. A failover can still lose
/// them, so clients are given the offsets that they replaced.
///
/// **Source:** Kafka's `GroupMetadata.pendingOffsetCommits`.
struct UnreplicatedCommits {
  fileprivate struct Commit {
    var batchOffset: Int64
    var group: ConsumerGroup
    var partition: TopicPartition
    var replaced: CommittedOffset?
  }

  /// In log order.
  fileprivate var commits: [Commit] = []
  private var batchOffset: Int64?

  /// Records the commits until ``endBatch()``, and forgets those that have been replicated.
  mutating func beginBatch(at offset: Int64, highWatermark: Int64) {
    commits.removeFirst(commits.prefix { $0.batchOffset < highWatermark }.count)
    batchOffset = offset
  }

  mutating func endBatch() { batchOffset = nil }

  mutating func willChange(_ partition: TopicPartition, of group: ConsumerGroup) {
    guard let batchOffset else { return }
    commits.append(
      Commit(
        batchOffset: batchOffset, group: group, partition: partition,
        replaced: group.offsets[partition]))
  }
}

extension Broker {
  /// A group's offsets as its coordinator reports them.
  func replicatedOffsets(of name: String) -> [TopicPartition: CommittedOffset] {
    guard let group = groups[name] else { return [:] }
    var offsets = group.offsets
    guard let log = offsetsLog, log.isLeader else { return offsets }
    for commit in groups.unreplicated.commits.reversed()
    where commit.group === group && commit.batchOffset >= log.highWatermark {
      offsets[commit.partition] = commit.replaced
    }
    return offsets
  }
}
