import SearchEngine
import Simulation

/// A shard copy that is assigned to this node.
final class ShardCopy {
  let store: ShardStore
  /// The ID of its assignment in the routing table.
  let assignment: Int
  /// The replication group; set while this copy is the primary.
  var group: ReplicationGroup?
  /// The latest message received from the primary, so that an older one cannot undo it.
  var lastMessage = (term: 0, serial: 0)
  /// The seconds since an asynchronous translog was last synced.
  var unsyncedSeconds = 0

  init(_ store: ShardStore, assignment: Int) { (self.store, self.assignment) = (store, assignment) }
}

/// A primary's view of the other copies during one primary term.
final class ReplicationGroup {
  final class Replica {
    let assignment: Int
    /// The position that the replica last reported.
    var position: ShardPosition?
    /// The replica has all of the primary's operations below this sequence number.
    var matched: Int64?
    /// Set once recovery has copied the data. From then on writes wait for the replica, which is
    /// reported as started when it reaches this sequence number.
    var startsAt: Int64?
    var isBusy = false
    /// The replica rejected a message. The retry waits for a new cluster state or for one second.
    var isBackingOff = false
    var hasFailed = false

    init(assignment: Int) { self.assignment = assignment }
  }

  /// A batch that the primary has run, and not yet acknowledged.
  struct Write {
    var batch: ShardBatch
    /// The sequence number after its last operation.
    let end: Int64
    /// The nodes of the replicas that it was sent to.
    let targets: [Int]
    let startedAt: Tick
    /// Called with nil if the coordinator must retry.
    let respond: (ShardBatch?) -> Void
  }

  let term: Int
  /// The replicas, keyed by node.
  var replicas: [Int: Replica] = [:]
  var writes: [Write] = []
  /// The nodes for which a report to the master is in flight.
  var reported: Set<Int> = []

  init(term: Int) { self.term = term }
}
