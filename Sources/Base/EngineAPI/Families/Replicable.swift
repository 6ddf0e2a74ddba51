/// A session whose statements can say how many replicas must acknowledge a write, as MongoDB's
/// write concern and Kafka's `acks` do.
///
/// The engine only reports the requirement, and the cluster that runs the engine enforces it.
public protocol Replicable: AnyObject {
  /// What the last statement asked for; nil where it leaves that to the cluster.
  var replicationDemand: ReplicationDemand? { get }
  /// Who has the data; set by a cluster before each statement.
  var replicaPlaces: ReplicaPlaces { get set }
}

/// The nodes that have the data, counted from 1.
public struct ReplicaPlaces: Equatable, Sendable {
  /// The one that runs the statement.
  public var leader: Int
  public var all: [Int]
  /// Those that keep up with it, itself included.
  public var inSync: [Int]
  /// Followers that can be asked for what they have.
  public var readable: [Int] = []
  /// The statement runs at a follower.
  public var isFollower = false

  public init(leader: Int, all: [Int], inSync: [Int]) {
    (self.leader, self.all, self.inSync) = (leader, all, inSync)
  }

  /// An engine on its own.
  public static let single = ReplicaPlaces(leader: 1, all: [1], inSync: [1])
}

/// What a statement asks of a cluster.
public struct ReplicationDemand: Equatable, Sendable {
  /// Who has to have a write before it is answered.
  public enum Copies: Equatable, Sendable {
    /// So many nodes, with the one that took it; 0 waits for none.
    case nodes(Int)
    case majority
    /// All that keep up with the leader, and with it at least so many.
    case inSync(atLeast: Int)
  }

  /// What a read may show.
  public enum Reading: Equatable, Sendable {
    /// Whatever the node has.
    case local
    /// Only what no failover can lose.
    case majority
    /// The same, and nothing older than the newest of it.
    case linearizable
  }

  public var copies: Copies?
  public var reading: Reading?
  /// How long to wait for the copies; nil as long as the cluster does.
  public var timeoutMilliseconds: Int?
  /// The statement has done nothing, as a follower is to answer it.
  public var wantsFollower = false

  public init(copies: Copies? = nil, reading: Reading? = nil, timeoutMilliseconds: Int? = nil) {
    (self.copies, self.reading, self.timeoutMilliseconds) = (copies, reading, timeoutMilliseconds)
  }
}
