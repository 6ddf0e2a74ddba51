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
  /// Validates and submits a request. Except for `alterSystem`, it takes effect after the
  /// statement.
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

/// The status of a connected standby, as seen by its upstream node. Times are in microseconds.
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
  /// The time of the standby's last reply, in microseconds since 1970.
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
  /// The time at which the last message arrived, in microseconds since 1970.
  package var receiptTime: Int64 = 0

  package init(host: String, port: Int) { (self.host, self.port) = (host, port) }
}

/// A WAL record as it is sent to a standby.
package struct WALRecord: Sendable {
  package let lsn: UInt64
  package let endLSN: UInt64
  let payload: [UInt8]
}

/// A committed transaction that a rewind discards.
package struct DiscardedTransaction: Equatable, Sendable {
  /// The LSN of the transaction's commit record.
  package let lsn: UInt64
  package let id: UInt32
  /// A description of the transaction's first few changes.
  package let changes: String
}
