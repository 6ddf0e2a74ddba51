import Cluster
import Core
import SQLSyntax

/// sql over several shards. Tables that have the sharding key are spread by it; every shard has all
/// of the others, and changes of them are done on all.
///
/// A statement that names the key runs on the shard that has it. For any other query the rows that
/// it may need are brought together, and it is run over those: so every query has its right answer,
/// at a cost that is told.
///
/// **Source:** the words for what can't be done are those of Citus 12.
final class SQLRouter: ShardRouter {
  private let keys: [Sharding.Column]
  private var known: SQLTables?

  init(by keys: [Sharding.Column]) { self.keys = keys }

  var hasTransactions: Bool { true }

  func tables(of cluster: ShardedEngine) throws(EngineError) -> SQLTables {
    if let known { return known }
    let tables = try SQLTables(try cluster.keeper(at: try cluster.home()), by: keys)
    known = tables
    return tables
  }

  /// - Parameter session: in the middle of a change of tables.
  /// - Throws: `0A000` if what it would come to can't be spread.
  func check(_ session: any Session) throws(EngineError) -> SQLTables {
    try SQLTables(session, by: keys)
  }

  func forgetTables() { known = nil }

  // Statements.

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedEngine)
    throws(EngineError) -> Outcome
  {
    if cluster.isWaiting(client) {
      guard Self.isRollback(statement) else {
        throw EngineError(
          "55000", .conflict, "another command is already in progress",
          hint: "It waits for a lock; ROLLBACK gives it up.")
      }
      cluster.stopWaits(of: client.name)
    }
    do throws(EngineError) { return try route(statement, client, cluster) } catch {
      client.transaction?.hasFailed = true
      throw error
    }
  }

  private static func isRollback(_ statement: ClientStatement) -> Bool {
    ["ROLLBACK", "ROLLBACK;", "ABORT", "ABORT;"].contains(statement.words.first?.uppercased() ?? "")
  }

  private func route(
    _ statement: ClientStatement, _ client: ShardClient, _ cluster: ShardedEngine
  ) throws(EngineError) -> Outcome {
    let request = SQLRequest(
      statement: statement, client: client, cluster: cluster, router: self,
      tables: try tables(for: client, cluster))
    if statement.words.first?.hasPrefix("\\connect") == true { return try request.connect() }
    guard let parsed = try request.parse() else { return try request.runAtHome() }
    if case .transaction(let transaction) = parsed { return try run(transaction, request) }
    if client.transaction?.hasFailed == true { throw Self.failedTransaction }
    return try request.run(parsed)
  }

  /// The tables as a client sees them.
  private func tables(for client: ShardClient, _ cluster: ShardedEngine) throws(EngineError)
    -> SQLTables
  {
    var tables = try tables(of: cluster)
    let (hasDefined, hasFailed) = (
      client.transaction?.hasDefined == true, client.transaction?.hasFailed == true
    )
    guard !hasFailed, hasDefined || tables.hasEqualNames else { return tables }
    let session = try cluster.session(of: client, at: try cluster.home())
    if hasDefined { tables = try check(session) }
    tables.path = try session.rows("SELECT unnest(current_schemas(true));").compactMap { $0[0] }
    return tables
  }

  // Transactions.

  private static let failedTransaction = EngineError(
    "25P02", .conflict,
    "current transaction is aborted, commands ignored until end of transaction block")

  private func run(_ transaction: TransactionStatement, _ request: SQLRequest)
    throws(EngineError) -> Outcome
  {
    let (client, cluster) = (request.client, request.cluster)
    switch transaction {
    case .begin:
      let tag = request.statement.words.first?.uppercased().hasPrefix("START") == true
      guard client.transaction == nil else {
        if client.transaction?.hasFailed == true { throw Self.failedTransaction }
        return .tag("BEGIN", notices: ["there is already a transaction in progress"])
      }
      try cluster.begin(client, by: request.statement)
      client.route.reason = "a shard begins when it is first asked for something"
      return .tag(tag ? "START TRANSACTION" : "BEGIN", notices: [])
    case .commit(false):
      guard let open = client.transaction else {
        return .tag("COMMIT", notices: ["there is no transaction in progress"])
      }
      client.route.reason = "the shards that have a part in the transaction end it"
      if open.hasFailed {
        cluster.rollBack(client)
        return .tag("ROLLBACK", notices: [])
      }
      return .tag("COMMIT", notices: try cluster.commit(client))
    case .rollback(false):
      let isOpen = client.transaction != nil
      cluster.rollBack(client)
      return .tag("ROLLBACK", notices: isOpen ? [] : ["there is no transaction in progress"])
    case .savepoint, .release, .rollbackTo: return try runSavepoint(transaction, request)
    case .commit, .rollback, .prepare, .commitPrepared, .rollbackPrepared:
      throw request.refused(
        "\(request.statement.words.prefix(2).joined(separator: " ").uppercased()) is not there yet "
          + "over shards", hint: "COMMIT ends a transaction on all shards or on none by itself.")
    }
  }

  /// Shards that get a part in the transaction later have its savepoints, too.
  private func runSavepoint(_ transaction: TransactionStatement, _ request: SQLRequest)
    throws(EngineError) -> Outcome
  {
    guard let open = request.client.transaction else { return try request.runAtHome() }
    if open.hasFailed {
      guard case .rollbackTo = transaction else { throw Self.failedTransaction }
    }
    func place(of name: Identifier) throws(EngineError) -> Int {
      if let place = open.savepoints.lastIndex(where: { $0.name == name.text }) { return place }
      throw EngineError("3B001", .reference, "savepoint \"\(name.text)\" does not exist")
    }
    var (savepoints, settings, tag) = (open.savepoints, open.settings, "ROLLBACK")
    switch transaction {
    case .savepoint(let name):
      tag = "SAVEPOINT"
      savepoints.append(.init(name: name.text, settingCount: settings.count))
    case .release(let name):
      tag = "RELEASE"
      savepoints.removeSubrange(try place(of: name)...)
    case .rollbackTo(let name):
      let place = try place(of: name)
      savepoints.removeSubrange((place + 1)...)
      settings.removeSubrange(savepoints[place].settingCount...)
    default: break
    }
    let outcome = try request.runWhereBegun(tag)
    request.client.transaction?.savepoints = savepoints
    request.client.transaction?.settings = settings
    // Of those statements only the way back is taken from a transaction that has failed.
    request.client.transaction?.hasFailed = false
    return outcome
  }

  func seed(_ session: any Session, with seed: UInt64) {
    let share = Double(seed >> 11) / Double(1 << 53)
    // In a transaction that has failed nothing is drawn.
    do throws(EngineError) { _ = try session.rows("SELECT setseed(\(share));") } catch {}
  }

  func prepareCommit(in session: any Session) throws(EngineError) {
    _ = try session.execute("SET CONSTRAINTS ALL IMMEDIATE;")
    guard try session.rows("SHOW transaction_isolation;").first?.first == "serializable" else {
      return
    }
    throw EngineError(
      "0A000", .unsupported, "a transaction that writes to several shards can't be SERIALIZABLE",
      hint: "No shard knows what others have read. REPEATABLE READ can, and so can one shard.")
  }

  /// Whoever asks one shard may look, and change nothing.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedEngine)
    throws(EngineError)
  {
    let request = SQLRequest(
      statement: statement, client: ShardClient(name: "", node: node), cluster: cluster,
      router: self, tables: try tables(of: cluster))
    switch try request.parse() {
    case .query?, .show?, .set?, .reset?, .explain?, nil: return
    case .copy(let copy)? where copy.direction == .to: return
    default:
      throw request.refused(
        "n\(node + 1) takes changes from the router only",
        hint: "`sql` without a node asks that: it knows which shard a row belongs to.")
    }
  }
}
