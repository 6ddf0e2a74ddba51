import EngineAPI
import SQLSyntax
import Storage

/// The functions that report and control streaming replication.
///
/// **Source:** PostgreSQL 15, manual, 9.27.4 "Recovery Control Functions". `loupe_rewind` is
/// specific to Loupe: it replaces running `pg_rewind` and restarting the server as a standby.
enum ReplicationFunctions {
  static let functions: [FunctionDefinition] = status + control + [rewind]

  private static let status: [FunctionDefinition] = [
    systemFunction("pg_is_in_recovery() bool", .volatile) { _, session, _ in
      .bool(session.redo != nil)
    },
    systemFunction("pg_last_wal_receive_lsn() pg_lsn", .volatile) { _, session, _ in
      let lsn: UInt64? =
        session.redo == nil ? session.replication?.promotedLSN : session.access.logEndLSN
      return lsn.map(LogSequenceNumber.value) ?? .null
    },
    systemFunction("pg_last_wal_replay_lsn() pg_lsn", .volatile) { _, session, _ in
      let lsn: UInt64? = session.redo?.replayLSN ?? session.replication?.promotedLSN
      return lsn.map(LogSequenceNumber.value) ?? .null
    },
    systemFunction("pg_last_xact_replay_timestamp() timestamptz", .volatile) { _, session, _ in
      guard let time = session.redo?.lastTransactionTime else { return .null }
      return .int(time)
    },
    systemFunction("pg_is_wal_replay_paused() bool", .volatile) {
      _, session, _ throws(EngineError) in
      .bool(try session.requireRecovery().isPaused)
    },
    systemFunction("pg_get_wal_replay_pause_state() text", .volatile) {
      _, session, _ throws(EngineError) in
      let isPaused = try session.requireRecovery().isPaused
      return .text(isPaused ? "paused" : "not paused")
    },
    systemSetFunction(
      "pg_control_checkpoint() setof record",
      outputs: [
        .init(name: "checkpoint_lsn", type: .lsn), .init(name: "timeline_id", type: .int4),
        .init(name: "prev_timeline_id", type: .int4),
      ], .volatile
    ) { _, session, _ in
      let timelines = session.replication?.host?.timelines ?? (current: 1, previous: 1)
      let lsn = LogSequenceNumber.value(session.database.walPositions.checkpoint())
      return ListProducer([[lsn, .int(timelines.current), .int(timelines.previous)]])
    },
  ]

  private static let control: [FunctionDefinition] = [
    systemFunction("pg_reload_conf() bool", .volatile) { _, session, _ throws(EngineError) in
      try session.host(for: "pg_reload_conf")?.submit(.reloadConfiguration)
      return .bool(true)
    },
    systemFunction(
      "pg_promote(wait:bool, wait_seconds:int4) bool", .volatile, defaults: [.bool(true), .int(60)]
    ) { a, session, _ throws(EngineError) in
      let host = try session.host(for: "pg_promote")
      _ = try session.requireRecovery()
      guard a[1].integer > 0 else {
        throw .sql(.numericValueOutOfRange, "\"wait_seconds\" must not be negative or zero")
      }
      try host?.submit(.promote)
      return .bool(true)
    },
    systemFunction("pg_wal_replay_pause() void", .volatile) { _, session, _ throws(EngineError) in
      _ = try session.host(for: "pg_wal_replay_pause")
      try session.requireRecovery().isPaused = true
      return .text("")
    },
    systemFunction("pg_wal_replay_resume() void", .volatile) { _, session, _ throws(EngineError) in
      let host = try session.host(for: "pg_wal_replay_resume")
      try session.requireRecovery().isPaused = false
      try host?.submit(.resumeReplay)
      return .text("")
    },
  ]

  private static let rewind = systemSetFunction(
    "loupe_rewind(source:text) setof record",
    outputs: [
      .init(name: "lsn", type: .lsn), .init(name: "xid", type: .xid),
      .init(name: "discarded", type: .text),
    ], .volatile
  ) { a, session, context throws(EngineError) in
    guard let host = try session.host(for: "loupe_rewind")
    else {
      throw .sql(
        .objectNotInPrerequisiteState, "this server is not part of a cluster",
        hint: "Run \\topology sql cluster first.")
    }
    guard let fork = try host.rewind(from: a[0].string) else {
      context.notices.append("no rewind required")
      return ListProducer([])
    }
    context.notices.append(
      Notice(
        "servers diverged at WAL location \(LogSequenceNumber.text(fork.lsn)) on timeline "
          + "\(fork.timeline)"))
    var rows: [[SQLValue]] = []
    for lost in session.engine.committedTransactions(from: fork.lsn) {
      rows.append([LogSequenceNumber.value(lost.lsn), .int(Int64(lost.id)), .text(lost.changes)])
    }
    return ListProducer(rows)
  }
}

extension SQLSession {
  fileprivate var redo: StandbyRedo? { replication?.redo }

  fileprivate func requireRecovery() throws(EngineError) -> StandbyRedo {
    guard let redo else {
      throw .sql(
        .objectNotInPrerequisiteState, "recovery is not in progress",
        hint: "Recovery control functions can only be executed during recovery.")
    }
    return redo
  }

  /// - Throws: 42501 unless the session's role is a superuser.
  fileprivate func host(for function: String) throws(EngineError) -> (any ReplicationHost)? {
    guard roles.isSuperuser else {
      throw .sql(.insufficientPrivilege, "permission denied for function \(function)")
    }
    return replication?.host
  }
}
