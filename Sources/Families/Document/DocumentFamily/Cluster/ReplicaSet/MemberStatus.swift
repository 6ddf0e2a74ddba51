import DocumentEngine

/// The sender's state, which accompanies every message between members.
struct MemberStatus {
  /// A member state. The raw values are MongoDB's state numbers.
  enum State: Int {
    case primary = 1
    case secondary = 2
    /// The member is performing its initial sync.
    case startup2 = 5

    var name: String { String(describing: self).uppercased() }
  }

  var node: Int
  var state: State
  var term: Int
  var isElectable: Bool
  var configuration: ReplicaSetConfiguration
  var last: OpTime
  var durable: OpTime
  var commitPoint: OpTime
  var clusterTime: BSONTimestamp
  /// A causally consistent read on the sender waits for an oplog entry at or after this time.
  var awaitedTime: BSONTimestamp
  /// The secondaries whose `getMore` is waiting at the sender for new entries.
  var tailing: [Int]
}
