import EngineAPI

/// Functions of `pg_snapshot` and `xid8`, and their older forms for `txid_snapshot` and `bigint`.
enum SnapshotFunctions {
  static var functions: [FunctionDefinition] {
    family("pg", "xid8", value: { FullTransactionID.value($0) }, id: { FullTransactionID.id($0) })
      + family("txid", "int8", value: { .int(Int64(bitPattern: $0)) }) { UInt64(bitPattern: $0) }
      + [
        systemFunction("pg_current_xact_id() xid8", .stable) { _, session, _ throws(EngineError) in
          try session.refuseDuringRecovery("pg_current_xact_id()")
          return FullTransactionID.value(UInt64(session.access.transactionNumber))
        },
        systemFunction("pg_export_snapshot() text", .volatile) {
          _, session, _ throws(EngineError) in
          return .text(try ExportedSnapshots(session: session).export())
        },
      ]
  }

  private static func family(
    _ prefix: String, _ number: String, value: @escaping @Sendable (UInt64) -> SQLValue,
    id: @escaping @Sendable (Int64) -> UInt64
  ) -> [FunctionDefinition] {
    let type = prefix + "_snapshot"
    return [
      systemFunction("\(prefix)_current_snapshot() \(type)", .stable) { _, session, _ in
        current(session)
      },
      function("\(type)_xmin(\(type)) \(number)") { a, _ throws(EngineError) in
        value(try SnapshotText(parsing: a[0].bytes).xmin)
      },
      function("\(type)_xmax(\(type)) \(number)") { a, _ throws(EngineError) in
        value(try SnapshotText(parsing: a[0].bytes).xmax)
      },
      setFunction("\(type)_xip(\(type)) setof \(number)") { a, _, _ throws(EngineError) in
        ListProducer(try SnapshotText(parsing: a[0].bytes).running.map { [value($0)] })
      },
      function("\(prefix)_visible_in_snapshot(\(number), \(type)) bool") {
        a, _ throws(EngineError) in
        .bool(try SnapshotText(parsing: a[1].bytes).sees(id(a[0].integer)))
      },
    ]
  }

  /// The session's own transaction counts for `xmin`, but is not listed.
  private static func current(_ session: SQLSession) -> SQLValue {
    let seen = session.visibility()
    let others = seen.snapshot.running.filter {
      $0 != seen.transactionID && seen.manager.topLevelID(of: $0) == $0
    }
    let snapshot = SnapshotText(
      xmin: UInt64(seen.snapshotXmin), xmax: UInt64(seen.snapshot.xmax),
      running: others.map { UInt64($0) })
    return snapshot.map { .text($0.text) } ?? .null
  }
}
