import EngineAPI
import Storage

/// Keys and cells as text, for the views of a cluster. A partition is given by its key prefix.
extension StorageNode.Schema {
  private static let describedCellCountMax = 4

  private func table(_ id: UInt32) -> TableSchema? { tables.first { $0.id == id } }

  private func partition(_ prefix: [UInt8], of id: UInt32) -> (TableSchema, PartitionKey)? {
    guard let table = table(id) else { return nil }
    var offset = 1
    return PartitionKey(stored: prefix, columnCount: table.partitionCount, at: &offset)
      .map { (table, $0) }
  }

  /// - Returns: nil if the table does not exist.
  package func partition(parsing text: String, of id: UInt32) throws(EngineError) -> (
    token: Int64, prefix: [UInt8]
  )? {
    guard let table = table(id) else { return nil }
    let key = try PartitionKey(parsing: text, of: table)
    return (key.token, key.prefix)
  }

  package func keyText(of prefix: [UInt8], in id: UInt32) -> String {
    partition(prefix, of: id).map { CellKeyFormatter(table: $0).partitionText($1) } ?? "?"
  }

  /// A SELECT of the whole partition; nil if no statement can name its key.
  package func statement(reading prefix: [UInt8], in id: UInt32) -> String? {
    partition(prefix, of: id).flatMap { ExperimentStatements(table: $0).read($1) }
  }

  /// The newest cells and tombstones of a partition, and the highest timestamp.
  /// - Parameter cells: `end` is set for a range tombstone.
  package func text(of cells: [(key: [UInt8], value: [UInt8], end: [UInt8]?)], in id: UInt32)
    -> String
  {
    guard let table = table(id) else { return "?" }
    let writer = CellKeyFormatter(table: table)
    let dated = cells.compactMap { cell in StoredCell.Header(cell.value).map { (cell, $0) } }
      .sorted { $0.1.timestamp > $1.1.timestamp }
    let live = dated.filter { cell, header in
      if case .tombstone = header.kind { false } else { cell.end == nil }
    }
    // Listing a tombstone beside a newer write in its range would suggest that the row is deleted.
    func isOverwritten(_ start: [UInt8], _ end: [UInt8]?, at header: StoredCell.Header) -> Bool {
      guard let end else { return false }
      return live.lazy.prefix { $0.1.timestamp > header.timestamp }.contains { cell, _ in
        !cell.key.lexicographicallyPrecedes(start) && cell.key.lexicographicallyPrecedes(end)
      }
    }
    var followsDelete = false
    let texts = dated.lazy.compactMap { cell, header -> String? in
      guard let location = CellLocation(cell.key, table) else {
        if isOverwritten(cell.key, cell.end, at: header) {
          followsDelete = true
          return nil
        }
        let isWhole = KeyRange.partition(ofKey: cell.key)?.prefix == cell.key
        return isWhole ? "deleted" : "rows deleted"
      }
      guard location.columnID != StorageKey.markerID else { return nil }
      let row = location.clustering.isEmpty ? "" : writer.clusteringText(location.clustering) + ":"
      let name = row + writer.columnText(location.columnID, path: location.path)
      if cell.end != nil { return "\(name) cleared" }
      if case .tombstone = header.kind { return "\(name) deleted" }
      let value = PartitionViewModel.text(location, cell.value, table)
      return value.isEmpty ? name : "\(name)=\(value)"
    }
    var shown = Array(texts.prefix(Self.describedCellCountMax + 1))
    if shown.count > Self.describedCellCountMax { shown[Self.describedCellCountMax] = "…" }
    let values = shown.isEmpty ? "primary key only" : shown.joined(separator: ", ")
    let timestamp = dated.first.map { " @\($0.1.timestamp)" } ?? ""
    return values + timestamp + (followsDelete ? " (after a delete)" : "")
  }
}

extension PartitionKey {
  /// Reads the argument of a view. Commas separate the values of a composite key.
  init(parsing text: String, of table: TableSchema) throws(EngineError) {
    let columns = Array(table.partitionColumns)
    let parts =
      columns.count == 1
      ? [text] : text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == columns.count else {
      throw EngineError(
        "usage", .usage,
        "the partition key of \(table.qualifiedName) has \(counted(columns.count, "column"))",
        hint: columns.map(\.name).joined(separator: ","))
    }
    var values: [[UInt8]] = []
    for (part, column) in zip(parts, columns) {
      let isQuoted = part.count >= 2 && part.hasPrefix("'") && part.hasSuffix("'")
      values.append(
        try column.type.value(parsing: isQuoted ? String(part.dropFirst().dropLast()) : part))
    }
    self.init(values: values)
  }
}

/// Finding the cells of one write in a node's storage.
extension StorageNode {
  package var logPositions: (start: UInt64, synced: UInt64, end: UInt64) {
    (core.store.log.start, core.store.log.log.durableLSN, core.store.log.log.endLSN)
  }

  package func memtablePercent(of table: UInt32) -> Int {
    if let rows = core.store.trees[table]?.memtableRows { return rows.count * 100 / rows.countMax }
    let (size, limit) = (tree(of: table)?.memtableSizeBytes ?? 0, CellStore.memtableSizeBytesMax)
    return min(100, (size * 100 + limit - 1) / limit)
  }

  /// - Parameter changes: the write whose rows are marked.
  package func storedTable(_ table: UInt32, following changes: [Mutation.Change]) -> StoredTable {
    guard let tree = core.store.trees[table] else { return StoredTable() }
    let now = core.environment.time.nowMilliseconds
    return StoredRows(tree, at: now, following: changes).table(log: core.store.log) {
      (try? find($0, in: table).isReplaced) == true
    }
  }

  /// - Returns: the memtable or SSTable that has a change; or whether a newer one hides it.
  package func find(_ change: Mutation.Change, in table: UInt32) throws(EngineError) -> (
    source: EntrySource?, isReplaced: Bool
  ) {
    guard let tree = tree(of: table) else { return (nil, false) }
    switch change {
    case .delete(let range, let timestamp, _):
      let deletes = tree.rangeDeletes(from: range.lower, to: range.upper)
      return (deletes.first { $0.timestamp == timestamp }?.source, false)
    case .put(let key, let cell):
      let timestamp = StoredCell.Header(cell)?.timestamp ?? .min
      // A counter's cell is merged with the stored one, so only its timestamp identifies it.
      let isCounter = core.schema.tablesByID[table]?.isCounter == true
      var options = ReadOptions(from: key, to: key + [0])
      (options.includesTombstones, options.fillsCache) = (true, false)
      return try withStorageErrors { () throws(StorageError) in
        let iterator = try tree.iterator(options)
        try iterator.seekToFirst()
        guard iterator.isValid else {
          return (
            nil, tree.rangeDeletes(from: key, to: key + [0]).contains { $0.timestamp >= timestamp }
          )
        }
        let stored = StoredCell.Header(iterator.value)?.timestamp ?? .min
        let isSame = iterator.value == cell || isCounter && stored == timestamp
        return isSame ? (iterator.source, false) : (nil, stored >= timestamp)
      }
    }
  }
}
