import DocumentEngine
import EngineAPI

/// Transactions on one shard. ``ShardTransaction`` describes them.
extension MongosCommand {
  func runInTransaction(done: @escaping (MemberResponse) -> Void) {
    let transaction = sessionTransaction()
    self.transaction = transaction
    guard transaction === session.transaction || command.document.endsTransaction else {
      return done(MemberResponse(.failure(transaction.abortedError)))
    }
    guard command.isTransactional else {
      let message = "Cannot run '\(command.name)' in a multi-document transaction."
      return done(MemberResponse(.failure(.server(.operationNotSupportedInTransaction, message))))
    }
    if transaction.isRefused, command.name != "abortTransaction" {
      return done(MemberResponse(.failure(transaction.abortedError)))
    }
    if command.document.endsTransaction {
      guard let shard = transaction.shard, !transaction.isRefused else {
        return done(MemberResponse(.success(["ok": 1.0])))
      }
      transaction.hasEnded = true
      return send(request(command.document, in: command.database), to: shard, done: done)
    }
    lockAndRun { [self] response in
      var response = response
      guard case .success(let reply) = response.result, reply.writeErrors.isEmpty else {
        // A command after the commit must not change the reply to a retry of the commit.
        transaction.isRefused = !transaction.hasEnded
        abort(transaction)
        return done(response)
      }
      if statement.isFromDriver, let shard = transaction.shard {
        let name = BSONValue.string(ReplicaSetConfiguration.name(ofShard: shard))
        response.result = .success(reply.setting("recoveryToken", ["recoveryShardId": name]))
      }
      done(response)
    }
  }

  private func sessionTransaction() -> ShardTransaction {
    if command["startTransaction"] == true {
      let new = ShardTransaction(command.document)
      if let old = session.transaction, old.number != new.number { abort(old) }
      session.transaction = new
    }
    if let known = session.transaction, known.number == command["txnNumber"]?.integer ?? 0 {
      return known
    }
    // A driver that retries a commit on a new connection names the shard that knows the outcome.
    let name = command.document.value(at: "recoveryToken.recoveryShardId")?.text
    return ShardTransaction(command.document, on: name.flatMap(model.shard(named:)) ?? 0)
  }

  /// Does not wait for the shard, which may be unavailable.
  private func abort(_ transaction: ShardTransaction) {
    guard let shard = transaction.shard, !transaction.hasEnded else { return }
    transaction.hasEnded = true
    let request = request(transaction.including(["abortTransaction": 1]), in: "admin")
    ServerSelection(model: model, router: node, isAbandoned: { false })
      .send(request, to: shard, .primary) { _ in }
  }

  /// - Throws: if the transaction's snapshot is older than one of the layouts, or if the command
  ///   uses only unsharded collections and the transaction is not on the primary shard.
  func checkTransaction(reaching layouts: [ShardLayout]) throws(EngineError) {
    guard let transaction else { return }
    if transaction.shard == nil { transaction.routingVersion = model.catalog.version }
    if layouts.isEmpty { try transaction.join([0]) }
    // A collection that has been renamed or dropped has no layout.
    let own = Namespace(database: command.database, collection: command[command.name]?.text ?? "")
    let versions = (layouts.map(\.namespace) + [own]).compactMap { model.catalog.versions[$0] }
    guard versions.allSatisfy({ $0 <= transaction.routingVersion }) else {
      throw ShardingErrors.migrated
    }
  }
}
