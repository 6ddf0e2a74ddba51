import EngineAPI

/// A client's statement while it waits for queues on other nodes.
///
/// The broker runs a statement in one step. If the statement needs a result from such a queue, the
/// step sends the command and ends with ``pending``. The statement is then run again, and finds the
/// result here. It must therefore do nothing before that point that it cannot repeat.
package final class QueueRun {
  static let pending = EngineError("pending", .conflict, "the queue has not responded yet")

  /// The results received so far, keyed by queue, operation and channel.
  var results: [String: QueueResult] = [:]
  /// The number of the statement's commands that have no result yet.
  package internal(set) var openCount = 0
  /// Whether a queue rejected one of the statement's messages, or went down before receiving it.
  package internal(set) var isRejected = false
  /// Whether the response must wait until all queues have confirmed the statement's messages.
  package internal(set) var awaitsConfirms = false
  /// The error for the client if the result that it waits for does not come in time. Nil if the
  /// statement waits until the queue's node is known to be down.
  package internal(set) var timeoutError: EngineError?
  /// Whether the wait timed out, so that the statement should proceed without the results if it
  /// can.
  package var hasTimedOut = false
  /// Whether the statement sent a command that changes a queue.
  package internal(set) var hasChanged = false
  /// Whether an earlier run of a management request created the queue that it declares.
  var hasCreatedQueue = false
  /// Runs when ``openCount`` has fallen to 0.
  package var onResults: (() -> Void)?
  /// The cluster's record of the statement, if an experiment follows it.
  let receipt: AnyObject?

  package init(receipt: AnyObject? = nil) { self.receipt = receipt }

  /// Whether an error only means that the statement must run again.
  package static func isPending(_ error: EngineError) -> Bool { error.code == pending.code }

  /// The outcome of a publish or a commit, corrected by the queues' results.
  package func confirmed(_ outcome: Outcome) -> Result<Outcome, EngineError> {
    guard isRejected else { return .success(outcome) }
    switch outcome {
    case .records where awaitsConfirms: return .success(.records([["confirm": .text("nack")]]))
    case .tag where awaitsConfirms: return .failure(.precondition("partial tx completion"))
    case .tag(let text, let notices) where text.hasPrefix("to "):
      return .success(.tag("refused: a queue is full", notices: notices))
    default: return .success(outcome)
    }
  }
}
