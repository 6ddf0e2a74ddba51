import EngineAPI

/// Copies the objects, rows and sequence positions of a template into a new database.
///
/// The copy is written and logged as the work of the current transaction, so it is atomic, durable
/// and replicated like any other. Its cost is proportional to the size of the template.
///
/// **Source:** PostgreSQL 15, manual, "Template Databases". **Differs:** databases share one
/// catalog, so the copies get new IDs. They keep their OIDs through an ``OIDMap``.
struct DatabaseCopy {
  private let session: SQLSession
  private let originals: [CatalogObject]
  private let renumbering: Renumbering

  /// - Precondition: no other transaction is open in the template.
  init(of template: ObjectID, into database: ObjectID, _ session: SQLSession) {
    self.session = session
    originals = session.catalog.contents(ofDatabase: template)
    renumbering = Renumbering(originals, of: template, into: database, session)
  }

  var oids: OIDMap { renumbering.oids }

  func run() throws(EngineError) {
    try session.gateway?.fetchSequences()
    let copies = originals.map(renumbering.object)
    for copy in copies {
      try session.evaluation.budget.check(taking: 0)
      session.catalogEditor.putCopy(copy)
    }
    for case (.relation(let original), .relation(let copy)) in zip(originals, copies)
    where original.heap != 0 {
      if original.kind != .sequence {
        try copyRows(of: original, to: copy)
      } else if let state = session.database.sequences[original.heap] {
        session.database.setSequence(copy.heap, state, isTemporary: false)
      }
    }
    try session.within(database: renumbering.database) { () throws(EngineError) in
      for case .index(let index) in copies { try build(index) }
    }
  }

  private func copyRows(of original: Relation, to copy: Relation) throws(EngineError) {
    guard let source = session.database.heaps[original.heap] else { return }
    let heap = session.database.openHeap(copy.heap, isTemporary: false)

    let attributes = Array(original.columns.indices)
    let affected = attributes.filter { renumbering.affects(original.columns[$0].type.id) }
    for store in try session.stores(of: original) {
      try store.forEachBatch(of: original) { rows, _ in
        var rows = rows
        for attribute in affected {
          let (old, type) = (rows.columns[attribute], original.columns[attribute].type.id)
          var new = ColumnVector(emptyFor: type)
          for row in 0..<rows.count { new.append(renumbering.value(old[row])) }
          rows.columns[attribute] = new
        }
        session.rewriter.append(rows, to: copy)
      }
    }
    session.rewriter.logRewrite(copy)
    guard affected.isEmpty, let known = session.database.statistics.requested(source.id) else {
      return
    }
    session.database.statistics.put(known.moved(to: heap))
    session.database.log.statistics(known.moved(to: heap))
  }

  /// The functions of an index run as the owner of its table, not as the role that copies it.
  private func build(_ index: IndexDefinition) throws(EngineError) {
    guard let table = session.catalog.relation(index.relation) else { return }
    session.security.definers.append(session.privileges.owner(of: table.id))
    defer { session.security.definers.removeLast() }
    try session.indexBuilder.restore(index, table)
    if let failure = session.database.indexes[index.storage]?.failure {
      session.warn("the copy of index \"\(index.name)\" is invalid: \(failure)")
    }
  }
}
