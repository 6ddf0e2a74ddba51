import EngineAPI

/// Operations that take effect together: an explicit transaction, or one statement outside of any.
struct RecordedTransaction {
  enum Status {
    case committed, aborted
    /// The transaction may take effect at any time after its start, or never.
    case indeterminate
  }

  /// A serialization failure and a deadlock always roll back.
  private static let abortCodes = ["40001", "40P01"]
  private static let abortWords: [Substring] = ["rollback", "abort", "discard"]

  let operations: [RecordedOperation]
  let last: RecordedOperation
  let status: Status

  var start: Int { operations[0].time }
  var end: Int { last.completion?.time ?? .max }
  var isExplicit: Bool { last.wasInTransaction }

  private init(_ earlier: [RecordedOperation], endingWith last: RecordedOperation) {
    (operations, self.last) = (earlier + [last], last)
    let failure = last.completion?.failure
    if last.isIndeterminate, !Self.abortCodes.contains(failure?.code ?? "") {
      status = .indeterminate
    } else if last.wasInTransaction {
      let isRolledBack =
        last.completion?.value == .scalar("ROLLBACK")
        || Self.abortWords.contains(last.words.first ?? "")
      status = failure != nil || isRolledBack ? .aborted : .committed
    } else {
      status = last.isIndeterminate ? .aborted : .committed
    }
  }

  /// The completed transactions, in completion order.
  static func all(in operations: [RecordedOperation]) -> [RecordedTransaction] {
    var open: [String: [RecordedOperation]] = [:]
    var ended: [RecordedTransaction] = []
    for operation in operations where operation.kind != .event {
      guard let completion = operation.completion else { continue }
      let key = operation.kind == .statement ? "\(operation.family)/\(operation.session)" : ""
      // A transaction that was lost with its connection has no effect.
      let earlier = operation.wasInTransaction ? open[key] ?? [] : []
      open[key] = completion.isInTransaction ? earlier + [operation] : nil
      if !completion.isInTransaction, operation.wasInTransaction || !operation.wasRejected {
        ended.append(RecordedTransaction(earlier, endingWith: operation))
      }
    }
    return ended.sorted { $0.end < $1.end }
  }

  func overlaps(_ other: RecordedTransaction) -> Bool { start < other.end && other.start < end }
}
