import EngineAPI
import SQLSyntax

/// The functions and views of `pg_stat_statements`.
///
/// **Source:** PostgreSQL 15, manual, appendix "pg_stat_statements".
/// **Differs:** the execution time includes planning. The block counts come from the buffer cache
/// model. The columns about planning, temporary files and JIT compilation are 0.
enum StatementStatisticsExtension {
  static let name = "pg_stat_statements"

  static let bundle = BundledExtension(
    name: name, version: "1.10",
    comment: "track planning and execution statistics of all SQL statements executed",
    functions: functions,
    views: [(name, "pg_stat_statements(true)"), (name + "_info", "pg_stat_statements_info()")],
    isTrusted: false)

  private static let functions: [FunctionDefinition] = [
    systemSetFunction(
      "pg_stat_statements(showtext: bool) setof record", outputs: outputs, .volatile
    ) {
      a, session, _ throws(EngineError) in
      let entries = session.engine.statementStatistics.sorted
      return ListProducer(entries.map { row($0, showsText: a[0].boolean, for: session) })
    },
    systemSetFunction(
      "pg_stat_statements_info() setof record",
      outputs: [
        .init(name: "dealloc", type: .int8), .init(name: "stats_reset", type: .timestamptz),
      ],
      .volatile
    ) { _, session, _ throws(EngineError) in
      let statistics = session.engine.statementStatistics
      let reset: SQLValue = statistics.resetMicroseconds.map { .int($0) } ?? .null
      return ListProducer([[.int(statistics.evictionCount), reset]])
    },
    systemFunction(
      "pg_stat_statements_reset(userid: oid, dbid: oid, queryid: int8) void", .volatile,
      defaults: [.int(0), .int(0), .int(0)]
    ) { a, session, context throws(EngineError) in
      guard session.roles.isSuperuser else {
        throw .sql(
          .insufficientPrivilege, "permission denied for function pg_stat_statements_reset")
      }
      session.engine.statementStatistics.reset(atMicroseconds: context.statementTime) { key in
        zip(a, identifiers(key)).allSatisfy { $0.integer == 0 || $0.integer == $1 }
      }
      return .text("")
    },
  ]

  /// The columns `userid`, `dbid` and `queryid`.
  private static func identifiers(_ key: StatementStatistics.Key) -> [Int64] {
    [
      Int64(key.role), key.database == 0 ? 5 : Int64(key.database),
      Int64(bitPattern: key.fingerprint),
    ]
  }

  private static let outputs: [FunctionDefinition.Output] = {
    func times(_ phase: String) -> [String] {
      ["total", "min", "max", "mean", "stddev"].map { "\($0)_\(phase)_time" }
    }
    let blocks = ["shared", "local"].flatMap { kind in
      ["hit", "read", "dirtied", "written"].map { "\(kind)_blks_\($0)" }
    }
    let rest =
      "temp_blks_read temp_blks_written blk_read_time blk_write_time temp_blk_read_time"
      + " temp_blk_write_time wal_records wal_fpi wal_bytes jit_functions jit_generation_time"
    let phases = ["inlining", "optimization", "emission"].flatMap {
      ["jit_\($0)_count", "jit_\($0)_time"]
    }
    let groups: [[String]] = [
      ["userid", "dbid", "toplevel", "queryid", "query", "plans"], times("plan"), ["calls"],
      times("exec"), ["rows"], blocks, rest.split(separator: " ").map(String.init), phases,
    ]
    let types: [String: TypeID] = [
      "userid": .oid, "dbid": .oid, "toplevel": .bool, "query": .text, "wal_bytes": .numeric,
    ]
    return groups.joined().map {
      FunctionDefinition.Output(
        name: $0, type: types[$0] ?? ($0.hasSuffix("_time") ? .float8 : .int8))
    }
  }()

  private static func row(
    _ entry: StatementStatistics.Entry, showsText: Bool, for session: SQLSession
  ) -> [SQLValue] {
    let reader = session.roles.current.id
    let isVisible =
      entry.key.role == reader || session.roles.isSuperuser
      || session.roles.rolesHeld(by: reader).contains(Role.readAllStatsID)
    let (ids, callCount) = (identifiers(entry.key), Double(entry.callCount))
    var blocks: [String: Int] = [:]
    for (kind, counts) in entry.buffers.named {
      for (name, count) in counts.named { blocks["\(kind)_blks_\(name)"] = count }
    }
    return outputs.map { column -> SQLValue in
      switch column.name {
      case "userid": .int(ids[0])
      case "dbid": .int(ids[1])
      case "toplevel": .bool(true)
      case "queryid": isVisible ? .int(ids[2]) : .null
      case "query": showsText ? .text(isVisible ? entry.query : "<insufficient privilege>") : .null
      case "calls": .int(Int64(entry.callCount))
      case "rows": .int(Int64(entry.rowCount))
      case "total_exec_time": .double(entry.meanMilliseconds * callCount)
      case "min_exec_time": .double(entry.minMilliseconds)
      case "max_exec_time": .double(entry.maxMilliseconds)
      case "mean_exec_time": .double(entry.meanMilliseconds)
      case "stddev_exec_time": .double((entry.squaredDeviation / callCount).squareRoot())
      case "wal_records": .int(Int64(entry.walRecordCount))
      case "wal_fpi": .int(entry.walImageCount)
      case "wal_bytes": .numeric(Numeric(Int64(entry.walSizeBytes)))
      default: column.type == .float8 ? .double(0) : .int(blocks[column.name] ?? 0)
      }
    }
  }
}
