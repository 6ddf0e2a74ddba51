import EngineAPI

/// Bulk inserts.
extension RowWriter {

  /// Inserts rows given in columnar form.
  ///
  /// If any row might violate a constraint, the rows are written one by one, so that the first
  /// violating row determines the error.
  /// - Parameter columns: all of the table's attributes, in order.
  func insert(_ columns: [ColumnVector], count: Int) throws(EngineError) {
    if insertedCount == 0 {
      references = plan.foreignKeys.map { ReferenceBatch($0.constraint, $0.key, of: relation) }
    }
    try refreshPlan()
    if let refusal = plan.refusal { throw refusal }
    let waitCount = context.session.waitCount
    let completed = try complete(columns, count)
    var others: [[(tree: BTreeIndex, values: [SQLValue])]] = []
    if let (columns, _) = completed, !plan.lossyIndexes.isEmpty {
      for row in 0..<count {
        try context.checkInterrupt(atRow: row)
        others.append(try lossyKeys(of: columns.map { $0[row] }, false))
      }
    }
    guard !pausesBetweenKeys, let (columns, keys) = completed,
      try areValid(keys, checkedAt: waitCount)
    else {
      for row in 0..<count {
        context.writtenRow = context.affectedCount + row
        _ = try insert(columns.map { $0[row] }, conflict: nil)
      }
      context.writtenRow = nil
      return
    }
    let versions = heap.insert(
      columns, count: count, by: transaction.writerID, command: transaction.commandID)
    heap.layout.insert(columns, as: versions)
    heap.usage.insertCount += count
    let engine = context.session.snapshotRegistry
    for case (let tree, var keys) in keys {
      for index in keys.indices { keys[index].version += versions.lowerBound }
      if let pages = tree.pages {
        pages.insert(keys, engine)
      } else {
        for key in keys { tree.insert(key) }
        heap.layout.wal?.add(WALModel.RecordSize.hashInsert, count: keys.count)
      }
    }
    for (version, keys) in zip(versions, others) {
      for (tree, values) in keys { add(values, to: tree, for: version, hotUpdateOf: nil) }
    }
    transaction.hasWritten = true
    assert(versions.suffix(1).allSatisfy(isIndexed), "each index has the rows")
    try checkRowSize()
    for (index, new) in zip(plan.indexes, keys) where new.tree.pages?.tuples.fixedSizeBytes == nil {
      for key in new.keys {
        try checkSize(of: key, in: index, for: versions.lowerBound + key.version)
      }
    }
    for index in references.indices {
      try references[index].add(columns, count: count, after: insertedCount, context.budget)
    }
    insertedCount += count
  }

  /// The new keys for one index. Each key's version field holds its row's index in the batch.
  private typealias Keys = (tree: BTreeIndex, keys: [TreeKey])

  /// Whether checked keys can still be inserted. A function in a constraint may have waited.
  private func areValid(_ keys: [Keys], checkedAt waitCount: Int) throws(EngineError) -> Bool {
    guard context.session.waitCount != waitCount else { return true }
    return try !refreshPlan()
      && zip(plan.indexes, keys).allSatisfy { index, new in
        !index.isUnique || new.keys.allSatisfy { index.tree.versions(of: $0).isEmpty }
      }
  }

  /// Computes generated columns and the keys of all indexes.
  /// - Returns: nil if a constraint might be violated.
  private func complete(_ given: [ColumnVector], _ count: Int) throws(EngineError)
    -> ([ColumnVector], [Keys])?
  {
    var columns = given
    for item in plan.generated {
      columns[item.attribute] = try item.value.evaluate(
        Batch(columns: columns, count: count), context)
    }
    for column in plan.notNullColumns where columns[column.attribute].containsNull { return nil }
    for check in plan.checks {
      let holds = try check.condition.evaluate(Batch(columns: columns, count: count), context)
      for row in 0..<count {
        if case .bool(false) = holds[row] { return nil }
      }
    }
    if database.remote != nil {
      let rows = (0..<count).map { row in columns.map { $0[row] } }
      for index in plan.indexes { try fetchDuplicates(of: rows, in: index) }
    }
    var keys: [Keys] = []
    for index in plan.indexes {
      guard let found = try self.keys(in: index, columns, count) else { return nil }
      keys.append((index.tree, found))
    }
    return (columns, keys)
  }

  /// - Returns: nil if a key might be a duplicate in a unique index.
  private func keys(in index: WritePlan.Index, _ columns: [ColumnVector], _ count: Int)
    throws(EngineError) -> [TreeKey]?
  {
    var keys: [TreeKey] = []
    keys.reserveCapacity(count)
    var isAscending = true
    var buffer: [UInt8] = []
    for row in 0..<count {
      guard let key = try index.treeKey(columns, row, &buffer, context) else { continue }
      let isUnique = index.isUnique && !(key.hasNull && index.isNullsDistinct)
      if isUnique, let last = keys.last, !(last.sameVersion(as: key.bytes) < key.bytes) {
        isAscending = false
      }
      var bytes = key.bytes
      bytes.version = row
      keys.append(bytes)
    }
    guard index.isUnique else { return keys }
    let sorted = isAscending ? keys : keys.sorted()
    if !isAscending, zip(sorted, sorted.dropFirst()).contains(where: { $0.hasKey(of: $1) }) {
      return nil
    }
    guard let first = sorted.first, !index.tree.isEntirelyBelow(first) else { return keys }
    for key in keys where !index.tree.versions(of: key).isEmpty { return nil }
    return keys
  }
}
