import EngineAPI

/// An advisory lock, whose key has only an application-defined meaning.
struct AdvisoryLock: Equatable, Sendable {
  /// One key of 64 bits, or two of 32.
  var keys: [Int64]
  var isShared = false
  /// True if the lock is released at the end of the transaction rather than the session.
  var isTransactionLevel = false

  func target(in database: ObjectID) -> LockTarget {
    keys.count == 1
      ? .advisory(keys[0], database: database)
      : .advisoryPair(
        Int32(truncatingIfNeeded: keys[0]), Int32(truncatingIfNeeded: keys[1]), database: database)
  }
}

/// Functions for advisory locks, sleeping, and information about the current transaction.
enum LockFunctions {
  private static func sleep(seconds: Double, _ session: SQLSession) throws(EngineError) -> SQLValue
  {
    let milliseconds =
      seconds > 0 ? Int64(min((seconds * 1e6).rounded() / 1000, 1e15).rounded(.up)) : 0
    try session.sleep(milliseconds: milliseconds)
    return .text("")
  }

  static let functions: [FunctionDefinition] = advisory + others + AdministrationFunctions.functions

  /// `pg_[try_]advisory_[xact_]lock[_shared]` and `pg_advisory_unlock[_shared]`, each with one
  /// 64-bit key or two 32-bit keys.
  private static let advisory: [FunctionDefinition] = {
    var result: [FunctionDefinition] = []
    for keys in ["int8", "int4, int4"] {
      for suffix in ["", "_shared"] {
        let isShared = suffix == "_shared"
        for scope in ["", "xact_"] {
          let isOfTransaction = scope == "xact_"
          @Sendable func lock(_ a: [SQLValue]) -> AdvisoryLock {
            AdvisoryLock(
              keys: a.map(\.integer), isShared: isShared, isTransactionLevel: isOfTransaction)
          }
          result.append(
            systemFunction("pg_advisory_\(scope)lock\(suffix)(\(keys)) void", .volatile) {
              a, session, _ throws(EngineError) in
              _ = try session.access.takeLock(lock(a), waits: true)
              return .text("")
            })
          result.append(
            systemFunction("pg_try_advisory_\(scope)lock\(suffix)(\(keys)) bool", .volatile) {
              a, session, _ throws(EngineError) in
              .bool(try session.access.takeLock(lock(a), waits: false))
            })
        }
        result.append(
          systemFunction("pg_advisory_unlock\(suffix)(\(keys)) bool", .volatile) {
            a, session, context throws(EngineError) in
            let lock = AdvisoryLock(keys: a.map(\.integer), isShared: isShared)
            let isHeld = session.access.releaseLock(lock)
            if !isHeld {
              context.notices.append(
                .warning("you don't own a lock of type \(isShared ? "ShareLock" : "ExclusiveLock")")
              )
            }
            return .bool(isHeld)
          })
      }
    }
    return result
  }()

  private static let others: [FunctionDefinition] = [
    systemFunction("pg_advisory_unlock_all() void", .volatile) {
      _, session, _ throws(EngineError) in
      session.access.releaseAllLocks()
      return .text("")
    },
    systemFunction("pg_sleep(float8) void", .volatile) { a, session, _ throws(EngineError) in
      try sleep(seconds: a[0].double, session)
    },
    systemFunction("pg_sleep_for(interval) void", .volatile) {
      a, session, context throws(EngineError) in
      let now = context.readClock()
      let end = try IntervalMath.add(a[0].interval, to: now, in: context.settings.timeZone)
      return try sleep(seconds: (Double(end) - Double(now)) / 1e6, session)
    },
    systemFunction("pg_sleep_until(timestamptz) void", .volatile) {
      a, session, context throws(EngineError) in
      try sleep(
        seconds: (Double(a[0].integer) - Double(context.readClock())) / 1e6, session)
    },
    function("pg_trigger_depth() int4", .stable) { _, context in
      .int(context.catalog.sessionInfo("trigger_depth").flatMap { Int($0) } ?? 0)
    },
    systemFunction("pg_backend_pid() int4", .stable) { _, session, _ in
      .int(Int64(session.access.sessionNumber))
    },
    systemFunction("txid_current() int8", .stable) { _, session, _ throws(EngineError) in
      try session.refuseDuringRecovery("pg_current_xact_id()")
      return .int(session.access.transactionNumber)
    },
  ]
}
