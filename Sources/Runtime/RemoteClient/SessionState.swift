/// The state that a server keeps for one connection and loses when it closes.
package struct SessionState {
  /// How a request ends a transaction.
  package enum Ending {
    case commit
    /// A rollback, with the command tag that reports it.
    case rollback(String)
  }

  /// Requests that restore the session's settings on a new connection. They change no data.
  package var setup: [[[UInt8]]]
  /// The next statements belong to a transaction: one is open, or keys are watched for one.
  package var hasTransaction: Bool
  /// State that no request can restore, such as "temporary tables".
  package var unrestorable: String?

  package init(setup: [[[UInt8]]] = [], hasTransaction: Bool = false, unrestorable: String? = nil) {
    (self.setup, self.hasTransaction, self.unrestorable) = (setup, hasTransaction, unrestorable)
  }

  /// Adds a request to ``setup``. An earlier copy of it is dropped, so a loop adds only one.
  package mutating func remember(_ request: [[UInt8]]) {
    setup.removeAll { $0 == request }
    setup.append(request)
  }
}
