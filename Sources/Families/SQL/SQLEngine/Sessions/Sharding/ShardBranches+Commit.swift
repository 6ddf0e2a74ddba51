import EngineAPI
import SQLSyntax

extension ShardBranches {
  /// Commits the transaction's branches, after all of its checks have passed in the router.
  /// - Throws: if it was aborted, or is in doubt. In that case, the session no longer has it.
  func commit(_ transaction: Transaction) throws(EngineError) {
    try DefinitionShipment(self).finish()
    router.shipSequences()
    let branches = enlisted
    let writers = branches.filter { $0.transaction?.hasWritten == true }
    for branch in branches { try branch.requireTransaction() }
    try checkIsolation(of: transaction)
    if work.hasSetSequence || transaction.hasChangedSequence && writers.isEmpty {
      try syncSequences()
    }
    if work.hasWrittenCopies {
      // Other transactions must see the same rows in the shards' copies as in the router's.
      for other in router.sql.sessions { other.transaction?.snapshot?.shards.map(router.complete) }
    }
    if transaction.isExplicit, traffic.reason.isEmpty, !writers.isEmpty {
      traffic.reason = "the shards that take part in the transaction finish it"
    }
    for branch in branches { branch.session.settings = session.settings }
    if writers.count > 1 {
      // The row locks of foreign keys must also last until the outcome is known.
      let participants = branches.filter { branch in
        guard let own = branch.transaction else { return false }
        return own.hasWritten || !branch.session.database.rowLocks.rows(of: own.id).isEmpty
      }
      try commitInTwoPhases(transaction, participants)
    } else if let writer = writers.first {
      if transaction.isExplicit { traffic.add(writer.shard, "COMMIT") }
      try router.host.requireReachable(writer.shard)
      try writer.session.commit()
    }
    for branch in enlisted {
      do throws(EngineError) { try branch.session.commit() } catch {
        if writers.isEmpty { throw error }
      }
    }
    endTransaction()
  }

  /// Otherwise, a writer's commit makes the sequences durable.
  private func syncSequences() throws(EngineError) {
    let running = router.runningShards
    if running.isEmpty { try router.host.requireReachable(0) }
    for (_, shard) in running {
      try shard.flushBuffers()
      _ = try shard.perform(.flush)
    }
  }

  private func commitInTwoPhases(_ transaction: Transaction, _ participants: [ShardBranch])
    throws(EngineError)
  {
    let (host, shards) = (router.host, participants.map(\.shard))
    let name = host.nextTransactionName
    traffic.add(.init(words: "pre-commit check", shards: shards))
    do throws(EngineError) {
      for shard in shards { try host.requireReachable(shard) }
      for branch in participants {
        _ = try branch.session.twoPhaseCommit.prepareTransaction(name)
        branch.leave()
      }
    } catch {
      // If this fails too, the shard rolls the transaction back when it starts again.
      for branch in participants { try? branch.engine.endPrepared(name, commits: false) }
      throw error
    }
    switch host.commitPrepared(on: shards, for: session) {
    case .committed(let notices): traffic.notices += notices
    case .aborted(let error): throw error
    case .inDoubt(let error):
      endTransaction()
      session.twoPhaseCommit.detach(transaction, as: name)
      throw error
    }
  }

  /// Each shard takes its own snapshot and detects only its own conflicts.
  private func checkIsolation(of transaction: Transaction) throws(EngineError) {
    let level = transaction.isolation
    // Without sharded tables, the router sees all conflicts.
    guard level.usesTransactionSnapshot, enlisted.count > 1 || work.hasWrittenCopies,
      router.placements.values.contains(where: { $0.key != nil })
    else { return }
    if level == .serializable, work.hasWrittenRows {
      throw .sql(
        .featureNotSupported, "a SERIALIZABLE transaction that writes must stay on one shard",
        hint: "Shards do not track each other's reads. Use one shard key value and write to no "
          + "reference table, or use REPEATABLE READ."
      )
    }
    guard work.hasRead, transaction.isExplicit else { return }
    traffic.notices.append(
      .warning(
        "\(level.rawValue.uppercased()) held only within each shard: "
          + "the shards took their snapshots at different times"))
  }
}
