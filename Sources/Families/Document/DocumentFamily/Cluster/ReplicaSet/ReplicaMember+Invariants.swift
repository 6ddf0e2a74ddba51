import DocumentEngine

/// A replica set's history across nodes and restarts. Only assertions read and write it.
struct ReplicaSetAudit {
  fileprivate var electedTerms: Set<Int> = []
  fileprivate var commitPoint = OpTime.zero
}

extension ReplicaMember {
  private var audit: ReplicaSetAudit {
    get { model.audits[configuration.shard] ?? ReplicaSetAudit() }
    set { model.audits[configuration.shard] = newValue }
  }

  func assertElectionIsSafe() {
    assert(file.votedTerm == term, "a primary has voted for itself")
    assert(audit.electedTerms.insert(term).inserted, "a term has at most one primary")
    // Delayed votes can elect a member after a later term has committed entries.
    assert(
      term < audit.commitPoint.term || store.last >= audit.commitPoint,
      "a new primary has every committed entry")
  }

  func assertCanCommit(_ point: OpTime) {
    assert(point <= store.last, "the commit point is within the oplog")
    guard isPrimary, !isStopped else { return }
    assert(point.term == term, "a primary commits only an entry of its own term")
    assert(recordCommit(point), "a committed entry is durable on a majority of the voters")
  }

  /// - Returns: whether a majority has the entry. Stopped members are assumed to have it.
  private func recordCommit(_ point: OpTime) -> Bool {
    audit.commitPoint = max(audit.commitPoint, point)
    return configuration.majorityValue { model.members[$0]?.durable ?? point } >= point
  }
}
