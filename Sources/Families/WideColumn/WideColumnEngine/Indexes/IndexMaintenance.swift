import EngineAPI

/// Computes the index entries for written cells.
struct IndexMaintenance {
  let table: TableSchema

  init(_ table: TableSchema) { self.table = table }

  /// The index entries that a change adds. Entries for overwritten or deleted values remain, and
  /// reads detect them as stale.
  /// - Throws: `InvalidRequestException` if an index cannot hold a value.
  func entries(for change: Mutation.Change) throws(EngineError) -> [Mutation.Change] {
    guard case .put(let key, let stored) = change, let cell = Cell(stored: stored, at: .min),
      let location = CellLocation(key, table)
    else { return [] }
    var entries: [Mutation.Change] = []
    for index in table.indexes {
      guard let column = table.slot(of: index.columnName).map({ table.columns[$0] }) else {
        continue
      }
      let end = column.isPartition ? location.partitionEnd : location.rowEnd
      // Several cells can have one entry, which must not expire with the newest of them.
      let isShared = column.isPrimaryKey || column.type.isMultiCell
      for term in values(of: index, column, location, cell) {
        if column.type.isVector, let similarity = index.storageAttached?.similarity {
          try similarity.checkIndexable(Composite.floats(ofVector: term[0]))
          continue
        }
        guard let prefix = IndexKey.prefix(index, on: column.type, term: term) else {
          throw .indexedValueTooLong(term.sizeBytes, index, of: table)
        }
        let entry = IndexKey.entry(prefix, rowKey: key[..<end])
        let value = Cell(timestamp: cell.timestamp, expiry: isShared ? nil : cell.expiry, value: [])
        entries.append(.put(key: entry, cell: value.stored))
      }
    }
    return entries
  }

  private func values(
    of index: IndexSchema, _ column: ColumnSchema, _ location: CellLocation, _ cell: Cell
  ) -> [IndexKey.Term] {
    let slot = table.slot(of: column.name) ?? 0
    if column.isPartition { return [[location.partition.values[slot]]] }
    if column.isClustering {
      guard !location.isStatic else { return [] }
      return terms(of: location.clustering[slot - table.partitionCount], column.type, index)
    }
    guard location.columnID == column.id else { return [] }
    guard column.type.isMultiCell else { return terms(of: cell.value, column.type, index) }
    switch (column.type, index.target) {
    case (.map(let key, _, _), .keys): return [[CellPath.value(of: location.path, key)]]
    case (.map(let key, _, _), .entries):
      return [[CellPath.value(of: location.path, key), cell.value]]
    case (.set(let element, _), _): return [[CellPath.value(of: location.path, element)]]
    default: return [[cell.value]]
    }
  }

  /// The index terms of a single-cell value: the whole value, or the elements of a frozen
  /// collection.
  private func terms(of value: [UInt8], _ type: CQLType, _ index: IndexSchema) -> [IndexKey.Term] {
    switch index.target {
    case .simple, .full: return [[value]]
    case .values:
      if case .map = type { return (Composite.entries(of: value) ?? []).map { [$0.value] } }
      return (Composite.elements(of: value) ?? []).map { [$0] }
    case .keys: return (Composite.entries(of: value) ?? []).map { [$0.key] }
    case .entries: return (Composite.entries(of: value) ?? []).map { [$0.key, $0.value] }
    }
  }
}
