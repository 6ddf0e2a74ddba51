import SearchEngine

/// A shard's history across nodes and restarts. Only assertions read and write it.
struct ShardAudit {
  /// By term.
  fileprivate var primaries: [Int: Int] = [:]
  fileprivate var acknowledged: (term: Int, end: Int64) = (0, 0)
}

extension SearchNode {
  func assertCanBecomePrimary(_ copy: ShardCopy, of shard: ShardRouting) {
    assert(
      model.audits[shard.id, default: ShardAudit()].primaries.updateValue(id, forKey: shard.term)
        ?? id == id, "a shard has at most one primary in a term")
    // A node can learn of its promotion after a later primary has acknowledged writes.
    assert(
      model.audits[shard.id].map {
        shard.term < $0.acknowledged.term || copy.store.nextSequenceNumber >= $0.acknowledged.end
      } ?? true, "a new primary has every acknowledged write")
  }

  /// Records that the operations below `end` are acknowledged, for assertions.
  /// - Returns: whether the in-sync copies that are still open have them.
  func recordAcknowledgment(upTo end: Int64, in shard: ShardRouting) -> Bool {
    if end > model.audits[shard.id]?.acknowledged.end ?? 0 {
      model.audits[shard.id]?.acknowledged = (shard.term, end)
    }
    return shard.inSync.allSatisfy { node in
      guard let copy = model.nodes[node]?.copies[shard.id] else { return true }
      return copy.assignment != shard.copy(on: node)?.id || copy.store.nextSequenceNumber >= end
    }
  }

  /// Asserts the invariants of ``ShardRouting`` before the master publishes a state.
  func assertCanPublish(_ next: ClusterState) {
    assert(
      next.shards.allSatisfy {
        Set($0.copies.map(\.node)).count == $0.copies.count
          && $0.copies.count(where: \.isPrimary) <= 1
      }, "a shard has at most one primary, and at most one copy on a node")
    assert(
      next.shards.allSatisfy { shard in
        shard.copies.allSatisfy { !$0.isStarted || shard.inSync.contains($0.node) }
      }, "every started copy is in sync")
  }
}
