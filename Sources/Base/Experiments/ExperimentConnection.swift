import EngineAPI

/// What an ``ExperimentClient`` needs from a database. It assumes no engine in this process, no
/// simulated network and no particular clock.
package protocol ExperimentConnection: AnyObject {
  /// Starts a statement. Its result goes to ``ExperimentClient/receive(_:)``, now or later.
  /// `Outcome.blocked` may precede it.
  func send(_ statement: [UInt8], for client: ExperimentClient)
  /// The state after the last statement.
  var status: ConnectionStatus { get }
  /// Cancels a waiting statement and ends the session, which rolls back its transaction.
  func close()
}

/// The facts that a connection reports.
package struct ConnectionStatus: Sendable {
  package let transaction: TransactionStatus
  /// Whether the last statement wrote; nil if its writes cannot be told from those of others.
  package let hasWritten: Bool?
  /// Whether the last statement got a new session on the server, which has only the settings of the
  /// earlier one.
  package let hasReconnected: Bool

  package init(
    _ transaction: TransactionStatus = TransactionStatus(), hasWritten: Bool? = nil,
    hasReconnected: Bool = false
  ) {
    self.transaction = transaction
    self.hasWritten = hasWritten
    self.hasReconnected = hasReconnected
  }
}
