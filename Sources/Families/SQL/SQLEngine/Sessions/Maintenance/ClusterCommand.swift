import EngineAPI
import SQLSyntax

/// Runs CLUSTER, which rewrites a table in the order of an index and records that index.
///
/// The rows are copied to a new heap, which replaces the old one at commit. Transactions with an
/// older snapshot still see the same rows.
///
/// **Source:** PostgreSQL 15, cluster.c.
struct ClusterCommand {
  let session: SQLSession

  func cluster(_ statement: ClusterStatement) throws(EngineError) -> Outcome {
    var isVerbose = false
    for option in statement.options {
      guard option.name.text == "verbose" else {
        throw .syntax("unrecognized CLUSTER option \"\(option.name.text)\"", at: option.name.span)
      }
      isVerbose = try option.flag()
    }
    var targets: [(relation: ObjectID, index: ObjectID)] = []
    if let name = statement.table {
      let relation = try ReindexCommand(session: session).maintenanceTarget(name)
      let index = try clusterIndex(statement.index, of: relation)
      if relation.isPartitioned { try session.preventInTransactionBlock("CLUSTER") }
      targets = session.catalog.indexTree(of: index.id).map { ($0.relation, $0.id) }
    } else {
      try session.preventInTransactionBlock("CLUSTER")
      targets = session.catalog.relations.compactMap { relation in
        guard let index = relation.clusterIndex, session.names.isInCurrentDatabase(relation.id),
          session.privileges.owns(.relation(relation))
        else { return nil }
        return (relation.id, index)
      }
    }
    for target in targets { try session.lock(target.relation, .accessExclusive) }
    for target in targets {
      try session.cursors.requireUnused(target.relation, by: "CLUSTER")
    }
    for target in targets {
      guard let relation = session.catalog.relation(target.relation), !relation.isPartitioned,
        let index = session.catalog.index(target.index)
      else { continue }
      try rewrite(relation, by: index, isVerbose: isVerbose)
    }
    return session.tag("CLUSTER")
  }

  private func clusterIndex(_ name: Identifier?, of relation: Relation) throws(EngineError)
    -> IndexDefinition
  {
    if let name { return try clusterIndex(named: name, of: relation) }
    guard let index = relation.clusterIndex.flatMap({ session.catalog.index($0) }) else {
      throw .sql(
        .undefinedObject, "there is no previously clustered index for table \"\(relation.name)\"")
    }
    return index
  }

  /// Looks up the named index and checks that the table can be clustered on it.
  func clusterIndex(named name: Identifier, of relation: Relation) throws(EngineError)
    -> IndexDefinition
  {
    guard case .index(let index)? = session.catalog.find(.relation, name.text, in: relation.schema)
    else {
      throw .sql(
        .undefinedObject, "index \"\(name.text)\" for table \"\(relation.name)\" does not exist",
        at: name.span)
    }
    guard index.relation == relation.id else {
      throw .sql(
        .wrongObjectType, "\"\(name.text)\" is not an index for table \"\(relation.name)\"",
        at: name.span)
    }
    guard index.method == "btree" else {
      throw .sql(
        .featureNotSupported,
        "cannot cluster on index \"\(name.text)\" because access method does not support "
          + "clustering", at: name.span)
    }
    guard session.isValid(index) else {
      throw .sql(
        .featureNotSupported, "cannot cluster on invalid index \"\(name.text)\"", at: name.span)
    }
    if index.predicate != nil {
      throw .sql(
        .featureNotSupported, "cannot cluster on partial index \"\(name.text)\"", at: name.span)
    }
    return index
  }

  /// Copies the row versions that are still needed to a new file.
  /// - Parameter index: nil for VACUUM FULL, which keeps the order of the pages.
  func rewrite(_ relation: Relation, by index: IndexDefinition? = nil, isVerbose: Bool)
    throws(EngineError)
  {
    guard let old = session.database.heaps[relation.heap] else { return }
    session.notePass(over: relation.id, .rewrite)
    let transactions = session.database.transactions
    let before = old.layout.census(transactions)
    var ordered = relation
    ordered.heap = try session.rewriter.copy(
      relation,
      arranging: { store, heap, versions in
        if let tree = index.flatMap({ store.database.indexes[$0.storage] }) {
          return Self.ordered(versions, by: tree)
        }
        let keys = versions.map { TupleID.value(of: heap.layout.locations[$0]) }
        return zip(keys, versions).sorted { $0.0 < $1.0 }.map(\.1)
      })
    ordered.clusterIndex = index?.id ?? relation.clusterIndex
    guard let new = session.database.heaps[ordered.heap] else { return }
    session.catalogEditor.put(.relation(ordered))
    session.rewriter.logRewrite(ordered)
    try session.rewriter.replaceIndexes(of: ordered)
    copyStatistics(of: old, for: new, isTemporary: relation.isTemporary)
    let after = new.layout.census(transactions)
    // PostgreSQL reports no rewrite to the statistics views, so `n_dead_tup` keeps its value.
    new.layout.storeStatistics(after) {
      $0.deadCountOffset = old.layout.deadCount(in: before) - after.deadCount
      ($0.rowCountAtVacuum, $0.versionCountAtAnalyze) = (after.liveCount, new.versionCount)
    }
    guard isVerbose, session.shardKey(of: relation) == nil else { return }
    let name = "\"\(session.catalog.schemaName(relation.schema)).\(relation.name)\""
    session.inform(
      index.map { "clustering \(name) using index scan on \"\($0.name)\"" }
        ?? "vacuuming \(name)")
    session.inform(
      "\(name): found \(max(0, before.deadCount - after.deadCount)) removable, "
        + "\(new.versionCount) nonremovable row versions in \(old.blockCount) pages")
  }

  /// Sorts row versions in index order. Versions missing from the index come last, because their
  /// keys can no longer be computed.
  private static func ordered(_ versions: [Int], by tree: BTreeIndex) -> [Int] {
    var left = Set(versions)
    let found = tree.entries.map(\.version).filter { left.remove($0) != nil }
    return found + left.sorted()
  }

  /// Carries ANALYZE statistics over to the new heap, since reordering rows does not invalidate
  /// them.
  private func copyStatistics(of old: Heap, for new: Heap, isTemporary: Bool) {
    guard let known = session.database.statistics.requested(old.id)?.moved(to: new) else { return }
    session.database.statistics.put(known)
    if !isTemporary { session.database.log.statistics(known) }
  }
}
