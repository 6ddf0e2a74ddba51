import SearchEngine
import Simulation

/// A shard copy that is assigned to this node.
final class ShardCopy {
  let store: ShardStore
  /// The ID of its assignment in the routing table.
  let assignment: Int
  /// Set while it is the primary.
  var group: ReplicationGroup?
  /// The primary's last message, so that an older one cannot undo it.
  var lastMessage = (term: 0, serial: 0)

  init(_ store: ShardStore, assignment: Int) { (self.store, self.assignment) = (store, assignment) }
}

/// What a primary knows of the other copies during one primary term.
final class ReplicationGroup {
  final class Replica {
    let assignment: Int
    /// The position that it reported last.
    var position: ShardPosition?
    /// It has the primary's operations before this sequence number.
    var matched: Int64?
    /// Set once its recovery has copied the data. From then on writes wait for it, and it is
    /// reported as started when it reaches this sequence number.
    var startsAt: Int64?
    var isBusy = false
    /// It rejected a message. The next attempt waits for a new cluster state or a second.
    var isResting = false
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
    /// Gets nil if the coordinator must try again.
    let respond: (ShardBatch?) -> Void
  }

  let term: Int
  /// By node.
  var replicas: [Int: Replica] = [:]
  var writes: [Write] = []
  /// The nodes about which a report is on its way to the master.
  var reported: Set<Int> = []

  init(term: Int) { self.term = term }
}
