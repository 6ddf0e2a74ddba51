import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// Routes sql statements, using the engine's parser. Tables with the shard key are distributed by
/// it. Every shard has a full copy of each other table, and applies every change to it.
///
/// A statement that fixes the shard key runs on the shard that owns the value. For any other query,
/// the router gathers the rows that it could read and runs the query over them. A statement
/// therefore returns what a single node would, or is refused as a whole.
///
/// **Source:** the restrictions follow those of Citus 12.
final class SQLRouter: ShardRouter {
  private let keys: [Sharding.Column]
  private var cachedTables: SQLTables?

  init(by keys: [Sharding.Column]) { self.keys = keys }

  var hasTransactions: Bool { true }

  func tables(of cluster: ShardedCluster) throws(EngineError) -> SQLTables {
    if let cachedTables { return cachedTables }
    let tables = try SQLTables(
      try cluster.maintenanceSession(at: try cluster.homeShard()), by: keys)
    cachedTables = tables
    return tables
  }

  /// - Parameter session: a session that may have uncommitted DDL.
  /// - Throws: `0A000` if the resulting schema cannot be sharded.
  func loadTables(_ session: any Session) throws(EngineError) -> SQLTables {
    try SQLTables(session, by: keys)
  }

  func invalidateTables() { cachedTables = nil }

  // MARK: - Statements

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  {
    let state = SQLClientState.of(client, cluster)
    let driverRequest = statement.request as? DriverRequest ?? DriverRequest(statement.allWords)
    if cluster.isWaiting(client) {
      guard case .transaction(.rollback)? = try? SQLRequest.parse(statement) else {
        throw EngineError(
          .objectNotInPrerequisiteState, .conflict, "another command is already in progress",
          hint: "It is waiting for a lock. ROLLBACK cancels it.")
      }
      cluster.cancelWaits(of: client.name)
    }
    state.lastStatement = statement
    if client.transaction == nil {
      // A shard crash has aborted the transaction, and that error ended the group.
      if state.wasInTransaction { state.isGrouping = false }
      (state.isImplicit, state.readNodes) = (false, NodeSet())
    }
    defer { state.wasInTransaction = client.transaction != nil }
    if case .end? = driverRequest { state.isGrouping = false }
    do throws(EngineError) {
      let request = SQLRequest(
        statement: statement, client: client, cluster: cluster, router: self,
        tables: try tables(for: client, cluster), formats: state.resultFormats)
      if let driverRequest { return try run(driverRequest, request) }
      return try route(request)
    } catch {
      client.transaction?.hasFailed = true
      throw error
    }
  }

  func route(_ request: SQLRequest) throws(EngineError) -> Outcome {
    let (client, state) = (request.client, request.state)
    if request.statement.text?.starts(with: "\\connect".utf8) == true {
      return try request.connect()
    }
    guard let parsed = try SQLRequest.parse(request.statement) else {
      return try request.runAtHome()
    }
    if case .transaction(let transaction) = parsed { return try run(transaction, request) }
    if client.transaction?.hasFailed == true { throw Self.failedTransaction }
    try requireUTF8(parsed, request)
    if state.isGrouping, client.transaction == nil {
      try request.cluster.begin(client)
      state.isImplicit = true
    }
    return try request.run(parsed)
  }

  /// The router writes its own statements in UTF-8, and they run in the client's sessions.
  private func requireUTF8(_ parsed: Statement, _ request: SQLRequest) throws(EngineError) {
    switch parsed {
    case .set, .reset, .show, .discard: return
    default: break
    }
    guard let encoding = request.state.setting("client_encoding"),
      !["UTF8", "UTF-8", "UNICODE", "SQL_ASCII"].contains(encoding.uppercased())
    else { return }
    throw request.refused(
      "client encoding \"\(encoding)\" is not supported on shards",
      hint: "Run SET client_encoding = 'UTF8'.")
  }

  private func run(_ driverRequest: DriverRequest, _ request: SQLRequest) throws(EngineError)
    -> Outcome
  {
    let (client, state) = (request.client, request.state)
    switch driverRequest {
    case .connect: return try request.connectDriver()
    case .prepare(let name, let text, _): return try request.prepare(name, text)
    case .deallocate(let name): request.deallocate([name])
    case .closeCursor: return try request.statement.run(in: try request.homeSession())
    case .group: state.isGrouping = true
    case .end(let commits):
      if state.isImplicit { return try end(commits: commits, request) }
    case .fail: client.transaction?.hasFailed = true
    case .cancel: break
    }
    return .tag("", notices: [])
  }

  /// The tables as the client sees them, with its uncommitted DDL and its search path.
  func tables(for client: ShardClient, _ cluster: ShardedCluster) throws(EngineError)
    -> SQLTables
  {
    var tables = try tables(of: cluster)
    let (hasDefined, hasFailed) = (
      client.transaction?.hasDDL == true, client.transaction?.hasFailed == true
    )
    guard !hasFailed, hasDefined || tables.hasDuplicateNames else { return tables }
    let session = try cluster.session(of: client, at: try cluster.homeShard())
    if hasDefined { tables = try loadTables(session) }
    tables.path = try session.rows("SELECT unnest(current_schemas(true));").compactMap { $0[0] }
    return tables
  }

  /// A client connected directly to a shard can only read.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  {
    switch try SQLRequest.parse(statement) {
    case .query?, .show?, .set?, .reset?, .explain?, nil: return
    case .copy(let copy)? where copy.direction == .to: return
    default:
      throw EngineError(
        .featureNotSupported, .unsupported, "n\(node + 1) accepts writes only from the router",
        hint: "Switch to `sql` without a node name. The router sends each row to its shard.")
    }
  }
}
