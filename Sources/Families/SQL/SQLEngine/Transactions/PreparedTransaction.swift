import SQLSyntax

/// A transaction between PREPARE TRANSACTION and its COMMIT or ROLLBACK PREPARED.
///
///     session ──PREPARE──► holder: transaction, locks ──► anybody's COMMIT PREPARED
///        │                     ▲
///        └─ goes on            └─ recovery, from the log's record or the checkpoint
///
/// Whoever has prepared it has nothing to do with it any more. A session that no client has stands
/// for it: so what it has defined, written and locked is in the way of others as ever, and is
/// committed or rolled back by the same code.
///
/// Invariants:
/// 1. Nothing but the disk can keep it from being committed: all that COMMIT looks at has been
///    looked at.
/// 2. It is here exactly as long as a power cut would leave it prepared.
struct PreparedTransaction {
  /// As `max_prepared_transactions` says.
  static let countMax = 64
  /// As PostgreSQL's `GIDSIZE` allows.
  static let nameLengthMax = 199

  let state: State
  let holder: SQLSession

  /// What must be known of it besides its changes, on the disk too.
  struct State: Equatable {
    /// The identifier that the client has chosen.
    var name: String
    /// The role that has prepared it.
    var owner: ObjectID
    /// 0 for the first one.
    var database: ObjectID
    var isSerializable: Bool
    /// In the order in which they were taken.
    var locks: [Lock]
    var rowLocks: [RowLock]
  }

  struct Lock: Equatable {
    var target: LockTarget
    var mode: LockMode
  }

  struct RowLock: Equatable {
    var row: RowLocks.Row
    var strength: RowLockStrength
  }

  /// Puts a transaction that no session has any more into the hands of a holder.
  init(_ state: State, _ transaction: Transaction, preparedAt time: Int64, _ engine: SQLEngine) {
    self.state = state
    transaction.startMicroseconds = time
    transaction.isNumberKnown = true
    // It reads nothing any more, and there is no way back to a part of it.
    transaction.readView = nil
    transaction.heldViews = []
    transaction.savepoints = []
    transaction.heldLock = nil
    // Below all numbers of sessions, and the same after every opening.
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
  /// All that may have a transaction: sessions, and the holders of prepared transactions and of
  /// commits that wait for standbys.
  var holders: [SQLSession] {
    let own = prepared.isEmpty ? sessions : sessions + prepared.map(\.holder)
    guard let held = replication?.heldCommits, !held.isEmpty else { return own }
    return own + held.map(\.holder)
  }

  /// After an opening nobody knows what a serializable transaction that is prepared has read, and
  /// whom it came before. What goes on beside an image must not know more.
  func forgetPreparedReads() {
    guard !prepared.isEmpty else { return }
    database.serializable.forgetAll()
    for part in prepared where part.state.isSerializable {
      guard let transaction = part.holder.transaction else { continue }
      let tables = part.state.locks.compactMap { lock -> ObjectID? in
        guard case .relation(let id) = lock.target else { return nil }
        return part.holder.catalog.relation(id)?.heap
      }
      transaction.serializable = database.serializable.takeUp(transaction.id, reading: tables)
    }
  }
}
