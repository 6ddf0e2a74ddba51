import EngineAPI
import Simulation

/// Applies committed log entries to the nodes' disks.
extension LogShippingCluster {
  /// The number of the ``DiskStep`` in a log entry; nil if the entry has none.
  func step(at index: Int, in log: RaftLog) -> Int? {
    if let entry = committed[index] { return entry.step }
    guard case .step(let number)? = log[index]?.command else { return nil }
    return number
  }

  /// Applies the entries that a node's last step has committed.
  func didStep(_ node: Int) {
    let index = raft[node].lastApplied
    defer { dropStaleEngine(of: node) }
    guard machines[node].appliedIndex < index else { return }
    let known = committed.lastIndex
    committed.record(raft[node])
    noteTerms(after: known)
    if (known..<committed.lastIndex).contains(where: {
      committed[$0 + 1]?.isMembershipChange == true
    }) {
      lastIndexAtMembershipChange = raft[node].log.lastIndex
    }
    assert(
      committed[index].map { $0.term == raft[node].log.term(at: index) } ?? true,
      "all nodes apply the same entry at an index")
    applyLog(node, to: index)
    persistCommitted()
    let everywhere = memberNodes.map { machines[$0].appliedIndex }.min() ?? 0
    steps.release(everywhere: everywhere, committed: committed.lastIndex)
    committed.discard(upTo: min(persisted.index, max(everywhere, steps.releasedIndex)))
  }

  func applyLog(_ node: Int, to index: Int) {
    let machine = machines[node]
    copyDiskIfTooStale(node)
    while machine.appliedIndex < index {
      machine.appliedIndex += 1
      guard let number = committed[machine.appliedIndex]?.step else { continue }
      // A memory disk cannot fail an operation that succeeded on another one.
      try? steps[number]?.apply(to: machine.disk)
    }
  }

  /// Copies the newest disk to a node that needs steps that have already been released.
  func copyDiskIfTooStale(_ node: Int) {
    guard machines[node].appliedIndex < steps.releasedIndex else { return }
    copyDisk(to: node)
  }

  func copyDisk(to node: Int) {
    guard let newest = newestMachine, newest !== machines[node],
      let image = try? newest.disk.image()
    else { return }
    try? machines[node].disk.restore(image)
    machines[node].appliedIndex = newest.appliedIndex
  }

  var newestMachine: ReplicaMachine? {
    memberNodes.map { machines[$0] }.max { $0.appliedIndex < $1.appliedIndex }
  }

  /// Discards a node's engine if the node has changed role or term, or has applied newer entries.
  private func dropStaleEngine(of node: Int) {
    let (machine, member) = (machines[node], raft[node])
    guard let running = machine.running else { return }
    let term = member.isLeader ? member.currentTerm : nil
    let isOld = term == nil && running.index < machine.appliedIndex && !machine.hasOpenTransaction
    if running.term != term || isOld { dropEngine(node) }
  }
}
