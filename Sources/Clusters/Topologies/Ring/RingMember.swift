import EngineAPI
import Simulation

/// One node of a ring: its disk and clock, and its engine while it runs.
package final class RingMember {
  package enum Status: Int, Sendable {
    case normal, joining, leaving, left
  }

  /// A node's in-memory state, which a crash discards.
  struct Process {
    let replica: any Replica
    let store: NodeStore
  }

  package let id: Int
  package let location: NodeLocation
  package internal(set) var status: Status
  package let time: NodeTime
  /// The number of acknowledged commit log records that the node's last crash lost.
  package internal(set) var lostRecordCount = 0
  /// The ``NodeMachine/writerID()`` at the node's last start.
  package internal(set) var writerID = 0
  let disk: FolderDisk
  var process: Process?
  /// The targets to which hints are being delivered now.
  var hintTargets = NodeSet()

  init(_ id: Int, _ location: NodeLocation, _ status: Status, disk: FolderDisk, time: NodeTime) {
    (self.id, self.location, self.status, self.time) = (id, location, status, time)
    self.disk = disk
  }

  package var name: String { "n\(id + 1)" }
  /// The address for traffic between nodes that status commands show. Nothing listens on it.
  package var address: String { "127.0.0.\(id + 1)" }
  /// The node's storage; nil while the node is stopped.
  package var replica: (any Replica)? { process?.replica }

  /// The number of hints that this node holds for another node; 0 while it is stopped.
  package func hintCount(for target: Int) -> Int { process?.store.hintCounts[target] ?? 0 }

  /// The engine's log is synced first, so the node store never refers to data that a crash can
  /// lose.
  package func sync() throws(EngineError) {
    try process?.replica.sync()
    try process?.store.sync()
  }

  /// Writes to the node store, as durably as the engine writes.
  func record(_ change: (NodeStore) throws(EngineError) -> Void) throws(EngineError) {
    guard let process else { throw ReplicationErrors.down(id) }
    try change(process.store)
    if process.replica.syncsEveryWrite { try process.store.sync() }
  }
}

/// A node's clock, and the source of its write timestamps.
package final class NodeTime: TimeSource {
  /// The last timestamp of a correct clock. It is shared by all nodes, so that without skew a later
  /// write has a higher timestamp even when the clock has not moved.
  final class Reference {
    var last: Int64 = 0
  }

  private let node: Int
  private let network: ClusterNetwork
  private let reference: Reference
  private let stopwatch: any TimeSource
  /// As in Cassandra, a running node's timestamps never decrease, even if its clock is set back.
  var last: Int64 = 0

  init(_ node: Int, _ network: ClusterNetwork, _ reference: Reference, stopwatch: any TimeSource) {
    (self.node, self.network) = (node, network)
    (self.reference, self.stopwatch) = (reference, stopwatch)
  }

  package var nowMilliseconds: Int64 { network.milliseconds(at: node) }
  package var monotonicNanoseconds: UInt64 { stopwatch.monotonicNanoseconds }

  /// A replica stores this with its writes, so that timestamps still increase after reopening.
  package var latestTimestamp: Int64 { reference.last }

  /// A timestamp in microseconds.
  package func nextTimestamp() -> Int64 {
    reference.last = max(reference.last + 1, network.microseconds)
    last = max(last + 1, reference.last + network.skewMicroseconds(of: node))
    return last
  }

  /// Makes later timestamps exceed one that a client has chosen.
  package func observe(_ timestamp: Int64) {
    reference.last = max(reference.last, timestamp - max(0, network.skewMicroseconds(of: node)))
  }
}
