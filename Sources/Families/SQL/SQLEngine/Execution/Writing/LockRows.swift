import EngineAPI

/// Locks rows for FOR UPDATE, FOR SHARE, and the other locking clauses.
struct LockRows: PlanOperator {
  let input: PlanNode
  let locks: [RowLock]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let run = try LockRun(input, locks, context)
    return BatchStream { () throws(EngineError) in try run.next() }
  }
}

/// One execution of a locking clause, which locks each input row before returning it.
final class LockRun {
  private let input: BatchStream
  private let outputs: [ColumnID]
  private let locks: [RowLock]
  /// The row lock helper for each table, created on first use.
  private var claims: [ObjectID: RowClaims] = [:]
  private let session: SQLSession
  private let recheck: RowRecheck
  private let isStepwise: Bool
  private var batch = Batch.empty(columnCount: 0)
  private var row = 0

  init(_ node: PlanNode, _ locks: [RowLock], _ context: ExecutionContext)
    throws(EngineError)
  {
    outputs = node.outputs
    input = try node.open(context)
    isStepwise = locks.contains(where: \.isStepwise)
    recheck = RowRecheck(node, context, locks.flatMap { [$0.version] + $0.otherVersions })
    self.locks = locks
    session = context.session
  }

  func next() throws(EngineError) -> Batch? {
    var result: Batch?
    while true {
      if row == batch.count {
        if let result { return result }
        guard let next = try input.next() else { return nil }
        batch = next
        row = 0
        continue
      }
      // Advance only after locking succeeds, so that the same row is retried after a lock wait.
      let locked = try lockCurrentRow()
      row += 1
      guard let locked else { continue }
      if isStepwise { return locked }
      if result == nil { result = locked } else { result?.append(locked) }
    }
  }

  /// Locks the current row in each of its tables.
  /// - Returns: the latest version of the row, or nil if it is skipped.
  private func lockCurrentRow() throws(EngineError) -> Batch? {
    var changed: [ColumnID: Int] = [:]
    for lock in locks {
      guard let columnIndex = outputs.firstIndex(of: lock.version),
        case .int(let address) = batch.columns[columnIndex][row]
      else { continue }
      let (table, version) = RowAddress.decoded(Int(address))
      guard let claims = claims(for: table ?? lock.relation) else { continue }
      switch try claims.claim(version, lock.strength, wait: lock.wait, keepsLock: true) {
      case .current: break
      case .changed(let newest):
        changed[lock.version] = table.map { RowAddress.encoded($0, newest) } ?? newest
      case .gone: return nil
      }
    }
    if changed.isEmpty { return batch.gathering([row]) }
    return try recheck.run(batch, row, changed)
  }

  private func claims(for id: ObjectID) -> RowClaims? {
    if let known = claims[id] { return known }
    guard let relation = session.catalog.relation(id) else { return nil }
    claims[id] = RowClaims(relation, session)
    return claims[id]
  }
}
