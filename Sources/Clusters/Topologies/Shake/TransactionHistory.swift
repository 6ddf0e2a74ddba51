import ConsistencyCheckers
import EngineAPI
import Experiments
import Simulation

/// The transactions of a ``TransactionWorkload`` and their results, and the checkers for them.
///
/// A transaction that failed may still have committed, so the final state decides its outcome.
struct TransactionHistory {
  struct Entry {
    let operations: [TransactionWorkload.Operation]
    let start: Tick
    /// When the commit was acknowledged.
    var end: Tick?
    var reads: [[Int]] = []
    var failure: String?

    var name: String { "the transaction that began at \(Ticks.text(start))" }
  }

  /// The last entry reads every account after healing.
  var entries: [Entry] = []

  var bankViolations: [Guarantee: Witness] {
    func imbalance(_ entry: Entry) -> Witness? {
      let total = entry.reads.joined().reduce(0, +)
      return entry.end == nil || total == 0
        ? nil
        : Witness("\(entry.name) read balances that add up to \(total) instead of 0", at: entry.end)
    }
    var found: [Guarantee: Witness] = [:]
    found[.balance] = entries.last.flatMap(imbalance)
    found[.snapshotBalance] = entries.dropLast().compactMap(imbalance).first
    return found
  }

  /// A read that misses an append that was acknowledged before the read's transaction began.
  private var staleRead: Witness? {
    for reader in entries where reader.end != nil {
      let reads = reader.operations.filter { if case .readList = $0 { true } else { false } }
      for writer in entries {
        guard let end = writer.end, end < reader.start else { continue }
        for case .append(let key, let element) in writer.operations
        where zip(reads, reader.reads).contains(where: {
          $0 == .readList(key: key) && !$1.contains(element)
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
  func appendViolations(at isolation: TransactionWorkload.Isolation, isStrict: Bool = false)
    -> [Guarantee: Witness]
  {
    let stored = Set((entries.last?.reads ?? []).joined())
    var (found, history) = ([Guarantee: Witness](), ListTransactions())
    for (index, entry) in entries.enumerated() {
      var (steps, reads, isStored) = ([ListTransactions.Step](), entry.reads[...], [Bool]())
      for operation in entry.operations {
        if case .append(let key, let element) = operation {
          steps.append(.append(key: key, element: element))
          isStored.append(stored.contains(element))
        } else if case .readList(let key) = operation, entry.end != nil, let list = reads.popFirst()
        {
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
      // Without an acknowledgment, a transaction can take effect at any later time.
      let (start, end) = isStrict ? (entry.start, entry.end ?? .max) : (0, 1)
      history.append(steps, isCommitted ? .committed : .aborted, by: index, start: start, end: end)
    }
    guard let all = history.anomalies else {
      found[.isolation] = "the checker reached its search limit"
      return found
    }
    if isStrict, !all.isEmpty {
      found[.strictSerializability] =
        staleRead ?? "the history has these anomalies: \(all.joined(separator: ", "))"
    }
    let anomalies = all.filter(isolation.forbids)
    if !anomalies.isEmpty {
      found[.isolation] = "the history has these anomalies: \(anomalies.joined(separator: ", "))"
    }
    return found
  }
}
