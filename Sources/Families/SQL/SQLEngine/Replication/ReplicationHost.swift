import EngineAPI

/// The server processes around an engine that is part of a cluster: the WAL senders, the WAL
/// receiver and the configuration files.
package protocol ReplicationHost: AnyObject {
  var timelines: (current: Int, previous: Int) { get }
  /// The rows of `pg_stat_replication`.
  var senderStatuses: [WALSenderStatus] { get }
  /// The row of `pg_stat_wal_receiver`.
  var receiverStatus: WALReceiverStatus? { get }
  /// Called inside a statement, so it must not call back into the engine.
  func didCommit()
  /// Checks a request. All but `alterSystem` take effect when the statement has ended.
  func submit(_ request: ReplicationRequest) throws(EngineError)
  /// Makes the node a standby of another one when the statement has ended.
  /// - Returns: where their histories diverge; nil if this node has no WAL that the other lacks.
  func rewind(from source: String) throws(EngineError) -> (lsn: UInt64, timeline: Int)?
}

/// An administrator's request to a ``ReplicationHost``.
package enum ReplicationRequest: Equatable, Sendable {
  case promote, reloadConfiguration, resumeReplay
  /// A nil name resets all settings, and a nil value resets one.
  case alterSystem(name: String?, value: String?)
}

/// A connected standby, as its upstream node knows it. Times are in microseconds.
package struct WALSenderStatus: Equatable, Sendable {
  package var name: String
  package var state = "streaming"
  package var sentLSN: UInt64 = 0
  package var flushLSN: UInt64 = 0
  package var replayLSN: UInt64 = 0
  package var flushLag: Int64?
  package var replayLag: Int64?
  package var priority = 0
  /// `async`, `potential`, `sync` or `quorum`.
  package var syncState = "async"
  /// Since 1970.
  package var replyTime: Int64 = 0

  package init(name: String) { self.name = name }
}

/// A standby's connection to its upstream node.
package struct WALReceiverStatus: Equatable, Sendable {
  package var host: String
  package var port: Int
  package var startLSN: UInt64 = 0
  package var startTimeline = 1
  /// The end of the upstream node's WAL, as last reported.
  package var latestEndLSN: UInt64 = 0
  /// In microseconds since 1970.
  package var receiptTime: Int64 = 0

  package init(host: String, port: Int) { (self.host, self.port) = (host, port) }
}

/// A WAL record on its way to a standby.
package struct WALRecord: Sendable {
  package let lsn: UInt64
  package let endLSN: UInt64
  let payload: [UInt8]
}

/// A committed transaction that a rewind discards.
package struct DiscardedTransaction: Equatable, Sendable {
  /// The position of its commit record.
  package let lsn: UInt64
  package let id: UInt32
  /// Its first changes, in words.
  package let changes: String
}
