import EngineAPI
import SQLSyntax
import Storage

/// Functions that report WAL positions (LSNs) and control the WAL.
///
/// **Source:** PostgreSQL 15, manual, "Backup Control Functions". **Differs:** the file names are
/// those that PostgreSQL gives its 16 MB segments. Loupe starts a segment only at a checkpoint.
enum WALFunctions {
  private static let segmentSizeBytes: UInt64 = 16 << 20

  static let functions: [FunctionDefinition] = [
    position("pg_current_wal_lsn") { $0.end() },
    position("pg_current_wal_insert_lsn") { $0.end() },
    position("pg_current_wal_flush_lsn") { $0.flushed() },
    position("loupe_wal_lsn") { $0.database.log.log?.endLSN ?? 0 },
    systemFunction("pg_walfile_name(lsn:pg_lsn) text") { a, session, _ throws(EngineError) in
      .text(try fileName(a[0], "pg_walfile_name", session))
    },
    systemSetFunction(
      "pg_walfile_name_offset(lsn:pg_lsn) setof record",
      outputs: [.init(name: "file_name", type: .text), .init(name: "file_offset", type: .int4)]
    ) { a, session, _ throws(EngineError) in
      let name = try fileName(a[0], "pg_walfile_name_offset", session)
      let offset = UInt64(bitPattern: a[0].integer) % segmentSizeBytes
      return ListProducer([[.text(name), .int(Int(offset))]])
    },
    sessionFunction("pg_switch_wal() pg_lsn", .volatile) { _, session throws(EngineError) in
      try requireSuperuser("pg_switch_wal", session)
      if session.engine.isStandby { throw .recoveryInProgress("WAL control functions") }
      try session.access.syncLog()
      session.noteOnce(
        "pg_switch_wal() only syncs the WAL in Loupe, which starts a new segment at each checkpoint"
      )
      return LogSequenceNumber.value(session.database.walPositions.end())
    },
    sessionFunction("pg_stat_reset_shared(text) void", .volatile) {
      a, session throws(EngineError) in
      try requireSuperuser("pg_stat_reset_shared", session)
      try resetStatistics(of: a[0].string, session)
      return .text("")
    },
  ]

  private static func position(
    _ name: String, _ read: @escaping @Sendable (WALPositions) -> UInt64
  ) -> FunctionDefinition {
    sessionFunction("\(name)() pg_lsn", .volatile) { _, session throws(EngineError) in
      if session.engine.isStandby { throw .recoveryInProgress("WAL control functions") }
      return LogSequenceNumber.value(read(session.database.walPositions))
    }
  }

  /// The timeline and the segment number. An LSN on a boundary belongs to the earlier segment.
  private static func fileName(_ lsn: SQLValue, _ function: String, _ session: SQLSession)
    throws(EngineError) -> String
  {
    if session.engine.isStandby { throw .recoveryInProgress(function + "()") }
    let timeline = session.replication?.host?.timelines.current ?? 1
    let segment = (UInt64(bitPattern: lsn.integer) &- 1) / segmentSizeBytes
    return [UInt64(timeline), segment >> 8, segment & 0xFF].map { part in
      let digits = String(part, radix: 16, uppercase: true)
      return String(repeating: "0", count: 8 - digits.count) + digits
    }.joined()
  }

  private static func requireSuperuser(_ function: String, _ session: SQLSession)
    throws(EngineError)
  {
    if session.roles.isSuperuser { return }
    throw .sql(.insufficientPrivilege, "permission denied for function \(function)")
  }

  private static func resetStatistics(of target: String, _ session: SQLSession) throws(EngineError)
  {
    switch target {
    case "wal":
      let log = session.database.log
      log.statistics = TransactionLog.Statistics(
        earlierUsage: log.model.usage, earlierSyncCount: log.log?.syncCount ?? 0,
        resetMicroseconds: session.engine.microseconds)
    // Loupe neither archives nor prefetches, so these have no counts.
    case "archiver", "recovery_prefetch": break
    case "bgwriter":
      session.database.writerReset = (session.database.writerCounts, session.engine.microseconds)
    default:
      throw .sql(
        .invalidParameterValue, "unrecognized reset target: \"\(target)\"",
        hint: "Target must be \"archiver\", \"bgwriter\", \"recovery_prefetch\", or \"wal\".")
    }
  }
}

extension EngineError {
  fileprivate static func recoveryInProgress(_ subject: String) -> EngineError {
    .sql(
      .objectNotInPrerequisiteState, "recovery is in progress",
      hint: "\(subject) cannot be executed during recovery.")
  }
}
