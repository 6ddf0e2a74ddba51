import EngineAPI
import Simulation

/// The faults of `\disk`. Every change reaches a node through its Raft log, so they act there.
extension LogShippingCluster {
  static var diskFull: EngineError {
    .device(DiskError(.full, .write, file: "raft-log", reason: "No space left on device"))
  }

  /// Charges a node's disk for new Raft records. Like etcd, a node that cannot store them crashes.
  func writeLog(of node: Int) -> Bool {
    let disk = cluster.nodes[node].disk
    if let capacity = disk.capacityBytes, storedSizeBytes(of: node) >= capacity {
      cluster.crash(node, because: Self.diskFull)
      return false
    }
    disk.didSync?()
    return true
  }

  /// The size of a node's data, and of the log entries that it has yet to apply.
  private func storedSizeBytes(of node: Int) -> Int {
    let (machine, log) = (machines[node], raft[node].log)
    var size: Int = (try? machine.disk.image().sizeBytes) ?? 0
    for index in stride(from: machine.appliedIndex + 1, through: log.lastIndex, by: 1) {
      size += step(at: index, in: log).flatMap { steps[$0]?.sizeBytes } ?? 0
    }
    return size
  }

  /// The node keeps its Raft log, and rebuilds its data from that and a copy of another node's.
  func wipe(_ node: Int) throws(EngineError) {
    let peers = memberNodes.filter { cluster.isRunning($0) && network.areLinked($0, node) }
    guard let source = peers.map({ machines[$0] }).max(by: { $0.appliedIndex < $1.appliedIndex }),
      source.appliedIndex >= steps.releasedIndex
    else {
      throw .cluster("n\(node + 1) is stopped but not wiped, because no node could give it a copy")
    }
    do throws(DiskError) { try machines[node].disk.restore(try source.disk.image()) } catch {
      throw .device(error)
    }
    let index = exchange(&machines[node].appliedIndex, with: source.appliedIndex)
    applyLog(node, to: index)
  }
}
