import Core
import SQLSyntax

/// CLUSTER: puts the rows of a table in the order of an index, and remembers which.
///
/// The rows go into a heap of their own, which takes the place of the old one with COMMIT. Whoever
/// has an older view of the data finds there what it had found before.
///
/// **Source:** PostgreSQL 15, cluster.c.
extension SQLSession {
  func cluster(_ statement: ClusterStatement) throws(EngineError) -> Outcome {
    var isVerbose = false
    for option in statement.options {
      guard option.name.text == "verbose" else {
        throw .syntax(
          "unrecognized CLUSTER option \"\(option.name.text)\"", at: option.name.span)
      }
      isVerbose = try option.flag()
    }
    var targets: [(relation: ObjectID, index: ObjectID)] = []
    if let name = statement.table {
      let relation = try maintained(name)
      let index = try clusterIndex(statement.index, of: relation)
      if relation.isPartitioned { try refuseBlock("CLUSTER") }
      targets = catalog.branch(of: index.id).map { ($0.relation, $0.id) }
    } else {
      try refuseBlock("CLUSTER")
      targets = catalog.relations.compactMap { relation in
        guard let index = relation.clusterIndex, isHere(relation.id), owns(.relation(relation))
        else { return nil }
        return (relation.id, index)
      }
    }
    for target in targets { try lock(target.relation, .accessExclusive) }
    for target in targets {
      guard let relation = catalog.relation(target.relation), !relation.isPartitioned,
        let index = catalog.index(target.index)
      else { continue }
      try cluster(relation, by: index, isVerbose: isVerbose)
    }
    return tag("CLUSTER")
  }

  private func clusterIndex(_ name: Identifier?, of relation: Relation) throws(EngineError)
    -> IndexDefinition
  {
    if let name { return try clusterIndex(named: name, of: relation) }
    guard let index = relation.clusterIndex.flatMap({ catalog.index($0) }) else {
      throw .sql(
        "42704", "there is no previously clustered index for table \"\(relation.name)\"")
    }
    return index
  }

  /// An index by which a table can be ordered.
  func clusterIndex(named name: Identifier, of relation: Relation) throws(EngineError)
    -> IndexDefinition
  {
    guard case .index(let index)? = catalog.find(.relation, name.text, in: relation.schema) else {
      throw .sql(
        "42704", "index \"\(name.text)\" for table \"\(relation.name)\" does not exist",
        at: name.span)
    }
    guard index.relation == relation.id else {
      throw .sql(
        "42809", "\"\(name.text)\" is not an index for table \"\(relation.name)\"", at: name.span)
    }
    guard index.method == "btree" else {
      throw .sql(
        "0A000",
        "cannot cluster on index \"\(name.text)\" because access method does not support "
          + "clustering", at: name.span)
    }
    if index.predicate != nil {
      throw .sql("0A000", "cannot cluster on partial index \"\(name.text)\"", at: name.span)
    }
    return index
  }

  private func cluster(_ relation: Relation, by index: IndexDefinition, isVerbose: Bool)
    throws(EngineError)
  {
    guard let old = database.heaps[relation.heap], let tree = database.indexes[index.storage],
      let transaction
    else { return }
    let limits = engine.vacuumLimits
    let manager = database.transactions
    let kept = (0..<old.versionCount).filter { place in
      let version = old.version(place)
      // What was rolled back would be there again once the log is read.
      return !version.isRemoved && manager.status(of: version.xmin) != .aborted
        && !limits.allowRemoval(of: version, manager)
    }
    let order = Self.ordered(kept, by: tree)
    var ordered = relation
    ordered.heap = database.newHeap(isTemporary: relation.isTemporary)
    ordered.clusterIndex = index.id
    guard let new = database.heaps[ordered.heap] else { return }
    let outputs = relation.columns.indices.map { TableScan.Output(id: $0, attribute: $0) }
    let reader = HeapReader(old, outputs, relation.id)
    let context = plainContext()
    for start in stride(from: 0, to: order.count, by: ColumnVector.batchRowCountMax) {
      try context.checkInterrupt()
      let part = Array(order[start..<min(start + ColumnVector.batchRowCountMax, order.count)])
      let places = new.insert(
        reader.batch(of: part).columns, count: part.count, by: transaction.writerID,
        command: transaction.commandID)
      for (place, version) in zip(places, part) {
        new.takeOver(old.version(version), from: version, at: place, by: transaction, manager)
      }
    }
    put(.relation(ordered))
    noteCopied(ordered)
    try replaceIndexes(of: ordered)
    keepStatistics(of: old, for: new, isTemporary: relation.isTemporary)
    guard isVerbose else { return }
    let name = "\"\(catalog.schemaName(relation.schema)).\(relation.name)\""
    notices.append("INFO:  clustering \(name) using index scan on \"\(index.name)\"")
    notices.append(
      "INFO:  \(name): found \(old.versionCount - kept.count) removable, "
        + "\(kept.count) nonremovable row versions in \(old.pages.count) pages")
  }

  /// Versions as an index has them. Those that it has not come last: their keys can't be computed
  /// any more.
  private static func ordered(_ versions: [Int], by tree: BTreeIndex) -> [Int] {
    var left = Set(versions)
    let found = tree.entries.map(\.version).filter { left.remove($0) != nil }
    return found + left.sorted()
  }

  /// What ANALYZE has found is true in any order.
  private func keepStatistics(of old: Heap, for new: Heap, isTemporary: Bool) {
    guard let known = database.statistics.requested(old.id)?.moved(to: new) else { return }
    database.statistics.put(known)
    if !isTemporary { database.log.statistics(known) }
  }
}

extension Heap {
  /// Gives a version that was copied from another heap the maker and the end that it has there.
  ///
  /// The log has the copy as its transaction's work: when it is read no older view is left.
  fileprivate func takeOver(
    _ version: RowVersion, from old: Int, at place: Int, by transaction: Transaction,
    _ manager: TransactionManager
  ) {
    var copy = version
    copy.next = place
    if version.xmax != TransactionManager.none {
      if manager.status(of: version.xmax) == .aborted {
        copy.xmax = TransactionManager.none
      } else {
        end(place, by: transaction.writerID, command: transaction.commandID)
        // Its successor may stand before it now.
        if version.next != old { copy.next = RowVersion.elsewhere }
      }
    }
    replace(place, copy)
  }
}
