import EngineAPI
import Simulation

/// A replica whose storage has a commit log, a memtable and SSTables, for `\view write`.
package protocol LogStructuredReplica: Replica {
  /// Positions in the commit log: its oldest record, the end of the synced part, and its end.
  var logPositions: (start: UInt64, synced: UInt64, end: UInt64) { get }
  func locate(_ update: PartitionData) throws(EngineError) -> WriteLocation
  /// The storage of a write's table, whether or not this node has the write.
  func storage(following update: PartitionData) -> NodeStorage
}

/// Where a replica stores the cells of one write, among the rest of their table.
package struct WriteLocation: Equatable, Sendable {
  package var isInMemtable = false
  /// The numbers of the SSTables that have the write.
  package var sstables: [UInt64] = []
  /// Whether a write with a higher timestamp hides it.
  package var isReplaced = false
  package var allSSTables: [UInt64] = []
  package var memtablePercent = 0

  package init() {}

  var isStored: Bool { isInMemtable || !sstables.isEmpty }
}

/// The write that `\view write` follows, and how it has reached each replica.
///
/// It is the last write that a client has sent. A load's write is followed only if there is no
/// other, and for a while, so that it can be watched. Following reads no storage.
struct FollowedWrite {
  enum Route: String, Sendable {
    case coordinator, hint, streaming
    case readRepair = "read repair"
  }

  struct Arrival {
    var route: Route
    var time: Tick
    /// The end of the write's record in the node's commit log.
    var logEnd: UInt64
    /// Whether the record was on disk when the node stopped; nil if it has not stopped since.
    var hasSurvived: Bool?
    /// Whether a flush had removed the record by the node's last stop.
    var wasFlushed = false
  }

  static let loadWriteTime = 10 * Ticks.second

  let update: PartitionData
  let operation: RingOperation
  let isLoad: Bool
  let sender: Int
  var arrivals: [Int: Arrival] = [:]
  /// Whether the sender had its hints on disk when it last stopped.
  var hasHintsOnDisk = false

  /// A repair sends only the cells that a replica lacks.
  func isPart(of other: PartitionData) -> Bool {
    guard other.key == update.key, other.table == update.table else { return false }
    return other.cells == update.cells
      || update.cells.suffix(16).contains(where: other.cells.contains)
  }
}

extension RingCluster {
  func follow(_ write: Write) {
    if write.run.isLoad, let followed,
      !followed.isLoad || network.now - followed.operation.start < FollowedWrite.loadWriteTime
    {
      return
    }
    followed = FollowedWrite(
      update: write.update, operation: write.operation, isLoad: write.run.isLoad,
      sender: write.sender)
    if write.isAppliedAtSender { noteArrival(of: write.update, on: write.sender, by: .coordinator) }
  }

  func noteArrival(of update: PartitionData, on node: Int, by route: FollowedWrite.Route) {
    guard followed?.isPart(of: update) == true,
      followed?.arrivals[node].map({ $0.hasSurvived == false }) ?? true,
      let replica = members[node].replica as? any LogStructuredReplica
    else { return }
    followed?.arrivals[node] = .init(
      route: route, time: network.now, logEnd: replica.logPositions.end)
  }

  func noteStop(of node: Int, _ process: RingMember.Process) {
    if followed?.sender == node, let targets = followed?.operation.hinted.nodes {
      followed?.hasHintsOnDisk =
        !process.store.hasUnsyncedWrites && targets.contains { process.store.hintCounts[$0] > 0 }
    }
    guard var arrival = followed?.arrivals[node],
      let log = (process.replica as? any LogStructuredReplica)?.logPositions
    else { return }
    arrival.hasSurvived = arrival.hasSurvived ?? (arrival.logEnd <= log.synced)
    arrival.wasFlushed = arrival.logEnd <= log.start
    followed?.arrivals[node] = arrival
  }

  func noteWipe(of node: Int) {
    followed?.arrivals[node]?.hasSurvived = false
    if followed?.sender == node { followed?.hasHintsOnDisk = false }
  }
}
