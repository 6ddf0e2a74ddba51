import EngineAPI

/// Maintenance of one shard's sharded rows and prepared transactions, outside any statement.
package struct ShardRows {
  private let engine: SQLEngine
  private let keys: ShardKeyChoice

  package init(_ engine: any Engine, _ keys: ShardKeyChoice) throws(EngineError) {
    guard let engine = engine as? SQLEngine else { throw .internalError("a shard of another kind") }
    (self.engine, self.keys) = (engine, keys)
  }

  package var preparedNames: [String] { engine.prepared.map(\.state.name) }

  package func endPrepared(_ name: String, commits: Bool) throws(EngineError) {
    try engine.endPrepared(name, commits: commits)
  }

  private func forEachBatch(
    _ body: (Relation, Placement.Key, Batch, [Int], SQLSession) throws(EngineError) -> Void
  ) throws(EngineError) {
    try engine.withInternalSession { (session) throws(EngineError) in
      for table in session.catalog.userRelations {
        guard let key = keys.placement(of: table, session).key else { continue }
        try session.forEachBatch(of: table) { (rows, versions) throws(EngineError) in
          try body(table, key, rows, versions, session)
        }
      }
    }
  }

  package func rowCount() throws(EngineError) -> Int {
    var count = 0
    try forEachBatch { _, _, rows, _, _ in count += rows.count }
    return count
  }

  /// The shard key of each row.
  package func rowKeys() throws(EngineError) -> [String?] {
    var all: [String?] = []
    try forEachBatch { (_, key, rows, _, session) throws(EngineError) in
      all += try key.keys(of: rows, session)
    }
    return all
  }

  /// Deletes rows without triggers or foreign key actions, because they still exist elsewhere.
  /// - Returns: whether there were any.
  package func removeRows(whereKey isForeign: (String?) -> Bool) throws(EngineError) -> Bool {
    var hasFound = false
    try forEachBatch { (table, key, rows, versions, session) throws(EngineError) in
      let foreign = zip(try key.keys(of: rows, session), versions).filter { isForeign($0.0) }
      guard !foreign.isEmpty else { return }
      let writer = try session.internalWriter(table)
      for (_, version) in foreign { try writer.expire(version) }
      writer.finish()
      hasFound = true
    }
    return hasFound
  }

  package func addRows(of source: ShardRows) throws(EngineError) {
    try engine.withInternalSession { (session) throws(EngineError) in
      try source.forEachBatch { (table, _, rows, _, _) throws(EngineError) in
        let writer = try session.internalWriter(table)
        for row in 0..<rows.count { while try !writer.write(rows.row(row), replacing: nil) {} }
      }
    }
  }
}

extension SQLEngine {
  /// Runs work in a session that no client sees, and commits what it has written.
  func withInternalSession(_ work: (SQLSession) throws(EngineError) -> Void) throws(EngineError) {
    if let failure { throw failure }
    let session = SQLSession(name: "(router)", number: 0, engine: self)
    defer {
      session.rollBack()
      session.tearDown()
    }
    try work(session)
    guard session.transaction != nil else { return }
    try session.commit()
    freeDeadVersions()
  }

  /// Commits or rolls back a prepared transaction, if it exists.
  func endPrepared(_ name: String, commits: Bool) throws(EngineError) {
    guard let holder = prepared.first(where: { $0.state.name == name })?.holder else { return }
    try holder.endHeld(isCommitted: commits)
    prepared.removeAll { $0.holder === holder }
    checkpointIfDue(holder)
    holder.tearDown()
    resumeUnblocked()
    freeDeadVersions()
  }
}

extension SQLSession {
  func internalWriter(_ table: Relation) throws(EngineError) -> RowWriter {
    if transaction == nil { try begin(isExplicit: false) }
    // With this role, the writer compiles no triggers.
    settings.put("session_replication_role", "replica", isLocal: false)
    return try RowWriter(.locking(table.id, self), latestContext())
  }
}
