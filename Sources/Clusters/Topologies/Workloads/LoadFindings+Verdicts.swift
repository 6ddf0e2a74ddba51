import EngineAPI
import Experiments

/// What is known about losses besides a final read.
struct LossKnowledge: Equatable, Sendable {
  /// False on a real server.
  var hasLedger = false
  /// The acknowledged writes that the ``WriteLedger`` has seen a fault destroy.
  var lostCount = 0
  /// Whether no fault can have destroyed others.
  var isExact = false
  /// Whether a fault may have destroyed writes that were overwritten later.
  var isPartial = false
  /// Whether one node's write can discard another's, which no log shows.
  var hasConflictingWriters = false
  /// Why there is no final read.
  var unreadReason = "there was no final read"
  /// Noun phrases for the requests that the final read did not cover.
  var skipped: [String] = []
}

extension Anomaly {
  package static let lostMessage = "lost message"
  package static let readSkew = "read skew"
}

extension LoadFindings {
  func durability(hasMessages: Bool, _ ledger: LossKnowledge = LossKnowledge()) -> GuaranteeVerdict
  {
    var check = makeCheck(.finalRead, of: hasMessages ? "message" : "write")
    check.examine(checkedWrites)
    for anomaly in losses(hasMessages: hasMessages, ledger) { check.report(anomaly) }
    if missingWrites == nil, uncheckedReason == nil { check.withhold(because: ledger.unreadReason) }
    // A later write hides one that last-write-wins has discarded, and only stale reads remain.
    if hasOverwrites, ledger.isPartial || ledger.hasConflictingWriters && staleReads > 0 {
      check.skip("overwritten ones")
    }
    for part in ledger.skipped { check.skip(part) }
    return GuaranteeVerdict(.durability, check.conclude())
  }

  /// A gap in a sum is a lost update, unless a fault accounts for it or no write can replace one.
  private func losses(hasMessages: Bool, _ ledger: LossKnowledge) -> [Anomaly] {
    let missing = missingWrites ?? 0
    let canReplace = !hasMessages && (readsBeforeWriting || ledger.hasConflictingWriters)
    let lost = max(ledger.lostCount, missing - (canReplace ? missingFromSums : 0))
    let isRead = missingWrites != nil && isMissingExact && !isPartial && ledger.skipped.isEmpty
    let isExact =
      lost > ledger.lostCount
      ? isRead : ledger.isExact && !ledger.hasConflictingWriters || isRead && lost <= missing
    let destroyed = "a failover or crash destroyed \(counted(lost, "acknowledged write"))"
    var found: [Anomaly] = []
    if lost > 0 {
      found.append(
        Anomaly(
          hasMessages ? Anomaly.lostMessage : Anomaly.lostWrite, count: lost, isCountExact: isExact,
          witness: lost <= missing ? missingWitness ?? destroyed : destroyed))
    }
    if missing > lost {
      found.append(
        Anomaly(
          Anomaly.lostUpdate, count: missing - lost, isCountExact: isRead,
          witness: missingWitness ?? ""))
    }
    return found
  }

  /// The guarantees besides durability.
  func readVerdicts(of workload: Workload, _ ledger: LossKnowledge = LossKnowledge())
    -> [GuaranteeVerdict]
  {
    let stale = (Anomaly.staleRead, staleReads, staleWitness)
    let dirty = (Anomaly.dirtyRead, dirtyReads, dirtyWitness)
    let unread = missingWrites == nil ? ledger.unreadReason : nil
    func reads(_ guarantee: Guarantee, _ found: Finding...) -> GuaranteeVerdict {
      let obstacle = "\(counted(readsOfLostWrites, "read")) missed writes that were lost"
      return verdict(guarantee, checkedReads, "read", found, readsOfLostWrites > 0 ? obstacle : nil)
    }
    switch workload.model {
    case nil: return []
    case .registers:
      let order = (Anomaly.nonMonotonicRead, nonMonotonicReads, orderWitness)
      let loss = (Anomaly.lostWrite, nil as Int?, losses(hasMessages: false, ledger).first?.witness)
      return [reads(.staleness, stale), reads(.linearizability, stale, order, dirty, loss)]
    case .counters:
      let repeated = ("repeated write", repeatedWrites, repeatWitness)
      let isAmbiguous = ledger.hasConflictingWriters && missingWrites == nil && staleReads > 0
      let obstacle = "only the final read can say whether a low count is stale or lost"
      let staleness =
        isAmbiguous
        ? verdict(.staleness, checkedReads, "read", [], obstacle) : reads(.staleness, stale)
      return (workload.read == nil ? [] : [staleness])
        + [verdict(.uniqueness, checkedWrites, "write", [repeated], by: .finalRead, unread)]
    case .sets:
      let unknown = ("unknown element", nil as Int?, unknownWitness)
      return [
        reads(.staleness, stale, dirty),
        verdict(.uniqueness, checkedWrites, "write", [unknown], by: .finalRead, unread),
      ]
    case .bank:
      let skew = (Anomaly.readSkew, unbalancedReads, skewWitness)
      let total = ("wrong total", nil as Int?, totalWitness)
      return [
        verdict(.snapshotBalance, checkedReads, "read", [skew]),
        verdict(.balance, checkedWrites, "transfer", [total], by: .finalRead, unread),
      ]
    case .log, .queue:
      let found: [Finding] = [
        ("repeated message", repeatedMessages, repeatWitness),
        ("reordered message", reorderedMessages, orderWitness),
      ]
      return [verdict(.order, checkedMessages, "message", found, unread)]
    }
  }

  /// It has happened if it has a witness.
  private typealias Finding = (name: String, count: Int?, witness: String?)

  private func verdict(
    _ guarantee: Guarantee, _ count: Int, _ noun: String, _ found: [Finding],
    by method: Evidence.Method = .uniqueValues, _ obstacle: String? = nil
  ) -> GuaranteeVerdict {
    var check = makeCheck(method, of: noun)
    check.examine(count)
    for (name, count, witness) in found where count != 0 {
      if let witness { check.report(Anomaly(name, count: count, witness: witness)) }
    }
    if let obstacle, uncheckedReason == nil { check.withhold(because: obstacle) }
    return GuaranteeVerdict(guarantee, check.conclude())
  }

  private func makeCheck(_ method: Evidence.Method, of noun: String) -> Check {
    var check = Check(method, of: noun)
    if let uncheckedReason { check.withhold(because: uncheckedReason) }
    if isPartial { check.skip("those beyond the checker's limits") }
    if hasAbsentKeys { check.skip("those of absent keys") }
    return check
  }
}
