import DocumentEngine
import EngineAPI

/// Transactions on one shard.
///
/// The router's engine keeps an empty transaction for the session, and so validates the sequence of
/// commands as one node does. When it has ended, the next command closes the shard's connection.
extension DocumentRouter {
  /// A transaction with its own connection to the shard.
  final class OpenTransaction {
    let state: ShardTransaction
    fileprivate let clientName: String
    fileprivate let session: InterceptedCommand.SessionTransaction
    fileprivate var close: (() -> Void)?
    fileprivate var setDisconnected: ((Bool) -> Void)?

    fileprivate init(
      _ command: InterceptedCommand, _ session: InterceptedCommand.SessionTransaction
    ) {
      (state, clientName) = (ShardTransaction(command.document), command.clientName)
      self.session = session
    }

    func connection(to shard: DocumentShard) -> any ShardConnection {
      let own = shard.connection(named: "(router) \(clientName)")
      (close, setDisconnected) = (own.close, own.setDisconnected)
      return TransactionConnection(shard: own, transaction: state)
    }
  }

  func route(_ command: InterceptedCommand, to shards: SingleNodeShards) throws(EngineError)
    -> BSONDocument
  {
    let session = try command.enterTransaction().flatMap {
      command.document.isInTransaction ? $0 : nil
    }
    for open in transactions where !open.session.isOpen() { open.close.take()?() }
    transactions.removeAll { !$0.session.isOpen() }
    for open in transactions { open.setDisconnected?(open.session.isDisconnected()) }
    guard let session else { return try routeOutsideTransaction(command, to: shards) }
    let known = transactions.first { $0.clientName == command.clientName }
    let open = known ?? OpenTransaction(command, session)
    if known == nil { transactions.append(open) }
    var shards = shards
    shards.open = open
    defer { if open.state.isRefused || !session.isOpen() { open.close.take()?() } }
    do throws(EngineError) {
      if command.name == "abortTransaction" { return try command.runLocally() }
      if open.state.isRefused { throw open.state.abortedError }
      let router = CommandRouter(command, shards)
      if command.name == "commitTransaction" {
        if let shard = open.state.shard { _ = try router.run(on: shard) }
        return try command.runLocally()
      }
      let reply = try router.run()
      if !reply.writeErrors.isEmpty { session.abort() }
      return reply
    } catch {
      // After a refusal, the client's own abort still succeeds.
      if error.category == .unsupported { open.state.isRefused = true } else { session.abort() }
      throw error
    }
  }

  private func routeOutsideTransaction(_ command: InterceptedCommand, to shards: SingleNodeShards)
    throws(EngineError) -> BSONDocument
  {
    if command.document.endsTransaction { return try command.runLocally() }
    do throws(EngineError) { return try CommandRouter(command, shards).run() } catch {
      guard
        let code = [ErrorCode.writeConflict, .lockTimeout].first(where: { $0.name == error.code })
      else { throw error }
      throw .server(
        code, "the command conflicts with an open transaction, and waiting is not supported here",
        hint: "End the transaction first. On `\\topology doc cluster shards=N`, the command waits.")
    }
  }

  /// Aborts the transactions of a shard whose documents are about to move.
  func abortTransactions(at node: Int) {
    for open in transactions where open.state.shard == node {
      open.state.isRefused = true
      open.close.take()?()
    }
  }
}

private struct TransactionConnection: ShardConnection {
  let shard: DocumentShard
  let transaction: ShardTransaction

  func collection(_ namespace: Namespace) -> GatheredCollection? { shard.collection(namespace) }

  func run(_ command: BSONDocument, in database: String, check: DocumentShard.UpdateCheck?)
    throws(EngineError) -> BSONDocument
  {
    try shard.run(transaction.including(command), in: database, check: check)
  }

  /// A rejected update aborts the transaction, so it needs no dry run.
  func dryRun(
    _ command: BSONDocument, in database: String, check: @escaping DocumentShard.UpdateCheck
  ) {}

  func fetch(_ command: BSONDocument, in database: String) throws(EngineError) -> [BSONDocument] {
    try shard.fetch(transaction.including(command), in: database)
  }
}
