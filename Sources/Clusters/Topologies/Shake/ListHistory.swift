import ConsistencyCheckers
import EngineAPI
import Experiments
import Simulation

/// The transactions of a ``ListWorkload`` and their results, and the checkers for them.
///
/// A transaction that failed may still have committed, so the final state decides its outcome.
struct ListHistory {
  struct Entry {
    let operations: [ListWorkload.Operation]
    let start: Tick
    /// When the commit was acknowledged.
    var end: Tick?
    var reads: [[Int]] = []

    var name: String { "the transaction that began at \(Ticks.text(start))" }
  }

  /// The last entry reads every list after healing.
  var entries: [Entry] = []

  /// A read that misses an append that was acknowledged before the read's transaction began.
  private var staleRead: Witness? {
    for reader in entries where reader.end != nil {
      let reads = reader.operations.filter { if case .read = $0 { true } else { false } }
      for writer in entries {
        guard let end = writer.end, end < reader.start else { continue }
        for case .append(let key, let element) in writer.operations
        where zip(reads, reader.reads).contains(where: {
          $0 == .read(key: key) && !$1.contains(element)
        }) {
          return Witness(
            "\(reader.name) missed a commit that was acknowledged before it began", at: end,
            reader.end)
        }
      }
    }
    return nil
  }

  /// - Parameter isStrict: the serial order must also agree with real time.
  func judge(at isolation: Isolation, isStrict: Bool = false, _ result: inout TrialResult) {
    let stored = Set((entries.last?.reads ?? []).joined())
    var (found, history) = ([Guarantee: Witness](), ListTransactions())
    var (acknowledgedCount, updateCount, commitCount) = (0, 0, 0)
    for (index, entry) in entries.enumerated() {
      var (steps, reads, isStored) = ([ListTransactions.Step](), entry.reads[...], [Bool]())
      for operation in entry.operations {
        if case .append(let key, let element) = operation {
          steps.append(.append(key: key, element: element))
          isStored.append(stored.contains(element))
        } else if case .read(let key) = operation, entry.end != nil, let list = reads.popFirst() {
          steps.append(.read(key: key, list))
        }
      }
      if isStored.contains(false), entry.end != nil {
        found[.durability] = Witness(
          "\(entry.name) committed, but an append of it is gone after healing", at: entry.end,
          entries.last?.end)
      }
      if Set(isStored).count > 1 { found[.atomicity] = "only part of \(entry.name) was applied" }
      let isCommitted = entry.end != nil || isStored.contains(true)
      if isCommitted { commitCount += 1 }
      if isCommitted, !isStored.isEmpty { updateCount += 1 }
      if entry.end != nil, !isStored.isEmpty { acknowledgedCount += 1 }
      // Without an acknowledgment, a transaction can take effect at any later time.
      let (start, end) = isStrict ? (entry.start, entry.end ?? .max) : (0, 1)
      history.append(steps, isCommitted ? .committed : .aborted, by: index, start: start, end: end)
    }
    result.judge(.durability, examined: acknowledgedCount, found[.durability])
    result.judge(.atomicity, examined: updateCount, found[.atomicity])
    guard let all = history.anomalies else {
      result.judgments[.isolation] = TrialResult.undecided
      result.judgments[.strictSerializability] = TrialResult.undecided
      return
    }
    func witness(_ names: [String]) -> Witness? {
      names.isEmpty ? nil : "the history has these anomalies: \(names.joined(separator: ", "))"
    }
    result.judge(.isolation, examined: commitCount, witness(all.filter(isolation.forbids)))
    guard isStrict else { return }
    result.judge(
      .strictSerializability, examined: commitCount, witness(all).map { staleRead ?? $0 })
  }
}
