import EngineAPI
import Simulation

/// A family's support for a token ring: `\topology FAMILY quorum`.
package struct RingSupport: Sendable {
  /// Whether the ring is the real system's own kind of cluster, and so also named `cluster`.
  package var isNative = false
  /// The settings that the family accepts in addition to ``RingSettings/commonNames``.
  package var settingNames: [String] = []
  /// The files of a ``Replica`` that does not store its data in the family's engine.
  package var replicaFiles: StoredFiles?
  /// The error when too few replicas are up, given the name of the consistency level.
  package var unavailable: @Sendable (String) -> ReplicationErrors.Text = { _ in
    ("unavailable", "too few replicas are up")
  }
  let makeDatabase: @Sendable (RingSettings) -> any RingDatabase

  package init(_ makeDatabase: @escaping @Sendable (RingSettings) -> any RingDatabase) {
    self.makeDatabase = makeDatabase
  }
}

/// A set of partitions with one replication strategy.
package struct RingTable: Equatable, Sendable {
  package var id: UInt32
  package var keyspace: String
  package var name: String
  package var strategy: ReplicationStrategy
  /// How long tombstones are kept. An older hint is dropped, because it could undo a deletion.
  package var graceMilliseconds = Int64.max
  package var repairsOnRead = true
  /// How long a read waits before it queries one more replica; nil disables speculative retry.
  package var speculationDelay: Tick? = 10 * Ticks.millisecond

  package init(id: UInt32, keyspace: String, name: String, strategy: ReplicationStrategy) {
    (self.id, self.keyspace, self.name, self.strategy) = (id, keyspace, name, strategy)
  }

  package var qualifiedName: String { keyspace.isEmpty ? name : "\(keyspace).\(name)" }
}

/// The family's part of one ring: its schema, its storage on each node and its statements.
package protocol RingDatabase: AnyObject {
  /// All tables, sorted by name.
  var tables: [RingTable] { get }
  func table(_ id: UInt32) -> RingTable?
  /// Merges two versions of a partition. The operation must be commutative, associative and
  /// idempotent, and its result must have the form in which a replica returns cells.
  func merge(_ one: [ReplicaCell], _ other: [ReplicaCell]) -> [ReplicaCell]

  /// Opens a node's storage, after a crash too.
  func openReplica(_ node: RingMember, _ environment: Environment, in cluster: RingCluster)
    throws(EngineError) -> any Replica
  /// Fills a new cluster from a standalone engine's disk, with ``RingCluster/distribute(_:)``.
  func load(_ source: Environment, into cluster: RingCluster) throws(EngineError)
  /// Brings nodes that have just been opened up to the current schema.
  func synchronize(_ cluster: RingCluster) throws(EngineError)
  func connect(_ client: ClientIdentity, to cluster: RingCluster) throws(EngineError)
    -> any RingConnection
  /// Called each second on a running node, after its round of gossip.
  func didGossip(on member: RingMember, in cluster: RingCluster)
  /// See ``ShakeConfiguring/shakeSettings``.
  func shakeSettings(_ cluster: RingCluster) -> [String]
}

extension RingDatabase {
  package func didGossip(on member: RingMember, in cluster: RingCluster) {}
  package func shakeSettings(_ cluster: RingCluster) -> [String] { [] }
}

/// The ring's interface to the storage engine of one node.
package protocol Replica: AnyObject {
  var engine: any Engine { get }
  /// Whether a write is durable before the replica acknowledges it.
  var syncsEveryWrite: Bool { get }
  /// The highest value of ``NodeTime/latestTimestamp`` that is on disk.
  var lastTimestamp: Int64 { get }

  /// Merges cells into the storage.
  /// - Parameter isBulkLoad: derived tables are loaded too, so the replica need not update them.
  /// - Returns: updates of derived tables, such as materialized views, for their own replicas.
  func apply(_ update: PartitionData, isBulkLoad: Bool) throws(EngineError) -> [PartitionData]
  /// Whole partitions in ascending order, including tombstones.
  /// - Parameter key: the last partition of the previous call.
  /// - Returns: about `countMax` of them, and fewer only if the range has no more.
  func partitions(
    of table: UInt32, in tokens: ClosedRange<Int64>, after key: [UInt8]?, countMax: Int
  ) throws(EngineError) -> [PartitionData]
  /// The size of a table in memory and on disk. It reads no data.
  func sizeBytes(of table: UInt32) -> Int
  /// Removes ranges that the node no longer owns, and leaves no tombstones.
  func discard(_ tokens: [ClosedRange<Int64>], of table: UInt32) throws(EngineError)
  func sync() throws(EngineError)
}

/// The state of one client of a ring.
package protocol RingConnection: AnyObject {
  /// A session of a real engine, for finding the end of a statement, completion and `\why`.
  var local: any Session { get }
  /// Runs a statement with `run.coordinator` as its coordinator.
  ///
  /// It must wait for other nodes only through `run.waiter`. Other statements may use the node
  /// meanwhile. Rows may be lazy until ``finish(_:)``.
  func execute(_ statement: ClientStatement, _ run: StatementRun) throws(EngineError) -> Outcome
  /// Called after each `execute`, once its rows have been read.
  /// - Returns: whether the client wants the statement's messages listed with its result.
  func finish(_ run: StatementRun) -> Bool
  func close()
}
