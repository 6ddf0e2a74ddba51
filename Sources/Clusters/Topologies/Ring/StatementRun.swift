import EngineAPI
import Simulation

/// The execution of one statement in the ring, with the record of it that the views show.
package final class StatementRun {
  private static let recordCountMax = 64

  package let coordinator: Int
  package let label: String
  package let start: Tick
  /// When the client got its response.
  package internal(set) var end: Tick?
  package let activity = Activity()
  package let waiter: Waiter
  /// The first reads, writes and Paxos phases.
  package private(set) var operations: [RingOperation] = []
  /// The first updates that the statement sent to replicas.
  package private(set) var updates: [PartitionData] = []
  /// An error on a replica, such as a full disk. It is reported instead of a timeout.
  var replicaFailure: EngineError?
  var isLoad = false
  /// Whether ``operations`` may be incomplete.
  var isTruncated: Bool { operations.count == Self.recordCountMax }

  init(_ label: String, at coordinator: Int, _ waiter: Waiter, start: Tick) {
    (self.label, self.coordinator, self.waiter, self.start) = (label, coordinator, waiter, start)
  }

  func begin(
    _ kind: RingOperation.Kind, _ partition: PartitionData, _ plan: ReplicaPlan, at now: Tick
  )
    -> RingOperation
  {
    let operation = RingOperation(kind, partition, plan, start: now)
    if operations.count < Self.recordCountMax { operations.append(operation) }
    if kind == .write, updates.count < Self.recordCountMax { updates.append(partition) }
    return operation
  }
}

/// One round of requests from a coordinator to the replicas of a token.
package final class RingOperation {
  package enum Kind: Sendable {
    case write, read, scan, prepare, propose
  }

  package let kind: Kind
  package let token: Int64
  /// The partition's key; empty for a scan.
  package let key: [UInt8]
  package let plan: ReplicaPlan
  package let start: Tick
  /// When the operation succeeded or failed.
  package internal(set) var end: Tick?
  package internal(set) var isSuccessful = false
  package internal(set) var contacted = NodeSet()
  /// The nodes that responded before ``end``.
  package internal(set) var counted = NodeSet()
  /// All nodes that responded, including late ones.
  package internal(set) var responded = NodeSet()
  /// For a read: replicas whose response lacked cells that others had.
  package internal(set) var stale = NodeSet()
  /// For a read: stale replicas that acknowledged their repair.
  package internal(set) var repaired = NodeSet()
  /// For a write: replicas for which a hint was stored.
  package internal(set) var hinted = NodeSet()

  init(_ kind: Kind, _ partition: PartitionData, _ plan: ReplicaPlan, start: Tick) {
    (self.kind, token, key) = (kind, partition.token, partition.key)
    (self.plan, self.start) = (plan, start)
  }

  var isOpen: Bool { end == nil }

  /// Responses are a set of nodes, so a duplicated message counts once.
  func recordResponse(from node: Int) {
    assert(contacted.contains(node), "only a node that was contacted responds")
    responded.insert(node)
    if isOpen { counted.insert(node) }
  }

  /// Ends the operation. The caller responds to the client only if this returns true.
  /// - Returns: false if the operation had already ended.
  func close(at now: Tick, isSuccessful: Bool) -> Bool {
    guard isOpen else { return false }
    (end, self.isSuccessful) = (now, isSuccessful)
    return true
  }
}
