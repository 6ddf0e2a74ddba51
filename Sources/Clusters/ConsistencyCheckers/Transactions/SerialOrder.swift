/// Checks serializability by searching for a serial order. With `inRealTime`, checks strict
/// serializability: the order must also respect real time.
enum SerialOrder {
  static let configurationCountMax = 1_000_000

  private struct Configuration: Hashable {
    var done: OperationSet
    var lists: [ListTable.Number]
    var remainingCount: Int
  }

  static func check(_ history: TransactionHistory, inRealTime: Bool) -> Bool? {
    var history = history
    let transactions = history.transactions
    let start = Configuration(
      done: OperationSet(capacity: transactions.count),
      lists: Array(repeating: ListTable.empty, count: history.keyCount),
      remainingCount: transactions.count { $0.outcome == .committed })
    var waiting = [start]
    var seen: Set<Configuration> = [start]
    while let now = waiting.popLast() {
      if now.remainingCount == 0 { return true }
      if seen.count > configurationCountMax { return nil }
      let (left, firstEnd) = history.remaining(after: now.done)
      var found: [Configuration] = []
      for number in left where !inRealTime || transactions[number].start <= firstEnd {
        guard let lists = history.run(number, on: now.lists), history.isCompatibleWithReads(lists)
        else {
          continue
        }
        var next = now
        next.done.toggle(number)
        next.lists = lists
        if transactions[number].outcome == .committed { next.remainingCount -= 1 }
        // A read-only transaction that is valid now can be ordered now, without trying
        // alternatives.
        if transactions[number].writtenKeys.isEmpty {
          found = [next]
          break
        }
        found.append(next)
      }
      for next in found where seen.insert(next).inserted { waiting.append(next) }
    }
    return false
  }
}
