import EngineAPI

/// The waits-for graph of all sessions, for deadlock detection.
///
/// An edge leads from a waiting session to a session that blocks it. An edge is *soft* if the
/// blocker is merely ahead in a lock's wait queue; reordering the queue can break such a cycle. A
/// cycle of hard edges is a true deadlock, and one of its statements must be aborted.
///
/// **Source:** PostgreSQL 15, `src/backend/storage/lmgr/README`, "The Deadlock Detection
/// Algorithm".
/// **Differs:** the check runs when a wait begins, not after `deadlock_timeout`, and soft edges are
/// reversed only one at a time.
struct WaitGraph {
  /// An edge from a waiting session to a session that blocks it.
  struct Edge: Equatable {
    var waiter: Int
    var blocker: Int
    var wait: Wait
    var isSoft: Bool
  }

  let engine: SQLEngine

  /// The edges to the sessions that block the session with this number.
  func edges(from waiter: Int) -> [Edge] {
    guard let run = engine.waiting.first(where: { $0.number == waiter })?.run, let wait = run.wait,
      run.waitFailure == nil
    else { return [] }
    return Self.edges(of: waiter, wait, engine)
  }

  private static func edges(of waiter: Int, _ wait: Wait, _ engine: SQLEngine) -> [Edge] {
    switch wait {
    case .lock(let target, let mode):
      // The lock may already have been granted to a session that has not resumed yet.
      guard engine.database.locks.waiting[waiter] == target,
        let state = engine.database.locks.states[target]
      else { return [] }
      let hard = state.blockers(of: mode, owner: waiter).map {
        Edge(waiter: waiter, blocker: $0, wait: wait, isSoft: false)
      }
      let ahead = state.queue.prefix { $0.owner != waiter }.filter { $0.mode.conflicts(with: mode) }
      return hard
        + ahead.map { Edge(waiter: waiter, blocker: $0.owner, wait: wait, isSoft: true) }
    case .transactions(let parts), .safeSnapshot(let parts):
      var found: [Edge] = []
      for part in parts where engine.database.transactions.status(of: part) == .running {
        let top = engine.database.transactions.topLevelID(of: part)
        guard let owner = engine.holders.first(where: { $0.transaction?.id == top }) else {
          continue
        }
        found.append(
          Edge(waiter: waiter, blocker: owner.number, wait: .transactions([part]), isSoft: false))
      }
      return found
    case .shard: return engine.sessions.first { $0.number == waiter }?.branches?.waitEdges ?? []
    case .time, .disconnection, .store: return []
    }
  }

  /// A cycle that contains the session; nil if there is none.
  func cycle(through start: Int) -> [Edge]? {
    var visited: Set<Int> = []
    var path: [Edge] = []
    func search(_ session: Int) -> Bool {
      for edge in edges(from: session) {
        path.append(edge)
        if edge.blocker == start { return true }
        if visited.insert(edge.blocker).inserted, search(edge.blocker) { return true }
        path.removeLast()
      }
      return false
    }
    return search(start) ? path : nil
  }
}

extension SQLEngine {
  /// The first session that blocks this one; nil if it is not blocked.
  func blocker(of session: SQLSession) -> SQLSession? {
    guard let edge = WaitGraph(engine: self).edges(from: session.number).first else { return nil }
    return holders.first { $0.number == edge.blocker }
  }

  /// Resolves any deadlock that the session's new wait has created.
  /// - Returns: the deadlock error if this session is the victim.
  func breakDeadlock(closedBy session: SQLSession) -> EngineError? {
    while let cycle = WaitGraph(engine: self).cycle(through: session.number) {
      if reorder(cycle) { continue }
      // The victim is the session whose `deadlock_timeout` would expire first or, in a tie, the one
      // that closed the cycle.
      let victim = cycle.compactMap { edge in sessions.first { $0.number == edge.waiter } }
        .min { deadlockTimeoutMilliseconds(of: $0) < deadlockTimeoutMilliseconds(of: $1) }
      guard let victim else { return nil }
      let error = deadlock(cycle, seenBy: victim)
      database.deadlockCounts[victim.databaseID, default: 0] += 1
      lastDeadlock = inspector.deadlock(cycle, victim: victim)
      guard victim === session else {
        failWait(of: victim, error)
        continue
      }
      waiting.removeAll { $0 === session }
      return error
    }
    return nil
  }

  private func deadlockTimeoutMilliseconds(of session: SQLSession) -> Int64 {
    session.settings.milliseconds(of: "deadlock_timeout")
  }

  /// Tries to break the cycle without a victim, by reordering a wait queue.
  private func reorder(_ cycle: [WaitGraph.Edge]) -> Bool {
    for edge in cycle where edge.isSoft {
      guard case .lock(let target, _) = edge.wait else { continue }
      let line = database.locks.states[target]?.queue.map(\.owner) ?? []
      database.locks.move(edge.waiter, aheadOf: edge.blocker, in: target)
      let graph = WaitGraph(engine: self)
      if line.allSatisfy({ graph.cycle(through: $0) == nil }) {
        database.locks.grant(target)
        return true
      }
      database.locks.restoreQueueOrder(target, line)
    }
    return false
  }

  private func deadlock(_ cycle: [WaitGraph.Edge], seenBy victim: SQLSession) -> EngineError {
    let start = cycle.firstIndex { $0.waiter == victim.number } ?? 0
    let lines = (cycle[start...] + cycle[..<start]).map { edge in
      "Process \(edge.waiter) waits for \(description(of: edge.wait)); blocked by process "
        + "\(edge.blocker)."
    }
    return .deadlock(detail: lines.joined(separator: "\n"))
  }

  /// Describes a wait as PostgreSQL does, such as `ShareLock on transaction 742`.
  func description(of wait: Wait) -> String {
    switch wait {
    case .lock(.relation(let id), let mode):
      "\(mode.catalogName) on relation \(id) of database \(databaseOID(of: id))"
    case .lock(.advisory(let key, let database), let mode):
      "\(mode.catalogName) on advisory lock [\(DatabaseDefinition.oid(of: database)),"
        + "\(UInt64(bitPattern: key) >> 32),\(UInt64(bitPattern: key) & 0xFFFF_FFFF),1]"
    case .lock(.advisoryPair(let high, let low, let database), let mode):
      "\(mode.catalogName) on advisory lock [\(DatabaseDefinition.oid(of: database)),"
        + "\(UInt32(bitPattern: high)),\(UInt32(bitPattern: low)),2]"
    case .transactions(let parts), .safeSnapshot(let parts):
      "ShareLock on transaction \(database.transactions.topLevelID(of: parts.first ?? 0))"
    case .time: "a moment"
    case .store: "a response from a range"
    case .shard(let shard): "a lock on n\(shard + 1)"
    case .disconnection(let database, _):
      "other sessions to leave database \(DatabaseDefinition.oid(of: database))"
    }
  }

  func databaseOID(of relation: ObjectID) -> ObjectID {
    let catalog = database.catalog
    guard case .database(let id)? = catalog.objects[relation].map(catalog.scope) else { return 0 }
    return DatabaseDefinition.oid(of: id)
  }
}
