import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// A client's statement while it is being routed to the shards.
struct SQLRequest {
  var statement: ClientStatement
  let client: ShardClient
  let cluster: ShardedCluster
  let router: SQLRouter
  let tables: SQLTables
  /// The formats in which a driver wants the result; nil if the router or the prompt reads it.
  var formats: ResultFormats?

  var state: SQLClientState { .of(client, cluster) }

  /// - Returns: nil for an empty or invalid statement, so that a shard reports the error.
  /// - Throws: `0A000` for multiple statements.
  static func parse(_ statement: ClientStatement) throws(EngineError) -> Statement? {
    guard let text = statement.text else { return nil }
    let parsed: [ParsedStatement]
    do throws(EngineError) {
      // COPY … FROM STDIN is followed by its data.
      if case .statement(let end) = SQLStatementScanner.extent(of: text.span, isAtEnd: true),
        end < text.count,
        case .copy(let copy)? = try SQLParser.parse(text.span.extracting(0..<end)).first?.statement
      {
        return .copy(copy)
      }
      parsed = try SQLParser.parse(text.span)
    } catch {
      // A shard reports a syntax error with its position. Rethrow other errors, because a shard
      // might accept a statement that is too deeply nested here.
      if error.category == .syntax { return nil }
      throw error
    }
    guard parsed.count < 2 else {
      throw EngineError(
        .featureNotSupported, .unsupported,
        "several statements in one request are not supported on shards",
        hint: "One by one.")
    }
    return parsed.first?.statement
  }

  func refused(_ message: String, hint: String) -> EngineError {
    EngineError(.featureNotSupported, .unsupported, message, hint: hint)
  }

  func run(_ parsed: Statement) throws(EngineError) -> Outcome {
    if parsed.isTemporary {
      throw refused(
        "temporary tables are not supported on shards",
        hint: "Use CREATE UNLOGGED TABLE, which all clients can see.")
    }
    switch parsed {
    case .query(let query): return try run(query)
    case .insert(let insert): return try run(insert)
    case .update(let update): return try run(update)
    case .delete(let delete): return try run(delete)
    case .copy(let copy): return try run(copy)
    case .explain(let explain): return try run(explain)
    case .set(let set):
      if case .transaction(let modes) = set.target {
        let outcome = try runOnParticipants("SET", includesHome: set.scope == .local)
        return outcome.addingNotices(isolationWarnings(modes, isBegin: false))
      }
      if set.scope == .local { return try runOnParticipants("SET", includesHome: true) }
      if case .variable(let name, _) = set.target { return try runSetting(name.text) }
      return try runSetting(nil)
    case .reset: return try runSetting(nil)
    case .discard(let target):
      let outcome = try runSetting(nil)
      if target == .all { state.prepared = [:] }
      return outcome
    case .prepare(let prepare):
      let range = Int(prepare.span.start)..<Int(prepare.span.end)
      return try self.prepare(prepare.name.text, Array((statement.text ?? [])[range]))
    case .execute(let execute): return try run(execute)
    case .deallocate(let name):
      if let name { _ = try preparedStatement(name.text) }
      deallocate(name.map { [$0.text] } ?? state.prepared.keys.sorted())
      return .tag(name == nil ? "DEALLOCATE ALL" : "DEALLOCATE", notices: [])
    case .declareCursor(let declare) where !tables.shardedTables.isEmpty: return try run(declare)
    case .fetch where !tables.shardedTables.isEmpty,
      .closeCursor where !tables.shardedTables.isEmpty:
      return try runAtHome()
    case .setConstraints: return try runOnParticipants("SET CONSTRAINTS")
    case .show, .listen, .notify, .unlisten: return try runAtHome()
    case .vacuum, .analyze, .reindex, .cluster, .checkpoint, .createDatabase:
      return try runMaintenance()
    case .createIndex(let index) where index.isConcurrent: return try runMaintenance()
    case .drop(let drop) where drop.isConcurrent: return try runMaintenance()
    case .truncate, .lock: return try runEverywhere()
    case .merge, .declareCursor, .fetch, .closeCursor, .call,
      .doBlock, .refresh:
      return try runIfUnsharded()
    case .createTableAs(let create): return try run(create)
    default: return try define(parsed)
    }
  }

  // MARK: - Choosing shards

  func homeSession() throws(EngineError) -> any Session {
    try cluster.session(of: client, at: try cluster.homeShard())
  }

  /// Runs a statement whose rows go to the client. The router's own queries always get text.
  func withResultForms(
    in session: any Session, _ run: () throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome {
    session.statementPreparer?.resultFormats = formats
    defer { session.statementPreparer?.resultFormats = nil }
    return try run()
  }

  /// Runs the parts of a statement whose rows go to the client, and waits for those that block.
  /// - Parameter timeAndSeed: set if all parts must have the same effect. They cannot wait, because
  ///   one that continued later would see other rows, another time and other sequence values.
  private func runForClient(
    _ parts: [(node: Int, statement: ClientStatement)], isWrite: Bool,
    at timeAndSeed: (Int64, UInt64)? = nil
  ) throws(EngineError) -> [Outcome] {
    var sessions: [any Session] = []
    var skipped: Set<Set<[UInt8]>?> = []
    defer { for session in sessions { session.statementPreparer?.resultFormats = nil } }
    let label = parts.count == 1 ? parts[0].statement.label : statement.label
    let replies = cluster.dispatch(parts.map(\.node), label, for: client) {
      (node) throws(EngineError) -> Outcome in
      if isWrite { client.transaction?.writers.insert(node) }
      let session = try cluster.session(of: client, at: node)
      sessions.append(session)
      let shard = session.statementPreparer as? any ShardSession
      shard?.shardKeys = tables.shardKeys
      if timeAndSeed != nil { shard?.skippedRows = [] }
      defer { shard?.skippedRows = nil }
      session.statementPreparer?.resultFormats = formats
      let own = parts.first { $0.node == node }?.statement ?? statement
      let outcome = try cluster.run(own, at: node, for: client, at: timeAndSeed)
      // A query or a foreign key locks rows of an unsharded table on one shard only.
      skipped.insert(shard?.skippedRows)
      guard skipped.count == 1 else {
        throw EngineError(
          .lockNotAvailable, .conflict, "cannot skip rows that are locked on only some shards",
          hint: "Retry when the transaction that locked them has ended.")
      }
      guard timeAndSeed != nil, case .blocked(let holder) = outcome else { return outcome }
      throw EngineError(
        .lockNotAvailable, .conflict, "could not obtain lock on rows of n\(node + 1)",
        hint:
          "\(holder ?? "Another session") holds the lock. A change to a definition or to an "
          + "unsharded table does not wait for locks.")
    }
    // Read all rows now, or a later error could abort the transaction without the router noticing.
    return try cluster.awaitResults(of: replies, for: client).map { (outcome) throws(EngineError) in
      client.transaction == nil ? outcome : try outcome.materialized()
    }
  }

  /// Runs a statement that uses no sharded tables on the home shard.
  func runAtHome() throws(EngineError) -> Outcome {
    if client.route.reason.isEmpty { client.route.reason = "the statement uses no sharded rows" }
    return try run(at: [try cluster.homeShard()], isWrite: false)
  }

  /// Runs a statement that the router cannot analyze, provided that no table is sharded.
  private func runIfUnsharded() throws(EngineError) -> Outcome {
    guard tables.shardedTables.isEmpty else {
      let words = statement.words.prefix(1).joined().uppercased()
      throw refused(
        "\(words) is not supported on shards",
        hint: "`\\topology sql standalone` moves all rows back into one database.")
    }
    return try runEverywhere()
  }

  /// Applies a session setting on all shards, including those that the client connects to later.
  /// - Parameter name: the setting whose earlier value this statement replaces.
  func runSetting(_ name: String?) throws(EngineError) -> Outcome {
    client.route.reason = "the statement applies to every shard"
    let replayable = try cluster.replayable(statement)
    let nodes = cluster.serving.filter { cluster.shards[$0].running != nil }
    let outcome = try runForClient(nodes.map { ($0, statement) }, isWrite: false)[0]
    let setting = ShardClient.Setting(statement: statement, name: name)
    if client.transaction == nil { client.record(setting) }
    client.transaction?.opening.append(replayable)
    client.transaction?.settings.append(setting)
    return outcome
  }

  /// Handles `\connect "shop" "reader"`, the form in which the workbench sends its command.
  func connect() throws(EngineError) -> Outcome {
    let text = String(decoding: statement.text ?? [], as: UTF8.self)
    let name = text.split(separator: "\"", omittingEmptySubsequences: false).dropFirst().first ?? ""
    if !name.isEmpty { try requireSharedDatabase(String(name)) }
    return try runSetting("\\connect")
  }

  /// A driver's startup message. The home shard checks it first.
  func connectDriver() throws(EngineError) -> Outcome {
    let home = try homeSession()
    _ = try statement.run(in: home)
    try requireSharedDatabase(try home.rows("SELECT current_database();").first?[0] ?? "")
    return try runSetting("\\connect")
  }

  private func requireSharedDatabase(_ name: String) throws(EngineError) {
    let keeper = try cluster.maintenanceSession(at: try cluster.homeShard())
    guard try keeper.rows("SELECT current_database();").first?[0] != name else { return }
    throw refused(
      "the shards serve a single database, which is not \"\(name)\"",
      hint: "Use `\\topology sql standalone` to work with several databases.")
  }

  /// Runs a transaction-scoped statement on the participating shards, and replays it on those that
  /// join later.
  /// - Parameters:
  ///   - tag: the command tag to return if no shard participates yet.
  ///   - includesHome: for a setting, because the home shard computes the shard keys.
  func runOnParticipants(_ tag: String, includesHome: Bool = false) throws(EngineError) -> Outcome {
    guard let transaction = client.transaction else { return try runAtHome() }
    let nodes = NodeSet(transaction.nodes + (includesHome ? [try cluster.homeShard()] : [])).nodes
    client.route.reason = "the statement goes to the shards that take part in the transaction"
    let replayable = try cluster.replayable(statement)
    let replies = cluster.dispatch(nodes, statement.label, for: client) {
      (node) throws(EngineError) in try cluster.run(statement, at: node, for: client)
    }
    let results = try cluster.awaitResults(of: replies, for: client)
    client.transaction?.opening.append(replayable)
    return results.first ?? .tag(tag, notices: [])
  }

  /// Runs a maintenance statement on every shard, without starting a transaction.
  private func runMaintenance() throws(EngineError) -> Outcome {
    client.route.reason = "each shard runs the statement on its own data"
    let replies = cluster.dispatch(cluster.serving, statement.label, for: client) {
      (node) throws(EngineError) in try cluster.run(statement, at: node, for: client)
    }
    return try cluster.awaitResults(of: replies, for: client)[0]
  }

  /// Runs the same statement on every shard, with the same result on each.
  func runEverywhere() throws(EngineError) -> Outcome {
    client.route.reason = "every shard has a copy of the table, so each runs the statement"
    try router.alignSequences(of: cluster)
    return try run(at: cluster.serving, isWrite: true, isSame: true)
  }

  func run(at nodes: [Int], isWrite: Bool, isSame: Bool = false) throws(EngineError) -> Outcome {
    try run(nodes.map { ($0, statement) }, isWrite: isWrite, isSame: isSame)
  }

  /// Runs statements on shards. A write to several shards is atomic.
  /// - Parameter isSame: whether all shards do the same work, so that only one result is returned.
  func run(_ parts: [(node: Int, statement: ClientStatement)], isWrite: Bool, isSame: Bool = false)
    throws(EngineError) -> Outcome
  {
    guard parts.count > 1 else { return try runForClient(parts, isWrite: isWrite)[0] }
    let isAlone = client.transaction == nil
    if isAlone { try cluster.begin(client) }
    let home = try cluster.running(at: try cluster.homeShard())
    let timeAndSeed = isSame ? (home.clock.nowMilliseconds, cluster.nextSeed()) : nil
    do throws(EngineError) {
      let results = try runForClient(parts, isWrite: isWrite, at: timeAndSeed)
      let outcome = isSame ? results[0] : Outcome.joined(results)
      return outcome.addingNotices(isAlone ? try cluster.commit(client) : [])
    } catch {
      if isAlone { cluster.rollBack(client) }
      throw error
    }
  }
}
