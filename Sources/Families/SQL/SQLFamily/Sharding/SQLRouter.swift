import EngineAPI
import SQLEngine
import SQLSyntax
import Topologies

/// Connects a `RouterEngine` to a sharded cluster. That engine plans and runs the statements, so
/// each returns what a single node would, or is refused as a whole.
final class SQLRouter: TransactionalRouter {
  let columns: [Sharding.Column]
  let keys: ShardKeyChoice
  private(set) var running: RunningRouter?

  init(by columns: [Sharding.Column]) {
    self.columns = columns
    keys = ShardKeyChoice(columns.map { ($0.table, $0.name) }, copiedTables: [LogSource.positions])
  }

  var engine: (any Engine)? { running?.router.engine }
  var topics: [String] { ["sql.plan", "sql.slow", "sql.waits", "sql.locks"] }

  func open(_ cluster: ShardedCluster) throws(EngineError) {
    running = try RunningRouter(cluster, keys)
  }

  func prepare(_ cluster: ShardedCluster) throws(EngineError) {
    try open(cluster)
    try running?.router.checkTables()
  }

  func didStart(_ engine: any Engine, at node: Int, of cluster: ShardedCluster) {
    running?.router.didStart(engine)
  }

  func didStop(_ node: Int, _ error: EngineError) -> [String] {
    running?.router.didStop(node, error) ?? []
  }

  // MARK: - Statements

  func openSession(named name: String, on cluster: ShardedCluster) throws(EngineError)
    -> (any Session)?
  {
    running?.setClock()
    return try engine?.openSession(named: name)
  }

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  {
    guard let running, let session = client.routerSession else { throw .abandoned }
    return try running.execute(statement, in: session, for: client)
  }

  func peek(_ request: any Request, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome?
  {
    try client.routerSession?.peek(request: request)
  }

  func advance() throws(EngineError) {
    running?.setClock()
    try engine?.advance()
  }

  func unblockedClients() -> [String] { running?.unblockedClients() ?? [] }

  func clients(using node: Int) -> [String] { running?.router.sessions(using: node) ?? [] }

  /// A client connected directly to a shard can only read.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  {
    switch statement.parsed {
    case .query?, .show?, .set?, .reset?, .explain?, nil: return
    case .copy(let copy)? where copy.direction == .to: return
    default: throw .writeOnShard
    }
  }

  // MARK: - Shards

  func preparedTransactions(in shard: any Engine) throws(EngineError) -> [String] {
    try ShardRows(shard, keys).preparedNames
  }

  func endPrepared(_ name: String, commits: Bool, in shard: (any Engine)?) throws(EngineError) {
    guard let shard else { return try running?.router.endPrepared(name, commits: commits) ?? () }
    try ShardRows(shard, keys).endPrepared(name, commits: commits)
  }

  private func rows(at node: Int, _ cluster: ShardedCluster) throws(EngineError) -> ShardRows {
    try ShardRows(try cluster.running(at: node).engine, keys)
  }

  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey] {
    try rows(at: node, cluster).rowKeys().map(ShardKey.init)
  }

  func rowCount(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Int {
    try rows(at: node, cluster).rowCount()
  }

  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool {
    try rows(at: node, cluster).removeRows { cluster.map.shard(of: ShardKey($0)) != node }
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError) {
    try rows(at: target, cluster).addRows(of: try rows(at: source, cluster))
  }

  func isCopied(_ table: String, on cluster: ShardedCluster) throws(EngineError) -> Bool {
    let id = try cluster.maintenanceSession(at: try cluster.homeShard())
      .rows("SELECT \(SQLTable.literal(table))::regclass::oid;")
    return running?.router.tables.contains { $0.isSharded && id == [["\($0.id)"]] } != true
  }

  func unmatchedKeys(of cluster: ShardedCluster) -> [Sharding.Column] {
    guard let tables = running?.router.tables, !tables.isEmpty else { return [] }
    return columns.filter { key in
      !tables.contains { $0.name == key.table ?? $0.name && $0.columns.contains(key.name) }
    }
  }
}

extension ClientStatement {
  /// Nil for a driver's request, and for text whose error the engine will report.
  var parsed: Statement? {
    guard let text else { return nil }
    return try? SQLParser.parse(text.span).first?.statement
  }
}

extension Session {
  /// Runs a query that cannot wait, and returns its rows as text.
  @discardableResult
  func rows(_ query: String) throws(EngineError) -> [[String?]] {
    guard case .rows(let source) = try execute(query) else { return [] }
    return try source.cellTexts()
  }
}
