import ChangeCapture
import DataFormats
import EngineAPI
import EngineHost
import Experiments
import PostgresWire
import SQLEngine
import SQLSyntax
import Samples
import Topologies
import Workbench

/// The engine with its wire protocol and its support for the shared modules.
public var sqlFamily: Family {
  sqlEngineFamily
    .adding { postgresWire }
    .adding { ServerViews.postgres }
    .adding { postgresMonitoring }
    .adding { postgresRaces }
    .adding { ReplicationSupport.postgres }
    .adding { ClusterSupport.postgres }
    .adding { ShakeSupport.postgres }
    .adding { LoadSupport.postgres }
    .adding { RaceSupport.postgres }
    // A serialization failure and a deadlock always roll back.
    .adding { OutcomeSupport(conflictCodes: ["40001"], deadlockCodes: ["40P01"]) }
    .adding { ShardingSupport { SQLRouter(by: $0) } }
    .adding { RangeSupport.postgres }
    .adding { SQLSample() as any SampleWriter }
    .adding { PostgreSQLDatabases() as any DatabaseDialect }
    .adding { activitySupport }
    .adding { ChangeCaptureSupport(sources: { [LogSource(table: $0), TriggerSource(table: $0)] }) }
    .adding { crashSupport }
    .adding { meterSupport }
    .adding { shellSupport }
    .adding { GradingSupport.postgreSQL }
    .adding { faultSupport }
}

private let crashSupport = CrashSupport { (engine) throws(EngineError) in
  guard let cluster = (engine as? ClusterEngine)?.model as? StreamingCluster else {
    return try resetUnloggedRelations(of: engine)
  }
  var hasAny = false
  for server in cluster.sortedServers where !server.isStandby {
    if try server.database.resetUnloggedRelations() { hasAny = true }
  }
  return hasAny
}

private let shellSupport: ShellSupport = {
  var shell = ShellSupport()
  // An undefined column, function, table, parameter, object, database, schema, prepared statement,
  // cursor, savepoint or file, and a setting's invalid value, such as an unknown role.
  let undefined: Set = [
    "42703", "42883", "42P01", "42P02", "42704", "3D000", "3F000", "26000", "34000", "3B001",
    "58P01", "22023",
  ]
  shell.isTypo = { $0.category == .syntax || undefined.contains($0.code) }
  // An undefined column, or the syntax error of an empty name.
  shell.quotedValueSite = { ["42703", "42601"].contains($0.code) ? .atError : nil }
  shell.variableSites = { SQLScripts.variableSites(in: $0, $1) }
  shell.psqlDialect = SQLScripts()
  shell.hasMigrations = true
  shell.insertTarget = { (source, execute) throws(EngineError) in
    try exportedTable(named: source).map { (table) throws(EngineError) in
      try InsertTarget(describing: table, execute)
    }
  }
  shell.example = "SELECT 1 + 1;"
  shell.clientPrograms = ["psql**", "mysql**", "sqlite3**"]
  shell.typicalStatements = [
    "select ** from **", "select **;", "set * = **;", "set * to **;", "--**",
  ]
  shell.hasFullGrammar = true
  shell.ownsSharedKeywords = true
  shell.acceptsAnyBytes = true
  shell.connectsToDatabases = true
  for level in ["read uncommitted", "read committed", "repeatable read", "serializable"] {
    shell.namedSettings[level] = "SET default_transaction_isolation = '\(level)'"
  }
  for value in ["on", "off", "local", "remote_write", "remote_apply"] {
    shell.namedSettings["synchronous_commit \(value)"] = "SET synchronous_commit = \(value)"
  }
  for policy in ["clock", "lru", "mru"] {
    shell.namedSettings[policy] = "ALTER SYSTEM SET loupe.buffer_policy = \(policy)"
  }
  shell.queryView = "sql.steps"
  shell.equivalents = [
    .listTables: "\\dt", .listDatabases: "\\l", .showSchema: "\\d", .describeTable: "\\d *",
    .showColumns: "\\d *", .listIndexes: "\\di", .listUsers: "\\du",
    .useDatabase: "SET search_path TO *;", .findDocuments: "SELECT * FROM *;",
    .insertDocuments: "INSERT INTO * VALUES (…);", .setSessionOption: .native,
    .setKey: .inNativeFamily, .otherSelect: .native,
  ]
  return shell
}()

private let faultSupport = FaultSupport(
  messages: [
    SQLState.serializationFailure.rawValue: "could not serialize access due to concurrent update",
    SQLState.deadlockDetected.rawValue: "deadlock detected",
    SQLState.uniqueViolation.rawValue: "duplicate key value violates unique constraint",
    SQLState.tooManyConnections.rawValue: "sorry, too many clients already",
    SQLState.queryCanceled.rawValue: "canceling statement due to statement timeout",
    SQLState.adminShutdown.rawValue: "terminating connection due to administrator command",
    SQLState.cannotConnectNow.rawValue: "the database system is starting up",
  ],
  fatalCodes: ["25P03", "53300", "57P01", "57P02", "57P03", "57P05"],
  writeWords: [
    "notify", "pg_notify", "pg_advisory_lock", "pg_try_advisory_lock", "pg_advisory_unlock",
  ],
  listenWords: ["listen"],
  isCode: { $0.count == 5 }, possibleErrors: { possibleErrors(of: $0).map(\.rawValue) },
  isolation: { $0.statementPreparer?.isolationName },
  abort: { $0 == "commit" || $0 == "end" ? "ROLLBACK" : "SELECT 1 / 0" })

/// PostgreSQL reports no serialization failure at READ COMMITTED. At REPEATABLE READ, it reports
/// one only for a change of an existing row.
private func possibleErrors(of target: FaultSupport.Target) -> [SQLState] {
  let isSerializable = target.isolation == "serializable"
  switch target.operation {
  case "commit", "end": return isSerializable && target.isWrite ? [.serializationFailure] : []
  case "insert": return [isSerializable ? .serializationFailure : .deadlockDetected]
  case "update", "delete", "merge":
    let hasSnapshot = isSerializable || target.isolation == "repeatable read"
    return [hasSnapshot ? .serializationFailure : .deadlockDetected]
  case "begin", "start", "rollback", "abort", "savepoint", "release", "set", "reset", "show",
    "deallocate", "discard", "close":
    return []
  default: return [.queryCanceled]
  }
}

/// The planner would scan a workload's small tables even where a large one needs its index, and
/// `idx_tup_fetch` would miss the rows of an index-only scan.
private let meterSupport = MeterSupport(
  sessionStatements: ["SET loupe.large_tables = on"]
    + ["seqscan", "indexonlyscan", "hashjoin", "mergejoin", "material"].map {
      "SET enable_\($0) = off"
    }
) { (_, session) throws(EngineError) in
  let query = Array(
    """
    SELECT sum(seq_scan + coalesce(idx_scan, 0)), sum(seq_tup_read + coalesce(idx_tup_fetch, 0)),
      sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables
    """.utf8)
  guard case .rows(let rows) = try session.execute(query.span, parameters: .none),
    let sums = try rows.cellTexts().first?.map({ Int($0 ?? "") ?? 0 })
  else { return (0, 0, 0) }
  return (sums[0], sums[1], sums[2])
}
