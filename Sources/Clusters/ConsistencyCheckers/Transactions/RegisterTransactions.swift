import Core

/// Transactions that read and overwrite registers, as in Elle's `rw-register` workload.
///
/// Unlike a list, a register does not show the order of its versions, so this searches for a
/// serial order. That is exact, but practical only if few transactions run at once.
struct RegisterTransactions {
  static let workMax = 5_000_000

  struct Step {
    var isWrite: Bool
    var key: Int
    /// 0 is the initial value.
    var value: Int
  }

  struct Transaction {
    var outcome: TransactionHistory.Outcome
    var steps: [Step] = []
    var start: Int
    var end: Int
  }

  private struct Configuration: Hashable {
    var done: OperationSet
    var values: [Int]
  }

  var transactions: [Transaction] = []
  private var keyCount = 0

  /// - Parameter entries: as for ``TransactionHistory``, with `["w", key, value]` steps.
  init(_ entries: JSON) throws(EngineError) {
    guard let entries = entries.elements else { throw .history("txns must be a list") }
    var (keys, values) = (Numbering(), Numbering())
    _ = values.number(of: .null)
    for entry in entries {
      guard let outcome = TransactionHistory.Outcome(rawValue: entry["type"]?.text ?? ""),
        let steps = entry["ops"]?.elements
      else { throw .history("a transaction must have a type (ok, fail, info) and ops") }
      let end = entry["end"] ?? .null
      var transaction = Transaction(
        outcome: outcome, start: try HistoryValue(entry["start"] ?? 0).asNumber(),
        end: end == .null ? .max : try HistoryValue(end).asNumber())
      try requireOrdered(start: transaction.start, end: transaction.end)
      for step in steps {
        guard let parts = step.elements, parts.count == 3, parts[0] == "r" || parts[0] == "w" else {
          throw .history("a step must be [\"w\", key, value] or [\"r\", key, value]: \(step.text)")
        }
        transaction.steps.append(
          Step(
            isWrite: parts[0] == "w", key: keys.number(of: parts[1]),
            value: values.number(of: parts[2])))
      }
      transactions.append(transaction)
    }
    keyCount = keys.count
  }

  /// - Returns: nil if the search exceeded its limit.
  func isSerializable(inRealTime: Bool) -> Bool? {
    let start = Configuration(
      done: OperationSet(capacity: transactions.count),
      values: Array(repeating: 0, count: keyCount))
    var (waiting, seen) = ([start], Set([start]))
    while let now = waiting.popLast() {
      if seen.count * (transactions.count + keyCount) > Self.workMax { return nil }
      let left = transactions.indices.filter {
        transactions[$0].outcome != .aborted && !now.done.contains($0)
      }
      let ends = left.filter { transactions[$0].outcome == .committed }.map { transactions[$0].end }
      guard let firstEnd = ends.min() else { return true }
      for number in left.reversed() where !inRealTime || transactions[number].start <= firstEnd {
        guard let values = run(transactions[number], on: now.values) else { continue }
        var next = Configuration(done: now.done, values: values)
        next.done.toggle(number)
        if seen.insert(next).inserted { waiting.append(next) }
      }
    }
    return false
  }

  private func run(_ transaction: Transaction, on values: [Int]) -> [Int]? {
    var values = values
    for step in transaction.steps {
      if step.isWrite {
        values[step.key] = step.value
      } else if transaction.outcome == .committed, values[step.key] != step.value {
        return nil
      }
    }
    return values
  }
}

extension JSON {
  var integer: Int? { if case .number(let digits) = self { Int(digits) } else { nil } }
}
