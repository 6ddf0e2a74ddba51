import EngineAPI
import Experiments

/// What is known about the typed statements of a side, from three sources.
///
///     HistoryCheck: the results ───┐
///     LostWrites: the logs ────────┼─► anomalies ─► a judgment for each guarantee
///     FinalDataCheck: the data ────┘
///
/// Invariant: only the logs or the final data prove a loss. A read alone proves that it was stale.
struct TypedFindings {
  private typealias Found = AnomalySearch.Anomaly

  let transactions: [RecordedTransaction]
  let check: HistoryCheck
  /// The operations whose writes the logs have lost.
  let lostTimes: Set<Int>
  /// The operations that have changed data on the side.
  let writeTimes: Set<Int>
  /// Whether the logs show every loss. They do not where one write can discard another.
  let isLedgerExact: Bool
  /// Whether reads consume messages.
  let hasMessages: Bool
  /// Why no pass can be given, such as a load that changes the same data.
  var obstacle: String?
  var final: FinalDataCheck?

  /// The acknowledged writes that a failover or a crash has destroyed.
  var destroyed: [RecordedTransaction] {
    acknowledged.filter { $0.contains(anyOf: lostTimes) }
  }

  /// The writes that are known to be the lost ones, in order.
  var lost: [RecordedTransaction] {
    (destroyed + (final?.isAmbiguous == false ? missing : [])).sorted { $0.start < $1.start }
  }

  var hasWrites: Bool { !writes.isEmpty }

  /// Whether reading the healed data can add anything.
  var needsFinalRead: Bool {
    let unexplained = check.anomalies.compactMap(\.missedWrite).filter {
      !$0.contains(anyOf: lostTimes)
    }
    let mayBeDirty = check.order.contains { $0.status == .indeterminate }
    return obstacle == nil
      && (!unexplained.isEmpty || mayBeDirty || !isLedgerExact && !writes.isEmpty)
  }

  /// All anomalies, in the order in which they were found.
  var anomalies: [AnomalySearch.Anomaly] {
    var found = check.anomalies.map(renamed)
    func isListed(_ write: RecordedTransaction) -> Bool {
      found.contains { $0.missedWrite?.start == write.start }
    }
    for write in lost where !isListed(write) { found.append(loss(of: write)) }
    if !missing.isEmpty, final?.isAmbiguous == true {
      let explanation = "the healed data lacks \(counted(missing.count, "acknowledged write"))"
      found.append(
        Found(
          name: Anomaly.lostWrite, explanation: explanation, witness: [], step: 0,
          isAboutIsolation: false))
    }
    for write in rolledBack where !isListed(write) {
      let later = check.order.drop { $0.start != write.start }
      guard let reader = later.first(where: { $0.status == .committed }) else { continue }
      found.append(dirtyRead(of: write, witness: [write, reader]))
    }
    return found
  }

  /// Linearizability, or serializability if that is asked for.
  func order(isAboutIsolation: Bool) -> Judgment {
    var evidence = check.evidence(in: transactions)
    if let obstacle { evidence.withhold(because: obstacle) }
    for found in anomalies where found.isAboutIsolation == isAboutIsolation {
      evidence.report(Anomaly(found.name, witness: found.explanation))
    }
    return evidence.conclude(ifEmpty: "nothing has committed")
  }

  var durability: Judgment {
    var evidence = Check(isLedgerExact ? .ledger : .finalRead, of: "write")
    evidence.examine(writes.count)
    let gap = isLedgerExact ? nil : obstacle ?? finalObstacle
    if let gap, !writes.isEmpty { evidence.withhold(because: gap) }
    let (all, count) = (anomalies, destroyed.count + missing.count)
    if let first = all.first(where: { $0.name == Anomaly.lostWrite }), count > 0 {
      evidence.report(
        Anomaly(first.name, count: count, isCountExact: gap == nil, witness: first.explanation))
    }
    for found in all where found.name == Anomaly.lostUpdate {
      evidence.report(Anomaly(found.name, count: 1, witness: found.explanation))
    }
    if let stale = divergentWrite {
      evidence.withhold(because: "step \(stale.last.step) acted on stale data")
    }
    return evidence.conclude()
  }

  private var acknowledged: [RecordedTransaction] {
    transactions.filter {
      $0.status == .committed && $0.last.completion?.failure == nil && $0.last.step > 0
        && $0.last.kind == .statement
    }
  }

  private var writes: [RecordedTransaction] {
    let starts = Set(check.writers.map(\.start))
    return acknowledged.filter { $0.contains(anyOf: writeTimes) || starts.contains($0.start) }
  }

  /// The writes that the healed data lacks.
  private var missing: [RecordedTransaction] {
    final?.missing.values.filter { rivals(of: $0).isEmpty } ?? []
  }

  /// The transactions because of which a statement may have changed nothing, as when read committed
  /// rechecks a row that one of them had locked.
  private func rivals(of write: RecordedTransaction) -> [RecordedTransaction] {
    guard !write.contains(anyOf: writeTimes) else { return [] }
    return acknowledged.filter { $0.isExplicit && $0.start != write.start && $0.overlaps(write) }
  }

  private var rolledBack: [RecordedTransaction] {
    check.order.filter { $0.status == .indeterminate && $0.contains(anyOf: lostTimes) }
      + (final?.rolledBack ?? [])
  }

  private var finalObstacle: String? { final == nil ? "no final read yet" : final?.obstacle }

  /// A statement that wrote only on the side or only on the reference, as the second `SET NX` does.
  /// The final data can then match, although a write is gone.
  private var divergentWrite: RecordedTransaction? {
    let starts = Set(check.writers.map(\.start))
    return check.anomalies.filter { $0.missedWrite != nil }.compactMap(\.witness.last).first {
      $0.contains(anyOf: writeTimes) != starts.contains($0.start)
    }
  }

  /// A read that has missed a write is renamed once that write is known to be gone.
  private func renamed(_ found: Found) -> Found {
    guard let write = found.missedWrite else { return found }
    if rolledBack.contains(where: { $0.start == write.start }), found.witness.count > 2 {
      return dirtyRead(of: write, witness: found.witness)
    }
    var found = found
    let writers = Set(check.writers.map(\.start))
    for idle in found.witness where writers.contains(idle.start) && !rivals(of: idle).isEmpty {
      return Found(
        name: Anomaly.serialization,
        explanation:
          "step \(idle.last.step) changed nothing, and no serial order gives the result of step "
          + "\(found.step)",
        witness: rivals(of: idle) + found.witness.filter { $0.start >= idle.start },
        step: found.step, times: found.times)
    }
    guard lost.contains(where: { $0.start == write.start }) else {
      // Such a read cannot be repeated, so nothing shows whether the message is late or lost.
      if hasMessages, !isLedgerExact, found.name == Anomaly.staleRead {
        found.name = Anomaly.missingMessage
      }
      return found
    }
    found.name = Anomaly.lostWrite
    if !write.contains(anyOf: lostTimes) {
      found.explanation += ", and a final read still misses it"
    }
    return found
  }

  private func loss(of write: RecordedTransaction) -> Found {
    let cause =
      write.contains(anyOf: lostTimes)
      ? "a failover or crash destroyed its write" : "the healed data lacks its write"
    return Found(
      name: Anomaly.lostWrite,
      explanation: "step \(write.last.step) was acknowledged, but \(cause)",
      witness: [write], step: write.last.step, isAboutIsolation: false)
  }

  private func dirtyRead(of write: RecordedTransaction, witness: [RecordedTransaction]) -> Found {
    let step = witness[1].last.step
    return Found(
      name: Anomaly.dirtyRead,
      explanation:
        "step \(step) saw the write of step \(write.last.step), which was never acknowledged and "
        + "was rolled back", witness: witness, step: step, isAboutIsolation: false)
  }
}
