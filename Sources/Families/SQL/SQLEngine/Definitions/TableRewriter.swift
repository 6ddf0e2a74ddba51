import EngineAPI

/// Fills the new heap and indexes of a table whose storage a statement creates or replaces.
struct TableRewriter {
  let session: SQLSession

  /// Writes rows to a table that nobody else sees yet.
  func append(_ rows: Batch, to relation: Relation) {
    guard let heap = session.database.heaps[relation.heap], let transaction = session.transaction,
      rows.count > 0
    else { return }
    heap.insert(
      rows.columns, count: rows.count, by: transaction.writerID, command: transaction.commandID)
  }

  /// Gives a table whose heap has changed new indexes, so that a rollback finds the old ones.
  func replaceIndexes(of relation: Relation) throws(EngineError) {
    for id in relation.indexes {
      guard var index = session.catalog.index(id) else { continue }
      session.database.makeIndex(&index)
      session.catalogEditor.put(.index(index))
      try session.indexBuilder.fill(index, relation)
    }
  }

  /// The rows of a table have been written to a new heap. Nothing has happened to them.
  func noteCopied(_ relation: Relation) {
    guard session.database.log.hasFollowers, !relation.isTemporary,
      let transaction = session.transaction
    else { return }
    session.database.log.append(.copied(relation.heap, transaction.writer))
  }
}
