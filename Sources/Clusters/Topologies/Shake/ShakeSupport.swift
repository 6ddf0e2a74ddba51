import EngineAPI
import Experiments
import Simulation

/// What a family guarantees under `\shake`, and how its settings change a ``Workload``.
package struct ShakeSupport: Sendable {
  /// The settings include `workload=`, if the user has chosen one.
  package typealias Maker<Value> = @Sendable (ClusterSettings) throws(EngineError) -> Value

  /// The settings that only `\shake` takes, in the real system's own cluster.
  package var settingNames: [String] = []
  /// Settings that apply there when a family is named, unless the user gives another value.
  package var defaults: [String] = []
  /// Describes the family's own cluster. Loupe's topologies replace its guarantees.
  package var profile: Maker<ShakeProfile>
  /// Describes a token ring.
  package var ring: (@Sendable (RingSettings, ClusterSettings) throws(EngineError) -> RingProfile)?
  package var lists: Maker<ListWorkload>?
  /// The default on shards and rings, if the family stores a whole set under one key.
  package var spreadSet: Workload?
  /// The columns by which the workloads' keys, and the elements of a set, are sharded.
  package var shardColumns: (keys: String, elements: String)?
  /// Why a shard without replicas can lose an acknowledged write; nil if it must not.
  package var shardLossReason: String?

  package init(profile: @escaping Maker<ShakeProfile>) { self.profile = profile }
}

/// A configuration's guarantees, and the settings of its clients.
package struct ShakeProfile {
  /// The configuration in one line, such as `3 nodes, w: 1`.
  package var summary: String
  /// How long the cluster takes to replace a failed leader. Faults can last several times as long.
  var failoverTime: Tick
  /// Why this configuration can lose an acknowledged write; nil if it must not.
  package var lossReason: String?
  /// Why a read can miss a write that was acknowledged earlier; nil if it must not.
  package var staleReason: String?
  /// Where the real system guarantees less than the report says.
  package var caveat: String?
  /// Nil without transactions.
  package var isolation: Isolation?
  /// Whether each node can serve the final read, so that the nodes' results can be compared.
  package var isReadableOnEveryNode = false
  /// Whether all requests go through a router, and none to a random node.
  var isRouted = false
  /// Statements that run in each client's session, but not before the final read.
  package var sessionSetup: [String] = []
  /// Applies the settings that a session cannot hold.
  package var adapt: (inout Workload) -> Void = { _ in }
  /// Whether a write was acknowledged, given the result of its last statement.
  package var isAcknowledged: (RecordedValue) -> Bool = { _ in true }
  /// The table of accounts, whose ranges a schedule splits.
  package var accountTable: String?
  /// Statements that run once among the transactions, and must not change their results.
  package var schemaChanges: [String] = []

  package init(summary: String = "", failoverTime: Tick = 0) {
    (self.summary, self.failoverTime) = (summary, failoverTime)
  }
}

/// What the real system guarantees for transactions, from the weakest to the strongest.
package enum Isolation: String {
  case perShard = "isolation only within a shard"
  case readCommitted = "read committed"
  case snapshot = "snapshot isolation"
  case serializable

  /// - Parameter anomaly: a name from Elle. No level orders transactions by real time.
  func forbids(_ anomaly: String) -> Bool {
    guard !anomaly.hasSuffix("-realtime"), !anomaly.hasSuffix("-process") else { return false }
    let isWriteSkew = anomaly.hasPrefix("G2")
    let isReadSkew = ["G-", "lost-update", "internal"].contains(where: anomaly.hasPrefix)
    return self == .serializable || !isWriteSkew && (self == .snapshot || !isReadSkew)
  }
}

/// The settings of a token ring's clients.
package struct RingProfile {
  /// Linearizable operations on the registers. They never share a key with plain writes.
  package struct Conditional {
    /// Statements that make a session's reads linearizable.
    let readSetup: [String]
    /// Stores 0 under `:key`.
    let create: String
    /// Replaces `:old` with `:n`. The first value of its result says whether it was applied.
    let compareAndSet: String

    package init(readSetup: [String], create: String, compareAndSet: String) {
      (self.readSetup, self.create, self.compareAndSet) = (readSetup, create, compareAndSet)
    }
  }

  /// The value of `:replicas`.
  package var replicaCount = 1
  /// Statements that run in each new session.
  package var sessionSetup: [String] = []
  /// The level that those statements request; nil for the ring's `r=` and `w=`.
  package var level: ConsistencyLevel?
  package var conditional: Conditional?
  /// Why concurrent increments or additions can replace each other; nil if they are merged.
  package var conflictReason: String?

  package init() {}
}

extension Workload {
  /// Changes the statements of every write.
  package mutating func editWrites(_ edit: (inout [String]) -> Void) {
    for index in operations.indices where operations[index].role == .write {
      edit(&operations[index].statements)
    }
  }
}
