import Experiments
import EngineAPI

/// Operations that take effect together: an explicit transaction, or one statement outside of any.
struct RecordedTransaction {
  enum Status {
    case committed, aborted
    /// The transaction may take effect at any time after its start, or never.
    case indeterminate
  }

  let operations: [RecordedOperation]
  let last: RecordedOperation
  let status: Status

  var start: Int { operations[0].time }
  var end: Int { last.completion?.time ?? .max }
  var isExplicit: Bool { last.wasInTransaction }

  private init(_ earlier: [RecordedOperation], endingWith last: RecordedOperation) {
    (operations, self.last) = (earlier + [last], last)
    if last.completion?.disposition == .unknown {
      status = .indeterminate
    } else if last.wasInTransaction {
      let isRolledBack = last.completion?.status.transaction.abort == .rollback
      status = last.completion?.failure != nil || isRolledBack ? .aborted : .committed
    } else {
      status = last.wasDisrupted ? .aborted : .committed
    }
  }

  /// Whether its commit ran nothing, as `EXEC` does if a watched key has changed. The reference
  /// must come to the same result, so it is replayed like a committed one.
  var hasFailedCondition: Bool {
    isExplicit && last.completion?.status.transaction.abort == .failedCondition
  }

  /// The completed transactions, in completion order.
  static func all(in operations: [RecordedOperation]) -> [RecordedTransaction] {
    var open: [String: [RecordedOperation]] = [:]
    var ended: [RecordedTransaction] = []
    for var operation in operations where operation.kind != .event {
      guard let completion = operation.completion else { continue }
      if operation.wasInTransaction, completion.status.transaction.isBypassed {
        operation.wasInTransaction = false
        if !operation.wasRejected { ended.append(RecordedTransaction([], endingWith: operation)) }
        continue
      }
      let key = operation.kind == .statement ? "\(operation.family)/\(operation.session)" : ""
      // A transaction that was lost with its connection has no effect.
      let earlier = operation.wasInTransaction ? open[key] ?? [] : []
      if let (ending, beginning) = operation.unchained {
        ended.append(RecordedTransaction(earlier, endingWith: ending))
        open[key] = [beginning]
        continue
      }
      open[key] = completion.isInTransaction ? earlier + [operation] : nil
      if !completion.isInTransaction, operation.wasInTransaction || !operation.wasRejected {
        ended.append(RecordedTransaction(earlier, endingWith: operation))
      }
    }
    return ended.sorted { $0.end < $1.end }
  }

  /// The same transaction, as another client's.
  func moved(to session: String) -> RecordedTransaction {
    var moved = operations
    for index in moved.indices { moved[index].session = session }
    return RecordedTransaction(moved.dropLast(), endingWith: moved[moved.count - 1])
  }

  func contains(anyOf times: Set<Int>) -> Bool { operations.contains { times.contains($0.time) } }

  func overlaps(_ other: RecordedTransaction) -> Bool { start < other.end && other.start < end }
}

extension RecordedOperation {
  /// The two operations that this one stands for, if it ended a transaction and began the next.
  fileprivate var unchained: (ending: Self, beginning: Self)? {
    guard let completion, let chain = completion.status.transaction.chain else { return nil }
    var (ending, beginning) = (self, self)
    ending.text = chain.ending
    ending.completion?.status = ConnectionStatus(
      TransactionStatus(abort: completion.status.transaction.abort))
    (beginning.text, beginning.time, beginning.wasInTransaction) = (
      chain.beginning, completion.time, false
    )
    beginning.completion = Completion(
      RecordedResult(.success(.tag("", notices: [])), OutcomeSupport(), reading: .deferred),
      ConnectionStatus(TransactionStatus(.open)))
    return (ending, beginning)
  }
}
