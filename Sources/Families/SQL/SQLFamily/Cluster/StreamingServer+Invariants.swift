import SQLEngine
import Topologies

/// The checks across nodes for the invariants of ``StreamingServer`` and ``LeaseStore``.
extension StreamingServer {
  /// Records a newly confirmed LSN, for assertions.
  /// - Returns: whether enough standbys have flushed it.
  func recordConfirmation(of lsn: UInt64) -> Bool {
    let holders = senders.filter { node, sender in
      // A standby that has disconnected may have been rewound since its last report.
      guard let standby = model.servers[node], standby.receiver.connection == sender.connection
      else { return sender.flushLSN >= lsn }
      return standby.database.flushLSN >= lsn
    }
    let (position, nodes) = (history.position(endingAt: lsn), cluster.present.map(\.id))
    if let store = model.store, store.timeline == position.timeline,
      store.standbyNames == standbyNames, holders.keys.allSatisfy(nodes.contains)
    {
      store.auditedCommit = (position, nodes)
    }
    return holders.count >= synchronous.count
  }

  /// Holds for the winner of an automatic failover. `pg_promote()` may lose commits.
  var hasConfirmedCommits: Bool {
    guard let commit = model.store?.auditedCommit, commit.nodes == cluster.present.map(\.id)
    else { return true }
    return position >= commit.position
  }
}
