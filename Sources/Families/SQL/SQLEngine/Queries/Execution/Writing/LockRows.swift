import EngineAPI
import SQLSyntax

/// Locks rows for FOR UPDATE, FOR SHARE, and the other locking clauses. A row is locked only when
/// it is fetched, because the reader may stop early.
struct LockRows: RowOperator {
  let input: PlanNode
  let locks: [RowLock]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try announce(to: context.session.database.remote)
    let stream = try input.open(context)
    var (batch, next) = (Batch.empty(columnCount: 0), 0)
    return BatchStream { () throws(EngineError) in
      var rows: [[SQLValue]] = []
      while rows.isEmpty {
        guard next < batch.count else {
          guard let following = try stream.next() else { return nil }
          (batch, next) = (following, 0)
          continue
        }
        if let row = try locked(batch.row(next), context) { rows.append(row) }
        next += 1
      }
      return Batch(rows: rows, columnCount: input.outputs.count)
    }
  }

  var canPush: Bool { input.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try announce(to: context.session.database.remote)
    try input.push(context) { (row) throws(EngineError) in
      try locked(row, context).map(take) ?? true
    }
  }

  /// A gateway locks keys when it fetches them, before any row is known.
  private func announce(to remote: (any RemoteStorage)?) throws(EngineError) {
    guard let remote else { return }
    for lock in locks where lock.wait != .block {
      try remote.require(.command(lock.wait == .noWait ? "NOWAIT" : "SKIP LOCKED"))
    }
    for lock in locks { try remote.lock(lock.relation, isExclusive: lock.strength >= .noKeyUpdate) }
  }

  /// - Parameter member: the partition or the shard that has the row.
  private func claims(in member: ObjectID?, _ lock: RowLock, _ session: any RunContext)
    throws(EngineError) -> RowClaims?
  {
    guard let shard = RowAddress.shard(ofMember: member), let branches = session.shardConnections
    else {
      return try RowClaims(member ?? lock.relation, session)
    }
    return try RowClaims(
      lock.relation, branches.connection(to: shard, "lock rows", locking: []).runContext)
  }

  /// Locks a row in each of its tables.
  /// - Returns: the latest version of the row, or nil if it is skipped.
  private func locked(_ row: [SQLValue], _ context: ExecutionContext) throws(EngineError)
    -> [SQLValue]?
  {

    var changed: [ColumnID: Int] = [:]
    for lock in locks {
      guard let columnIndex = input.outputs.firstIndex(of: lock.version),
        case .int(let address) = row[columnIndex]
      else { continue }
      let (table, version) = RowAddress.decoded(Int(address))
      guard let claims = try claims(in: table, lock, context.session) else { continue }
      switch try claims.claim(version, lock.strength, wait: lock.wait, keepsLock: true) {
      case .current: break
      case .changed(let newest):
        changed[lock.version] = table.map { RowAddress.encoded($0, newest) } ?? newest
      case .gone: return nil
      }
    }
    if changed.isEmpty { return row }
    return try RowRecheck(input, context, locks[0].joined).run(row, changed)
  }
}
