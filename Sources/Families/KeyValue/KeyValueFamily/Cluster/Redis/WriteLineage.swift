import EngineAPI
import KeyValueEngine
import Topologies

/// The writes that a dataset includes, as a count for each replication ID. Redis has no such
/// record. Loupe keeps it across restarts and full resynchronizations, only to count lost writes.
struct WriteLineage {
  /// It is the same on all servers of a shard.
  let rootID: String
  private var counts: [(id: String, count: Int)] = []

  init(rootID: String) { self.rootID = rootID }

  func count(from id: String) -> Int { counts.last { $0.id == id }?.count ?? 0 }

  mutating func addWrite(from id: String) {
    if counts.last?.id != id { counts.append((id, 0)) }
    counts[counts.count - 1].count += 1
  }

  func droppingLast(_ count: Int) -> WriteLineage {
    var (kept, remainder) = (self, count)
    while remainder > 0, let last = kept.counts.popLast() {
      if last.count > remainder { kept.counts.append((last.id, last.count - remainder)) }
      remainder -= last.count
    }
    return kept
  }
}

extension RedisServer {
  private var shardEpoch: Int {
    bus.map { $0.roles[$0.shardPrimary].configEpoch } ?? configuration.monitored.configEpoch
  }

  /// Orders the primaries of a shard. Of two in one epoch, the sentinels' choice is the newer.
  var leaderTerm: Int {
    bus != nil ? shardEpoch : 2 * shardEpoch + (sentinel?.primary == (primary ?? id) ? 1 : 0)
  }

  var syncedLineage: WriteLineage {
    history.lineage.droppingLast(node.engine.unsyncedWrites.recordCount)
  }

  /// Enters the primary's last write in the ledger.
  func noteWrite(for receipt: WriteReceipt) {
    let (origin, rootID) = (history.id, history.lineage.rootID)
    cluster.ledger.add(receipt, at: history.lineage.count(from: origin), in: origin) {
      WriteLedger.Log(
        contains: { [shardEpoch] audit, position in
          let primaries = (audit.model as? RedisDeployment)?.running.filter {
            $0.primary == nil && $0.history.lineage.rootID == rootID
          }
          guard let newest = primaries?.max(by: { $0.leaderTerm < $1.leaderTerm }),
            newest.shardEpoch >= shardEpoch
          else { return nil }
          return position <= newest.history.lineage.count(from: origin)
        },
        syncedEnd: { [weak self] in
          guard let self, primary == nil, deployment.servers[id] === self else { return nil }
          return syncedLineage.count(from: origin)
        })
    }
  }
}
