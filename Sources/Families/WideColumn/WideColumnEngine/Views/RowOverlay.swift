import EngineAPI
import Storage

/// A row before and after a mutation, computed before the mutation is stored.
///
/// It merges cells by the rules of the store, so the order of the changes does not matter, and a
/// write is hidden by a newer tombstone or expired cell.
struct RowOverlay {
  let before: Row?
  let after: Row?
  /// On a replica: the mutation's own cells, even those that a newer write hides.
  let written: Row?
  let prefix: [UInt8]
  /// The cells and cell tombstones after the mutation, in key order.
  let cells: [(key: [UInt8], cell: [UInt8])]
  /// The range tombstones over the row. Only a replica needs, and gets, all of them.
  let deletions: [Mutation.Change]

  /// - Parameters:
  ///   - prefix: the row's key prefix.
  ///   - changes: the cells that the mutation writes to this row, and its range tombstones.
  init(
    _ prefix: [UInt8], _ changes: [Mutation.Change], of table: TableSchema, in store: CellStore,
    now: Int64, isReplica: Bool
  ) throws(EngineError) {
    self.prefix = prefix
    let range = KeyRange(prefix: prefix)
    let cursor = try store.cursor(
      table.id, range, filterPrefix: Array(prefix.prefix(StorageKey.filterSizeBytes)),
      includesTombstones: true)
    var cells: [[UInt8]: [UInt8]] = [:]
    try cursor.seek(to: prefix)
    while cursor.isValid {
      cells[cursor.key] = cursor.cell
      try cursor.next()
    }
    before = Self.row(Self.sorted(cells), prefix, table, now: now)
    let puts = (isReplica ? changes : []).compactMap {
      if case .put(let key, let cell) = $0 { (key: key, cell: cell) } else { nil }
    }
    written = puts.isEmpty ? nil : Self.row(puts, prefix, table, now: now)
    var oldest = isReplica ? Int64.min : .max
    for case .put(let key, let cell) in changes
    where cells[key]?.lexicographicallyPrecedes(cell) ?? true {
      cells[key] = cell
      oldest = min(oldest, Self.timestamp(of: cell))
    }
    let stored = store.trees[table.id]?.rangeTombstones(over: range, hiding: oldest) ?? []
    deletions = (changes + stored).filter {
      if case .delete(let deleted, _, _) = $0 { deleted.overlaps(range) } else { false }
    }
    for case .delete(let deleted, let timestamp, _) in deletions {
      cells = cells.filter { !deleted.contains($0.key) || Self.timestamp(of: $0.value) > timestamp }
    }
    self.cells = Self.sorted(cells)
    after = Self.row(self.cells, prefix, table, now: now)
  }

  /// The timestamp of the newest range tombstone over a key.
  func deletedTimestamp(at key: [UInt8]) -> Int64? {
    deletions.compactMap {
      if case .delete(let range, let timestamp, _) = $0, range.contains(key) {
        timestamp
      } else {
        nil
      }
    }.max()
  }

  private static func timestamp(of cell: [UInt8]) -> Int64 {
    StoredCell.Header(cell)?.timestamp ?? .min
  }

  private static func sorted(_ cells: [[UInt8]: [UInt8]]) -> [(key: [UInt8], cell: [UInt8])] {
    cells.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { ($0.key, $0.value) }
  }

  private static func row(
    _ cells: [(key: [UInt8], cell: [UInt8])], _ prefix: [UInt8], _ table: TableSchema, now: Int64
  ) -> Row? {
    guard let location = CellLocation(StorageKey.column(StorageKey.markerID, in: prefix), table)
    else { return nil }
    var row = Row(clustering: location.clustering, table: table)
    for (key, stored) in cells {
      guard let cell = Cell(stored: stored, at: now) else { continue }
      let id = UInt16(key[prefix.count]) << 8 | UInt16(key[prefix.count + 1])
      row.add(
        cell, path: Array(key[(prefix.count + 2)...]), columnID: id, of: table, isReversed: false)
    }
    return row.isEmpty ? nil : row
  }
}
