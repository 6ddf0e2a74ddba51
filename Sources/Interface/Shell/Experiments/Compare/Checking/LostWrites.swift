import Experiments
import EngineAPI
import Topologies
import Workbench

/// Finds the acknowledged transactions that a failover or a crash destroyed, whether or not a later
/// statement reads their data.
struct LostWrites {
  /// Going back replaces the cluster, so the receipts up to this time are no longer updated.
  private var untrackedTime = 0
  /// By the operation's time: its writes in a cluster.
  var receipts: [Int: Topologies.WriteReceipt] = [:]
  /// By the operation's time: the undo step at which a cluster lost its writes.
  private var lossSteps: [Int: UInt64] = [:]
  private var undoStep: UInt64 = 0
  private var undoStepMax: UInt64 = 0

  /// Identifies the writes of the next statement; nil on a single node.
  static func nextReceipt(in workbench: Workbench) -> Topologies.WriteReceipt? {
    let ledger = (workbench.engines.currentEngine as? ClusterEngine)?.cluster.ledger
    ledger?.nextReceipt = Topologies.WriteReceipt()
    return ledger?.nextReceipt
  }

  /// Follows the side's undo history.
  /// - Parameter time: the logical time of the side's history.
  mutating func follow(_ step: UInt64, at time: Int) {
    if step < undoStep { untrackedTime = time }
    // A new step abandons the steps that were undone.
    if step > undoStepMax { lossSteps = lossSteps.filter { [undoStep] in $0.value <= undoStep } }
    (undoStep, undoStepMax) = (step, max(step, undoStepMax))
  }

  /// - Returns: the ``RecordedOperation/time`` of each operation whose writes are gone.
  mutating func times(in history: SideHistory, _ workbench: Workbench) -> Set<Int> {
    let tracked = history.operations.filter { $0.time > untrackedTime && receipts[$0.time] != nil }
    // One audit updates all receipts.
    if !tracked.isEmpty, let engine = workbench.engines.currentEngine as? ClusterEngine {
      engine.cluster.ledger.audit(engine.model)
    }
    for operation in tracked {
      let step = lossSteps[operation.time] ?? undoStep
      lossSteps[operation.time] = receipts[operation.time]?.isLost == true ? step : nil
    }
    return Set(lossSteps.filter { $0.value <= undoStep }.keys).union(
      unsyncedAtCrashes(in: history))
  }

  /// Whether a fault may have destroyed writes that are not tracked.
  func mayMissLosses(in history: SideHistory, _ workbench: Workbench) -> Bool {
    let ledger = (workbench.engines.currentEngine as? ClusterEngine)?.cluster.ledger
    let isPartial =
      ledger?.hasUntrackedWrites == true
      || workbench.current.family?.support(LoadSupport.self)?.untracked != nil
    let end = isPartial ? .max : untrackedTime
    return !history.faults.isEmpty
      && history.operations.contains { $0.time <= end && $0.step > 0 && receipts[$0.time] != nil }
  }

  /// On one node, a crash loses the operations that have added log records since the last fsync.
  private func unsyncedAtCrashes(in history: SideHistory) -> [Int] {
    var (lost, unsynced, count) = ([Int](), [Int](), 0)
    let ordered = history.operations.sorted { $0.completion?.time ?? 0 < $1.completion?.time ?? 0 }
    for operation in ordered {
      guard let next = operation.completion?.unsyncedCount, next != count else { continue }
      if next < count {
        if history.commands[operation.time]?.cutsPower == true { lost += unsynced }
        unsynced = []
      }
      // A command that moves time can hide an fsync between a load's writes.
      if operation.kind == .event {
        unsynced = []
      } else if next > 0 {
        unsynced.append(operation.time)
      }
      count = next
    }
    return lost
  }
}
