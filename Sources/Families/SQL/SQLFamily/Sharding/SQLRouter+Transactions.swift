import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// Transactions. A shard joins one when it first runs a statement of it.
extension SQLRouter {
  static let failedTransaction = EngineError(
    .inFailedSQLTransaction, .conflict,
    "current transaction is aborted, commands ignored until end of transaction block")

  func run(_ transaction: TransactionStatement, _ request: SQLRequest)
    throws(EngineError) -> Outcome
  {
    let (client, cluster, state) = (request.client, request.cluster, request.state)
    switch transaction {
    case .begin(let modes, let tag):
      if let open = client.transaction {
        if open.hasFailed { throw Self.failedTransaction }
        // The shards are in a transaction block already, and apply only the modes.
        if !modes.isEmpty { _ = try request.runOnParticipants("BEGIN") }
        defer { state.isImplicit = false }
        return .tag(
          tag,
          notices: state.isImplicit
            ? request.isolationWarnings(modes, isBegin: true)
            : [Notice.transactionInProgress]
              + request.isolationWarnings(modes, isBegin: false))
      }
      try cluster.begin(client, by: request.statement)
      client.route.reason = "each shard begins the transaction when it is first used"
      return .tag(
        tag,
        notices: request.isolationWarnings(modes, isBegin: true))
    case .commit(false), .rollback(false):
      let commits = transaction == .commit(andChain: false)
      let isInBlock = state.transactionState != .none
      return try end(commits: commits, request).addingNotices(
        isInBlock ? [] : [.noTransaction])
    case .savepoint, .release, .rollbackTo: return try runSavepoint(transaction, request)
    case .commit, .rollback, .prepare, .commitPrepared, .rollbackPrepared:
      throw request.refused(
        "\(request.statement.words.prefix(2).joined(separator: " ").uppercased()) is not "
          + "supported on shards", hint: "COMMIT is already atomic across shards.")
    }
  }

  func end(commits: Bool, _ request: SQLRequest) throws(EngineError) -> Outcome {
    let (client, cluster) = (request.client, request.cluster)
    guard commits, client.transaction?.hasFailed != true else {
      cluster.rollBack(client)
      return .tag("ROLLBACK", notices: [])
    }
    client.route.reason = "the shards that take part in the transaction finish it"
    let warnings: [Notice]
    do throws(EngineError) {
      warnings = try checkIsolation(request)
      try failMisroutedWaiters(request)
    } catch {
      cluster.rollBack(client)
      throw error
    }
    return .tag("COMMIT", notices: warnings + (try cluster.commit(client)))
  }

  /// The statements that wait for a transaction were routed by the tables as they were before it.
  private func failMisroutedWaiters(_ request: SQLRequest) throws(EngineError) {
    guard request.client.transaction?.hasDDL == true else { return }
    let before = try tables(of: request.cluster).tables
    let changed = request.tables.tables.first { new in
      before.contains { $0.schema == new.schema && $0.name == new.name && !$0.isRouted(like: new) }
    }
    guard let changed else { return }
    request.cluster.failWaiters(
      of: request.client,
      with: EngineError(
        .serializationFailure, .conflict,
        "the shard key of \"\(changed.name)\" changed while the statement waited",
        hint: "Retry the transaction."))
  }

  /// Each shard takes its own snapshot and detects only its own conflicts.
  /// - Returns: a warning if the transaction may have seen an inconsistent state.
  /// - Throws: `0A000` for a serializable transaction that could commit a write skew.
  private func checkIsolation(_ request: SQLRequest) throws(EngineError) -> [Notice] {
    guard let transaction = request.client.transaction else { return [] }
    let nodes = NodeSet(request.state.readNodes.nodes + transaction.writers.nodes).nodes
    guard nodes.count > 1, let node = transaction.nodes.first else { return [] }
    let session = try request.cluster.session(of: request.client, at: node)
    let level = try session.rows("SHOW transaction_isolation;").first?[0] ?? ""
    if level == "serializable", !transaction.writers.isEmpty { throw Self.notSerializable }
    guard level == "serializable" || level == "repeatable read", !request.state.readNodes.isEmpty
    else { return [] }
    return [
      .warning(
        "\(level.uppercased()) held only within each shard: "
          + "the shards took their snapshots at different times")
    ]
  }

  private static let notSerializable = EngineError(
    .featureNotSupported, .unsupported,
    "a SERIALIZABLE transaction that writes must stay on one shard",
    hint: "Shards do not track each other's reads. Use one shard key value, or REPEATABLE READ."
  )

  /// Runs a savepoint statement, and replays it on shards that join the transaction later.
  private func runSavepoint(_ transaction: TransactionStatement, _ request: SQLRequest)
    throws(EngineError) -> Outcome
  {
    guard let open = request.client.transaction else { return try request.runAtHome() }
    if request.state.isImplicit {
      throw EngineError(
        .noActiveSQLTransaction, .usage, "SAVEPOINT can only be used in transaction blocks")
    }
    if open.hasFailed {
      guard case .rollbackTo = transaction else { throw Self.failedTransaction }
    }
    func savepointIndex(of name: Identifier) throws(EngineError) -> Int {
      if let index = open.savepoints.lastIndex(where: { $0.name == name.text }) { return index }
      throw EngineError(
        .invalidSavepointSpecification, .reference, "savepoint \"\(name.text)\" does not exist")
    }
    var (savepoints, settings, tag) = (open.savepoints, open.settings, "ROLLBACK")
    switch transaction {
    case .savepoint(let name):
      tag = "SAVEPOINT"
      savepoints.append(.init(name: name.text, settingCount: settings.count))
    case .release(let name):
      tag = "RELEASE"
      savepoints.removeSubrange(try savepointIndex(of: name)...)
    case .rollbackTo(let name):
      let index = try savepointIndex(of: name)
      savepoints.removeSubrange((index + 1)...)
      settings.removeSubrange(savepoints[index].settingCount...)
    default: break
    }
    let outcome = try request.runOnParticipants(tag)
    request.client.transaction?.savepoints = savepoints
    request.client.transaction?.settings = settings
    // In an aborted transaction only ROLLBACK TO gets this far, and it clears the failure.
    request.client.transaction?.hasFailed = false
    return outcome
  }

  func seed(_ session: any Session, with seed: UInt64) {
    // Prepared transactions store their seeds, so this conversion must not change.
    let fraction = Double(seed >> 11) / Double(1 << 53)
    (session as? any ShardSession)?.shareRandom(seed: fraction.bitPattern)
  }

  func prepareCommit(in session: any Session) throws(EngineError) {
    _ = try session.execute("SET CONSTRAINTS ALL IMMEDIATE;")
    guard try session.rows("SHOW transaction_isolation;").first?.first == "serializable" else {
      return
    }
    throw Self.notSerializable
  }
}

extension SQLRequest {
  /// Warns that REPEATABLE READ and SERIALIZABLE hold only within each shard.
  /// - Parameter isBegin: whether the session's default level applies if the modes name none.
  func isolationWarnings(_ modes: [TransactionMode], isBegin: Bool) -> [Notice] {
    let named = modes.compactMap { if case .isolation(let level) = $0 { level } else { nil } }
    let standard = isBegin ? state.setting("default_transaction_isolation") : nil
    guard cluster.serving.count > 1,
      let level = named.last ?? standard.flatMap({ IsolationLevel(rawValue: $0.lowercased()) }),
      level == .repeatableRead || level == .serializable
    else { return [] }
    return [
      .warning(
        "\(level.rawValue.uppercased()) holds only within each shard: a shard takes its "
          + "own snapshot when the transaction first uses it"
          + (level == .serializable
            ? ", and a transaction that writes and uses several shards cannot commit" : ""))
    ]
  }
}
