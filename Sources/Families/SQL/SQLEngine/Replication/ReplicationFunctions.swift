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
    function("pg_is_in_recovery() bool", .volatile) { _, context in .bool(context.redo != nil) },
    function("pg_last_wal_receive_lsn() pg_lsn", .volatile) { _, context in
      let lsn: UInt64? =
        context.redo == nil ? context.session?.replication?.promotedLSN : context.catalog.logEndLSN
      return lsn.map(LogSequenceNumber.value) ?? .null
    },
    function("pg_last_wal_replay_lsn() pg_lsn", .volatile) { _, context in
      let lsn: UInt64? = context.redo?.replayLSN ?? context.session?.replication?.promotedLSN
      return lsn.map(LogSequenceNumber.value) ?? .null
    },
    function("pg_last_xact_replay_timestamp() timestamptz", .volatile) { _, context in
      guard let time = context.redo?.lastTransactionTime else { return .null }
      return .int(time)
    },
    function("pg_is_wal_replay_paused() bool", .volatile) { _, context throws(EngineError) in
      .bool(try context.requireRecovery().isPaused)
    },
    function("pg_get_wal_replay_pause_state() text", .volatile) { _, context throws(EngineError) in
      let isPaused = try context.requireRecovery().isPaused
      return .text(isPaused ? "paused" : "not paused")
    },
    setFunction(
      "pg_control_checkpoint() setof record",
      outputs: [
        .init(name: "checkpoint_lsn", type: .lsn), .init(name: "timeline_id", type: .int4),
        .init(name: "prev_timeline_id", type: .int4),
      ], .volatile
    ) { _, _, context in
      let timelines = context.session?.replication?.host?.timelines ?? (current: 1, previous: 1)
      let lsn = LogSequenceNumber.value(context.session?.database.walPositions.checkpoint() ?? 0)
      return ListProducer([[lsn, .int(timelines.current), .int(timelines.previous)]])
    },
  ]

  private static let control: [FunctionDefinition] = [
    function("pg_reload_conf() bool", .volatile) { _, context throws(EngineError) in
      guard context.session?.replication != nil else { return .bool(true) }
      try context.host(for: "pg_reload_conf")?.submit(.reloadConfiguration)
      return .bool(true)
    },
    function(
      "pg_promote(wait:bool, wait_seconds:int4) bool", .volatile, defaults: [.bool(true), .int(60)]
    ) { a, context throws(EngineError) in
      let host = try context.host(for: "pg_promote")
      _ = try context.requireRecovery()
      guard a[1].integer > 0 else {
        throw .sql(.numericValueOutOfRange, "\"wait_seconds\" must not be negative or zero")
      }
      try host?.submit(.promote)
      return .bool(true)
    },
    function("pg_wal_replay_pause() void", .volatile) { _, context throws(EngineError) in
      _ = try context.host(for: "pg_wal_replay_pause")
      try context.requireRecovery().isPaused = true
      return .text("")
    },
    function("pg_wal_replay_resume() void", .volatile) { _, context throws(EngineError) in
      let host = try context.host(for: "pg_wal_replay_resume")
      try context.requireRecovery().isPaused = false
      try host?.submit(.resumeReplay)
      return .text("")
    },
  ]

  private static let rewind = setFunction(
    "loupe_rewind(source:text) setof record",
    outputs: [
      .init(name: "lsn", type: .lsn), .init(name: "xid", type: .xid),
      .init(name: "discarded", type: .text),
    ], .volatile
  ) { a, _, context throws(EngineError) in
    guard let host = try context.host(for: "loupe_rewind"), let engine = context.session?.engine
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
    for lost in engine.committedTransactions(from: fork.lsn) {
      rows.append([LogSequenceNumber.value(lost.lsn), .int(Int64(lost.id)), .text(lost.changes)])
    }
    return ListProducer(rows)
  }
}

extension EvaluationContext {
  fileprivate var session: SQLSession? { (catalog as? SessionAccess)?.session }
  fileprivate var redo: StandbyRedo? { session?.replication?.redo }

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
    guard session?.roles.isSuperuser != false else {
      throw .sql(.insufficientPrivilege, "permission denied for function \(function)")
    }
    return session?.replication?.host
  }

  /// - Throws: 25006 on a standby.
  func refuseDuringRecovery(_ command: String) throws(EngineError) {
    try session?.refuseDuringRecovery(command)
  }
}
