import EngineAPI
import Storage

/// A row before and after a mutation, computed before the mutation is stored.
///
/// It merges cells by the rules of the store, so the order of the changes does not matter, and a
/// write is hidden by a newer tombstone or expired cell.
struct RowOverlay {
  let before: Row?
  let after: Row?
  /// The mutation's timestamp, if it is higher than that of every stored cell and tombstone.
  let supersedingTimestamp: Int64?

  /// - Parameters:
  ///   - prefix: the row's key prefix.
  ///   - changes: the cells that the mutation writes to this row, and its range tombstones.
  init(
    _ prefix: [UInt8], _ changes: [Mutation.Change], of table: TableSchema, in store: CellStore,
    now: Int64
  ) throws(EngineError) {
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
    before = Self.row(cells, prefix, table, now: now)
    let newestCell = cells.values.map { Self.timestamp(of: $0) }.max() ?? .min
    let newestChange = changes.compactMap { Self.timestamp(of: $0, in: range) }.max() ?? .min
    var oldest = newestChange
    for case .put(let key, let cell) in changes
    where cells[key]?.lexicographicallyPrecedes(cell) ?? true {
      cells[key] = cell
      oldest = min(oldest, Self.timestamp(of: cell))
    }
    let stored = store.trees[table.id]?.rangeTombstones(over: range, hiding: oldest) ?? []
    let newestStored = stored.compactMap { Self.timestamp(of: $0, in: range) }.reduce(
      newestCell, max)
    supersedingTimestamp = newestChange > newestStored ? newestChange : nil
    for case .delete(let deleted, let timestamp, _) in changes + stored
    where deleted.overlaps(range) {
      cells = cells.filter { !deleted.contains($0.key) || Self.timestamp(of: $0.value) > timestamp }
    }
    after = Self.row(cells, prefix, table, now: now)
  }

  private static func timestamp(of cell: [UInt8]) -> Int64 {
    StoredCell.Header(cell)?.timestamp ?? .min
  }

  /// Nil for a range tombstone that does not touch the row.
  private static func timestamp(of change: Mutation.Change, in row: KeyRange) -> Int64? {
    switch change {
    case .put(_, let cell): timestamp(of: cell)
    case .delete(let range, let timestamp, _): range.overlaps(row) ? timestamp : nil
    }
  }

  private static func row(
    _ cells: [[UInt8]: [UInt8]], _ prefix: [UInt8], _ table: TableSchema, now: Int64
  ) -> Row? {
    guard let location = CellLocation(StorageKey.column(StorageKey.markerID, in: prefix), table)
    else { return nil }
    var row = Row(clustering: location.clustering, table: table)
    for (key, stored) in cells.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      guard let cell = Cell(stored: stored, at: now) else { continue }
      let id = UInt16(key[prefix.count]) << 8 | UInt16(key[prefix.count + 1])
      row.add(
        cell, path: Array(key[(prefix.count + 2)...]), columnID: id, of: table, isReversed: false)
    }
    return row.isEmpty ? nil : row
  }
}
