import EngineAPI
import Experiments
import Simulation

/// The histories of a family's loads, and their verdicts. Loads on the same data share a history.
package struct LoadChecks: Sendable {
  /// A history, and the first load that has fed it.
  package struct Entry: Sendable {
    package let definition: LoadDefinition
    package var history: WorkloadHistory
    /// When it began. Earlier losses do not explain its reads.
    let firstInterval: Int
  }

  package var entries: [Entry] = []
  /// Nil unless a user's statements are the only load, and a serial replay could judge them.
  package internal(set) var custom: CustomRequests?
  /// What that replay has found.
  package var replayed: FinalCount?
  /// The writes that faults have destroyed, by the interval of their acknowledgment.
  var losses: [Int: Int] = [:]
  /// Why the final read is missing.
  package var unreadReason: String?
  /// Whether the histories of earlier loads have been dropped.
  private var hasDroppedLoads = false
  /// Why a real server's values are no longer checked.
  private var stopReason: String?

  /// Ends the loads, which have no requests left. A sum starts again from its next value, because
  /// the user may reset it between two loads.
  mutating func endLoads() {
    let count = entries.count
    entries.removeAll {
      $0.history.workload.model?.hasSums != false || $0.definition.initial == nil
    }
    hasDroppedLoads = hasDroppedLoads || entries.count < count
  }

  /// - Parameter mayReplay: whether the load is alone, and could lose a write without a fault.
  /// - Returns: the index of the load's entry.
  mutating func add(_ definition: LoadDefinition, in interval: Int, mayReplay: Bool) -> Int {
    let workload = definition.workload
    custom = mayReplay && workload.model == nil ? CustomRequests(definition) : nil
    let shared = entries.firstIndex {
      let other = $0.history.workload
      return other.model == workload.model
        && other.finalRead?.statements == workload.finalRead?.statements
    }
    if let shared {
      entries[shared].history.adopt(definition.initial)
      return shared
    }
    let history = WorkloadHistory(workload, initial: definition.initial)
    entries.append(Entry(definition: definition, history: history, firstInterval: interval))
    return entries.count - 1
  }

  /// Forgets all values, because a missing one no longer proves a fault.
  mutating func stop(because reason: String) {
    stopReason = reason
    for index in entries.indices {
      entries[index].history = WorkloadHistory(Workload(nil, "", operations: []))
    }
  }

  /// - Returns: the times of the reads that no longer count as stale.
  mutating func attributeStaleReads() -> [Tick] {
    entries.indices.flatMap { index in
      let own = losses.filter { $0.key >= entries[index].firstInterval }
      return entries[index].history.attributeStaleReads(toLosses: own)
    }
  }

  private var checked: [WorkloadHistory] {
    entries.map(\.history).filter { $0.workload.model != nil }
  }

  /// Whether a final read can say more than the ledger.
  package var needsFinalRead: Bool { !checked.isEmpty || custom?.acknowledged.isEmpty == false }

  /// Whether some reads are checked for staleness.
  var hasReads: Bool {
    checked.contains { $0.findings.readVerdicts(of: $0.workload).first?.guarantee == .staleness }
  }

  /// The totals of all histories; nil if nothing is checked.
  var findings: LoadFindings? {
    var all = checked.map(\.findings)
    if let replayed {
      var own = LoadFindings()
      own.readsBeforeWriting = custom?.hasSteps == true
      own.add(replayed)
      all.append(own)
    }
    return all.first.map { all.dropFirst().reduce($0) { $0.merged(with: $1) } }
  }

  /// Durability first, and then one row for each guarantee. Extra writes appear only if found.
  func verdicts(_ known: LossKnowledge, sendsMessages: Bool) -> [GuaranteeVerdict] {
    var ledger = known
    let hasCustom = entries.count > checked.count && replayed == nil
    if hasCustom { ledger.skipped.append("those of custom statements") }
    if hasDroppedLoads { ledger.skipped.append("those of earlier loads") }
    if let reason = stopReason ?? unreadReason { ledger.unreadReason = reason }
    if checked.isEmpty, stopReason == nil, ledger.hasLedger, !sendsMessages || !needsFinalRead {
      ledger.unreadReason = CustomRequests.reason
    }
    var rows = [(findings ?? LoadFindings()).durability(hasMessages: sendsMessages, ledger)]
    for history in checked {
      for var row in history.findings.readVerdicts(of: history.workload, ledger) {
        if row.guarantee == .snapshotBalance { row.guarantee = .balance }
        if let index = rows.firstIndex(where: { $0.guarantee == row.guarantee }) {
          rows[index].judgment = rows[index].judgment.combined(with: row.judgment)
        } else if row.guarantee != .uniqueness || row.judgment.isViolated {
          rows.append(row)
        }
      }
    }
    return rows
  }
}

/// The requests of a user's statements, from which a serial replay can derive their total.
package struct CustomRequests: Sendable {
  package static let reason = "custom statements need total="
  /// A replay of more requests would hold up the view.
  private static let countMax = 5000

  /// A request that has been acknowledged.
  package struct Success: Sendable {
    package let hasWrites: Bool
    /// Those that were recorded, except for the results of `\gset`.
    package let results: [RecordedValue]
  }

  package let definition: LoadDefinition
  /// The requests that have been sent, in that order.
  package private(set) var sent: [(number: Int, key: Int)] = []
  package internal(set) var acknowledged: [Success] = []

  init(_ definition: LoadDefinition) { self.definition = definition }

  package var hasSteps: Bool { definition.workload.operations.first?.statements.count ?? 0 > 1 }

  /// - Returns: false if there are too many.
  mutating func add(_ attempt: LoadAttempt) -> Bool {
    sent.append((attempt.number, attempt.key))
    return sent.count <= Self.countMax
  }
}
