/// Checks snapshot isolation: each transaction reads from one snapshot and commits later, with no
/// commit to the same lists in between. With `inRealTime`, a transaction must also see every
/// transaction that ended before it began.
enum SnapshotOrder {
  static let configurationCountMax = 1_000_000

  private struct Configuration: Hashable {
    var begun: OperationSet
    var done: OperationSet
    var lists: [ListTable.Number]
    var remainingCount: Int
  }

  static func check(_ history: TransactionHistory, inRealTime: Bool) -> Bool? {
    var history = history
    let none = OperationSet(capacity: history.transactions.count)
    let start = Configuration(
      begun: none, done: none, lists: Array(repeating: ListTable.empty, count: history.keyCount),
      remainingCount: history.transactions.count { $0.outcome == .committed })
    var waiting = [start]
    var seen: Set<Configuration> = [start]
    while let now = waiting.popLast() {
      if now.remainingCount == 0 { return true }
      if seen.count > configurationCountMax { return nil }
      for next in successors(of: now, &history, inRealTime) where seen.insert(next).inserted {
        waiting.append(next)
      }
    }
    return false
  }

  private static func successors(
    of now: Configuration, _ history: inout TransactionHistory, _ inRealTime: Bool
  ) -> [Configuration] {
    let transactions = history.transactions
    let (left, firstEnd) = history.remaining(after: now.done)
    var found: [Configuration] = []
    for number in left {
      let transaction = transactions[number]
      var next = now
      if now.begun.contains(number) {
        // First committer wins: committing now must not conflict with an open transaction that is
        // known to commit.
        let hasWriteConflict = left.contains {
          $0 != number && now.begun.contains($0) && transactions[$0].outcome == .committed
            && !transactions[$0].writtenKeys.isDisjoint(with: transaction.writtenKeys)
        }
        guard !hasWriteConflict, let lists = written(by: number, on: now.lists, &history) else {
          continue
        }
        next.lists = lists
      } else {
        guard !inRealTime || transaction.start <= firstEnd,
          history.run(number, on: now.lists) != nil
        else { continue }
        next.begun.toggle(number)
        guard transaction.writtenKeys.isEmpty else {
          found.append(next)
          continue
        }
      }
      next.done.toggle(number)
      if transaction.outcome == .committed { next.remainingCount -= 1 }
      // A read-only transaction that is valid now can be ordered now, without trying alternatives.
      if transaction.writtenKeys.isEmpty { return [next] }
      found.append(next)
    }
    return found
  }

  private static func written(
    by number: Int, on lists: [ListTable.Number], _ history: inout TransactionHistory
  ) -> [ListTable.Number]? {
    var lists = lists
    for case .append(let key, let element) in history.transactions[number].steps {
      lists[key] = history.append(element, to: lists[key])
    }
    return history.isCompatibleWithReads(lists) ? lists : nil
  }
}
