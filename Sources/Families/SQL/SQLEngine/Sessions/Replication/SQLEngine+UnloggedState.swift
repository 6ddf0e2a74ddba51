import EngineAPI

/// Loupe logs more than PostgreSQL does, so that a single node loses nothing. A cluster's node
/// discards the difference when its recovery ends.
extension SQLEngine {
  func discardUnloggedState(dropsSlots: Bool) throws(EngineError) {
    for name in dropsSlots ? database.slots.keys.sorted() : [] {
      database.slots[name] = nil
      database.log.append(.dropped(name))
    }
    let relations = database.catalog.userRelations.filter { !$0.isTemporary }.sorted {
      $0.id < $1.id
    }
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
