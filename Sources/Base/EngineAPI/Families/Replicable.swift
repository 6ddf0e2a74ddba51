/// A session whose statements can say how many replicas must acknowledge a write, as MongoDB's
/// write concern and Kafka's `acks` do.
///
/// The engine only reports the requirement, and the cluster that runs the engine enforces it.
public protocol Replicable: AnyObject {
  /// The last statement's replication requirement; nil to use the cluster's default.
  var replicationRequirement: ReplicationRequirement? { get }
  /// The nodes that hold replicas. The cluster sets this before each statement.
  var replicaNodes: ReplicaNodes { get set }
}

/// The nodes that hold replicas of the data, numbered from 1.
public struct ReplicaNodes: Equatable, Sendable {
  /// The node that runs the statement.
  public var leader: Int
  public var all: [Int]
  /// The in-sync replicas, including the leader.
  public var inSync: [Int]
  /// The followers that can serve reads.
  public var readable: [Int] = []
  /// Whether the statement is running on a follower.
  public var isFollower = false

  public init(leader: Int, all: [Int], inSync: [Int]) {
    (self.leader, self.all, self.inSync) = (leader, all, inSync)
  }

  /// The value for a standalone engine.
  public static let single = ReplicaNodes(leader: 1, all: [1], inSync: [1])
}

/// A statement's write acknowledgment and read consistency requirements.
public struct ReplicationRequirement: Equatable, Sendable {
  /// The replicas that must have a write before it is acknowledged.
  public enum RequiredReplicas: Equatable, Sendable {
    /// This many nodes, including the one that accepted the write; 0 does not wait.
    case nodes(Int)
    case majority
    /// All in-sync replicas, which must number at least `atLeast`, including the leader.
    case inSync(atLeast: Int)
  }

  /// The consistency level of a read.
  public enum ReadLevel: Equatable, Sendable {
    /// Reads the node's local data, even if it is not yet replicated.
    case local
    /// Reads only majority-committed data, which survives any failover.
    case majority
    /// Reads the most recent majority-committed data, never a stale version.
    case linearizable
  }

  public var requiredReplicas: RequiredReplicas?
  public var readLevel: ReadLevel?
  /// How long to wait for the replicas; nil to use the cluster's default timeout.
  public var timeoutMilliseconds: Int?
  /// Whether the statement was not executed because it should be routed to a follower.
  public var wantsFollower = false

  public init(
    requiredReplicas: RequiredReplicas? = nil, readLevel: ReadLevel? = nil,
    timeoutMilliseconds: Int? = nil
  ) {
    (self.requiredReplicas, self.readLevel, self.timeoutMilliseconds) = (
      requiredReplicas, readLevel, timeoutMilliseconds
    )
  }
}
