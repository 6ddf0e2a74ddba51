import EngineAPI

/// One entry of a history: a client's statement, or a command between statements.
package struct RecordedOperation {
  package enum Kind: Equatable {
    case statement
    /// A command that changes data or sessions, with the line that does so on the reference.
    case command(String)
    /// A fault or other command that a correct system hides from its clients.
    case event
  }

  /// How an operation ended.
  package struct Completion {
    package private(set) var value: RecordedValue
    package let failure: EngineError?
    /// Whether the failure came in place of a result.
    package let wasThrown: Bool
    package let disposition: Disposition
    /// Whether the statement was refused to break a deadlock.
    package let isDeadlock: Bool
    package var status: ConnectionStatus

    // The history that keeps the operation sets the remaining properties.

    package var time = 0
    package var step = 0
    /// How much cluster time has passed since the previous completion.
    package var clusterMilliseconds: Int64 = 0
    /// The cluster time from the statement's start to its result; nil on one node.
    package var latencyNanoseconds: Int?
    /// On one node, the number of acknowledged log records that a crash would now lose.
    package var unsyncedCount = 0

    package init(_ result: RecordedResult, _ status: ConnectionStatus = ConnectionStatus()) {
      (value, failure, wasThrown) = (result.value, result.failure, result.thrownError != nil)
      (disposition, self.status) = (result.disposition, status)
      isDeadlock = result.isDeadlock
    }

    /// The success of a read whose value was recorded elsewhere.
    package init(returning value: RecordedValue) {
      self.init(RecordedResult { .tag("", notices: []) })
      self.value = value
    }

    /// Whether the session is in an explicit transaction afterward.
    package var isInTransaction: Bool { status.transaction.isOpen }
  }

  package var kind: Kind
  package var text: String
  package var wasInTransaction = false
  /// Nil while the statement is blocked.
  package var completion: Completion?

  // The history that keeps the operation sets the remaining properties.

  package var family = 0
  package var session = ""
  /// A logical timestamp that ticks at every start and completion, so it also identifies the
  /// operation.
  package var time = 0
  /// The number that the user sees; 0 for a side's setting.
  package var step = 0
  /// The workbench's own clock time, which only `\clock` changes.
  package var clockMilliseconds: Int64 = 0
  package var hasPassword = false

  package init(_ kind: Kind, _ text: String) { (self.kind, self.text) = (kind, text) }

  /// Whether a fault or another client caused its failure, which a serial run cannot reproduce.
  package var wasDisrupted: Bool {
    completion?.disposition == .unknown || completion?.disposition == .refused(.conflict)
  }

  /// Whether it never ran, so that its error reveals nothing about the data.
  package var wasRejected: Bool { completion?.disposition == .refused(.invalid) }

  package var hasTimedOut: Bool { completion?.failure == ExperimentClient.timeout }

  /// Whether another operation began or ended while this one ran.
  package var overlapsOthers: Bool { completion?.time != time + 1 }
}
