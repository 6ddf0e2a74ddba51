import EngineAPI
import Simulation

/// What of the log is on the environment's disk.
///
///     committed ──────────┤ told to clients, and only on some nodes
///                  index ─┘ terms of these entries: `tail`
struct KeptLog: Equatable, Sendable {
  var index = 0
  var tail: [Int] = []
}

/// From the log to the disks.
extension ReplicatedEngine {
  /// The number of what an entry did to a disk; nil if it did nothing.
  func step(at index: Int, in log: RaftLog) -> Int? {
    if let entry = committed[index] { return entry.step }
    guard case .step(let number)? = log[index]?.command else { return nil }
    return number
  }

  /// Does to the disks what was committed meanwhile.
  func catchUp() {
    _ = world.takeReplies()
    for node in present.nodes {
      bring(node, to: world.members[node].node.lastApplied)
      dropOldEngine(of: node)
    }
    keepCommitted()
    let everywhere = present.nodes.map { machines[$0].appliedIndex }.min() ?? 0
    steps.release(everywhere: everywhere, committed: committed.lastIndex)
    committed.forget(upTo: min(kept.index, max(everywhere, steps.releasedIndex)))
  }

  private func bring(_ node: Int, to index: Int) {
    let machine = machines[node]
    guard machine.appliedIndex < index else { return }
    bringStepwise(node)
    while machine.appliedIndex < index {
      machine.appliedIndex += 1
      guard let number = committed[machine.appliedIndex]?.step else { continue }
      // A disk in memory refuses nothing that another one took.
      try? steps[number]?.apply(to: machine.disk)
    }
  }

  /// A disk that lacks steps whose content is gone becomes a copy of the newest one.
  func bringStepwise(_ node: Int) {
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

  private var newestMachine: ReplicaMachine? {
    present.nodes.map { machines[$0] }.max { $0.appliedIndex < $1.appliedIndex }
  }

  /// Lets go of an engine that does not stand where its node does.
  private func dropOldEngine(of node: Int) {
    let (machine, member) = (machines[node], world.members[node])
    guard let running = machine.running else { return }
    let term = member.node.isLeader ? member.node.currentTerm : nil
    let isOld = term == nil && running.index < machine.appliedIndex && !machine.isHeld
    if member.state == .stopped || running.term != term || isOld { drop(node) }
  }

  // The environment's disk.

  /// Does to the environment's disk what was committed.
  private func keepCommitted() {
    while kept.index < committed.lastIndex {
      let index = kept.index + 1
      guard let entry = committed[index] else { return copyKept() }
      if kept.tail.isEmpty {
        if let number = entry.step {
          guard let step = steps[number] else { return copyKept() }
          try? step.applyDurably(to: environment.disk)
        }
      } else if kept.tail.removeFirst() != entry.term {
        // Others have taken the place of what was only on some nodes.
        return copyKept()
      }
      kept.index = index
    }
  }

  /// The environment's disk becomes a copy of the newest one.
  private func copyKept() {
    guard let newest = newestMachine, let image = try? newest.disk.image() else { return }
    try? environment.disk.restore(image)
    kept = KeptLog(index: newest.appliedIndex)
  }

  /// Keeps what a client has been told, though no majority has it yet.
  func keepAcknowledged(at leader: Int, upTo index: Int) {
    let log = world.members[leader].node.log
    // Logs that agree in an entry agree in all before it.
    if let last = kept.tail.last, log.term(at: kept.index + kept.tail.count) != last { copyKept() }
    while kept.index + kept.tail.count < index {
      let next = kept.index + kept.tail.count + 1
      guard let term = committed[next]?.term ?? log.term(at: next) else { return }
      if let number = step(at: next, in: log) {
        try? steps[number]?.applyDurably(to: environment.disk)
      }
      kept.tail.append(term)
    }
  }
}
