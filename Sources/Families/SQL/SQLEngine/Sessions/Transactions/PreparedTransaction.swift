import SQLSyntax

/// A transaction between PREPARE TRANSACTION and COMMIT PREPARED or ROLLBACK PREPARED.
///
///     session ──PREPARE──► holder: transaction, locks ──► COMMIT PREPARED from any session
///        │                     ▲
///        └─ continues          └─ recovery, from the WAL record or the checkpoint
///
/// PREPARE detaches the transaction from its session and gives it to a holder session without a
/// client, like PostgreSQL's dummy `PGPROC`. Its catalog changes, writes and locks keep blocking
/// other transactions, and the usual code commits it or rolls it back.
///
/// Invariants:
/// 1. Only a disk error can make its commit fail, because all commit-time checks have already
///    passed.
/// 2. It exists in memory exactly as long as crash recovery would find it prepared.
struct PreparedTransaction {
  /// The maximum length of a global identifier, from PostgreSQL's `GIDSIZE`.
  static let nameLengthMax = 199

  let state: PreparedState
  let holder: SQLSession

  /// Attaches a detached transaction to a new holder session.
  init(
    _ state: PreparedState, _ transaction: Transaction, preparedAt time: Int64, _ engine: SQLEngine
  ) {
    self.state = state
    transaction.startMicroseconds = time
    transaction.isIDExposed = true
    // A prepared transaction reads nothing more and cannot roll back to a savepoint.
    transaction.snapshot = nil
    transaction.heldSnapshots = []
    transaction.savepoints = []
    transaction.heldLock = nil
    // A negative number cannot collide with a client session, and is stable across restarts.
    holder = SQLSession(
      name: "PREPARED " + Deparser.literal(state.name), number: -Int(transaction.id),
      engine: engine)
    holder.transaction = transaction
    if state.database != 0 {
      let name = engine.database.catalog.database(state.database)?.name
      holder.settings.put("loupe.database", name, isLocal: false)
    }
  }
}

extension SQLEngine {
  /// Every session that can own a transaction: client sessions, and the holders of prepared
  /// transactions and of commits that wait for standbys.
  var holders: [SQLSession] {
    let own = prepared.isEmpty ? sessions : sessions + prepared.map(\.holder)
    guard let held = replication?.heldCommits, !held.isEmpty else { return own }
    return own + held.map(\.holder)
  }

  /// Discards the read sets and conflicts of prepared serializable transactions, as a restart does,
  /// so that the engine behaves like a copy restored from an image.
  func forgetPreparedReads() {
    guard !prepared.isEmpty else { return }
    database.serializable.forgetAll()
    for part in prepared where part.state.isSerializable {
      guard let transaction = part.holder.transaction else { continue }
      let tables = part.state.locks.compactMap { lock -> ObjectID? in
        guard case .relation(let id) = lock.target else { return nil }
        return part.holder.catalog.relation(id)?.heap
      }
      transaction.serializable = database.serializable.recover(transaction.id, reading: tables)
    }
  }
}
