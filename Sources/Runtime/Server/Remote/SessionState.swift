/// What a server keeps for one connection, and loses when that connection ends.
struct SessionState {
  /// How a request ends a transaction.
  enum Ending {
    case commit
    /// With the tag that reports it.
    case rollback(String)
  }

  /// Requests that restore the session's settings on a new connection. They change no data.
  var setup: [[[UInt8]]] = []
  /// The next statements belong to a transaction: one is open, or keys are watched for one.
  var hasTransaction = false
  /// State that no request can restore, such as "temporary tables".
  var unrestorable: String?

  /// Adds a request to ``setup``. An earlier copy of it is dropped, so a loop adds only one.
  mutating func remember(_ request: [[UInt8]]) {
    setup.removeAll { $0 == request }
    setup.append(request)
  }
}
