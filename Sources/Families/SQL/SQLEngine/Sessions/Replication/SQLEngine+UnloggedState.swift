import EngineAPI

/// Empties the unlogged tables and sequences of a single node after a crash.
/// - Returns: whether it has any.
package func resetUnloggedRelations(of engine: any Engine) throws(EngineError) -> Bool {
  try (engine as? SQLEngine)?.resetUnloggedRelations() == true
}

/// Loupe logs more than PostgreSQL does, so that `\undo` can restore everything. The difference is
/// discarded when the recovery from a crash ends.
extension SQLEngine {
  func discardUnloggedState(dropsSlots: Bool) throws(EngineError) {
    for name in dropsSlots ? database.slots.keys.sorted() : [] {
      database.slots[name] = nil
      database.log.append(.dropped(name))
    }
    try reset(database.catalog.userRelations)
  }

  func resetUnloggedRelations() throws(EngineError) -> Bool {
    let unlogged = database.catalog.userRelations.filter(\.isUnlogged)
    guard !unlogged.isEmpty else { return false }
    try reset(unlogged)
    _ = try perform(.flush)
    return true
  }

  /// Gives relations the state that PostgreSQL would recover from its WAL.
  private func reset(_ all: [Relation]) throws(EngineError) {
    let relations = all.filter { !$0.isTemporary }.sorted { $0.id < $1.id }
    for relation in relations {
      guard let old = database.sequences[relation.heap], let new = relation.recovered(old),
        new != old
      else { continue }
      database.setSequence(relation.heap, new, isTemporary: false)
    }
    database.log.appendSequences(database.sequences)
    let tables = relations.filter {
      $0.isUnlogged && database.heaps[$0.heap]?.versionCount ?? 0 > 0
    }
    guard !tables.isEmpty else { return }
    let session = SQLSession(name: "startup", number: 0, engine: self)
    defer { session.tearDown() }
    _ = try session.execute("SET synchronous_commit = local")
    try session.begin(isExplicit: true)
    for var table in tables {
      table.heap = database.newHeap(isTemporary: false)
      session.catalogEditor.put(.relation(table))
      try session.rewriter.replaceIndexes(of: table)
    }
    try session.commit()
  }
}
