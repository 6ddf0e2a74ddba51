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

extension Database {
  /// The state that a query sees. A standby knows only what PostgreSQL would have logged.
  func visibleState(of sequence: Relation) -> SequenceState? {
    let state = sequences[sequence.heap]
    return log.isReadOnly ? state.flatMap(sequence.recovered) : state
  }
}

extension Relation {
  /// A sequence's state according to PostgreSQL's WAL, where each record covers 32 further values.
  ///
  /// **Source:** PostgreSQL 15, `SEQ_LOG_VALS`. **Differs:** the records are counted from the start
  /// value, and not from the last checkpoint or `setval`.
  fileprivate func recovered(_ state: SequenceState) -> SequenceState? {
    guard let sequence else { return nil }
    guard !isUnlogged else { return SequenceState(last: sequence.start, isCalled: false) }
    guard state.isCalled else { return state }
    let (last, step) = (Int128(state.last), Int128(sequence.increment))
    let used = abs((last - Int128(sequence.start)) / step) % 33
    let left = (Int128(step > 0 ? sequence.maximum : sequence.minimum) - last) / step
    return SequenceState(last: Int64(last + min(32 - used, left) * step), isCalled: true)
  }
}
